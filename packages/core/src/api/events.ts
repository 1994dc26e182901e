/** What a cache reports: its events and statistics. */

/**
 * Why an entry was removed. `'capacity'` means that the cache was full, and `'replaced'` that the value was
 * overwritten.
 */
export type RemovalCause = 'capacity' | 'expired' | 'deleted' | 'replaced' | 'cleared'

/**
 * The events for `cache.on`, with their listener arguments. Listeners run after the operation has taken effect, usually
 * before it returns.
 */
export type CacheEvents<T> = {
  /** A read found a value. */
  hit: [key: string, value: T]
  /** A read didn't find an unexpired value. The caller may still get a stale one. */
  miss: [key: string]
  /** A value was stored. */
  set: [key: string, value: T]
  /** An entry was deleted. On a shared cache, `deleteByTag` doesn't emit this event. */
  delete: [key: string]
  /** An entry was evicted because the cache was full. Shared caches don't emit this event. */
  evict: [key: string, value: T]
  /** An expired entry was removed by a read or by the background cleanup. Shared caches don't emit this event. */
  expire: [key: string, value: T]
  /** The cache or namespace was cleared. */
  clear: []
  /** A loader returned a value. `seconds` is how long it took. */
  load: [key: string, value: T, seconds: number]
  /** A load failed. `seconds` is how long it ran. */
  loadError: [key: string, error: unknown, seconds: number]
  /**
   * A Redis server stopped responding. Until it recovers, the cache uses any other servers, as far as `quorum` allows.
   * Other backends don't emit this event.
   */
  'node-down': [node: string, cause: unknown]
  /** A Redis server that was down is responding again. Other backends don't emit this event. */
  'node-up': [node: string]
  /**
   * A callback or a background task failed. Without a listener, the first failure becomes a process warning. Your callbacks
   * may throw anything, so narrow the error before you read its `code`.
   *
   * @example
   * cache.on('error', (error) => console.warn(error instanceof CacheError ? error.code : 'UNKNOWN', error))
   */
  error: [error: unknown]
}

/** Statistics for this process since the cache was created or `resetStats()` was last called. */
export interface CacheStats {
  /** The number of reads that found a value. */
  readonly hits: number
  /** The number of reads that didn't find an unexpired value, including those that returned a stale one. */
  readonly misses: number
  /** `hits / (hits + misses)`, or 0 before the first read. */
  readonly hitRate: number
  /** The current number of entries. It's `NaN` with Redis and SQLite. */
  readonly items: number
  /** The current total weight of the entries. It's `NaN` with Redis and SQLite. */
  readonly weight: number
  /** The number of values written. */
  readonly sets: number
  /**
   * The number of entries deleted. It excludes `clear()` and, on a shared cache, `deleteByTag`. On Redis, `invalidate`
   * and `cacheEvict` count only if they read the entry, as they do when there's a `'delete'` listener.
   */
  readonly deletes: number
  /** The number of entries evicted because the cache was full. Evictions by a Redis server aren't counted. */
  readonly evictions: number
  /** The number of entries removed because they expired. Shared caches don't count these. */
  readonly expirations: number
  /** The number of successful loads. */
  readonly loads: number
  /** The number of failed loads. */
  readonly loadFailures: number
  /** The number of stale values that `getOrSet` returned because of `staleWhileRevalidate` or `staleIfError`. */
  readonly staleHits: number
  /** The number of stale entries that `verifyHits` has detected. It's absent until `verifyHits` checks a hit. */
  readonly mismatches?: number
}
