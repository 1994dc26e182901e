/**
 * Least frequently used (LFU) eviction, with ties broken by recency. Operations are O(1), and it uses 16 bytes per
 * entry.
 *
 * One linked list holds all entries in eviction order. Entries with the same use count are adjacent, and `newest`
 * points to the last entry in each such group. A use moves an entry to the end of the group with the next count, or
 * after its own group if that one is empty. Insertion counts as the first use. Counts are capped at 511, so that
 * formerly hot keys can still be evicted and `newest` fits in the CPU cache.
 *
 * Reference: K. Shah, A. Mitra, D. Matani, "An O(1) algorithm for implementing the LFU cache eviction scheme", 2010.
 * This implementation flattens the paper's list of lists into one list.
 */
import type { Policy, PolicyFactory } from './policy.js'
import { grown } from './structures/columns.js'

const MOST_USES = 511

/**
 * An eviction policy that evicts the least frequently used entry, or the least recently used one in a tie. Pass it as
 * `evictionPolicy`.
 */
export const lfu: PolicyFactory = () => new LFU()

/** The implementation of the {@link lfu} policy. Pass `lfu`, not this class, as `evictionPolicy`. */
export class LFU implements Policy {
  /**
   * A circular linked list with a sentinel at index 0. Slot `n` starts at index `4n + 4`, and holds its older
   * neighbor's index, its newer neighbor's index, and its use count.
   */
  private entries = new Int32Array(256)
  /** For each use count, the index in `entries` of the newest entry with that count, or 0 if there's none. */
  private readonly newest = new Int32Array(MOST_USES + 1)

  onInsert(slot: number): void {
    const at = 4 * slot + 4
    if (at >= this.entries.length) this.entries = grown(this.entries, at + 3)
    const { entries, newest } = this
    const older = newest[1]!
    const newer = entries[older + 1]!
    entries[at] = older
    entries[at + 1] = newer
    entries[at + 2] = 1
    entries[older + 1] = at
    entries[newer] = at
    newest[1] = at
  }

  /** Increments the entry's use count. It avoids calling helpers so that V8 can inline it into `cache.get`. */
  onHit(slot: number): void {
    const { entries, newest } = this
    const at = 4 * slot + 4
    const uses = entries[at + 2]!
    const more = uses < MOST_USES ? uses + 1 : uses
    const last = newest[uses]!
    const target = newest[more]! || last
    const older = entries[at]!
    if (last === at) {
      if (more === uses) return
      newest[uses] = entries[older + 2] === uses ? older : 0
    }
    entries[at + 2] = more
    newest[more] = at
    if (target === at) return
    const newer = entries[at + 1]!
    entries[older + 1] = newer
    entries[newer] = older
    const next = entries[target + 1]!
    entries[at] = target
    entries[at + 1] = next
    entries[target + 1] = at
    entries[next] = at
  }

  onUpdate(slot: number): void {
    this.onHit(slot)
  }

  onRemove(slot: number): void {
    const { entries, newest } = this
    const at = 4 * slot + 4
    const older = entries[at]!
    const newer = entries[at + 1]!
    const uses = entries[at + 2]!
    entries[older + 1] = newer
    entries[newer] = older
    if (newest[uses] === at) newest[uses] = entries[older + 2] === uses ? older : 0
  }

  victim(): number {
    return this.entries[1]! / 4 - 1
  }

  *order(): IterableIterator<number> {
    for (let at = this.entries[1]!; at > 0; at = this.entries[at + 1]!) yield at / 4 - 1
  }
}
