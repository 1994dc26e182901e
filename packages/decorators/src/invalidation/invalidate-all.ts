/**
 * `invalidateAll` isn't a property of memoized functions, because a new property would break handwritten mocks of them.
 */
import { CacheConfigError } from '@mtaio/exceptions'

/** The hidden method that deletes the results. Other copies of this package use it too, so don't rename it. */
export const INVALIDATE_ALL = 'mtaio.invalidateAll'

/** The argument of `invalidateAll`. Compiler errors show this name, so it says what to pass. */
interface MemoizedFunctionOrCachedMethod {
  readonly original: unknown
}

/**
 * Deletes all results of a memoized function. Calls that are already in flight don't cache their results.
 *
 * - It deletes **every key with the function's prefix**, such as `findUser:`, including keys that you set yourself.
 * - It **scans a shared cache**, which on Redis means every key on the server. For frequent writes, invalidate a tag.
 * - With `inheritTags`, it also removes the entries that were built from the results.
 * - With `keyThis` or a cache callback, it only deletes the results of the current instance or tenant.
 *
 * @param memoized - A memoized function, or `cachedMethod(instance, 'name')` for a method.
 * @throws `CacheConfigError` if the function isn't memoized.
 * @throws `CacheConnectionError` if a shared cache is unavailable.
 * @example
 * const findUser = memoize(cache, (id: number) => db.findUser(id), { namespace: 'findUser' })
 * await invalidateAll(findUser)
 */
export async function invalidateAll(memoized: MemoizedFunctionOrCachedMethod): Promise<void> {
  const remove = (memoized as { [INVALIDATE_ALL]?(): Promise<void> } | undefined)?.[INVALIDATE_ALL]
  if (remove !== undefined) return remove.call(memoized)
  const needs = "invalidateAll needs a memoized function, or cachedMethod(instance, 'name') for a method"
  if (memoized?.original === undefined) throw new CacheConfigError(needs)
  throw new CacheConfigError(`${needs}. If this is a mock, mock invalidateAll too`)
}
