/** `cachePut` and `cacheEvict` wrap functions that write data, to keep memoized results up to date. */
import { internalsOf, isPromise, tagsOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { type Changes, removeChanged } from '../invalidation/changes.js'
import type { AndMore, CacheSource, CacheWriter, CallOptions, Fixed, Flag } from '../types.js'
import { type Call, decorator, type FurtherOptions } from '../wrapper/decorate.js'
import type { Decorated } from '../wrapper/decorated.js'
import { readersIn } from '../wrapper/readers.js'
import { tagsFor } from '../wrapper/tags.js'
import { put } from './put.js'
import { runWrite } from './running-writes.js'
import { checkedTarget, checkWriter, keysOf, targetOf } from './target.js'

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
 *   more tags. If that function isn't in this process, the entry is deleted instead, unless you pass both options.
 * - If another write or an invalidation overlaps the call, the entry is deleted, because either row could be newer.
 * - If the result can't be cached, for example because it's `undefined`, the previous entry is deleted.
 * - The function's own reads of the results that it changes bypass the cache.
 * - If the function throws, those results are expired, because it may have committed first.
 * - If the cache write fails, the call rejects, even though the function has run. The previous entry is deleted, except
 *   in an `originals` namespace.
 * - Inside `aroundTransaction`, nothing is cached, and the previous entry is deleted when the transaction ends.
 *
 * @param cache - Any cache, or a function that gets one from the instance, such as `(self) => self.cache`.
 * @throws `CacheConfigError` if an option is missing or invalid, or doesn't match the memoized function's.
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
  const decorate = decorator('cachePut', 'writer', source, options, PUT_OPTIONS, (writer) => callsOf(writer, put))
  const { namespace, key } = options
  if (namespace !== undefined && key !== undefined) return decorate
  throw new CacheConfigError(
    'cachePut needs the `namespace` and the `key` options: pass the namespace of the memoized function, and a `key` ' +
      "that returns its argument, as in { namespace: 'findUser', key: (user) => user.id }",
  )
}

/**
 * Options that select the entries for {@link cacheEvict} to invalidate. Pass `namespace`, `tags`, or both.
 */
export interface CacheEvictOptions<A extends any[] = any[], S = any, I = any, G = never>
  extends Omit<CallOptions<unknown, A, S, I, G>, 'ttl' | 'unless' | 'resultTags'> {
  /** The `namespace` of the memoized function. Pass `key` too, unless both functions take the same arguments. */
  namespace?: string | undefined
  /**
   * Deletes every result in `namespace`, which requires scanning the keys.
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
 * - The function's own reads of the results that it changes bypass the cache.
 * - If the function throws, those results are expired, because it may have committed first.
 * - If one invalidation fails, the others still run or are queued. The call then rejects, even though the function has
 *   run.
 * - In a plain function, it's simpler to call the memoized function's `invalidate`, whose arguments are type-checked.
 *
 * @param cache - Any cache, or a function that gets one from the instance, such as `(self) => self.cache`.
 * @throws `CacheConfigError` if an option is invalid, doesn't match the memoized function's, or selects nothing.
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
  const decorate = decorator('cacheEvict', 'writer', source, options, EVICT_OPTIONS, (writer) => callsOf(writer, evict))
  const { namespace, key, tags, all } = options
  if (namespace !== undefined || (key === undefined && tags !== undefined && !all)) return decorate
  throw new CacheConfigError(
    'cacheEvict needs the `namespace` of the function whose results it removes, and a `key` that returns its ' +
      "argument, as in { namespace: 'findUser', key: (id) => id }. To remove all of its results, pass `namespace` " +
      'and `all: true`. To remove results by tag, pass only `tags`',
  )
}

async function evict(writer: Decorated, self: unknown, args: unknown[]): Promise<unknown> {
  const { namespace, tags, all } = writer.options as Decorated['options'] & CacheEvictOptions
  const target = namespace === undefined ? undefined : checkedTarget(targetOf(writer, self), args)
  const cache = target?.cache ?? writer.cacheOf(self)
  // Compute the keys and tags first, because the function may mutate its arguments.
  const changes: Changes = {
    keys: target && !all ? keysOf(target, args) : [],
    prefix: target && all ? target.prefix + writer.instanceOf(self).plain : undefined,
    tags: tagsOf(tagsFor(tags, self, args) ?? []),
  }
  const result = await runWrite(
    cache,
    () => changes,
    () => writer.original.apply(self, args),
  )
  await removeChanged(cache, changes)
  return result
}

/** Checks a new writer against the readers that are known already, and returns its wrapper's implementation. */
function callsOf(writer: Decorated, write: typeof put): { call: Call } {
  const { source, original, options } = writer
  if (typeof source !== 'function' && options.namespace !== undefined) {
    checkWriter(writer, readersIn(internalsOf(source).namespace, options.namespace))
  }
  return {
    async call(self, args) {
      const answer = options.when === undefined || options.when.apply(self, args)
      const isUsed = isPromise(answer) ? await answer : answer
      return isUsed ? write(writer, self, args) : original.apply(self, args)
    },
  }
}

function refuseFunction(what: string, options: unknown): void {
  if (typeof options !== 'function') return
  throw new CacheConfigError(
    `${what} takes the function in a second call: write ${what}(cache, { namespace, key })(fn)`,
  )
}
