/**
 * Caches decoded lists of property names, keyed by their encoded bytes. Applications store only a few object shapes,
 * and decoding and interning the names every time would double the cost of reading a small value.
 */

/** The table has a fixed size and overwrites on collision, so it never holds more than a few MB. */
const SLOTS = 1024
const MAX_LIST_BYTES = 2048

interface Known {
  readonly bytes: Uint8Array
  readonly names: readonly string[]
}

const table = new Array<Known | undefined>(SLOTS).fill(undefined)

/** Returns the property names encoded between `start` and `end`. Calls `decode` if they aren't cached. */
export function namesAt(bytes: Uint8Array, start: number, end: number, decode: () => string[]): readonly string[] {
  if (end - start > MAX_LIST_BYTES) return decode()
  let hash = 0
  for (let i = start; i < end; i++) hash = (Math.imul(hash, 31) + bytes[i]!) | 0
  const slot = (hash >>> 0) % SLOTS
  const known = table[slot]
  if (known !== undefined && isAt(known.bytes, bytes, start, end)) return known.names
  const names = decode()
  table[slot] = { bytes: new Uint8Array(bytes.subarray(start, end)), names }
  return names
}

function isAt(known: Uint8Array, bytes: Uint8Array, start: number, end: number): boolean {
  if (known.length !== end - start) return false
  for (let i = 0; i < known.length; i++) if (known[i] !== bytes[start + i]) return false
  return true
}
