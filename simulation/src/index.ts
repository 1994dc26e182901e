/** The simulator's entry point. */
export { MUTATIONS, mutationNamed } from './mutations.js'
export { SCENARIOS } from './scenarios.js'
export { replay, simulate } from './simulate.js'
