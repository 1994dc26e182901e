/**
 * Runs a writer's function. Until it settles, the cache still holds the old results, so the writer's own reads of those
 * results bypass the cache. Other callers, and its other reads, use the cache as usual.
 */
import type { Cache } from '@mtaio/core'
import { type CacheNamespace, internalsOf, scopes } from '@mtaio/core/engine'
import { type Changes, expireChanged } from '../invalidation/changes.js'
import { sharedState } from '../shared-state.js'

interface RunningWrite {
  readonly namespace: CacheNamespace<unknown>
  /** It's a function, because the writer may assign the ID of the row that it changes. */
  changes(): Changes
}

const NONE: readonly Changes[] = []

/** The writers that are running, by the token that their async context holds. */
const writes = sharedState('writes', new Map<object, RunningWrite>())

/** Calls `write`, and expires the changed results if it throws. */
export async function runWrite(cache: Cache, changes: () => Changes, write: () => unknown): Promise<unknown> {
  // The async context gets only a token, because timers and connections can keep a context alive for much longer.
  const token = {}
  const { current } = scopes
  const outer = current?.writes?.filter((each) => writes.has(each)) ?? []
  writes.set(token, { namespace: internalsOf(cache).namespace, changes })
  scopes.open?.()
  try {
    // Await inside the scope, because Drizzle, Knex, and Prisma don't start a query until it's awaited.
    return await scopes.run({ ...current, writes: [...outer, token] }, async () => await write())
  } catch (error) {
    await expireChanged(cache, changes())
    throw error
  } finally {
    writes.delete(token)
    scopes.close?.()
  }
}

/** Returns what the writers that enclose the current call are changing in this cache. */
export function ownChangesIn(namespace: CacheNamespace<unknown>): readonly Changes[] {
  if (writes.size === 0) return NONE
  // Without `AsyncLocalStorage`, as in browsers, any call may be a running writer's.
  const tokens = scopes.hasAsyncContext ? (scopes.current?.writes ?? []) : [...writes.keys()]
  return tokens.flatMap((token) => {
    const write = writes.get(token)
    return write?.namespace === namespace ? [write.changes()] : []
  })
}
