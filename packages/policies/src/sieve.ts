/**
 * Exact SIEVE eviction. Operations are amortized O(1), and it uses 9 bytes per entry.
 *
 * Most entries are never read again and should be evicted quickly. Entries that are read keep their position, so they
 * don't mix with new ones, and a hit only writes one byte.
 *
 * Entries are kept in insertion order and marked when they're used. A pointer (the "hand") sweeps from oldest to newest
 * and wraps around. It clears marks until it finds an unmarked entry, which is evicted.
 *
 * Reference: Y. Zhang, J. Yang, Y. Yue, Y. Vigfusson, K. V. Rashmi, "SIEVE is simpler than LRU", NSDI 2024.
 */
import type { Policy, PolicyFactory } from './policy.js'
import { grown } from './structures/columns.js'
import { SlotLists } from './structures/slot-lists.js'

/**
 * The SIEVE eviction policy, which evicts in insertion order but skips entries that were used since it last checked
 * them. Pass it as `evictionPolicy`.
 */
export const sieve: PolicyFactory = () => new SIEVE()

/** The implementation of the {@link sieve} policy. Pass `sieve`, not this class, as `evictionPolicy`. */
export class SIEVE implements Policy {
  private readonly lists = new SlotLists()
  private marks = new Uint8Array(64)
  /** The next slot to consider for eviction. If it's negative, the sweep starts at the oldest entry. */
  private hand = -1

  onInsert(slot: number): void {
    if (slot >= this.marks.length) this.marks = grown(this.marks, slot)
    this.marks[slot] = 0
    this.lists.add(0, slot)
  }

  onHit(slot: number): void {
    this.marks[slot] = 1
  }

  onUpdate(slot: number): void {
    this.marks[slot] = 1
  }

  onRemove(slot: number): void {
    if (slot === this.hand) this.hand = this.lists.newer(slot)
    this.lists.remove(slot)
  }

  victim(): number {
    const { lists, marks } = this
    let slot = this.hand < 0 ? lists.oldest(0) : this.hand
    while (slot >= 0 && marks[slot] === 1) {
      marks[slot] = 0
      slot = lists.newer(slot)
      if (slot < 0) slot = lists.oldest(0)
    }
    this.hand = slot
    return slot
  }

  *order(): IterableIterator<number> {
    for (const mark of [0, 1]) for (const slot of this.fromHand()) if (this.marks[slot] === mark) yield slot
  }

  private *fromHand(): IterableIterator<number> {
    const { lists } = this
    const first = this.hand < 0 ? lists.oldest(0) : this.hand
    for (let slot = first; slot >= 0; slot = lists.newer(slot)) yield slot
    for (let slot = lists.oldest(0); slot !== first; slot = lists.newer(slot)) yield slot
  }
}
