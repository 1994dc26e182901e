/**
 * A history of evicted keys, which records how often each was used and how long ago it was evicted. It holds three keys
 * per cache entry, at 4 bytes each.
 *
 * Records are grouped in buckets of eight, and a new record replaces the oldest in its bucket. Each record contains:
 *
 * - 15 bits of the key's hash, plus one bit that's always set
 * - 4 bits for the use count
 * - 3 bits for the number of times that all use counts had been halved
 * - 9 bits for the eviction time, in units of 1/128 of the history's length
 *
 * Keys with the same bucket and hash bits are indistinguishable, which affects about one key in 4,000.
 */
const WAYS = 8
/** The number of evicted keys to remember per cache entry. */
export const PER_ENTRY = 3
/** The length of the eviction history in clock ticks. The clock advances with evictions, not with real time. */
export const UNITS = 128
const TIMES = 512
export const MAX_USES = 15

export class EvictedKeys {
  /** The number of times that the policy has halved all use counts. */
  halvings = 0
  /**
   * The use count of the key last passed to `recall`, adjusted for halvings since its eviction, or 0 if it wasn't
   * found.
   */
  uses = 0

  private records = new Int32Array(0)
  private entries = 0
  /** The number of evictions left until `time` advances. */
  private left = 0
  private time = 0

  /** Resizes the history if the cache has more than doubled in size. Resizing discards all recorded keys. */
  fit(entries: number): void {
    if (entries <= 2 * this.entries) return
    this.entries = entries
    this.records = new Int32Array(Math.ceil((entries * PER_ENTRY) / WAYS) * WAYS)
    this.left = this.unit()
  }

  add(hash: number, uses: number): void {
    if (--this.left <= 0) {
      this.left = this.unit()
      this.time = (this.time + 1) % TIMES
    }
    const { records, time } = this
    const mixed = mix(hash)
    const first = this.bucketOf(mixed)
    let at = first
    let oldest = -1
    for (let way = first; way < first + WAYS; way++) {
      const record = records[way]!
      const age = record === 0 ? TIMES : (time - record) & (TIMES - 1)
      if (age > oldest) {
        oldest = age
        at = way
      }
    }
    records[at] = (tagOf(mixed) << 16) | (uses << 12) | ((this.halvings & 7) << 9) | time
  }

  /**
   * Removes a key from the history and sets `uses`. Returns how many ticks ago it was evicted (up to {@link UNITS}), or
   * -1 if it isn't found.
   */
  recall(hash: number): number {
    this.uses = 0
    const { records } = this
    if (records.length === 0) return -1
    const mixed = mix(hash)
    const tag = tagOf(mixed)
    const first = this.bucketOf(mixed)
    for (let way = first; way < first + WAYS; way++) {
      const record = records[way]!
      if (record >>> 16 !== tag) continue
      records[way] = 0
      const age = (this.time - record) & (TIMES - 1)
      if (age > UNITS) return -1
      this.uses = ((record >>> 12) & MAX_USES) >> ((this.halvings - (record >>> 9)) & 7)
      return age
    }
    return -1
  }

  private unit(): number {
    return Math.max(1, Math.round((this.entries * PER_ENTRY) / UNITS))
  }

  private bucketOf(mixed: number): number {
    return Math.floor(((mixed >>> 0) / 2 ** 32) * (this.records.length / WAYS)) * WAYS
  }
}

/**
 * Remixes the hash, because bucket selection only uses some of its bits, and those should depend on all of the input.
 */
function mix(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad)
  return mixed ^ (mixed >>> 15)
}

/** Returns a key's 16-bit fingerprint. The low bit is always set because 0 marks an empty record. */
function tagOf(mixed: number): number {
  return (Math.imul(mixed, 0x9e3779b1) >>> 16) | 1
}
