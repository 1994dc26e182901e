/** `cachePut` and `cacheEvict` wrap functions that write data, to keep memoized results up to date. */
import { internalsOf, isPromise, tagsOf, tagsOfChangedParts, tagsOfRemovedParts } from '@mtaio/core/engine'
import { CacheConfigError, CacheConnectionError, CacheKeyError } from '@mtaio/exceptions'
import { deletionsOf, isInTransaction, takeAllSteps } from '../invalidation/deletions.js'
import { warnIfEvictionMisses, warnIfPutMisses, warnIfTypesDiffer } from '../invalidation/missed-results.js'
import { inheritsTags, thenRemoveParents } from '../invalidation/parent-entries.js'
import { readersOf } from '../invalidation/readers.js'
import { WAY_OUT } from '../keys/argument-key.js'
import { throwWithoutArguments } from '../messages.js'
import type { AndMore, CacheSource, CacheWriter, CallOptions, Fixed, Flag } from '../types.js'
import { decorator, type FurtherOptions } from '../wrapper/decorate.js'
import { type Decorated, unlessUncacheable } from '../wrapper/decorated.js'
import { tagsFor } from '../wrapper/tags.js'
import { putOptionsOf } from './put-options.js'
import { withReaderKeys } from './reader-keys.js'

/**
 * Options for {@link cachePut}. `namespace` and `key` must match those of the memoized function that reads the
 * results.
 */
export interface CachePutOptions<T = any, A extends any[] = any[], S = any, I = any, G = never>
  extends Omit<CallOptions<T, A, S, I, G>, 'resultTags'> {
  /** The `namespace` of the memoized function that reads the results. */
  namespace: string
  /**
   * Receives the call's arguments and returns the value that the memoized function uses as its key, as in
   * `(user) => user.id`. It's called both before and after your function, so the ID can be `undefined` until your
   * function assigns it. If the ID changes in any other way, even from `null`, the result isn't cached.
   */
  key: (this: I, ...args: AndMore<A>) => unknown
}

const PUT_OPTIONS: FurtherOptions<CachePutOptions> = { ttl: true, unless: true }

/**
 * Wraps a function or method that writes data, and caches its result (write-through). The function runs on every call,
 * and its result replaces the one cached by the memoized function with the same `namespace` and key.
 *
 * - The entry gets the memoized function's tags, TTL, and stale windows. `ttl` overrides that TTL, and `tags` adds
 *   more tags.
 * - If the result can't be cached, for example because it's `undefined`, the previous entry is deleted.
 * - If the function throws, the cache isn't changed.
 * - If the cache write fails, the call rejects, even though the function has run. The previous entry is deleted, except
 *   in an `originals` namespace.
 * - Inside `aroundTransaction`, nothing is cached, and the previous entry is deleted when the transaction ends.
 *
 * @param cache - Any cache, or a function that gets one from the instance, such as `(self) => self.cache`.
 * @throws `CacheConfigError` if an option is missing or invalid.
 * @example
 * const saveUser = cachePut(cache, { namespace: 'findUser', key: (user: User) => user.id })(
 *   async (user: User) => db.rename(user.id, user.name), // returns the saved row
 * )
 */
export function cachePut<T, A extends any[] = any[], S = any, I = S, G extends Flag = never>(
  cache: CacheSource<T, S>,
  options: CachePutOptions<T, A, S, Fixed<I>, G>,
): CacheWriter<T, A, S, I>
export function cachePut(
  source: CacheSource<any, any>,
  options: Partial<CachePutOptions<any, any[], any, any, true>> = {},
): unknown {
  refuseFunction('cachePut', options)
  const decorate = decorator('cachePut', source, options, PUT_OPTIONS, (decorated) => ({
    async call(self, args) {
      const answer = when === undefined || when.apply(self, args)
      if (!(isPromise(answer) ? await answer : answer)) return decorated.original.apply(self, args)
      return put(decorated, self, args)
    },
  }))
  const { namespace, key, when } = options
  if (namespace !== undefined && key !== undefined) return decorate
  throw new CacheConfigError(
    'cachePut needs the `namespace` and the `key` options: pass the namespace of the memoized function, and a `key` ' +
      "that returns its argument, as in { namespace: 'findUser', key: (user) => user.id }",
  )
}

async function put(decorated: Decorated, self: unknown, args: unknown[]): Promise<unknown> {
  const cache = decorated.cacheOf(self)
  // The call may not have a key yet, because the function may be what assigns its argument an ID.
  const keyBefore = decorated.keyIfAny(cache, self, args)
  const readersBefore = readersOf(decorated, { cache, self })
  const check = readersBefore.isGuess ? warnIfTypesDiffer : warnIfPutMisses
  const warnAbout = (keys: string[]): void => check({ writer: decorated, args, keys }, readersBefore.all)
  // Warn before the first `await` where possible, so that the stack trace includes the caller.
  if (keyBefore !== undefined) warnAbout([keyBefore])
  const result = await decorated.original.apply(self, args)
  const outdated = new Set(keyBefore === undefined ? [] : [keyBefore])
  /** The key that needs no delete, normally because `set` has already overwritten or deleted it. */
  let settledKey: string | undefined
  let ownKey = keyBefore
  const store = async (): Promise<void> => {
    // Leave out the keys for other prototypes, because deleting them would add round trips to every correct call.
    const keys = keysToRemove(decorated, cache, self, args, [])
    if (keyBefore === undefined) warnAbout(keys)
    for (const each of keys) outdated.add(each)
    if (keys.length === 0 || isInTransaction(cache)) return
    const address = unlessUncacheable(cache, () => decorated.addressOf(cache, self, args))
    if (address === undefined || decorated.isInstanceUnknown(self)) return
    const { key, fingerprint } = address
    ownKey ??= key
    const readers = readersOf(decorated, { cache, self }, readersBefore)
    const options = await putOptionsOf(decorated, { cache, self, args, key, result }, readers)
    // If the key changed, the caller may have reused the argument objects, so it's unclear which key the result belongs
    // to.
    if (options === undefined || ownKey !== key || decorated.keyIfAny(cache, self, args) !== key) return
    try {
      await cache.set(key, result, fingerprint === undefined ? options : { ...options, fingerprint })
      settledKey = key
    } catch (error) {
      // After a failed `set`, mtaio's shared caches delete the previous value themselves. Don't delete it again,
      // because a delete writes a tombstone, and the server may be out of memory.
      if (error instanceof CacheConnectionError && internalsOf(cache).namespace !== undefined) settledKey = key
      throwWithoutArguments(error, key)
    }
  }
  // If the new result isn't cached for any reason, the stale one must still be deleted.
  const stored = store()
  const [{ status }] = await Promise.allSettled([stored])
  // The exception is a failed write to an `originals` namespace, whose entries can't be reloaded.
  if (status === 'rejected' && internalsOf(cache).isOriginal === true) settledKey ??= ownKey
  const changed = withReaderKeys(decorated, { cache, self }, [...outdated])
  const others = changed.filter((key) => key !== settledKey)
  const change = takeAllSteps([() => stored, ...deletionsOf(cache, others)])
  await thenRemoveParents(cache, change, () => tagsOfChangedParts(changed))
  return result
}

/**
 * Options that select the entries for {@link cacheEvict} to invalidate. Pass at least one of `namespace`, `tags`, and
 * `all`.
 */
export interface CacheEvictOptions<A extends any[] = any[], S = any, I = any, G = never>
  extends Omit<CallOptions<unknown, A, S, I, G>, 'ttl' | 'unless' | 'resultTags'> {
  /** The `namespace` of the memoized function. Pass `key` too, unless both functions take the same arguments. */
  namespace?: string | undefined
  /**
   * Deletes every result in `namespace`, which requires scanning the keys. Without `namespace`, it clears the whole
   * cache.
   *
   * @defaultValue false
   */
  all?: boolean | undefined
}

const EVICT_OPTIONS: FurtherOptions<CacheEvictOptions> = { all: true }

/**
 * Wraps a function or method that writes data, and invalidates cached results after it succeeds. It deletes the result
 * of the memoized function with the same `namespace` and key, and every entry that has one of the `tags`.
 *
 * - In-flight loads of those entries don't cache their results.
 * - If the function throws, the cache isn't changed.
 * - If one invalidation fails, the others still run or are queued. The call then rejects, even though the function has
 *   run.
 * - In a plain function, it's simpler to call the memoized function's `invalidate`, whose arguments are type-checked.
 *
 * @param cache - Any cache, or a function that gets one from the instance, such as `(self) => self.cache`.
 * @throws `CacheConfigError` if an option is invalid, or if the options don't select anything to invalidate.
 * @example
 * const renameUser = cacheEvict(cache, { namespace: 'findUser', key: (id: number) => id })(
 *   async (id: number, name: string) => db.rename(id, name),
 * )
 * await renameUser(7, 'Ada') // invalidates the cached result for user 7
 */
export function cacheEvict<A extends any[] = any[], S = any, I = S, G extends Flag = never>(
  cache: CacheSource<any, S>,
  options: CacheEvictOptions<A, S, Fixed<I>, G>,
): CacheWriter<unknown, A, S, I>
export function cacheEvict(source: CacheSource<any, any>, options: CacheEvictOptions = {}): unknown {
  refuseFunction('cacheEvict', options)
  const evict = decorator('cacheEvict', source, options, EVICT_OPTIONS, (decorated) => ({
    async call(self, args) {
      const answer = when === undefined || when.apply(self, args)
      if (!(isPromise(answer) ? await answer : answer)) return decorated.original.apply(self, args)
      const cache = decorated.cacheOf(self)
      // Compute the keys and tags first, because the function may mutate its arguments.
      const ownKeys = namespace === undefined || all ? [] : keysToRemove(decorated, cache, self, args)
      const keys = withReaderKeys(decorated, { cache, self }, ownKeys)
      if (keys.length > 0) {
        const { all: readers, isGuess } = readersOf(decorated, { cache, self })
        const mayUseTags =
          tags && (inheritsTags(cache) || readers.some(({ options }) => options.tags ?? options.resultTags))
        const check = isGuess || mayUseTags ? warnIfTypesDiffer : warnIfEvictionMisses
        check({ writer: decorated, args, keys }, readers)
      }
      const ownPrefixes = namespace !== undefined && all ? [decorated.prefixOf(cache, self)] : []
      const prefixes = withReaderKeys(decorated, { cache, self }, ownPrefixes)
      const removedTags = tagsOf(tagsFor(tags, self, args) ?? [])
      const result = await decorated.original.apply(self, args)
      const change = takeAllSteps([
        ...deletionsOf(cache, keys),
        ...broadestOf(prefixes).map((prefix) => () => cache.deleteByPrefix(prefix)),
        () => all && namespace === undefined && cache.clear(),
        () => removedTags.length > 0 && cache.deleteByTag(removedTags),
      ])
      await thenRemoveParents(cache, change, () =>
        prefixes.length === 0 ? tagsOfChangedParts(keys) : prefixes.flatMap((prefix) => tagsOfRemovedParts(prefix)),
      )
      return result
    },
  }))
  const { namespace, key, tags, when, all } = options
  if (namespace !== undefined || (key === undefined && (tags !== undefined || all))) return evict
  throw new CacheConfigError(
    'cacheEvict needs the `namespace` of the function whose results it removes, and a `key` that returns its ' +
      "argument, as in { namespace: 'findUser', key: (id) => id }. To remove all of its results, pass `namespace` " +
      'and `all: true`. To remove results by tag, pass only `tags`',
  )
}

/** Returns the keys of a write. Its error mustn't suggest `when`, as a reader's does, because that skips the invalidation. */
function keysToRemove(writer: Decorated, ...call: Parameters<Decorated['keysToRemove']>): string[] {
  try {
    return writer.keysToRemove(...call)
  } catch (error) {
    if (!(error instanceof CacheKeyError) || !error.message.endsWith(WAY_OUT)) throw error
    const wayOut =
      "pass a `key` that returns the memoized function's argument, such as `key: (id) => id`. If the call is in a " +
      'database transaction, also wrap the whole transaction in `aroundTransaction(cache, () => …)` from @mtaio/core'
    throw new CacheKeyError(error.message.replace(WAY_OUT, wayOut), { cause: error.cause })
  }
}

/** Leaves out the prefixes that another one covers, because each costs a scan of the cache. */
function broadestOf(prefixes: readonly string[]): string[] {
  return prefixes.filter((prefix) => !prefixes.some((other) => other !== prefix && prefix.startsWith(other)))
}

function refuseFunction(what: string, options: unknown): void {
  if (typeof options !== 'function') return
  throw new CacheConfigError(
    `${what} takes the function in a second call: write ${what}(cache, { namespace, key })(fn)`,
  )
}
