/**
 * Decides what to drop when a store's retry queue overflows. A dropped deletion would leave a stale entry, so the store
 * may have to discard that entry's whole namespace. To affect as few namespaces as possible, the queue drops the items
 * of the namespaces that have the most, rather than the oldest items.
 */

/** The capacity of each Redis server's retry queue. A queued write uses about 400 bytes. */
export const MAX_MISSED_WRITES = 30_000
/**
 * A store remembers which namespaces lost deletions when its retry queue overflowed, so that it can discard their
 * entries. Beyond this many namespaces, it discards the whole cache instead.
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
