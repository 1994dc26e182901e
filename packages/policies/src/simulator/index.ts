/**
 * `@mtaio/policies/simulator`: replays a request trace to measure each policy's hit ratio and the best possible one.
 */
export { Optimum } from './optimum.js'
export { type Requests, RequestsBuilder, requestsOf, totalWeight } from './requests.js'
export { type Simulation, type SimulationOptions, simulate } from './simulate.js'
