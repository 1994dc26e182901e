export {
  CacheClosedError,
  CacheConfigError,
  CacheError,
  CacheKeyError,
  CacheLoadError,
  CacheLockError,
  CacheSerializationError,
  CacheTransactionError,
  CacheValueError,
} from '@mtaio/exceptions'
export {
  adaptive,
  EvictionPolicy,
  type Policy,
  type PolicyFactory,
  s3Fifo,
  sieve,
  wTinyLfu,
} from '@mtaio/policies'
export type { Advice, AdviceRow } from '@mtaio/policies/advice'
export type { Cache, Transaction } from './api/cache.js'
export type { CacheEvents, CacheStats, RemovalCause } from './api/events.js'
export type {
  CallOptions,
  ConsistencyOptions,
  Entries,
  Expiry,
  GetOrSetOptions,
  IncrementOptions,
  IterationOptions,
  Load,
  LoadContext,
  LoadingOptions,
  LoadMany,
  LoadManyContext,
  NamespaceOptions,
  SetOptions,
  TransactionOptions,
} from './api/options.js'
export type { SchemaIssue, SchemaResult, StandardSchema } from './api/schema.js'
export type { Inspection, SyncCache, SyncGetOrSetOptions, SyncLoadContext, SyncTransaction } from './api/sync-cache.js'
export type { CacheEntry, CacheKey, CacheValue, Duration } from './api/values.js'
export { type CancelTimer, type Clock, systemClock } from './async/clock.js'
export { aroundTransaction } from './freshness/around-transaction.js'
export { type Mismatch, type StopVerifying, type VerifyHitsOptions, verifyHits } from './freshness/verify-hits.js'
export type { Bytes } from './input/amounts.js'
export { memoryLimit } from './input/memory/memory-limit.js'
export { advise } from './local/tools/advise.js'
export { type CacheDump, type DumpedEntry, dump, restore } from './local/tools/dump.js'
export { inspect } from './local/tools/inspect.js'
export {
  type FixedPolicyOptions,
  type LocalCache,
  TTLCache,
  TTLFIFOCache,
  TTLLFUCache,
  TTLLRUCache,
} from './local/ttl-cache.js'
export { type LockContext, type LockOptions, withLock } from './locks/with-lock.js'
export type { Limits, TTLCacheOptions } from './options/options.js'
