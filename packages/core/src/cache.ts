/**
 * What every mtaio cache offers: `Cache<T>`, its synchronous form `SyncCache<T>`, and their options.
 *
 * `TTLCache` and `DistributedCache` both implement `Cache<T>`: moving from one to the other changes the constructor and
 * nothing else. Keys are non-empty strings of up to 64 KiB; values are anything but `undefined`.
 */

/** A key: a non-empty string of up to 64 KiB. */
export type CacheKey = string

/** A value that a cache can hold: anything but `undefined`. */
export type CacheValue = NonNullable<unknown> | null

/**
 * A length of time: **seconds** (`300`, `'300'`), or text with units (`'250ms'`, `'30s'`, `'5m'`, `'2h'`, `'1d'`, `'2w'`, `'1y'`,
 * `'5 minutes'`, `'1h30m'`). `Infinity` is forever.
 */
export type Duration = number | string

/**
 * A schema of zod, valibot, ArkType or another library that implements version 1 of Standard Schema, as far as a cache uses it.
 *
 * @see https://standardschema.dev
 */
export interface StandardSchema<Input = any, Output = any> {
  readonly '~standard': {
    readonly version: 1
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>
    readonly types?: { readonly input: Input; readonly output: Output } | undefined
  }
}

export type SchemaResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly SchemaIssue[] }

export interface SchemaIssue {
  readonly message: string
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined
}

/** The options of `cache.namespace`. Each holds for the handle that the call returns. */
export interface NamespaceOptions<T = any> {
  /** Checks what this handle writes, and is applied to what it reads. A stored value of another shape is a miss. */
  schema?: StandardSchema<any, T> | undefined
  /**
   * For values that cannot be loaded again, such as sessions: a failed write deletes nothing, and `aroundTransaction` does not
   * cover the namespace. Namespaces within it always inherit this. A shared cache skips a `touch` that would move the expiry
   * by less than a second and less than 1 % of the TTL.
   *
   * @defaultValue false
   */
  originals?: boolean | undefined
}

/** How an entry is stored. */
export interface SetOptions {
  /** Time to live. @defaultValue the cache's `defaultTtl` */
  ttl?: Duration | undefined
  /** When the entry expires, instead of `ttl`: a `Date` or milliseconds since the epoch. An instant in the past removes the key. */
  expiresAt?: number | Date | undefined
  /**
   * The entry expires when it has not been read for this long. `ttl` or `expiresAt` then limits its total lifetime,
   * which is otherwise unlimited.
   */
  sliding?: Duration | undefined
  /** Labels by which `deleteByTag` and `expireByTag` find the entry. Every store allows 1,000 tags per entry. */
  tags?: readonly string[] | undefined
  /** The weight of the entry, 0 or more, which counts against `maxWeight`. A shared cache ignores it. */
  weight?: number | undefined
  /**
   * Names the version of the code that made the value, such as `'build-42'`. A `getOrSet` that names another
   * fingerprint treats the entry as absent.
   */
  fingerprint?: string | undefined
}

/** When an entry expires: a TTL, or options with `ttl` or `expiresAt`. */
export type Expiry = Duration | Pick<SetOptions, 'ttl' | 'expiresAt'>

/** Entries to store: a record, a `Map`, or pairs that may carry a TTL or options of their own. */
// In this order, and without `Record`, TypeScript infers pairs from `users.map((user) => [user.id, user])`.
export type Entries<T> =
  | Iterable<readonly [key: string, value: T, options?: Duration | SetOptions]>
  | { readonly [key: string]: T }

/** An entry as `getEntry` returns it. */
export interface CacheEntry<T> {
  readonly value: T
  /** Seconds left to live; `Infinity` forever. */
  readonly ttl: number
  readonly tags: readonly string[]
}

export interface IncrementOptions {
  /** Starts with the first increment and is not renewed by later ones, which makes a window for a rate limit. */
  ttl?: Duration | undefined
  /** Returns `{ value, ttl }` instead of the sum. @defaultValue false */
  entry?: boolean | undefined
}

/** Narrows `keys`, `values` and `entries`. */
export interface IterationOptions {
  /** Only keys that start with this. */
  prefix?: string | undefined
}

/** What a loader receives. */
export interface LoadContext<T> {
  readonly key: string
  /** Aborted when every caller has stopped waiting for this load. */
  readonly signal: AbortSignal
  /** The expired value, where one is still kept. */
  readonly stale: T | undefined
  /** Sets the TTL of the loaded value. 0 and less are the same as `noStore()`. */
  setTtl(ttl: Duration): void
  /** Adds tags to those of the call. */
  setTags(tags: readonly string[]): void
  /** Returns the loaded value without storing it. An old value is removed. */
  noStore(): void
}

/** Loads one value. Return `null` for what does not exist: `undefined` cannot be stored. */
export type Load<T> = (context: LoadContext<T>) => T | Promise<T>

/** `Then` if the result `V` of a loader names `undefined`. `any` and `unknown` do not. */
type IfUndefined<V, Then, Else> = unknown extends V ? Else : undefined extends V ? Then : Else
/** Excludes an overload. `never` would do so before the compiler has looked into a loader whose parameter has no annotation. */
type NoLoader = new () => never

/** What a loader of many keys receives. */
export interface LoadManyContext<T> {
  /** Aborted when every caller has stopped waiting. */
  readonly signal: AbortSignal
  /** Returns the context of one of the keys, with its stale value. @throws CacheKeyError for any other key */
  of(key: string): LoadContext<T>
}

/** Loads the missing values in one call. Keys that it leaves out do not exist; each entry may have a TTL and tags of its own. */
export type LoadMany<T> = (keys: readonly string[], context: LoadManyContext<T>) => Entries<T> | Promise<Entries<T>>

/** How a missing value is loaded. The constructor's `loading` option holds defaults for all calls. */
export interface LoadingOptions extends DeprecatedLoadingOptions {
  /** Time to live of the loaded value. @defaultValue the cache's `defaultTtl` */
  ttl?: Duration | undefined
  /**
   * The loaded value expires when it has not been read for this long. `ttl` then limits its total lifetime, which is
   * otherwise unlimited.
   */
  sliding?: Duration | undefined
  /** Tags of the loaded value. Every store allows 1,000 tags per entry. */
  tags?: readonly string[] | undefined
  /**
   * How long this caller waits before it gets a `CacheLoadError` with the code `TIMEOUT`. The load goes on and may
   * still fill the cache.
   *
   * @defaultValue no limit
   */
  timeout?: Duration | undefined
  /**
   * How long this caller waits for a new value before it gets the stale one, if `staleIfError` allows that.
   *
   * @defaultValue no limit
   */
  softTimeout?: Duration | undefined
  /** For how long after its TTL a value is still returned while a new one loads in the background. @defaultValue 0 */
  staleWhileRevalidate?: Duration | undefined
  /** For how long after its TTL a value is returned when loading fails or exceeds `timeout`. @defaultValue 0 */
  staleIfError?: Duration | undefined
  /**
   * A hit on an entry with less than this time to live starts a load in the background. If `refreshAhead` is not
   * shorter than the TTL, half of the TTL is used instead.
   *
   * @defaultValue 0
   */
  refreshAhead?: Duration | undefined
  /** How long a failed load is remembered: callers get the same error without a load. @defaultValue 0 */
  errorTtl?: Duration | undefined
  /**
   * Shortens each TTL by a random fraction, so that entries do not expire together: 0.1 means up to 10 %. The range is
   * from 0 to below 1.
   *
   * @defaultValue 0
   */
  jitter?: number | string | undefined
  /** Returns a loader's `undefined` instead of throwing `CacheValueError`. It is not stored, and an old value is removed. @defaultValue false */
  allowUndefined?: boolean | string | undefined
  /** Who shares a load: callers in this process, or those of all clients of a shared cache. @defaultValue 'process' */
  singleFlight?: 'process' | 'cluster' | undefined
  /** Receives the promise of each background refresh, such as `ctx.waitUntil` of a Cloudflare Worker. */
  waitUntil?: ((refresh: Promise<unknown>) => void) | undefined
}

/** How one call of `getOrSet` or `getOrSetMany` loads. */
export interface GetOrSetOptions extends LoadingOptions {
  /** Aborts this caller's wait. Other callers of the same load keep waiting. */
  signal?: AbortSignal | undefined
  /** Loads even if a value is cached. A load that began earlier never overwrites the result. @defaultValue false */
  force?: boolean | undefined
  /**
   * Names the version of your code, and is stored with the loaded value. An entry with another fingerprint, or with
   * none, is a miss. Only callers with the same fingerprint share a load.
   */
  fingerprint?: string | undefined
  /**
   * Checks the loaded value, and is applied to what the call returns. A stored value of another shape is a miss.
   *
   * @defaultValue the namespace's schema
   */
  schema?: StandardSchema | undefined
}

export interface TransactionOptions {
  /** How often the callback runs again after a conflict. @defaultValue 0 */
  retries?: number | string | undefined
}

/** The calls inside a transaction. Reads see its own writes; other callers see nothing before the commit. */
export interface Transaction<T, Input = T> extends AsyncDisposable {
  get(key: string): Promise<NoInfer<T> | undefined>
  get<V extends T>(key: string): Promise<V | undefined>
  get<V extends T = T>(key: string, fallback: NoInfer<V>): Promise<NoInfer<V>>
  get<V extends T = T, D = null>(key: string, fallback: D): Promise<NoInfer<V> | D>
  getMany(keys: Iterable<string>): Promise<Map<string, NoInfer<T> | undefined>>
  getMany<V extends T>(keys: Iterable<string>): Promise<Map<string, V | undefined>>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Promise<Map<string, NoInfer<V> | D>>
  has(key: string): Promise<boolean>
  set(key: string, value: Input, ttl?: Duration | SetOptions): Promise<void>
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): Promise<void>
  delete(key: string): Promise<boolean>
  touch(key: string, ttl?: Expiry): Promise<boolean>
  /** Applies all writes at once. @throws CacheTransactionError code `CONFLICT` when a key that was read has changed; nothing is applied */
  commit(): Promise<void>
  /** Discards all writes, as does leaving `await using` without `commit`. Does nothing once the commit has begun. */
  rollback(): Promise<void>
}

/** Why an entry left: the cache was full, its TTL was over, it was deleted, another value was stored, or the cache was cleared. */
export type RemovalCause = 'capacity' | 'expired' | 'deleted' | 'replaced' | 'cleared'

/** Events and their arguments. Listeners run after the call that caused the event. */
export type CacheEvents<T> = {
  hit: [key: string, value: T]
  miss: [key: string]
  set: [key: string, value: T]
  delete: [key: string]
  /** An entry was evicted because the cache was full. */
  evict: [key: string, value: T]
  /** An expired entry was removed, by a read or by the background sweep. */
  expire: [key: string, value: T]
  clear: []
  /** A load returned a value. */
  load: [key: string, value: T, seconds: number]
  loadError: [key: string, error: unknown, seconds: number]
  /**
   * A callback or a background task failed. Without a listener, the first failure becomes a process warning. Your callbacks
   * may throw anything, so narrow the error before you read its `code`.
   *
   * @example
   * cache.on('error', (error) => console.warn(error instanceof CacheError ? error.code : 'UNKNOWN', error))
   */
  error: [error: unknown]
}

/** Counters since creation or the last `resetStats()`. */
export interface CacheStats {
  readonly hits: number
  readonly misses: number
  /** `hits / (hits + misses)`, 0 before the first read. */
  readonly hitRate: number
  /** Entries stored now; `NaN` on Redis and in a file. */
  readonly items: number
  /** Their total weight; `NaN` on Redis and in a file. */
  readonly weight: number
  readonly sets: number
  readonly deletes: number
  /** Entries that were evicted because the cache was full. */
  readonly evictions: number
  /** Entries that were removed because their TTL was over. */
  readonly expirations: number
  readonly loads: number
  readonly loadFailures: number
  /** Expired values that `getOrSet` returned, as `staleWhileRevalidate` and `staleIfError` allow. */
  readonly staleHits: number
  /** Stale entries that `verifyHits` has found. Absent until it checks a hit. */
  readonly mismatches?: number
}

/**
 * A cache. After `close()` every call throws `CacheClosedError`.
 *
 * @typeParam T - the values; `any` where the cache holds values of many types: `cache.get<User>('user:1')`
 * @typeParam Input - what is written, where a schema makes `T` of it
 */
export interface Cache<T = any, Input = T>
  extends DeprecatedCalls<T>,
    AsyncDisposable,
    AsyncIterable<[key: string, value: T]> {
  /** Returns the value, else `fallback`, else `undefined`. */
  get<V extends T = T>(key: string): Promise<NoInfer<V> | undefined>
  get<V extends T = T>(key: string, fallback: NoInfer<V>): Promise<NoInfer<V>>
  get<V extends T = T, D = null>(key: string, fallback: D): Promise<NoInfer<V> | D>
  /** Returns the value. @throws CacheKeyError code `KEY_NOT_FOUND` if the key is absent */
  getOrThrow(key: string): Promise<T>
  getOrThrow<V extends T>(key: string): Promise<V>
  /** Returns value, TTL and tags in one read, without counting it as a use. */
  getEntry(key: string): Promise<CacheEntry<T> | undefined>
  getEntry<V extends T>(key: string): Promise<CacheEntry<V> | undefined>
  /** Returns the value without counting it as a use or in the statistics. */
  peek(key: string): Promise<NoInfer<T> | undefined>
  peek<V extends T>(key: string): Promise<V | undefined>
  has(key: string): Promise<boolean>
  /** Returns the seconds left to live, `Infinity` forever, `undefined` if the key is absent. */
  ttl(key: string): Promise<number | undefined>

  // The plain form comes first: TypeScript infers what a loader returns by the first overload that it tries.
  /** Returns the value, else loads, stores and returns it. Concurrent calls for one key share one load. */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: LoadContext<Input>) => V | Promise<V>) & IfUndefined<V, NoLoader, unknown>,
    options?: GetOrSetOptions & { schema?: undefined },
  ): Promise<0 extends 1 & T ? V : T>
  /** @deprecated This loader may return `undefined`, which throws `CacheValueError`. Pass `{ allowUndefined: true }`, or return `null`. */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: LoadContext<Input>) => V | Promise<V>) & IfUndefined<V, unknown, NoLoader>,
    options?: GetOrSetOptions & { schema?: undefined; allowUndefined?: false | undefined },
  ): Promise<0 extends 1 & T ? V : T>
  /** With a `schema`, which checks what the loader returns and gives the type. */
  getOrSet<O extends T>(
    key: string,
    load: Load<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O>; allowUndefined?: false | undefined },
  ): Promise<O>
  getOrSet<O extends T>(
    key: string,
    load: Load<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<O | undefined>
  getOrSet<V extends Input>(
    key: string,
    load: (context: LoadContext<Input>) => V | Promise<V>,
    options?: GetOrSetOptions,
  ): Promise<0 extends 1 & T ? V : T>
  /** With `allowUndefined`, what the loader does not find is `undefined`. */
  getOrSet<V extends Input>(
    key: string,
    load: (context: LoadContext<Input>) => V | undefined | Promise<V | undefined>,
    options: GetOrSetOptions & { allowUndefined: boolean | string },
  ): Promise<(0 extends 1 & T ? V : T) | undefined>
  getOrSet<V extends T = T>(
    key: string,
    options: GetOrSetOptions & { schema?: StandardSchema<any, V>; allowUndefined: true },
  ): Promise<NoInfer<V> | undefined>
  getOrSet<O extends T>(key: string, options: GetOrSetOptions & { schema: StandardSchema<any, O> }): Promise<O>
  /** Loads with the constructor's `load`. */
  getOrSet<V extends T = T>(key: string, options?: GetOrSetOptions): Promise<NoInfer<V>>
  // TypeScript reports a mistake against the last overload, so this one spells out both ordinary forms once more.
  getOrSet(key: string, loadOrOptions: Load<Input> | GetOrSetOptions, options?: GetOrSetOptions): Promise<T>
  /** Returns the values that exist, in the order of the keys; loads all missing ones in one call. */
  getOrSetMany(
    keys: Iterable<string>,
    loadMissing: LoadMany<Input>,
    options?: GetOrSetOptions & { schema?: undefined },
  ): Promise<Map<string, T>>
  /** With a `schema`, which checks what the loader returns and gives the type. */
  getOrSetMany<O extends T>(
    keys: Iterable<string>,
    loadMissing: LoadMany<any>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<Map<string, O>>
  getOrSetMany(keys: Iterable<string>, loadMissing: LoadMany<Input>, options?: GetOrSetOptions): Promise<Map<string, T>>
  getOrSetMany<O extends T>(
    keys: Iterable<string>,
    options: GetOrSetOptions & { schema: StandardSchema<any, O> },
  ): Promise<Map<string, O>>
  /** Loads with the constructor's `loadMany`, else `load`. */
  getOrSetMany(keys: Iterable<string>, options?: GetOrSetOptions): Promise<Map<string, T>>
  // For the reports of mistakes, as with `getOrSet`.
  getOrSetMany(
    keys: Iterable<string>,
    loadOrOptions: LoadMany<Input> | GetOrSetOptions,
    options?: GetOrSetOptions,
  ): Promise<Map<string, T>>

  /** Stores a value for `ttl` (seconds or `'5m'`), or with options. */
  set(key: string, value: Input, ttl?: Duration | SetOptions): Promise<void>
  /** Stores the value only if the key is absent; returns whether it did. Atomic. */
  add(key: string, value: Input, ttl?: Duration | SetOptions): Promise<boolean>
  /** Adds `by` (default 1) to a number and returns the sum; an absent key counts as 0. Atomic. @throws CacheValueError if the value is not a number */
  increment(key: string, by?: number, options?: IncrementOptions & { entry?: false | undefined }): Promise<number>
  increment(key: string, by: number | undefined, options: IncrementOptions): Promise<{ value: number; ttl: number }>
  /** Starts a new, fixed TTL, the default one if none is given; returns `false` if the key is absent. */
  touch(key: string, ttl?: Expiry): Promise<boolean>
  /** Removes a key; returns whether it was there. */
  delete(key: string): Promise<boolean>
  /** Removes a key and returns its value. Atomic: of concurrent callers, one gets the value. */
  take(key: string): Promise<NoInfer<T> | undefined>
  take<V extends T>(key: string): Promise<V | undefined>
  /** Ends the TTL of an entry, which stays available as a stale value; returns whether it was live. Loads under way are not stored. `touch` sets a TTL. */
  expire(key: string): Promise<boolean>

  /** Returns a `Map` with one entry a key, in order; absent ones hold `fallback` or `undefined`. */
  getMany<V extends T = T>(keys: Iterable<string>): Promise<Map<string, NoInfer<V> | undefined>>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Promise<Map<string, NoInfer<V> | D>>
  /** Stores all entries, or none if one of them is invalid. */
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): Promise<void>
  /** Removes the keys; returns how many were there, or with `each` a `Map` that says which. */
  deleteMany(keys: Iterable<string>, options?: { each?: false | undefined }): Promise<number>
  deleteMany(keys: Iterable<string>, options: { each: true }): Promise<Map<string, boolean>>
  /** Removes all entries, those of namespaces included. */
  clear(): Promise<void>
  /** Removes the entries that carry any of these tags. */
  deleteByTag(tags: string | Iterable<string>): Promise<void>
  /** Ends the TTL of the entries that carry any of these tags. They stay available as stale values. */
  expireByTag(tags: string | Iterable<string>): Promise<void>
  /** Removes the entries whose keys start with `prefix`. Walks over all entries: tags and namespaces are faster. */
  deleteByPrefix(prefix: string): Promise<void>

  /** Iterates over the live entries of this cache, without its namespaces. */
  entries(options?: IterationOptions): AsyncIterableIterator<[key: string, value: T]>
  keys(options?: IterationOptions): AsyncIterableIterator<string>
  values(options?: IterationOptions): AsyncIterableIterator<T>

  /** With a `schema`, which checks what this handle writes, is applied to what it reads, and gives the types. */
  namespace<I, O extends T>(
    name: string,
    options: { schema: StandardSchema<I, O>; originals?: boolean | undefined },
  ): Cache<O, I>
  /** Returns a handle of a part with its own keys, statistics and `clear()`. The same name gives the same entries. Names are free of `/` and `:`. */
  namespace(name: string, options?: NamespaceOptions<T>): Cache<T>
  namespace<V extends T>(name: string, options?: NamespaceOptions<V>): Cache<V>
  /** Runs `body` and commits when it returns; rolls back and rethrows when it throws. */
  transaction<R>(body: (txn: Transaction<T, Input>) => R | Promise<R>, options?: TransactionOptions): Promise<R>
  /** Opens a transaction for `await using`; it needs `commit()`. */
  transaction(): Transaction<T, Input>

  getStats(): CacheStats
  /** Sets the counters to 0. */
  resetStats(): void
  /** Calls `listener` at each event; returns a function that removes it. */
  on<E extends keyof CacheEvents<T>>(event: E, listener: (...args: CacheEvents<T>[E]) => unknown): () => void
  /** Resumes background work after `stop()`. It starts by itself. */
  start(): Promise<void>
  /** Pauses background work and waits for callbacks under way. */
  stop(): Promise<void>
  /** Ends the cache. Closing a namespace ends only that handle, with its listeners and waiting calls, and keeps the entries. */
  close(): Promise<void>
}

export type SyncLoadContext<T> = Omit<LoadContext<T>, 'signal'>
export type SyncGetOrSetOptions = Pick<
  GetOrSetOptions,
  'ttl' | 'sliding' | 'tags' | 'jitter' | 'force' | 'fingerprint' | 'allowUndefined' | 'schema'
>

/** The calls of {@link Transaction} without promises. */
export interface SyncTransaction<T, Input = T> extends Disposable {
  get(key: string): T | undefined
  get<D>(key: string, fallback: D): T | D
  getMany(keys: Iterable<string>): Map<string, T | undefined>
  getMany<D>(keys: Iterable<string>, fallback: D): Map<string, T | D>
  has(key: string): boolean
  set(key: string, value: Input, ttl?: Duration | SetOptions): void
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): void
  delete(key: string): boolean
  touch(key: string, ttl?: Expiry): boolean
  commit(): void
  rollback(): void
}

/** The calls of {@link Cache} without promises. Disposing of it closes the cache, or this handle of a namespace. */
export interface SyncCache<T = any, Input = T>
  extends DeprecatedSyncCalls<T>,
    Disposable,
    Iterable<[key: string, value: T]> {
  get<V extends T = T>(key: string): NoInfer<V> | undefined
  get<V extends T = T>(key: string, fallback: NoInfer<V>): NoInfer<V>
  get<V extends T = T, D = null>(key: string, fallback: D): NoInfer<V> | D
  getOrThrow(key: string): T
  getOrThrow<V extends T>(key: string): V
  getEntry(key: string): CacheEntry<T> | undefined
  getEntry<V extends T>(key: string): CacheEntry<V> | undefined
  /** Returns the value without counting it as a use or in the statistics. */
  peek(key: string): NoInfer<T> | undefined
  peek<V extends T>(key: string): V | undefined
  has(key: string): boolean
  /** Returns the seconds left to live, `Infinity` forever, `undefined` if the key is absent. */
  ttl(key: string): number | undefined
  /** Returns the value, else stores and returns what `load` returns, which must not be a promise. */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: SyncLoadContext<Input>) => V) & IfUndefined<V, NoLoader, unknown>,
    options?: SyncGetOrSetOptions & { schema?: undefined },
  ): 0 extends 1 & T ? V : T
  /** @deprecated This loader may return `undefined`, which throws `CacheValueError`. Pass `{ allowUndefined: true }`, or return `null`. */
  getOrSet<V extends Input>(
    key: string,
    load: ((context: SyncLoadContext<Input>) => V) & IfUndefined<V, unknown, NoLoader>,
    options?: SyncGetOrSetOptions & { schema?: undefined; allowUndefined?: false | undefined },
  ): 0 extends 1 & T ? V : T
  /** With a `schema`, which checks what `load` returns and gives the type. */
  getOrSet<O extends T>(
    key: string,
    load: (context: SyncLoadContext<any>) => unknown,
    options: SyncGetOrSetOptions & { schema: StandardSchema<any, O>; allowUndefined?: false | undefined },
  ): O
  getOrSet<O extends T>(
    key: string,
    load: (context: SyncLoadContext<any>) => unknown,
    options: SyncGetOrSetOptions & { schema: StandardSchema<any, O> },
  ): O | undefined
  getOrSet<V extends Input>(
    key: string,
    load: (context: SyncLoadContext<Input>) => V,
    options?: SyncGetOrSetOptions,
  ): 0 extends 1 & T ? V : T
  /** With `allowUndefined`, what `load` does not find is `undefined`. */
  getOrSet<V extends Input>(
    key: string,
    load: (context: SyncLoadContext<Input>) => V | undefined,
    options: SyncGetOrSetOptions & { allowUndefined: boolean | string },
  ): (0 extends 1 & T ? V : T) | undefined
  // TypeScript reports a mistake against the last overload, so this one spells out the ordinary form once more.
  getOrSet(key: string, load: (context: SyncLoadContext<Input>) => Input, options?: SyncGetOrSetOptions): T
  /** Stores a value for `ttl` (seconds or `'5m'`), or with options. */
  set(key: string, value: Input, ttl?: Duration | SetOptions): void
  /** Stores the value only if the key is absent; returns whether it did. */
  add(key: string, value: Input, ttl?: Duration | SetOptions): boolean
  increment(key: string, by?: number, options?: IncrementOptions & { entry?: false | undefined }): number
  increment(key: string, by: number | undefined, options: IncrementOptions): { value: number; ttl: number }
  /** Starts a new TTL, the default one if none is given; returns `false` if the key is absent. */
  touch(key: string, ttl?: Expiry): boolean
  delete(key: string): boolean
  /** Removes a key and returns its value. */
  take(key: string): NoInfer<T> | undefined
  take<V extends T>(key: string): V | undefined
  /** Ends the TTL of an entry, which stays available as a stale value; returns whether it was live. */
  expire(key: string): boolean
  getMany<V extends T = T>(keys: Iterable<string>): Map<string, NoInfer<V> | undefined>
  getMany<V extends T = T, D = null>(keys: Iterable<string>, fallback: D): Map<string, NoInfer<V> | D>
  setMany(entries: Entries<Input>, ttl?: Duration | SetOptions): void
  deleteMany(keys: Iterable<string>, options?: { each?: false | undefined }): number
  deleteMany(keys: Iterable<string>, options: { each: true }): Map<string, boolean>
  clear(): void
  deleteByTag(tags: string | Iterable<string>): void
  expireByTag(tags: string | Iterable<string>): void
  deleteByPrefix(prefix: string): void
  entries(options?: IterationOptions): IterableIterator<[key: string, value: T]>
  keys(options?: IterationOptions): IterableIterator<string>
  values(options?: IterationOptions): IterableIterator<T>
  namespace<I, O extends T>(
    name: string,
    options: { schema: StandardSchema<I, O>; originals?: boolean | undefined },
  ): SyncCache<O, I>
  namespace(name: string, options?: NamespaceOptions<T>): SyncCache<T>
  namespace<V extends T>(name: string, options?: NamespaceOptions<V>): SyncCache<V>
  /** Runs `body`, which must not return a promise, and commits when it returns; rolls back and rethrows when it throws. */
  transaction<R>(body: (txn: SyncTransaction<T, Input>) => R, options?: TransactionOptions): R
  /** Opens a transaction for `using`; it needs `commit()`. */
  transaction(): SyncTransaction<T, Input>
  getStats(): CacheStats
  resetStats(): void
  on<E extends keyof CacheEvents<T>>(event: E, listener: (...args: CacheEvents<T>[E]) => unknown): () => void
  /** Resumes background work after `stop()`. */
  start(): void
  /** Pauses background work. */
  stop(): void
  /** Live entries, those of namespaces included. O(1): expired entries that no sweep has removed yet may be counted. */
  readonly size: number
}

export interface Inspection {
  /** `'stale'`: the TTL is over, and the value is kept for `staleWhileRevalidate` and `staleIfError`. */
  readonly state: 'live' | 'stale' | 'absent'
  /** Seconds left to live; negative for a stale value, `undefined` for an absent one. */
  readonly ttl: number | undefined
  readonly tags: readonly string[]
  readonly weight: number | undefined
  /** @deprecated Set by `cache.inspect` only. */
  readonly key?: string
  /** @deprecated Set by `cache.inspect` only: `'memory'` for an entry of a local cache. */
  readonly tier?: string | undefined
  /** @deprecated Set by `cache.inspect` of a local cache only. */
  readonly isLoading?: boolean
  /** @deprecated Set by `cache.inspect` of a local cache only: what `errorTtl` remembers, and for how many seconds. */
  readonly failure?: { readonly error: unknown; readonly ttl: number } | undefined
  /** @deprecated Always `undefined`. */
  readonly age?: number | undefined
  /** @deprecated Always `undefined`: `onEvicted` tells why entries leave. */
  readonly removal?: LastRemoval | undefined
}

// Earlier names. `compat/` and `local/compat/` implement them; CHANGELOG.md lists them.

export interface DeprecatedLoadingOptions {
  /** @deprecated Use `errorTtl`. */
  negativeTtl?: Duration | undefined
  /** @deprecated Has no effect: use `refreshAhead`. */
  earlyRefresh?: number | undefined
  /** @deprecated With `singleFlight: 'cluster'`: after how long another client loads, too. Use `timeout`. */
  lease?: Duration | undefined
}

export interface DeprecatedCalls<T> {
  /** @deprecated Use `deleteByTag(tags)`. */
  deleteByTags(tags: Iterable<string>): Promise<void>
  /** @deprecated Use `entries()`. */
  items(): AsyncIterableIterator<[key: string, value: T]>
  /** @deprecated Use `getOrSet(key, options)`. */
  fetch(key: string, options?: GetOrSetOptions): Promise<T>
  /** @deprecated Use `getOrSetMany(keys, options)`. */
  fetchMany(keys: Iterable<string>, options?: GetOrSetOptions): Promise<Map<string, T>>
  /** @deprecated Use `getEntry(key)`, or `inspect(cache, key)` for a local cache. */
  inspect(key: string): Promise<Inspection>
}

export interface DeprecatedSyncCalls<T> {
  /** @deprecated Use `deleteByTag(tags)`. */
  deleteByTags(tags: Iterable<string>): void
  /** @deprecated Use `entries()`. */
  items(): IterableIterator<[key: string, value: T]>
  /** @deprecated Use `inspect(cache, key)`. */
  inspect(key: string): Inspection
}

/** @deprecated Use `LoadingOptions`. */
export type LoadingDefaults = LoadingOptions

/** @deprecated Caches keep no record of removals. */
export interface LastRemoval {
  readonly cause: RemovalCause
  readonly ago: number
  readonly by: Invalidation | undefined
}

/** @deprecated Caches keep no record of removals. */
export type Invalidation = { readonly tag: string } | { readonly prefix: string }
