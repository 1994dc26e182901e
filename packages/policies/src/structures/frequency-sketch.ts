/**
 * A count-min sketch, which estimates how often each hash was seen recently. It uses 8 to 16 bytes per cache entry,
 * regardless of the number of distinct keys.
 *
 * The 4-bit counters are grouped in 64-byte blocks, the size of a CPU cache line. Each hash maps to one block, and to
 * one counter in each of that block's four rows. The estimate is the minimum of the four, because collisions may have
 * inflated the others. All counters are halved after `period` increments, so that old activity decays.
 *
 * Invariant: between two halvings, an estimate is never lower than the true count, up to the maximum of 15.
 *
 * References:
 * - G. Cormode, S. Muthukrishnan, "An improved data stream summary: the count-min sketch and its applications", 2005.
 * - G. Einziger, R. Friedman, B. Manes, "TinyLFU", ACM ToS 2017, for the halving.
 * - The Caffeine library, for the block layout.
 */
const BLOCK_BITS = 4
const ENTRIES_PER_BLOCK = 8
const MAX_COUNT = 15

export class FrequencySketch {
  /** The number of increments after which all counters are halved. */
  period = Number.POSITIVE_INFINITY

  /** Eight counters in each integer, four integers in each row, four rows in each block. */
  private table = new Int32Array(1 << BLOCK_BITS)
  private blockMask = 0
  private counted = 0

  /** Grows the sketch to suit a cache of the given size, preserving all counts. */
  ensure(entries: number): void {
    while ((this.blockMask + 1) * ENTRIES_PER_BLOCK < entries) {
      // Copy the table into both halves, so that each hash finds its counters whichever half it now maps to.
      const { table } = this
      this.table = new Int32Array(table.length * 2)
      this.table.set(table)
      this.table.set(table, table.length)
      this.blockMask = 2 * this.blockMask + 1
    }
  }

  /** Returns the estimated count for a hash, from 0 to 15. */
  estimate(hash: number): number {
    const mixed = mix(hash)
    const block = (mixed & this.blockMask) << BLOCK_BITS
    const places = placesOf(mixed)
    let least = MAX_COUNT
    for (let row = 0; row < 4; row++) {
      const place = places >>> (row << 3)
      const count = (this.table[block + (row << 2) + (place & 3)]! >>> (place & 28)) & MAX_COUNT
      if (count < least) least = count
    }
    return least
  }

  /** Increments a hash's counters, and halves all counters if `period` has been reached. */
  count(hash: number): void {
    const { table } = this
    const mixed = mix(hash)
    const block = (mixed & this.blockMask) << BLOCK_BITS
    const places = placesOf(mixed)
    let isCounted = false
    for (let row = 0; row < 4; row++) {
      const place = places >>> (row << 3)
      const at = block + (row << 2) + (place & 3)
      const shift = place & 28
      if (((table[at]! >>> shift) & MAX_COUNT) === MAX_COUNT) continue
      table[at]! += 1 << shift
      isCounted = true
    }
    if (isCounted && ++this.counted >= this.period) this.halve()
  }

  private halve(): void {
    const { table } = this
    let odd = 0
    for (let at = 0; at < table.length; at++) {
      odd += countBits(table[at]! & 0x11111111)
      table[at] = (table[at]! >>> 1) & 0x77777777
    }
    // Correct for rounding: halving an odd counter drops one increment, and each increment affects up to four counters.
    this.counted = Math.max(0, Math.floor((this.counted - odd / 4) / 2))
  }
}

/**
 * Remixes the hash, because block selection only uses some of its bits, and those should depend on all of the input.
 */
function mix(hash: number): number {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad)
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97)
  return mixed ^ (mixed >>> 15)
}

/**
 * Returns a hash's counter positions, packed as one byte per row. Two bits select the integer, and three select the
 * counter within it.
 */
function placesOf(mixed: number): number {
  const places = Math.imul(mixed, 0x9e3779b1)
  return places ^ (places >>> 15)
}

/** Counts the set bits in an integer in which only the lowest bit of each nibble can be set. */
function countBits(nibbles: number): number {
  // Add the two nibbles in each byte, and then multiply to sum all four bytes into the top one.
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x03030303, 0x01010101) >>> 24
}
