/**
 * Up to three doubly linked lists of slots, numbered from 0 and stored in one `Int32Array`. Every change is O(1), and
 * each slot takes 8 bytes with no object allocations.
 *
 * Each list is circular with its own sentinel, so no slot needs special handling. Links are array indexes: list `n`'s
 * sentinel is at `4 - 2n`, and slot `s` is at `2s + 6`. Sentinels therefore decode to negative slot numbers, which end
 * a traversal.
 *
 * The index arithmetic is inlined because it's most of the work in an LRU hit. Helper functions or named constants make
 * hits about 20% slower.
 */
import { grown } from './columns.js'

export class SlotLists {
  /** For each sentinel and slot, the index of its older neighbor followed by the index of its newer one. */
  private links = new Int32Array(128)

  constructor() {
    for (let end = 0; end < 6; end++) this.links[end] = end & ~1
  }

  /** The first slot of a list, or a negative number when it is empty. */
  oldest(list: number): number {
    return (this.links[5 - (list << 1)]! >> 1) - 3
  }

  /** The last slot of a list, or a negative number when it is empty. */
  newest(list: number): number {
    return (this.links[4 - (list << 1)]! >> 1) - 3
  }

  /** Returns the next newer slot, or a negative number if this one is the newest. */
  newer(slot: number): number {
    return (this.links[(slot << 1) + 7]! >> 1) - 3
  }

  /** Returns the next older slot, or a negative number if this one is the oldest. */
  older(slot: number): number {
    return (this.links[(slot << 1) + 6]! >> 1) - 3
  }

  /** Appends a slot to a list as its newest element. The slot must not already be in a list. */
  add(list: number, slot: number): void {
    this.addAfter(this.newest(list), slot)
  }

  /**
   * Inserts an unlinked slot after `other`. To insert it as the oldest, pass the list's sentinel, which is a negative
   * number.
   */
  addAfter(other: number, slot: number): void {
    const at = (slot << 1) + 6
    if (at >= this.links.length) this.links = grown(this.links, at + 1)
    const { links } = this
    const older = (other << 1) + 6
    const newer = links[older + 1]!
    links[at] = older
    links[at + 1] = newer
    links[older + 1] = at
    links[newer] = at
  }

  /** Removes a slot from its list. */
  remove(slot: number): void {
    const { links } = this
    const at = (slot << 1) + 6
    const older = links[at]!
    const newer = links[at + 1]!
    links[older + 1] = newer
    links[newer] = older
  }

  /** Makes a slot the newest of the list that it is in. */
  renew(list: number, slot: number): void {
    const { links } = this
    const end = 4 - (list << 1)
    const at = (slot << 1) + 6
    const newest = links[end]!
    if (newest === at) return
    const older = links[at]!
    const newer = links[at + 1]!
    links[older + 1] = newer
    links[newer] = older
    links[at] = newest
    links[at + 1] = end
    links[newest + 1] = at
    links[end] = at
  }

  /** Makes a slot the oldest of the list that it is in. */
  makeOldest(list: number, slot: number): void {
    this.remove(slot)
    this.addAfter(this.older(this.oldest(list)), slot)
  }

  /** The slots of a list, from the oldest to the newest. */
  *slotsOf(list: number): IterableIterator<number> {
    for (let slot = this.oldest(list); slot >= 0; slot = this.newer(slot)) yield slot
  }
}
