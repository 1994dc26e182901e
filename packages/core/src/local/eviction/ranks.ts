/**
 * Ranks `originals` namespaces by how their entries are created, so that a flood can be told from sessions even if it's
 * spread over many small namespaces. Counters rank lowest, then claims, and then other entries by their TTL, which
 * covers limiters that use `set`.
 */

/** The method that creates an entry. Loads, commits, and restores count as `set`. */
export type Creation = 'increment' | 'add' | 'set'

const LOWEST_SET_RANK = 2
/** The rank of TTLs over 12 days, and of entries whose origin is unknown. */
export const HIGHEST_RANK = 13

/** @param ttl - In milliseconds. Each rank covers TTLs four times as long as the one before, starting at one second. */
export function rankOf(creation: Creation, ttl: number): number {
  if (creation === 'increment') return 0
  if (creation === 'add') return 1
  const magnitude = Math.ceil(Math.log2(Math.max(1, ttl / 1000)) / 2)
  return Math.min(LOWEST_SET_RANK + magnitude, HIGHEST_RANK)
}
