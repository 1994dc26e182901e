/**
 * The API that all mtaio caches share: `Cache<T>` and its transactions.
 *
 * `TTLCache` and `DistributedCache` both implement `Cache<T>`, so you switch between them by changing the constructor.
 *
 * When an overload has no doc comment, editors show the first overload's, so that comment must describe both.
 */

import type { CacheEvents, CacheStats } from './events.js'
import type {
  CallOptions,
  Entries,
  Expiry,
  GetOrSetOptions,
  IfUndefined,
  IncrementOptions,
  IterationOptions,
  Load,
  LoadContext,
  LoadMany,
  NamespaceOptions,
  NoLoader,
  SetOptions,
  TransactionOptions,
} from './options.js'
import type { StandardSchema } from './schema.js'
import type { TemporalDuration } from './temporal.js'
import type { CacheEntry, Duration } from './values.js'

/** An optimistic cache transaction. It can read its own writes, but other callers don't see them until it commits. */
export interface Transaction<T, Input = T> extends AsyncDisposable {
  /**
   * Returns a key's value, including uncommitted writes from this transaction. On a miss, returns `fallback` or
   * `undefined`.
   */
  get(key: string): Promise<NoInfer<T> | undefined>
  get<V extends T>(key: string): Promise<V | undefined>
  get<V extends T = T>(key: string, fallback: NoInfer<V>): Promise<NoInfer<V>>
  get<V extends T = T, D = null>(key: string, fallback: D): Promise<NoInfer<V> | D>
  /** Reads several keys within the transaction and returns a `Map`. Missing keys map to `fallback` or `undefined`. */
  getMany(keys: Iterable<string>): Promise<Map<string, NoInfer<T> | undefined>>
  getMany<V extends T>(keys: Iterable<string>): Promise<Map<string, V | undefined>>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Promise<Map<string, NoInfer<V> | D>>
  /** Checks whether a key exists, taking this transaction's uncommitted writes into account. */
  has(key: string): Promise<boolean>
  /** Stores a value when the transaction commits. A numeric `ttl` is in seconds. */
  set(key: string, value: Input, ttl?: Duration | SetOptions): Promise<void>
  /** Stores several entries when the transaction commits. A numeric `ttl` is in seconds. */
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): Promise<void>
  /** Deletes a key when the transaction commits. Returns whether the key existed. */
  delete(key: string): Promise<boolean>
  /** Resets a key's TTL when the transaction commits. Returns `false` if the key is missing. */
  touch(key: string, ttl?: Expiry): Promise<boolean>
  /**
   * Applies all of the transaction's writes together.
   *
   * @throws `CacheTransactionError` with the code `CONFLICT` if a key that the transaction read has changed. In that
   *   case, nothing is applied.
   */
  commit(): Promise<void>
  /**
   * Discards all writes. This happens automatically if you leave an `await using` block without committing. It has no
   * effect once the commit has started.
   */
  rollback(): Promise<void>
}

/**
 * The asynchronous API of every cache, whether it's in memory (`TTLCache`) or shared between processes (Redis or
 * SQLite).
 *
 * Keys are non-empty strings of up to 64 KiB, values can't be `undefined`, and numeric durations are in **seconds**.
 * While a shared cache is unavailable, `getOrSet` and `getOrSetMany` fall back to your loader, and other operations
 * that need the backend reject with `CacheConnectionError`. After `close()`, operations fail with `CacheClosedError`.
 *
 * @typeParam T - The value type. For mixed values, leave it as `any` and pass a type per call:
 *   `cache.get<User>('user:1')`.
 * @typeParam Input - The type that you write, if a schema transforms it into `T`.
 */
export interface Cache<T = any, Input = T> extends AsyncDisposable, AsyncIterable<[key: string, value: T]> {
  /**
   * Returns the cached value for a key. On a cache miss, returns `fallback`, or `undefined` if you don't pass one.
   *
   * Expired entries count as misses. To load and cache a missing value, use {@link Cache.getOrSet}. Don't mutate the
   * result in a `TTLCache` or with `copyOnRead: false`, because every caller then gets the same object.
   *
   * @param key - A non-empty string of up to 64 KiB.
   * @throws `CacheConnectionError` if a shared cache is unavailable and no near cache can serve the key, even if you
   *   pass `fallback`.
   * @example
   * const user = await cache.get<User>('user:7') // User | undefined
   * const theme = await cache.get('theme', 'light') // 'light' on a miss
   */
  get<V extends T = T>(key: string): Promise<NoInfer<V> | undefined>
  get<V extends T = T>(key: string, fallback: NoInfer<V>): Promise<NoInfer<V>>
  get<V extends T = T, D = null>(key: string, fallback: D): Promise<NoInfer<V> | D>
  /**
   * Returns the cached value for a key, or rejects on a cache miss.
   *
   * @throws `CacheKeyError` with the code `KEY_NOT_FOUND` if the key is missing or expired.
   */
  getOrThrow(key: string): Promise<T>
  getOrThrow<V extends T>(key: string): Promise<V>
  /**
   * Returns a key's value, remaining TTL in seconds, and tags in one read, or `undefined` on a miss. It doesn't count
   * as a hit or miss, and doesn't renew a sliding expiration.
   */
  getEntry(key: string): Promise<CacheEntry<T> | undefined>
  getEntry<V extends T>(key: string): Promise<CacheEntry<V> | undefined>
  /**
   * Returns the cached value for a key, or `undefined` on a miss. Unlike `get`, it doesn't count as a hit or miss,
   * renew a sliding expiration, or affect a `TTLCache`'s eviction order.
   */
  peek(key: string): Promise<NoInfer<T> | undefined>
  peek<V extends T>(key: string): Promise<V | undefined>
  /**
   * Checks whether a key has an unexpired entry. It doesn't count as a hit or miss, renew a sliding expiration, or
   * validate the value against a schema.
   */
  has(key: string): Promise<boolean>
  /**
   * Returns a key's remaining time to live in **seconds**, which can be fractional. Returns `Infinity` if the entry
   * never expires, or `undefined` if it's missing or expired.
   */
  ttl(key: string): Promise<number | undefined>

  // The plain form must come first, because TypeScript infers a loader's return type from the first overload it tries.
  /**
   * Returns the cached value for a key. On a cache miss, calls `load`, caches the result, and returns it (cache-aside).
   *
   * - Concurrent calls for the same key share one load, which prevents cache stampedes. This applies per process unless
   *   you set `singleFlight: 'cluster'`.
   * - If the key is written, deleted, or invalidated while the load is in flight, callers that are already waiting get
   *   the result, but it isn't cached.
   * - If the cache is unavailable, the call falls back to `load` instead of rejecting.
   *
   * @param key - A non-empty string of up to 64 KiB.
   * @param load - Fetches the value. Return `null` to cache a "not found" result.
   * @param options - Settings such as `ttl`, `tags`, `timeout`, and `staleWhileRevalidate`. Numeric durations are in
   *   **seconds**. A string with a unit, such as `'5m'`, is short for `{ ttl: '5m' }`.
   * @throws Any error from `load`, unless `staleIfError` allows a stale value to be returned instead.
   * @throws `CacheLoadError` with the code `TIMEOUT` if the load exceeds `timeout` (no limit by default) and no stale
   *   value can be returned.
   * @throws `CacheValueError` if the result fails schema validation, is a `Response`, a stream, or an iterator, or is
   *   `undefined` without `allowUndefined`.
   * @example
   * const user = await cache.getOrSet('user:7', () => db.findUser(7), {
   *   ttl: '5m',
   *   timeout: '10s',
   *   tags: ['user:7'],
   * })
   */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: LoadContext<Input>) => V | Promise<V>) & IfUndefined<V, NoLoader, unknown>,
    options?: GetOrSetOptions & { schema?: undefined },
  ): Promise<0 extends 1 & T ? V : T>
  /**
   * Returns the cached value for a key, or loads and caches it on a miss.
   *
   * @deprecated Your loader can return `undefined`, which causes a `CacheValueError`. Return `null` instead, or pass
   *   `{ allowUndefined: true }`. `getOrSet` itself isn't deprecated.
   */
  getOrSet<V extends Input, Ttl extends string | TemporalDuration = never>(
    key: string,
    load: ((context: LoadContext<Input>) => V | Promise<V>) & IfUndefined<V, unknown, NoLoader>,
    options?: Ttl | (GetOrSetOptions & { schema?: undefined; allowUndefined?: false | undefined }),
  ): Promise<0 extends 1 & T ? V : T>
  /**
   * Returns the cached value for a key, or loads and caches it on a miss. `schema` validates the value and determines
   * the return type. A cached value that fails validation counts as a miss.
   *
   * @throws `CacheValueError` if the loaded value fails validation.
   */
  getOrSet<O extends T>(
    key: string,
    load: Load<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O>; allowUndefined?: false | undefined },
  ): Promise<O>
  /**
   * Returns the cached value for a key, or loads and caches it on a miss. `schema` validates the value and determines
   * the return type. With `allowUndefined`, the loader can return `undefined`, which isn't cached.
   *
   * @throws `CacheValueError` if the loaded value fails validation.
   */
  getOrSet<O extends T>(
    key: string,
    load: Load<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<O | undefined>
  // `Ttl` is a type parameter because TypeScript ignores those when it compares overloads. With `string`, overrides and
  // mocks that declare their own type for `options` would stop compiling. The deprecated overload defaults it to `never`,
  // which does the same for mocks of `typeof cache.getOrSet<User>`.
  getOrSet<V extends Input, Ttl extends string | TemporalDuration = string>(
    key: string,
    load: (context: LoadContext<Input>) => V | Promise<V>,
    options?: Ttl | GetOrSetOptions,
  ): Promise<0 extends 1 & T ? V : T>
  /**
   * Returns the cached value for a key, or loads and caches it on a miss. With `allowUndefined`, the loader can return
   * `undefined`. In that case, the call resolves to `undefined`, caches nothing, and removes any previous value.
   */
  getOrSet<V extends Input>(
    key: string,
    load: (context: LoadContext<Input>) => V | undefined | Promise<V | undefined>,
    options: GetOrSetOptions & { allowUndefined: boolean | string },
  ): Promise<(0 extends 1 & T ? V : T) | undefined>
  /**
   * Returns the cached value for a key. On a miss, calls the loader that you passed to the cache's constructor and
   * caches the result. With `allowUndefined`, the loader can return `undefined`, which isn't cached.
   */
  getOrSet<V extends T = T>(
    key: string,
    options: GetOrSetOptions & { schema?: StandardSchema<any, V>; allowUndefined: true },
  ): Promise<NoInfer<V> | undefined>
  /**
   * Returns the cached value for a key. On a miss, calls the loader that you passed to the cache's constructor and
   * caches the result. `schema` validates the value and determines the return type.
   *
   * @throws `CacheValueError` if the loaded value fails validation.
   */
  getOrSet<O extends T>(key: string, options: GetOrSetOptions & { schema: StandardSchema<any, O> }): Promise<O>
  /**
   * Returns the cached value for a key. On a miss, calls the `load` or `loadMany` function that you passed to the
   * cache's constructor and caches the result. Namespaces don't inherit those loaders.
   */
  getOrSet<V extends T = T>(key: string, options?: GetOrSetOptions): Promise<NoInfer<V>>
  // TypeScript reports type errors against the last overload, so this one repeats both common forms for a clear
  // message.
  getOrSet(key: string, loadOrOptions: Load<Input> | GetOrSetOptions, options?: GetOrSetOptions): Promise<T>
  /**
   * Returns the cached values for several keys, and loads and caches the missing ones in a batch. A shared cache passes
   * at most 10,000 keys to each loader call.
   *
   * Like {@link Cache.getOrSet}, it shares in-flight loads and falls back to the loader if the cache is unavailable.
   *
   * @param loadMissing - Receives the missing keys and returns `[key, value]` pairs, a `Map`, or an object.
   * @param options - The same options as for `getOrSet`, or a TTL such as `'5m'`. Numeric durations are in **seconds**.
   * @returns A `Map` in the order of `keys`. Keys that the loader omits are left out, and are loaded again next time.
   * @example
   * const users = await cache.namespace<User>('users').getOrSetMany(['1', '2'], async (ids) => {
   *   const rows = await db.findUsers(ids.map(Number))
   *   return new Map(rows.map((user) => [String(user.id), user]))
   * })
   */
  getOrSetMany(
    keys: Iterable<string>,
    loadMissing: LoadMany<Input>,
    options?: GetOrSetOptions & { schema?: undefined },
  ): Promise<Map<string, T>>
  /**
   * Returns a `Map` of the values for several keys, and loads and caches the missing ones in a batch. `schema`
   * validates each value and determines its type. A cached value that fails validation counts as a miss.
   *
   * @throws `CacheValueError` if a loaded value fails validation.
   */
  getOrSetMany<O extends T>(
    keys: Iterable<string>,
    loadMissing: LoadMany<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<Map<string, O>>
  // With only one type parameter, this overload would reject `typeof cache.getOrSetMany<User>`.
  getOrSetMany<Key extends string, Ttl extends string | TemporalDuration>(
    keys: Iterable<Key>,
    loadMissing: LoadMany<Input>,
    options?: Ttl | GetOrSetOptions,
  ): Promise<Map<string, T>>
  /**
   * Returns a `Map` of the values for several keys, and loads and caches the missing ones using the constructor's
   * `loadMany` or `load` function. `schema` validates each value and determines its type.
   *
   * @throws `CacheValueError` if a loaded value fails validation.
   */
  getOrSetMany<O extends T>(
    keys: Iterable<string>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<Map<string, O>>
  /**
   * Returns a `Map` of the values for several keys, and loads and caches the missing ones using the constructor's
   * `loadMany` function, or `load` if there isn't one. Namespaces don't inherit those loaders.
   */
  getOrSetMany(keys: Iterable<string>, options?: GetOrSetOptions): Promise<Map<string, T>>
  // TypeScript reports type errors against the last overload, so this one repeats both common forms for a clear
  // message.
  getOrSetMany(
    keys: Iterable<string>,
    loadOrOptions: LoadMany<Input> | GetOrSetOptions,
    options?: GetOrSetOptions,
  ): Promise<Map<string, T>>

  /**
   * Stores a value, overwriting any existing entry for the key.
   *
   * To cache a query result, prefer {@link Cache.getOrSet}. Running the query yourself and then calling `set` can race
   * with an invalidation and cache stale data.
   * The previous entry's tags are dropped unless you pass them again.
   *
   * If a write to a shared cache fails, the previous value is deleted because it's probably stale. This doesn't apply
   * to namespaces opened with `originals: true`, or to usage errors: an invalid option, `undefined`, or a value that
   * fails schema validation.
   *
   * @param key - A non-empty string of up to 64 KiB.
   * @param value - The value to cache. `null` is allowed, but `undefined` isn't.
   * @param ttl - The time to live, in **seconds** or as a string such as `'5m'`, or a {@link SetOptions} object.
   *   Defaults to the cache's `defaultTtl` (five minutes unless configured). Pass `Infinity` to disable expiration.
   * @throws `CacheValueError` if the value is `undefined`, fails schema validation, or is too large for a shared cache.
   * @throws `CacheSerializationError` if a shared cache can't serialize the value.
   * @throws `CacheConnectionError` if a shared cache is unavailable.
   * @example
   * await cache.set('theme', 'dark', 60) // expires in 60 seconds
   * await cache.set('post:1', { title: 'Hello' }, { ttl: '1h', tags: ['author:7'] })
   */
  set(key: string, value: Input, ttl?: Duration | SetOptions): Promise<void>
  /**
   * Stores a value only if the key is missing or expired, and returns whether it did. The operation is atomic, so only
   * one of several concurrent callers succeeds. However, a server that loses its latest writes, as in a failover, can let
   * a second caller succeed too.
   *
   * @param ttl - The time to live, in **seconds** or as a string such as `'5m'`, or a {@link SetOptions} object.
   *   Defaults to the cache's `defaultTtl`.
   * @example
   * const isFirst = await cache.add('newsletter:7', true, '1d')
   */
  add(key: string, value: Input, ttl?: Duration | SetOptions): Promise<boolean>
  /**
   * Atomically adds to a counter and returns the new value. A missing key starts at 0.
   *
   * The TTL is set when the counter is created, and later increments don't renew it. It defaults to the cache's
   * `defaultTtl` (five minutes unless configured).
   *
   * @param by - The amount to add, which can be negative. Defaults to 1.
   * @throws `CacheValueError` if the cached value isn't a number.
   * @example
   * const views = await cache.increment('views:7', 1, { ttl: '1d' })
   */
  increment(key: string, by?: number, options?: IncrementOptions & { entry?: false | undefined }): Promise<number>
  /**
   * Atomically adds `by` to a counter. With `entry: true`, returns the new value and the remaining TTL in seconds. A
   * missing key starts at 0. The TTL is set when the counter is created, and later increments don't renew it.
   *
   * @throws `CacheValueError` if the cached value isn't a number.
   * @example
   * const { value, ttl } = await cache.increment('requests:7', 1, { ttl: '1m', entry: true })
   * if (value > 100) console.log(`Try again in ${Math.ceil(ttl)} seconds`)
   */
  increment(key: string, by: number | undefined, options: IncrementOptions): Promise<{ value: number; ttl: number }>
  /**
   * Resets an entry's TTL without changing its value. Returns `false` if the key is missing or expired. The new TTL is
   * fixed, so it replaces any sliding expiration.
   *
   * @param ttl - The new time to live, in **seconds** or as a string such as `'5m'`, or `{ expiresAt }`. Defaults to
   *   the cache's `defaultTtl`.
   * @example
   * await cache.touch('cart:7', '30m')
   */
  touch(key: string, ttl?: Expiry): Promise<boolean>
  /**
   * Deletes a key and returns whether it had an unexpired entry. It also removes any stale value, and stops in-flight
   * loads of the key from caching their results. Concurrent calls can all return `true`, so redeem tokens with `take`.
   *
   * Call this after your database write commits. Inside `aroundTransaction`, it's deferred until the transaction ends,
   * except in namespaces opened with `originals: true`.
   *
   * @throws `CacheConnectionError` if a shared cache is unavailable. The deletion is queued in memory and retried
   *   automatically, but it's lost if the process exits or closes the cache during the outage. It isn't queued if the
   *   server rejects the command itself, for example because of a missing ACL permission (`NOPERM`).
   * @example
   * await db.rename(7, 'Ada')
   * await cache.delete('user:7').catch(console.error) // retried after an outage
   */
  delete(key: string): Promise<boolean>
  /**
   * Atomically deletes a key and returns its value, or `undefined` on a miss. Only one of several concurrent callers
   * gets the value, which is useful for one-time tokens. However, a server that loses its latest writes, as in a
   * failover, can let a second caller get it too.
   *
   * @example
   * const tokens = cache.namespace<number>('tokens', { originals: true })
   * const userId = await tokens.take('reset:4f9c')
   */
  take(key: string): Promise<NoInfer<T> | undefined>
  take<V extends T>(key: string): Promise<V | undefined>
  /**
   * Marks an entry as expired immediately, and stops in-flight loads of the key from caching their results. Unlike
   * `delete`, it keeps the stale value available for `staleWhileRevalidate` and `staleIfError`.
   *
   * This isn't the Redis `EXPIRE` command. To set a TTL, use {@link Cache.touch}.
   *
   * @returns Whether the key had an unexpired entry.
   */
  expire(key: string): Promise<boolean>

  /**
   * Reads several keys and returns a `Map` with one entry per key, in the order given. Missing keys map to `fallback`,
   * or to `undefined` if you don't pass one.
   *
   * @example
   * const users = await cache.getMany<User>(['user:1', 'user:2'])
   * users.get('user:1') // User | undefined
   */
  getMany<V extends T = T>(keys: Iterable<string>): Promise<Map<string, NoInfer<V> | undefined>>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Promise<Map<string, NoInfer<V> | D>>
  /**
   * Stores several entries. If any of them is invalid, none are stored. On a shared cache, the writes aren't atomic:
   * use {@link Cache.transaction} if they must be applied together.
   *
   * @param entries - An object, a `Map`, or `[key, value]` pairs. A pair can have its own TTL or options as a third
   *   element.
   * @param ttl - The time to live, in **seconds** or as a string such as `'5m'`, or a {@link SetOptions} object.
   *   Defaults to the cache's `defaultTtl`.
   * @example
   * await cache.setMany({ theme: 'dark', language: 'en' }, '1h')
   */
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): Promise<void>
  /**
   * Deletes several keys, as {@link Cache.delete} does, and returns how many of them existed. For a result per key,
   * pass `{ each: true }`.
   *
   * @example
   * const count = await cache.deleteMany(['user:1', 'user:2'])
   */
  deleteMany(keys: Iterable<string>, options?: { each?: false | undefined }): Promise<number>
  /** Deletes several keys, as {@link Cache.delete} does, and returns a `Map` that shows whether each key existed. */
  deleteMany(keys: Iterable<string>, options: { each: true }): Promise<Map<string, boolean>>
  /**
   * Deletes every entry in this cache or namespace, and stops in-flight loads from caching their results. Nested
   * namespaces are cleared too, even those opened with `originals: true`.
   *
   * @example
   * await cache.namespace('users').clear() // leaves the rest of the cache intact
   */
  clear(): Promise<void>
  /**
   * Invalidates every entry that has at least one of the given tags, and stops in-flight loads with those tags from
   * caching their results.
   *
   * Call this after your database write commits. Inside `aroundTransaction`, it's deferred until the transaction ends,
   * except in namespaces opened with `originals: true`.
   *
   * Tags are scoped to this cache or namespace, so nested namespaces aren't affected. To keep the entries available as
   * stale values, use {@link Cache.expireByTag}.
   *
   * @param tags - A tag or an iterable of tags.
   * @throws `CacheConnectionError` if a shared cache is unavailable. The invalidation is queued in memory and retried
   *   automatically, but it's lost if the process exits or closes the cache during the outage. It isn't queued if the
   *   server rejects the command itself, for example because of a missing ACL permission (`NOPERM`).
   * @example
   * await db.rename(7, 'Ada')
   * await cache.deleteByTag('user:7').catch(console.error) // retried after an outage
   */
  deleteByTag(tags: string | Iterable<string>): Promise<void>
  /**
   * Marks every entry that has at least one of the given tags as expired. Unlike {@link Cache.deleteByTag}, it keeps
   * the stale values available for `staleWhileRevalidate` and `staleIfError`. Nested namespaces aren't affected.
   *
   * It also discards in-flight refreshes, so an entry stays stale if you expire it faster than it loads. Give such data
   * a short TTL instead.
   *
   * @example
   * await cache.expireByTag('prices')
   */
  expireByTag(tags: string | Iterable<string>): Promise<void>
  /**
   * Deletes every entry whose key starts with `prefix`, excluding nested namespaces. It scans all keys, so invalidating
   * a tag or clearing a namespace is faster. For a memoized function's results, use `invalidateAll(fn)`, which also
   * removes their parent entries with `inheritTags`.
   *
   * @param prefix - A literal prefix, not a glob pattern.
   * @example
   * await cache.deleteByPrefix('user:')
   */
  deleteByPrefix(prefix: string): Promise<void>

  /**
   * Iterates over the unexpired entries as `[key, value]` pairs, excluding nested namespaces.
   * A shared cache may also yield keys that the loop adds, so collect the keys first if you add one for each entry.
   *
   * @example
   * for await (const [key, value] of cache.entries({ prefix: 'user:' })) {
   *   console.log(key, value)
   * }
   */
  entries(options?: IterationOptions): AsyncIterableIterator<[key: string, value: T]>
  /**
   * Iterates over the keys of unexpired entries, excluding nested namespaces. Pass `{ prefix }` to filter them. On
   * Redis, it scans every key on the server, even with a prefix.
   */
  keys(options?: IterationOptions): AsyncIterableIterator<string>
  /** Iterates over the values of unexpired entries, excluding nested namespaces. Pass `{ prefix }` to filter by key. */
  values(options?: IterationOptions): AsyncIterableIterator<T>

  /**
   * Opens a namespace: a section of the cache with its own keys, tags, statistics, and `clear()`. Opening the same name
   * again gives you the same entries.
   *
   * @param name - The namespace's name, which can't contain `/` or `:`.
   * @param options - Pass `schema` to validate values and infer their type, or `originals: true` for data you can't
   *   reload, such as sessions.
   * @example
   * const users = cache.namespace<User>('users')
   * await users.set('7', { id: 7, name: 'Ada' })
   */
  namespace<I, O extends T>(
    name: string,
    options: Omit<NamespaceOptions, 'schema'> & { schema: StandardSchema<I, O> },
  ): Cache<O, I>
  namespace(name: string, options?: NamespaceOptions<T>): Cache<T>
  namespace<V extends T>(name: string, options?: NamespaceOptions<V>): Cache<V>
  /**
   * Runs `body` in an optimistic cache transaction and returns its result. The writes are committed together when
   * `body` returns. If it throws, they're discarded and the error is rethrown.
   *
   * With multiple Redis servers, all keys must share a hash tag, such as `{cart:7}`. A server failure during the commit
   * can lose an update. For database transactions, use `aroundTransaction` instead.
   *
   * @throws `CacheTransactionError` with the code `CONFLICT` if a key that `body` read has changed and no `retries`
   *   remain (there are none by default).
   * @example
   * await cache.transaction(async (txn) => {
   *   const items = await txn.get<string[]>('cart:7', [])
   *   await txn.set('cart:7', [...items, 'book'])
   * }, { retries: 3 })
   */
  transaction<R>(body: (txn: Transaction<T, Input>) => R | Promise<R>, options?: TransactionOptions): Promise<R>
  /**
   * Opens an optimistic cache transaction for use with `await using`. You must call `commit()` before the block ends,
   * or the writes are discarded.
   */
  transaction(): Transaction<T, Input>

  /**
   * Returns a view of this cache that applies a timeout, abort signal, or consistency level to each operation. Views
   * share the cache's statistics, listeners, and in-flight loads. Calling `close()` on a view closes its cache, but
   * `await using` leaves the cache open.
   *
   * @throws `CacheConfigError` if an option is invalid.
   * @example
   * await cache.with({ timeout: '200ms' }).get('user:7')
   */
  with(options: CallOptions): Cache<T, Input>
  /**
   * Returns a snapshot of this process's statistics, such as hits, misses, and loads. Nested namespaces aren't
   * included, because each has its own statistics.
   *
   * @example
   * const { hits, misses, hitRate } = cache.getStats()
   */
  getStats(): CacheStats
  /** Resets the `getStats()` counters of this cache or namespace to zero. Entries aren't affected. */
  resetStats(): void
  /**
   * Adds an event listener and returns a function that removes it. See {@link CacheEvents} for the events.
   *
   * @example
   * const unsubscribe = cache.on('error', (error) => console.error(error))
   */
  on<E extends keyof CacheEvents<T>>(event: E, listener: (...args: CacheEvents<T>[E]) => unknown): () => void
  /**
   * Resumes a `TTLCache`'s background cleanup after `stop()`, or connects a shared cache ahead of its first use. You
   * don't need to call this on a new cache, because it starts automatically.
   */
  start(): Promise<void>
  /**
   * Pauses a `TTLCache`'s background cleanup in all namespaces, and waits up to 10 seconds for pending `onEvicted`
   * calls. The cache stays usable. This has no effect on a shared cache: use `close()` to disconnect.
   */
  stop(): Promise<void>
  /**
   * Closes the cache, after which operations fail with `CacheClosedError`. A `TTLCache` discards its entries. A shared
   * cache waits for in-flight writes and closes the connections that it opened, leaving its entries in the backend.
   *
   * On a namespace, this closes only that handle: its listeners are removed and its calls that are waiting for a load
   * are rejected, but the entries remain.
   */
  close(): Promise<void>
}
