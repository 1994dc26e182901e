/**
 * Maps 32-bit hashes to slots, which are small integers that are reused after removal. The table uses open addressing
 * with linear probing and is at most half full. It takes 12 to 20 bytes per hash.
 */
import { grown } from './columns.js'

const FIRST_SLOTS = 32

export class HashSlots {
  /** How many hashes have a slot. */
  size = 0
  /** The hash in each slot. A free slot holds the number of the next free slot instead. */
  private hashes = new Int32Array(FIRST_SLOTS)
  /** The hash table. Each cell holds a slot number plus 1, so that 0 can mean empty. */
  private table = new Int32Array(2 * FIRST_SLOTS)
  private free = -1
  /**
   * The multiplier is randomized whenever the table grows, so that an attacker can't pick keys that cause long probe
   * sequences. It doesn't affect slot numbers.
   */
  private multiplier = 0x21f0aaad
  private end = 0

  /** Returns a hash's slot, or -1 if it isn't in the table. */
  find(hash: number): number {
    return this.table[this.positionOf(hash | 0)]! - 1
  }

  /** Allocates and returns a slot for a hash, which must not already be in the table. */
  add(hash: number): number {
    let slot = this.free
    if (slot >= 0) this.free = this.hashes[slot]!
    else {
      slot = this.end++
      if (slot === this.hashes.length) this.grow(slot)
    }
    this.hashes[slot] = hash
    this.table[this.positionOf(hash | 0)] = slot + 1
    this.size++
    return slot
  }

  hashOf(slot: number): number {
    return this.hashes[slot]!
  }

  /** Removes a slot's hash from the table and frees the slot for reuse. */
  remove(slot: number): void {
    const { table, hashes } = this
    const mask = table.length - 1
    let gap = this.positionOf(hashes[slot]!)
    // Backward-shift deletion: move later entries into the gap, unless that would put them before the start of their
    // probe sequence.
    for (let at = (gap + 1) & mask; table[at] !== 0; at = (at + 1) & mask) {
      if (((at - this.homeOf(hashes[table[at]! - 1]!)) & mask) < ((at - gap) & mask)) continue
      table[gap] = table[at]!
      gap = at
    }
    table[gap] = 0
    hashes[slot] = this.free
    this.free = slot
    this.size--
  }

  /** Returns the table index that holds a hash, or the empty index where it would be inserted. */
  private positionOf(hash: number): number {
    const { table, hashes } = this
    const mask = table.length - 1
    let at = this.homeOf(hash)
    while (table[at] !== 0 && hashes[table[at]! - 1] !== hash) at = (at + 1) & mask
    return at
  }

  /** Returns the table index where probing for a hash starts. */
  private homeOf(hash: number): number {
    return Math.imul(hash ^ (hash >>> 15), this.multiplier) >>> (Math.clz32(this.table.length) + 1)
  }

  /** Doubles the table and rehashes it. This assumes that every slot is in use. */
  private grow(slots: number): void {
    this.hashes = grown(this.hashes, slots)
    this.table = new Int32Array(2 * this.table.length)
    this.multiplier = (Math.random() * 2 ** 32) | 1
    for (let slot = 0; slot < slots; slot++) this.table[this.positionOf(this.hashes[slot]!)] = slot + 1
  }
}
