/**
 * Decides what a store's outage queue drops when it is full. A dropped deletion can cost the entries of its namespace, so the queue
 * drops the flood itself, and keeps the few deletions of other namespaces, however old they are.
 */

/** The size of the queue of one Redis server. A missed write takes about 400 bytes. */
export const MAX_MISSED_WRITES = 30_000
/** A store remembers so many namespaces whose deletions it has dropped. Beyond that it discards the whole cache. */
export const MAX_LOST_NAMESPACES = 100_000
/** An overflow frees at least this fraction of the queue, so that the search for the flood is rare. */
const FREED_FRACTION = 1 / 10

/** Returns the groups to drop, with their names: the largest ones, and as few as free enough room. */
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
