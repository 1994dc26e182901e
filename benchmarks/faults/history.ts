/** Re-exports the simulator's checkers and random number generator, and the cache's time limits. */
export { INVALIDATION_TTL } from '../../packages/distributed/src/redis/format/marker.js'
export { MAX_STALENESS } from '../../packages/distributed/src/store/cache-store.js'
export * from '../../simulation/src/history.js'
export { describeCall } from '../../simulation/src/recording/call.js'
export { SeededRandom } from '../../simulation/src/seeded-random.js'
