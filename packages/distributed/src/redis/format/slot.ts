/**
 * The hash slot of a key in a Redis Cluster: CRC-16/XMODEM of its UTF-8 bytes, or of its hash tag, modulo 16,384.
 *
 * @see Redis cluster specification, "Key distribution model" and "Hash tags"
 */

export const SLOT_COUNT = 16_384

const POLYNOMIAL = 0x1021
const MAX_ASCII = 0x7f

const CRC_OF_BYTE = Uint16Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 8
  for (let bit = 0; bit < 8; bit++) crc = crc & 0x8000 ? (crc << 1) ^ POLYNOMIAL : crc << 1
  return crc
})

/**
 * Returns the slot of a key, from 0 to 16,383. Where the key has a hash tag, which is text between its first `{` and the next
 * `}`, only that text counts. O(length); allocates nothing for ASCII.
 */
export function slotOf(key: string | Uint8Array): number {
  return typeof key === 'string' ? slotOfText(key, MAX_ASCII) : slotOfBytes(key)
}

function slotOfBytes(key: Uint8Array): number {
  return slotOfText(Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1'), 0xff)
}

/** @param maxCode - up to which code a character stands for one byte */
function slotOfText(key: string, maxCode: number): number {
  const open = key.indexOf('{')
  const close = open < 0 ? -1 : key.indexOf('}', open + 1)
  const hasTag = close > open + 1
  const end = hasTag ? close : key.length
  let crc = 0
  for (let at = hasTag ? open + 1 : 0; at < end; at++) {
    const code = key.charCodeAt(at)
    if (code > maxCode) return slotOfBytes(Buffer.from(key))
    crc = ((crc << 8) & 0xffff) ^ CRC_OF_BYTE[(crc >> 8) ^ code]!
  }
  return crc % SLOT_COUNT
}
