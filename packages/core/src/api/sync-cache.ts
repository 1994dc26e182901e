/**
 * `SyncCache<T>`, the synchronous counterpart of `Cache<T>`.
 *
 * When an overload has no doc comment, editors show the first overload's, so that comment must describe both.
 */

import type { CacheEvents, CacheStats } from './events.js'
import type {
  Entries,
  Expiry,
  GetOrSetOptions,
  IfUndefined,
  IncrementOptions,
  IterationOptions,
  LoadContext,
  NamespaceOptions,
  NoLoader,
  SetOptions,
  TransactionOptions,
} from './options.js'
import type { StandardSchema } from './schema.js'
import type { TemporalDuration } from './temporal.js'
import type { CacheEntry, Duration } from './values.js'

/** The argument that `cache.sync.getOrSet` passes to your loader. */
export type SyncLoadContext<T> = Omit<LoadContext<T>, 'signal'>

/** Options for `cache.sync.getOrSet`. Numeric durations are in **seconds**. */
export type SyncGetOrSetOptions = Pick<
  GetOrSetOptions,
  'ttl' | 'sliding' | 'tags' | 'jitter' | 'force' | 'fingerprint' | 'allowUndefined' | 'schema'
>

/** The synchronous version of {@link Transaction}, provided by `cache.sync.transaction`. */
export interface SyncTransaction<T, Input = T> extends Disposable {
  /**
   * Returns a key's value, including uncommitted writes from this transaction. On a miss, returns `fallback` or
   * `undefined`.
   */
  get(key: string): T | undefined
  get<D>(key: string, fallback: D): T | D
  /** Reads several keys within the transaction and returns a `Map`. Missing keys map to `fallback` or `undefined`. */
  getMany(keys: Iterable<string>): Map<string, T | undefined>
  getMany<D>(keys: Iterable<string>, fallback: D): Map<string, T | D>
  /** Checks whether a key exists, taking this transaction's uncommitted writes into account. */
  has(key: string): boolean
  /** Stores a value when the transaction commits. A numeric `ttl` is in seconds. */
  set(key: string, value: Input, ttl?: Duration | SetOptions): void
  /** Stores several entries when the transaction commits. A numeric `ttl` is in seconds. */
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): void
  /** Deletes a key when the transaction commits. Returns whether the key existed. */
  delete(key: string): boolean
  /** Resets a key's TTL when the transaction commits. Returns `false` if the key is missing. */
  touch(key: string, ttl?: Expiry): boolean
  /**
   * Applies all of the transaction's writes together.
   *
   * @throws `CacheTransactionError` with the code `CONFLICT` if a key that the transaction read has changed. In that
   *   case, nothing is applied.
   */
  commit(): void
  /** Discards all writes. This happens automatically if you leave a `using` block without committing. */
  rollback(): void
}

/**
 * The synchronous API of an in-memory cache, available as `cache.sync`. It works on the same entries as the
 * asynchronous API, but loaders, hooks, and schemas must be synchronous. Disposing of it closes the cache or namespace
 * handle.
 */
export interface SyncCache<T = any, Input = T> extends Disposable, Iterable<[key: string, value: T]> {
  /**
   * Returns the cached value for a key. On a cache miss, returns `fallback`, or `undefined` if you don't pass one.
   * Don't mutate the result, because every caller gets the same object.
   *
   * @example
   * const user = cache.sync.get<User>('user:7') // User | undefined
   */
  get<V extends T = T>(key: string): NoInfer<V> | undefined
  get<V extends T = T>(key: string, fallback: NoInfer<V>): NoInfer<V>
  get<V extends T = T, D = null>(key: string, fallback: D): NoInfer<V> | D
  /**
   * Returns the cached value for a key, or throws on a cache miss.
   *
   * @throws `CacheKeyError` with the code `KEY_NOT_FOUND` if the key is missing or expired.
   */
  getOrThrow(key: string): T
  getOrThrow<V extends T>(key: string): V
  /**
   * Returns a key's value, remaining TTL in seconds, and tags, or `undefined` on a miss. It doesn't affect statistics,
   * eviction order, or sliding expiration.
   */
  getEntry(key: string): CacheEntry<T> | undefined
  getEntry<V extends T>(key: string): CacheEntry<V> | undefined
  /**
   * Returns the cached value for a key, or `undefined` on a miss. Unlike `get`, it doesn't affect statistics, eviction
   * order, or sliding expiration.
   */
  peek(key: string): NoInfer<T> | undefined
  peek<V extends T>(key: string): V | undefined
  /**
   * Checks whether a key has an unexpired entry, without affecting statistics, eviction order, or sliding expiration.
   */
  has(key: string): boolean
  /**
   * Returns a key's remaining time to live in **seconds**, which can be fractional. Returns `Infinity` if the entry
   * never expires, or `undefined` if it's missing or expired.
   */
  ttl(key: string): number | undefined
  /**
   * Returns the cached value for a key. On a cache miss, calls `load`, caches the result, and returns it.
   *
   * @param load - Computes the value, and must not return a promise. Return `null` to cache a "not found" result.
   * @param options - Settings such as `ttl` and `tags`. A string with a unit, such as `'5m'`, is short for `{ ttl: '5m' }`.
   * @throws Any error from `load`.
   * @throws `CacheValueError` if the result fails schema validation, is a `Response`, a stream, or an iterator, or is
   *   `undefined` without `allowUndefined`.
   * @example
   * const format = cache.sync.getOrSet('en', () => new Intl.NumberFormat('en'), '1h')
   */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: SyncLoadContext<Input>) => V) & IfUndefined<V, NoLoader, unknown>,
    options?: SyncGetOrSetOptions & { schema?: undefined },
  ): 0 extends 1 & T ? V : T
  /**
   * Returns the cached value for a key, or loads and caches it on a miss.
   *
   * @deprecated Your loader can return `undefined`, which causes a `CacheValueError`. Return `null` instead, or pass
   *   `{ allowUndefined: true }`. `getOrSet` itself isn't deprecated.
   */
  getOrSet<V extends Input, Ttl extends string | TemporalDuration = never>(
    key: string,
    load: ((context: SyncLoadContext<Input>) => V) & IfUndefined<V, unknown, NoLoader>,
    options?: Ttl | (SyncGetOrSetOptions & { schema?: undefined; allowUndefined?: false | undefined }),
  ): 0 extends 1 & T ? V : T
  /**
   * Returns the cached value for a key, or loads and caches it synchronously on a miss. `schema` validates the value
   * and determines the return type. A cached value that fails validation counts as a miss.
   *
   * @throws `CacheValueError` if the loaded value fails validation.
   */
  getOrSet<O extends T>(
    key: string,
    load: (context: SyncLoadContext<any>) => unknown,
    options: SyncGetOrSetOptions & { schema: StandardSchema<any, O>; allowUndefined?: false | undefined },
  ): O
  /**
   * Returns the cached value for a key, or loads and caches it synchronously on a miss. `schema` validates the value
   * and determines the return type. With `allowUndefined`, the loader can return `undefined`, which isn't cached.
   */
  getOrSet<O extends T>(
    key: string,
    load: (context: SyncLoadContext<any>) => unknown,
    options: SyncGetOrSetOptions & { schema: StandardSchema<any, O> },
  ): O | undefined
  getOrSet<V extends Input, Ttl extends string | TemporalDuration = string>(
    key: string,
    load: (context: SyncLoadContext<Input>) => V,
    options?: Ttl | SyncGetOrSetOptions,
  ): 0 extends 1 & T ? V : T
  /**
   * Returns the cached value for a key, or loads and caches it synchronously on a miss. With `allowUndefined`, the
   * loader can return `undefined`, which is returned but not cached.
   */
  getOrSet<V extends Input>(
    key: string,
    load: (context: SyncLoadContext<Input>) => V | undefined,
    options: SyncGetOrSetOptions & { allowUndefined: boolean | string },
  ): (0 extends 1 & T ? V : T) | undefined
  // TypeScript reports type errors against the last overload, so this one repeats the common form for a clear message.
  getOrSet(key: string, load: (context: SyncLoadContext<Input>) => Input, options?: SyncGetOrSetOptions): T
  /**
   * Stores a value, overwriting any existing entry for the key.
   *
   * @param ttl - The time to live, in **seconds** or as a string such as `'5m'`, or a {@link SetOptions} object.
   *   Defaults to the cache's `defaultTtl` (five minutes unless configured). Pass `Infinity` to disable expiration.
   * @throws `CacheValueError` if the value is `undefined` or fails schema validation.
   * @example
   * cache.sync.set('theme', 'dark', '1h')
   */
  set(key: string, value: Input, ttl?: Duration | SetOptions): void
  /**
   * Stores a value only if the key is missing or expired, and returns whether it did. A numeric `ttl` is in seconds.
   */
  add(key: string, value: Input, ttl?: Duration | SetOptions): boolean
  /**
   * Adds `by` (1 by default) to a counter and returns the new value, or `{ value, ttl }` if you pass `entry: true`. A
   * missing key starts at 0. The TTL is set when the counter is created, and later increments don't renew it.
   *
   * @throws `CacheValueError` if the cached value isn't a number.
   */
  increment(key: string, by?: number, options?: IncrementOptions & { entry?: false | undefined }): number
  increment(key: string, by: number | undefined, options: IncrementOptions): { value: number; ttl: number }
  /**
   * Resets an entry's TTL, replacing any sliding expiration. Returns `false` if the key is missing or expired.
   *
   * @param ttl - The new time to live, in **seconds** or as a string such as `'5m'`, or `{ expiresAt }`. Defaults to
   *   the cache's `defaultTtl`.
   */
  touch(key: string, ttl?: Expiry): boolean
  /**
   * Deletes a key and returns whether it had an unexpired entry. It also removes any stale value, and stops in-flight
   * loads of the key from caching their results.
   */
  delete(key: string): boolean
  /** Deletes a key and returns its value, or `undefined` on a miss. */
  take(key: string): NoInfer<T> | undefined
  take<V extends T>(key: string): V | undefined
  /**
   * Marks an entry as expired immediately, but keeps the stale value available for `staleWhileRevalidate` and
   * `staleIfError`. Returns whether the key had an unexpired entry. To set a TTL, use {@link SyncCache.touch}.
   */
  expire(key: string): boolean
  /** Reads several keys and returns a `Map` in the order given. Missing keys map to `fallback` or `undefined`. */
  getMany<V extends T = T>(keys: Iterable<string>): Map<string, NoInfer<V> | undefined>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Map<string, NoInfer<V> | D>
  /**
   * Stores several entries, given as an object, a `Map`, or `[key, value]` pairs. If any of them is invalid, none are
   * stored. A numeric `ttl` is in seconds.
   */
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): void
  /** Deletes several keys and returns how many of them existed. */
  deleteMany(keys: Iterable<string>, options?: { each?: false | undefined }): number
  /** Deletes several keys and returns a `Map` that shows whether each key existed. */
  deleteMany(keys: Iterable<string>, options: { each: true }): Map<string, boolean>
  /** Deletes every entry in this cache or namespace, including nested namespaces. */
  clear(): void
  /**
   * Deletes every entry that has at least one of the given tags, and stops in-flight loads with those tags from caching
   * their results. Nested namespaces aren't affected.
   */
  deleteByTag(tags: string | Iterable<string>): void
  /**
   * Marks every entry that has at least one of the given tags as expired, but keeps the stale values available for
   * `staleWhileRevalidate` and `staleIfError`. Nested namespaces aren't affected.
   */
  expireByTag(tags: string | Iterable<string>): void
  /** Deletes every entry whose key starts with the literal `prefix`, excluding nested namespaces. It scans all keys. */
  deleteByPrefix(prefix: string): void
  /** Iterates over the unexpired entries as `[key, value]` pairs, excluding nested namespaces. */
  entries(options?: IterationOptions): IterableIterator<[key: string, value: T]>
  /** Iterates over the keys of unexpired entries, excluding nested namespaces. */
  keys(options?: IterationOptions): IterableIterator<string>
  /** Iterates over the values of unexpired entries, excluding nested namespaces. */
  values(options?: IterationOptions): IterableIterator<T>
  /**
   * Opens a namespace, which has its own keys, tags, statistics, and `clear()`, and returns its synchronous API.
   * Opening the same name again gives you the same entries.
   *
   * @param name - The namespace's name, which can't contain `/` or `:`.
   * @param options - Pass `schema` to validate values and infer their type, or `originals: true` for data you can't
   *   reload.
   */
  namespace<I, O extends T>(
    name: string,
    options: Omit<NamespaceOptions, 'schema'> & { schema: StandardSchema<I, O> },
  ): SyncCache<O, I>
  namespace(name: string, options?: NamespaceOptions<T>): SyncCache<T>
  namespace<V extends T>(name: string, options?: NamespaceOptions<V>): SyncCache<V>
  /**
   * Runs `body`, which must be synchronous, in a cache transaction and returns its result. The writes are committed
   * together when `body` returns. If it throws, they're discarded and the error is rethrown.
   */
  transaction<R>(body: (txn: SyncTransaction<T, Input>) => R, options?: TransactionOptions): R
  /** Opens a cache transaction for a `using` block. You must call `commit()`, or the writes are discarded. */
  transaction(): SyncTransaction<T, Input>
  /** Returns a snapshot of the statistics, such as hits, misses, and loads, excluding nested namespaces. */
  getStats(): CacheStats
  /** Resets the `getStats()` counters of this cache or namespace to zero. Entries aren't affected. */
  resetStats(): void
  /** Adds an event listener and returns a function that removes it. See {@link CacheEvents} for the events. */
  on<E extends keyof CacheEvents<T>>(event: E, listener: (...args: CacheEvents<T>[E]) => unknown): () => void
  /** Resumes the background cleanup of expired entries after `stop()`. */
  start(): void
  /** Pauses the background cleanup of expired entries. The cache stays usable. */
  stop(): void
  /**
   * The number of entries, including nested namespaces. It doesn't scan the entries, so expired ones count until
   * they're removed.
   */
  readonly size: number
}

/** The state of a key, as returned by `inspect`. */
export interface Inspection {
  /**
   * The entry's state. `'stale'` means that it has expired, but is kept for `staleWhileRevalidate` or `staleIfError`.
   */
  readonly state: 'live' | 'stale' | 'absent'
  /** The remaining TTL in seconds. It's negative for a stale entry and `undefined` for a missing one. */
  readonly ttl: number | undefined
  /** The entry's tags. */
  readonly tags: readonly string[]
  /** The entry's weight, or `undefined` if the key is missing. */
  readonly weight: number | undefined
}
