/**
 * The latest `deleteByPrefix` calls of a namespace. A walk over the keys cannot find a value that is still loading, so a fill looks
 * here whenever the marker of its namespace shows that there was such a call.
 *
 * Each item has 16 bytes, big endian: its number (a float64 that goes up, about the time in µs), the length of the prefix and its
 * hash. Two prefixes with one hash can only keep a loaded value from being stored.
 */
import { murmur3 } from './hash.js'

export const PREFIX_ITEM_BYTES = 16
export const MAX_PREFIX_ITEMS = 1024

const PREFIX_SEED = 0x707265

/** The part of an item that follows its number. */
export function encodePrefix(prefix: string): Uint8Array {
  const bytes = new Uint8Array(8)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, prefix.length)
  view.setUint32(4, murmur3(prefix, PREFIX_SEED))
  return bytes
}

export class PrefixLog {
  /** By the length of the prefix, then by its hash: the number of its last deletion. */
  readonly #deletions = new Map<number, Map<number, number>>()
  /** Items up to this number may be missing. */
  readonly #forgotten: number

  /** @param latest - the number that the namespace's marker has: without it, the log was lost */
  constructor(bytes: Uint8Array, latest: number) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const count = Math.floor(bytes.length / PREFIX_ITEM_BYTES)
    let hasLatest = false
    for (let at = 0; at < count * PREFIX_ITEM_BYTES; at += PREFIX_ITEM_BYTES) {
      const [number, length] = [view.getFloat64(at), view.getUint32(at + 8)]
      const byHash = this.#deletions.get(length) ?? new Map<number, number>()
      this.#deletions.set(length, byHash.set(view.getUint32(at + 12), number))
      hasLatest ||= number === latest
    }
    if (!hasLatest) this.#forgotten = latest
    else this.#forgotten = count < MAX_PREFIX_ITEMS ? 0 : view.getFloat64(0)
  }

  /** The number of the last call that may have deleted the entry `name`; 0 if none has. */
  lastDeletionOf(name: string): number {
    let last = this.#forgotten
    for (const [length, byHash] of this.#deletions) {
      if (length <= name.length) last = Math.max(last, byHash.get(murmur3(name.slice(0, length), PREFIX_SEED)) ?? 0)
    }
    return last
  }
}
