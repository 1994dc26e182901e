/**
 * Decides what to drop when a store's retry queue overflows. Dropping a deletion can force its whole namespace to be
 * discarded, so the queue drops the namespaces that flood it, and keeps the deletions of other namespaces regardless of
 * age.
 */

/** The capacity of each Redis server's retry queue. A queued write uses about 400 bytes. */
export const MAX_MISSED_WRITES = 30_000
/**
 * The maximum number of namespaces with dropped deletions that a store tracks. Beyond that, it discards the whole
 * cache.
 */
export const MAX_LOST_NAMESPACES = 100_000
/** An overflow frees at least this fraction of the queue, so that the full scan in `groupsToDrop` runs rarely. */
const FREED_FRACTION = 1 / 10

/**
 * Groups the queued items by name, and returns the groups to drop: the largest first, and only as many as needed to
 * free enough space.
 */
export function groupsToDrop<T>(queued: readonly T[], groupOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of queued) {
    const name = groupOf(item)
    if (groups.has(name)) groups.get(name)!.push(item)
    else groups.set(name, [item])
  }
  const dropped = new Map<string, T[]>()
  let freed = 0
  for (const [name, items] of [...groups].sort(([, a], [, b]) => b.length - a.length)) {
    dropped.set(name, items)
    freed += items.length
    if (freed >= queued.length * FREED_FRACTION) break
  }
  return dropped
}
