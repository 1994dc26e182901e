/** `@mtaio/core/testing`: a manual clock for tests, and conformance suites for cache implementations. */
export {
  type CacheContractSubject,
  type ContractCase,
  type ContractFixture,
  type ContractSupport,
  cacheContract,
} from './cache-contract.js'
export { ContractViolation } from './contract/assert.js'
export type { ContractOptions } from './contract/checks.js'
export { ManualClock } from './manual-clock.js'
export { type SyncCacheContractSubject, type SyncContractFixture, syncCacheContract } from './sync-cache-contract.js'
