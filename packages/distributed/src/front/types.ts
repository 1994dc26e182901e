/** What a shared cache offers beyond `Cache<T>`. */
import type { Cache, CacheStats, Duration, NamespaceOptions, StandardSchema } from '@mtaio/core'

/** Options of `cache.with(…)`, for every call of the cache that it returns. */
export interface CallOptions {
  /** Ends a call with the signal's reason. Commands that were sent may still take effect. */
  signal?: AbortSignal | undefined
  /** How long a call takes at most, instead of `operationTimeout`. */
  timeout?: Duration | undefined
  /** How many replicas a call waits for: one, the majority, or every one. With fewer, the last two are a `CacheQuorumError`. */
  consistency?: 'one' | 'quorum' | 'all' | undefined
}

/** Statistics of the near cache for one namespace. Its hits count as `hits`, too. */
export interface NearStats {
  readonly hits: number
  readonly misses: number
  /** Entries that were dropped because they changed. */
  readonly invalidations: number
  readonly items: number
}

/** `items` and `weight` are `NaN`: a client does not count them. */
export interface SharedCacheStats extends CacheStats {
  /** Calls that loaded a value because the store did not answer. */
  readonly degraded: number
  readonly near: NearStats | undefined
}

/** A cache whose entries are in a `CacheStore`, or a namespace of one. */
export interface SharedCache<T = any, Input = T> extends Cache<T, Input> {
  /**
   * Returns the same cache with options for its calls. Costs an object: statistics, listeners and loads are shared.
   *
   * @example
   * await cache.with({ signal: request.signal, timeout: '200ms' }).get('key')
   */
  with(options: CallOptions): SharedCache<T, Input>
  namespace<I, O extends T>(
    name: string,
    options: { schema: StandardSchema<I, O>; originals?: boolean | undefined },
  ): SharedCache<O, I>
  namespace(name: string, options?: NamespaceOptions<T>): SharedCache<T>
  namespace<V extends T>(name: string, options?: NamespaceOptions<V>): SharedCache<V>
  getStats(): SharedCacheStats
  /** Reaches the store, which the first call does otherwise. @throws CacheConnectionError when it cannot */
  start(): Promise<void>
  /** Does nothing: it exists for code that works with every `Cache`. */
  stop(): Promise<void>
}
