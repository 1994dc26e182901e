/** `cachePut` and `cacheEvict`: keep the results of `withCache` up to date where a function writes. */
import { findNamespace, isPromise, tagsOf, tagsOfChangedParts, tagsOfRemovedParts } from '@mtaio/core/engine'
import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { decorator, type FurtherOptions } from './decorate.js'
import { type Decorated, unlessUncacheable } from './decorated.js'
import {
  evictByWholeKey,
  evictsByWholeKey,
  putByWholeKey,
  type WholeKeyEvictOptions,
  type WholeKeyPutOptions,
} from './deprecated.js'
import { thenRemovePages } from './pages.js'
import { storingOf } from './readers.js'
import { deletionsOf, isInTransaction, takeAllSteps } from './steps.js'
import type { AndMore, CacheSource, CacheWriter, CallOptions, Fixed } from './types.js'

/** How `cachePut` stores results. */
export interface CachePutOptions<T = any, A extends any[] = any[], S = any, I = any> extends CallOptions<T, A, S, I> {
  /** The namespace of the function that reads the results. */
  namespace: string
  /** What identifies the result, as in the function that reads it: `(user) => user.id`. Called after the function. */
  key: (this: I, ...args: AndMore<A>) => unknown
}

const PUT_OPTIONS: FurtherOptions<CachePutOptions> = { ttl: true, unless: true }

/**
 * Runs the function on every call and stores its result where a function with the same `namespace` and `key` reads it.
 * The result gets the reader's tags, TTL and stale windows; `ttl` replaces that TTL, and `tags` adds to the tags. A result that
 * is not to be stored removes the old one.
 *
 * If the function throws, the cache stays as it is. If storing fails, the old result is removed, and the call rejects
 * although the function has run. Within `aroundTransaction` the old result is removed at the end, and nothing is stored.
 *
 * @throws CacheConfigError for invalid options
 * @example
 * const saveUser = cachePut(cache, { namespace: 'user', key: (user: User) => user.id })(async (user: User) => db.save(user))
 */
export function cachePut<T, A extends any[] = any[], S = any, I = S>(
  cache: CacheSource<T, S>,
  options: CachePutOptions<T, A, S, Fixed<I>>,
): CacheWriter<T, A, S, I>
/** @deprecated Pass the `namespace` and the `key` of the function that reads. */
export function cachePut<T>(cache: CacheSource<T, any>, options: WholeKeyPutOptions<T>): CacheWriter<T, any[], any>
export function cachePut(
  source: CacheSource<any, any>,
  options: Partial<CachePutOptions> | WholeKeyPutOptions = {},
): unknown {
  if (options?.namespace === undefined && options?.key !== undefined) {
    return putByWholeKey(source, options as WholeKeyPutOptions)
  }
  const decorate = decorator('cachePut', source, options, PUT_OPTIONS, (decorated) => ({
    async call(self, args) {
      const answer = when === undefined || when.apply(self, args)
      if (!(isPromise(answer) ? await answer : answer)) return decorated.original.apply(self, args)
      return put(decorated, self, args)
    },
  }))
  const { namespace, key, when } = options
  if (namespace !== undefined && key !== undefined) return decorate
  throw new CacheConfigError('cachePut needs the `namespace` and the `key` of the function that reads the results')
}

async function put(decorated: Decorated, self: unknown, args: unknown[]): Promise<unknown> {
  const cache = decorated.cacheOf(self)
  // There may be none yet: the function may give its argument an id.
  const keyBefore = decorated.keyIfAny(cache, self, args)
  const result = await decorated.original.apply(self, args)
  const outdated = new Set(keyBefore === undefined ? [] : [keyBefore])
  /** The key whose old result `set` has replaced or removed. */
  let settledKey: string | undefined
  const store = async (): Promise<void> => {
    const keys = decorated.keysToRemove(cache, self, args)
    for (const each of keys) outdated.add(each)
    if (keys.length === 0 || isInTransaction(cache)) return
    const address = unlessUncacheable(cache, () => decorated.addressOf(cache, self, args))
    if (address === undefined || decorated.isInstanceUnknown(self)) return
    const { key, fingerprint } = address
    const storing = await storingOf(decorated, { cache, self, args, key, result })
    // If the key has changed, the caller may have reused the arguments, and nothing tells whose result this is.
    if (storing === undefined || (keyBefore ?? key) !== key || decorated.keyIfAny(cache, self, args) !== key) return
    try {
      await cache.set(key, result, fingerprint === undefined ? storing : { ...storing, fingerprint })
      settledKey = key
    } catch (error) {
      // A shared cache of mtaio has seen to the old result. Another deletion would add a tombstone to a server that is full.
      if (error instanceof CacheConnectionError && findNamespace(cache) !== undefined) settledKey = key
      throw error
    }
  }
  // Whatever keeps the new result out of the cache, the old one goes.
  const stored = store()
  await Promise.allSettled([stored])
  const others = [...outdated].filter((key) => key !== settledKey)
  const change = takeAllSteps([() => stored, ...deletionsOf(cache, others)])
  await thenRemovePages(cache, change, () => tagsOfChangedParts(outdated))
  return result
}

/** What `cacheEvict` removes: at least one of `namespace`, `tags` and `all`. */
export interface CacheEvictOptions<A extends any[] = any[], S = any, I = any>
  extends Omit<CallOptions<unknown, A, S, I>, 'ttl' | 'unless'> {
  /** Whether all results in `namespace` are removed, which walks over the keys, or without it all of the cache. @defaultValue false */
  all?: boolean | undefined
}

const EVICT_OPTIONS: FurtherOptions<CacheEvictOptions> = { all: true }

/**
 * Removes results once the function has returned: that of a function with the same `namespace` and `key`, and all that
 * carry one of `tags`. A load that began before is not stored.
 *
 * If the function throws, the cache stays as it is. If one removal fails, the others are still made or queued, and the call
 * rejects although the function has run.
 *
 * @throws CacheConfigError for invalid options, and if they name nothing to remove
 * @example
 * const deleteUser = cacheEvict(cache, { namespace: 'user', key: (id: string) => id })(async (id: string) => db.delete(id))
 */
export function cacheEvict<A extends any[] = any[], S = any, I = S>(
  cache: CacheSource<any, S>,
  options: CacheEvictOptions<A, S, Fixed<I>>,
): CacheWriter<unknown, A, S, I>
/** @deprecated Pass the `namespace` and the `key` of the function that reads. */
export function cacheEvict(
  cache: CacheSource<any, any>,
  options: WholeKeyEvictOptions & ({ keys: unknown } | { before: unknown } | { unless: unknown }),
): CacheWriter<unknown, any[], any>
export function cacheEvict(source: CacheSource<any, any>, options: CacheEvictOptions = {}): unknown {
  if (evictsByWholeKey(options)) return evictByWholeKey(source, options)
  const evict = decorator('cacheEvict', source, options, EVICT_OPTIONS, (decorated) => ({
    async call(self, args) {
      const answer = when === undefined || when.apply(self, args)
      if (!(isPromise(answer) ? await answer : answer)) return decorated.original.apply(self, args)
      const cache = decorated.cacheOf(self)
      // Before the function runs, which may change its arguments.
      const keys = namespace === undefined || all ? [] : decorated.keysToRemove(cache, self, args)
      const prefix = namespace !== undefined && all ? decorated.prefixOf(cache, self) : undefined
      const removedTags = tagsOf(tags?.apply(self, args) ?? [])
      const result = await decorated.original.apply(self, args)
      const change = takeAllSteps([
        ...deletionsOf(cache, keys),
        () => all && (prefix === undefined ? cache.clear() : cache.deleteByPrefix(prefix)),
        () => removedTags.length > 0 && cache.deleteByTag(removedTags),
      ])
      await thenRemovePages(cache, change, () =>
        prefix === undefined ? tagsOfChangedParts(keys) : tagsOfRemovedParts(prefix),
      )
      return result
    },
  }))
  const { namespace, key, tags, when, all } = options
  if (namespace !== undefined || (key === undefined && (tags !== undefined || all))) return evict
  throw new CacheConfigError(
    'cacheEvict needs the `namespace` of the function whose results it removes, or `tags`, or `all: true`',
  )
}
