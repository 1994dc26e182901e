/**
 * Runs a writer's function. Until it settles, the cache still holds the old results, so the writer's own reads of those
 * results bypass the cache. Other callers, and its other reads, use the cache as usual.
 */
import type { Cache } from '@mtaio/core'
import { type CacheNamespace, internalsOf, PART_TAGS, scopes } from '@mtaio/core/engine'
import { type Changes, expireChanged, inheritsTags, tagsOfParents } from '../invalidation/changes.js'
import type { PinnedCall } from '../reads/pinned-call.js'
import { sharedState } from '../shared-state.js'

export interface RunningWrite {
  readonly namespace: CacheNamespace<unknown>
  /** It's a function, because the writer may assign the ID of the row that it changes. */
  changes(): Changes
}

const NONE: readonly Changes[] = []

/** Calls `write`, and expires the changed results if it throws. */
export async function runWrite(cache: Cache, changes: () => Changes, write: () => unknown): Promise<unknown> {
  // The async context gets only a token, because timers and connections can keep a context alive for much longer.
  const token = {}
  const { current } = scopes
  const outer = current?.writes?.filter((each) => sharedState.writes.has(each)) ?? []
  sharedState.writes.set(token, { namespace: internalsOf(cache).namespace, changes })
  scopes.follow?.()
  scopes.open?.()
  try {
    // Await inside the scope, because Drizzle, Knex, and Prisma don't start a query until it's awaited.
    return await scopes.run({ ...current, writes: [...outer, token] }, async () => await write())
  } catch (error) {
    await expireChanged(cache, changes())
    throw error
  } finally {
    sharedState.writes.delete(token)
    scopes.close?.()
  }
}

/** Returns what the writers that enclose the current call are changing in this cache. */
export function ownChangesIn(namespace: CacheNamespace<unknown>): readonly Changes[] {
  const { writes } = sharedState
  if (writes.size === 0) return NONE
  // Without `AsyncLocalStorage`, as in browsers, any call may be a running writer's.
  const tokens = scopes.follow?.() ? (scopes.current?.writes ?? []) : [...writes.keys()]
  return tokens.flatMap((token) => {
    const write = writes.get(token)
    return write?.namespace === namespace ? [write.changes()] : []
  })
}

/**
 * Whether the changes affect a call's result.
 *
 * @param storedKey - The key that holds the result.
 */
export async function isChanged(call: PinnedCall, storedKey: string, all: readonly Changes[]): Promise<boolean> {
  const { cache, address, decorated } = call
  const { key } = address
  if (all.some(({ keys, prefix }) => keys.includes(key) || (prefix !== undefined && key.startsWith(prefix))))
    return true
  const mayHaveParts = inheritsTags(cache)
  const changed = all.flatMap((each) => [...(each.tags ?? []), ...(mayHaveParts ? tagsOfParents(each) : [])])
  const hasChanged = (tags: readonly string[] = []): boolean => tags.some((tag) => changed.includes(tag))
  if (hasChanged(call.tags ?? internalsOf(cache).loading.tags)) return true
  if (changed.length === 0 || !(mayHaveParts || decorated.options.resultTags)) return false
  // Only the entry shows the tags that it got from its result or inherited. Without one, the call might join an old load.
  const entry: { readonly tags: readonly string[]; readonly [PART_TAGS]?: readonly string[] } | undefined = await cache
    .getEntry(storedKey)
    .catch(() => undefined)
  return entry === undefined || hasChanged(entry.tags) || hasChanged(entry[PART_TAGS])
}
