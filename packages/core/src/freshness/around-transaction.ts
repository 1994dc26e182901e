/**
 * Keeps a database transaction from leaving stale or uncommitted data in the cache. It prevents this race condition:
 *
 * 1. A transaction updates a row and invalidates its cache entry.
 * 2. Another request misses and loads the old row, because the update isn't committed yet.
 * 3. The transaction commits, but the old row stays cached for a full TTL.
 *
 * Invalidations are therefore deferred until the transaction ends. Values that the transaction loads may be rolled
 * back, so they're never cached or shared with other callers.
 */

import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../api/cache.js'
import type { SyncCache } from '../api/sync-cache.js'
import { andThen, started } from '../async/maybe-promise.js'
import { scopes } from '../async/scope.js'
import { neededFunction } from '../input/checks.js'
import { isPromise } from '../input/predicates.js'
import { internalsOf } from '../interop/internals.js'
import { TransactionScope } from './transaction-scope.js'

/**
 * Runs a function that contains a database transaction, and defers its cache invalidations until it ends. This keeps
 * other requests from caching the old rows again before the commit. Returns the function's result, or rejects with its
 * error.
 *
 * Inside the function, these rules apply to the cache and its namespaces, except those opened with `originals: true`:
 *
 * - `getOrSet` and memoized functions always run their loader, and don't cache the result or share it with others.
 * - Invalidations are deferred, and `set` and `force: true` loads become deferred deletions. They're applied when the
 *   outermost `aroundTransaction` ends, even if it throws, and before its promise settles. If applying them fails, the
 *   cache emits an `'error'` event.
 * - `increment`, `add`, `take`, and plain reads such as `get` run immediately.
 *
 * If the function throws, any work that it left running may hold rolled-back data, so that work's writes are treated as
 * deletions for the next minute.
 *
 * @param transaction - A function that begins the database transaction and waits for it to commit or roll back.
 * @throws `CacheConfigError` if the runtime doesn't support `AsyncLocalStorage`.
 * @example
 * declare function inDbTransaction(body: () => Promise<void>): Promise<void>
 *
 * await aroundTransaction(cache, () => inDbTransaction(async () => {
 *   await db.rename(7, 'Ada')
 *   await cache.deleteByTag('user:7') // applied after the commit
 * }))
 */
export function aroundTransaction<R>(cache: Cache<any, any>, transaction: () => R): Promise<Awaited<R>>
/**
 * Runs a function that contains a synchronous database transaction, as with `node:sqlite`, and returns its result.
 * Pass `cache.sync` as the cache.
 *
 * Inside the function, `getOrSet` bypasses the cache, `set` becomes a deletion, and invalidations are deferred. They're
 * applied before the outermost `aroundTransaction` returns or throws. Namespaces opened with `originals: true` aren't
 * affected.
 *
 * @throws `CacheConfigError` if the runtime doesn't support `AsyncLocalStorage`.
 */
export function aroundTransaction<R>(cache: SyncCache<any, any>, transaction: () => R): R
export function aroundTransaction(cache: object, transaction: () => unknown): unknown {
  if (Symbol.iterator in Object(cache)) return runTransaction(cache, transaction)
  return new Promise((resolve) => resolve(runTransaction(cache, transaction)))
}

function runTransaction(cache: object, transaction: () => unknown): unknown {
  const { namespace } = internalsOf(cache, 'aroundTransaction')
  neededFunction(transaction, 'the second argument of aroundTransaction')
  if (!scopes.hasAsyncContext) {
    throw new CacheConfigError(
      'aroundTransaction needs AsyncLocalStorage, which this runtime lacks: invalidate after the commit',
    )
  }
  const scope = new TransactionScope(namespace)
  const succeed = (result: unknown): unknown => andThen(scope.end(false), () => result)
  const fail = (error: unknown): unknown =>
    andThen(scope.end(true), () => {
      throw error
    })
  let result: unknown
  try {
    result = scope.run(() => started(transaction()))
  } catch (error) {
    return fail(error)
  }
  return isPromise(result) ? result.then(succeed, fail) : succeed(result)
}
