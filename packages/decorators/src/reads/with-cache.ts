/** `withCache`: memoizes a method, getter, or function. `memoize` shares its implementation. */
import type { Cache, GetOrSetOptions, StandardSchema } from '@mtaio/core'
import {
  checkLoading,
  findInternals,
  internalsOf,
  isPromise,
  quoted,
  scopes,
  tagsOfChangedParts,
} from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { INVALIDATE_ALL, removeResults } from '../invalidation/invalidate-all.js'
import { warnIfWriteMisses } from '../invalidation/missed-results.js'
import { followResult, thenRemoveParents } from '../invalidation/parent-entries.js'
import { addCallbackReader, addReader } from '../invalidation/readers.js'
import type { Copy } from '../keys/literal-key.js'
import { functionsAt } from '../names/members.js'
import { namingOf } from '../names/namespace.js'
import type { Prefix } from '../names/prefixes.js'
import { warnIfMinified, warnIfSplit } from '../names/warnings.js'
import type { AnyFunction, CacheControls, CacheSource, CallOptions, Fixed, Flag, WithCache } from '../types.js'
import { decorator, type FurtherOptions } from '../wrapper/decorate.js'
import { type Decorated, unlessUncacheable } from '../wrapper/decorated.js'
import { CollisionWarning } from '../wrapper/namespace-collisions.js'
import { mayShareByMistake, SharingWarning } from '../wrapper/shared-instances.js'
import { PinnedCall } from './pinned-call.js'
import { readOrRun, runUncached } from './read-or-run.js'

/**
 * Options for {@link withCache} and `memoize`, including most `getOrSet` options. Numeric durations are in **seconds**.
 *
 * `T` is the cache's value type, and `O` is the output type of `schema`.
 */
export interface WithCacheOptions<T = any, A extends any[] = any[], S = any, O = unknown, I = any, G = never>
  extends CallOptions<T, A, S, I, G>,
    Omit<GetOrSetOptions, keyof CallOptions | 'signal' | 'force' | 'fingerprint' | 'allowUndefined' | 'schema'> {
  /**
   * A schema that validates the function's result. Callers receive the schema's output, even if `when` bypasses the
   * cache. A decorated method keeps its declared return type, even if the schema transforms the value.
   *
   * @defaultValue the schema of the cache's namespace
   */
  schema?: StandardSchema<any, O> | GetOrSetOptions['schema']
}

const FURTHER: FurtherOptions<WithCacheOptions> = {
  ttl: true,
  unless: true,
  resultTags: true,
  timeout: true,
  softTimeout: true,
  staleWhileRevalidate: true,
  staleIfError: true,
  refreshAhead: true,
  errorTtl: true,
  jitter: true,
  singleFlight: true,
  waitUntil: true,
  sliding: true,
  schema: true,
  lease: true,
}

/**
 * Caches the results of a method or getter that returns a promise. Put `@withCache(cache, { ttl: '5m' })` above it.
 * Each call resolves to the cached result for its arguments. On a cache miss, it runs the method and caches the result.
 *
 * - For a plain function, use `memoize`, where TypeScript also checks the option callbacks.
 * - Within a process, concurrent calls with the same key share one run of the method, which prevents cache stampedes.
 * - To invalidate or refresh a result, use {@link cachedMethod}.
 * - Keys start with the `namespace` option, or `Class.method` by default. With Redis or SQLite, the class needs a unique
 *   name unless you pass `namespace`. Methods with the same `namespace` share results, so give each its own.
 * - Instances of a class share results, but subclasses have their own. Pass `keyThis` to separate instances, or
 *   `keyThis: null` to confirm that sharing is intended. Without `key` or `keyThis`, a second instance triggers a
 *   warning.
 * - `null` is cached, but `undefined` isn't.
 * - To stop waiting, pass an `AbortSignal` as an argument or as the `signal` property of an options object. Aborting
 *   doesn't affect other callers.
 *
 * A call rejects with a `CacheKeyError` if an argument, such as a function, can't be part of a key. Use the `key`
 * option in that case.
 *
 * @param cache - Any cache, or a function that gets one from the instance, such as `(self) => self.cache`.
 * @param options - Settings such as `namespace`, `ttl`, `key`, and `tags`. Numeric durations are in **seconds**.
 * @throws `CacheConfigError` if an option is invalid, or if you pass `cache.sync`.
 * @example
 * // The class of `users` has `@withCache(cache, { namespace: 'Users.find', ttl: '5m' })` above its `find` method.
 * declare const users: { find(id: number): Promise<User> }
 * await users.find(7) // runs the method
 * await users.find(7) // cache hit
 */
export function withCache<T, A extends any[] = any[], S = any, O = unknown, V = unknown, I = S, G extends Flag = never>(
  cache: CacheSource<T, S, V>,
  options?: WithCacheOptions<T, A, S, O, Fixed<I>, G>,
): WithCache<T, A, S, Fixed<O>, Fixed<V>, I>
export function withCache(source: CacheSource<any, any>, options: WithCacheOptions = {}): unknown {
  if (typeof options !== 'function') return memoizer('withCache', source, options)
  throw new CacheConfigError('withCache takes no function here: write memoize(cache, fn), or withCache(cache)(fn)')
}

/** Implements `withCache` and `memoize`. `what` is the name to use in error messages. */
export function memoizer(what: string, source: CacheSource<any, any>, options: WithCacheOptions) {
  const decorate = decorator(what, source, options, FURTHER, (decorated) => {
    decorated.keepsResults = true
    if (mayShareByMistake(decorated)) decorated.sharingWarning = new SharingWarning(decorated)
    if (key === undefined) {
      if (namespace !== undefined) decorated.collisionWarning = new CollisionWarning(decorated, namespace)
      if (decorated.member === undefined && keyThis === undefined) decorated.fieldCheck = { hasEnded: true }
    }
    if (typeof source !== 'function') {
      // Claim the function's name as its key prefix now instead of on the first call. If two functions share a name,
      // call order would otherwise decide which one gets it, and a process that restores a dump of this cache could
      // swap their results.
      const name =
        namespace ?? (decorated.member === undefined ? namingOf(decorated, source as Cache).namespace : undefined)
      if (name !== undefined) addReader(source as Cache, name, decorated)
    } else if (namespace !== undefined) addCallbackReader(namespace, decorated)
    const hasFastPath = typeof source !== 'function' && when === undefined && allowsFastHit(loading)
    return {
      call: hasFastPath
        ? (self, args) => fastCall(decorated, self, args, loading)
        : (self, args) => call(decorated, self, args, loading),
      refresh: async (self, args) => call(decorated, self, args, { ...loading, force: true }),
      invalidate: (self, args) => invalidate(decorated, self, args),
      keyOf: (self, args) => decorated.keyOf(decorated.cacheOf(self), self, args),
      [INVALIDATE_ALL]: (self) => removeResults(decorated, self),
    }
  })
  const { namespace, key, keyThis, tags, resultTags, when, ttl, unless, ...others } = options
  refuseSyncCache(source)
  checkLoading(others)
  // The loader sets the TTL on a miss, but `refreshAhead` also needs it for entries that `set` or `restore` stored.
  const refreshes = others.refreshAhead ?? findInternals(source)?.loading?.refreshAhead
  if (refreshes && typeof ttl !== 'function') (others as GetOrSetOptions).ttl = ttl
  // `getOrSet` is fastest without options.
  const loading = Object.values(others).some((option) => option !== undefined) ? others : undefined
  return decorate
}

/** Rejects `cache.sync`, whose `getOrSet` can't await a result. `cachePut` and `cacheEvict` do accept it. */
function refuseSyncCache(cache: object): void {
  if (!('hasFastHits' in cache)) return
  const wayOut = 'pass the cache itself, or call cache.sync.getOrSet inside a synchronous function'
  throw new CacheConfigError(`a memoized function returns a promise, so it cannot use cache.sync: ${wayOut}`)
}

/**
 * Handles the most common call, which has one string or number as its argument, and passes all others to `call`. Unlike
 * `call`, this function is small enough for V8 to inline.
 */
function fastCall(decorated: Decorated, self: unknown, args: unknown[], loading?: GetOrSetOptions): unknown {
  const cache = decorated.source as Cache
  const suffix = decorated.simpleKeyOf(args)
  const prefix = suffix === undefined ? undefined : decorated.prefixes.known(cache, self)
  if (!prefix?.isOutermost) return call(decorated, self, args, loading)
  decorated.warnIfShared(cache, self, prefix)
  const key = prefix.text + suffix
  decorated.collisionWarning?.check(cache, key)
  const { fingerprint } = prefix
  const hit = fastHitsOf(cache)?.fastHit(key, fingerprint)
  if (hit === undefined) return readOrRun(new PinnedCall(decorated, cache, self, args, { key, fingerprint }), loading)
  if (scopes.inheritsTags) followResult(cache, key)
  return hit
}

/**
 * Handles any call to a memoized function. Neither this function nor `readOrRun` is `async`, because the extra promises
 * would cost more than an in-memory hit.
 */
function call(decorated: Decorated, self: unknown, args: unknown[], loading?: GetOrSetOptions): unknown {
  const { when } = decorated.options
  const isUsed = when === undefined || when.apply(self, args)
  if (isPromise(isUsed)) return callOnceDecided(decorated, self, args, loading, isUsed)
  if (!isUsed) return runUncached(decorated, self, args)
  const cache = decorated.cacheOf(self)
  const known = decorated.prefixes.known(cache, self)
  // A cached key prefix means that an earlier call already ran this check on the same cache.
  if (known === undefined) refuseSyncCache(cache)
  if (!usesCache(decorated, cache, self, known)) return runUncached(decorated, self, args, cache)
  const hits = allowsFastHit(loading) ? fastHitsOf(cache) : undefined
  // Only copy the arguments up front if the lookup is asynchronous. `fastHit` is synchronous, so the caller can't
  // mutate them in the meantime.
  const copies = hits === undefined ? [] : undefined
  const address = unlessUncacheable(cache, () => decorated.addressOf(cache, self, args, copies, known))
  if (address === undefined) return runUncached(decorated, self, args, cache)
  if (!loading?.force) decorated.collisionWarning?.check(cache, address.key)
  const hit = hits?.fastHit(address.key, address.fingerprint)
  if (hit === undefined) return readOrRun(new PinnedCall(decorated, cache, self, args, address, copies), loading)
  if (scopes.inheritsTags) followResult(cache, address.key)
  return hit
}

/** There's no fast path if a subclass, proxy, or spy replaces `getOrSet`, because the replacement must see every call. */
function fastHitsOf(cache: Cache) {
  const internals = internalsOf(cache)
  if (internals.kind === 'shared' || internals.getOrSet !== cache.getOrSet) return undefined
  return internals.sync.hasFastHits() ? internals.sync : undefined
}

/**
 * Whether a hit can skip `getOrSet`. That's safe if no option affects hits, because the options were already validated
 * when the function was wrapped.
 */
function allowsFastHit(loading: GetOrSetOptions | undefined): boolean {
  return loading === undefined || !(loading.force || loading.schema || loading.refreshAhead)
}

async function callOnceDecided(
  decorated: Decorated,
  self: unknown,
  args: unknown[],
  loading: GetOrSetOptions | undefined,
  isUsed: Promise<unknown>,
): Promise<unknown> {
  let cache: Cache | undefined
  let pinned: PinnedCall | undefined
  // Compute the key now, because the caller may mutate the arguments while the promise from `when` is pending.
  try {
    cache = decorated.cacheOf(self)
    pinned = pin(decorated, cache, self, args)
  } catch (error) {
    // Ignore the error if `when` bypasses the cache, because the call doesn't need a key then.
    if (await isUsed) throw error
  }
  if (!(await isUsed) || pinned === undefined) {
    return runUncached(decorated, self, pinned?.originalArguments() ?? args, cache)
  }
  if (!loading?.force) decorated.collisionWarning?.check(pinned.cache, pinned.key)
  return readOrRun(pinned, loading)
}

/**
 * Whether a call should use the cache. It shouldn't if a subclass's override or an outer `withCache` already stores
 * this method's results in the same cache, or if `keyThis` can't identify the instance.
 *
 * @param known - The cached key prefix. It records whether the method has such an override, which saves a slow search.
 */
function usesCache(decorated: Decorated, cache: Cache, self: unknown, known?: Prefix): boolean {
  const mayBePart = decorated.member !== undefined && !known?.isOutermost
  return !(mayBePart && decorated.isPartOfAnother(self, cache)) && !decorated.isInstanceUnknown(self)
}

/** Returns the call with its key, or `undefined` if it does not use the cache. */
function pin(decorated: Decorated, cache: Cache, self: unknown, args: unknown[]): PinnedCall | undefined {
  refuseSyncCache(cache)
  if (!usesCache(decorated, cache, self)) return undefined
  const copies: Copy[] = []
  const address = unlessUncacheable(cache, () => decorated.addressOf(cache, self, args, copies))
  return address && new PinnedCall(decorated, cache, self, args, address, copies)
}

async function invalidate(decorated: Decorated, self: unknown, args: unknown[]): Promise<boolean> {
  const cache = decorated.cacheOf(self)
  const keys = decorated.keysToRemove(cache, self, args)
  warnIfMinified(decorated, cache, self)
  warnIfSplit(decorated, cache, self)
  warnIfWriteMisses({ writer: decorated, args, keys })
  const deleted = Promise.all(keys.map((key) => cache.delete(key)))
  return (await thenRemoveParents(cache, deleted, () => tagsOfChangedParts(keys))).includes(true)
}

/** Names of methods, and of getters that return a promise. */
type CachedNames<O> = {
  [N in keyof O]: O[N] extends Promise<unknown> | ((...args: any[]) => Promise<unknown>) ? N : never
}[keyof O]
type ControlsOf<M> = CacheControls<M extends AnyFunction ? M : () => M>

/**
 * Returns `invalidate`, `refresh`, `keyOf`, and `original` for a method or getter that's decorated with
 * {@link withCache}. The first three are bound to `instance`. You can also pass the returned object to `invalidateAll`.
 *
 * @param instance - The object that has the method, or the class for a static method.
 * @param member - The name of the method or getter.
 * @throws `CacheConfigError` if the member isn't decorated with `withCache`, or if another decorator hides it.
 * @example
 * // The class of `users` decorates its `find` method with `@withCache(cache)`.
 * declare const users: { find(id: number): Promise<User> }
 * await cachedMethod(users, 'find').invalidate(7)
 */
export function cachedMethod<O extends object, N extends CachedNames<O>>(instance: O, member: N): ControlsOf<O[N]>
/**
 * Returns `invalidate`, `refresh`, `keyOf`, and `original` for a method that's decorated with {@link withCache}. Use
 * this form inside the class, as in `cachedMethod(this, this.find).invalidate(7)`.
 *
 * @param instance - The object that has the method, or the class for a static method.
 * @param member - The decorated method itself, not a bound copy.
 * @throws `CacheConfigError` if the method isn't decorated with `withCache`, or if another decorator hides it.
 */
export function cachedMethod<F extends AnyFunction>(instance: object, member: F): CacheControls<F>
export function cachedMethod(instance: object, member: PropertyKey | AnyFunction): CacheControls<AnyFunction> {
  const functions =
    typeof member === 'function' ? [member] : Array.from(functionsAt(instance, member), ([, found]) => found)
  // Skip bound copies, which constructors often create, because `bind` drops properties such as `invalidate`.
  const found = functions.find((candidate) => !`${candidate?.name}`.startsWith('bound '))
  const { invalidate, refresh, keyOf, original } = (found ?? {}) as Partial<CacheControls<AnyFunction>>
  if (invalidate === undefined || refresh === undefined || keyOf === undefined || original === undefined) {
    const name = quoted(typeof member === 'function' ? member.name : String(member))
    throw new CacheConfigError(`${name} is not decorated by withCache, or another decorator hides it`)
  }
  const controls = {
    invalidate: invalidate.bind(instance),
    refresh: refresh.bind(instance),
    keyOf: keyOf.bind(instance),
    original,
  }
  return Object.defineProperty(controls, INVALIDATE_ALL, { value: found[INVALIDATE_ALL]?.bind(instance) })
}
