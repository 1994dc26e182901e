/** The checkers of the simulation, its randomness, and the limits that the cache states. */
export { INVALIDATION_TTL } from '../../packages/distributed/src/redis/format/marker.js'
export { MAX_STALENESS } from '../../packages/distributed/src/store/cache-store.js'
export * from '../../simulation/src/history.js'
export { describeCall } from '../../simulation/src/recording/call.js'
export { SeededRandom } from '../../simulation/src/seeded-random.js'
