/**
 * The hash slot of a key in a Redis Cluster: CRC-16/XMODEM of its UTF-8 bytes, or of its hash tag, modulo 16,384.
 *
 * @see Redis cluster specification, "Key distribution model" and "Hash tags"
 */

export const SLOT_COUNT = 16_384

/**
 * Determines which part of a key is its hash tag:
 *
 * - `'redis'`: the text between the first `{` and the next `}`, unless it's empty.
 * - `'last-braces'`: the text between the last `}` and the nearest `{` before it, even if it's empty.
 * - `'outer-braces'`: the text between the first `{` and the last `}`, even if it's empty.
 *
 * The last two are interpretations of Redis Enterprise's "standard hashing policy," based on the regular expression and
 * the examples in its manual, respectively. A probe detects which one applies.
 *
 * @see https://redis.io/docs/latest/operate/rc/databases/configuration/clustering/
 */
export type HashingPolicy = 'redis' | 'last-braces' | 'outer-braces'

const POLYNOMIAL = 0x1021
const MAX_ASCII = 0x7f

const CRC_OF_BYTE = Uint16Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 8
  for (let bit = 0; bit < 8; bit++) crc = crc & 0x8000 ? (crc << 1) ^ POLYNOMIAL : crc << 1
  return crc
})

/**
 * Returns a key's hash slot, from 0 to 16,383. If the key has a hash tag (text between its first `{` and the next `}`),
 * only the tag is hashed. O(length), and doesn't allocate for ASCII strings.
 */
export function slotOf(key: string | Uint8Array): number {
  return slotUnder('redis', key)
}

/** Returns a key's hash slot under the given hashing policy. */
export function slotUnder(policy: HashingPolicy, key: string | Uint8Array): number {
  return typeof key === 'string' ? slotOfText(policy, key, MAX_ASCII) : slotOfBytes(policy, key)
}

function slotOfBytes(policy: HashingPolicy, key: Uint8Array): number {
  return slotOfText(policy, Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1'), 0xff)
}

/**
 * @param maxCode - The highest character code that's hashed as a single byte. Anything higher requires UTF-8 encoding.
 */
function slotOfText(policy: HashingPolicy, key: string, maxCode: number): number {
  let open = key.indexOf('{')
  const close = open < 0 ? -1 : policy === 'redis' ? key.indexOf('}', open + 1) : key.lastIndexOf('}')
  const hasTag = close > (policy === 'redis' ? open + 1 : open)
  if (hasTag && policy === 'last-braces') open = key.lastIndexOf('{', close)
  const end = hasTag ? close : key.length
  let crc = 0
  for (let at = hasTag ? open + 1 : 0; at < end; at++) {
    const code = key.charCodeAt(at)
    if (code > maxCode) return slotOfBytes(policy, Buffer.from(key))
    crc = ((crc << 8) & 0xffff) ^ CRC_OF_BYTE[(crc >> 8) ^ code]!
  }
  return crc % SLOT_COUNT
}
