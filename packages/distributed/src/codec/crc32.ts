/** The CRC-32 checksum used by zip and PNG. It detects accidental corruption, but not tampering. */
import { builtin } from '../builtins.js'

/** Up to this length, a loop is faster than creating a view and calling zlib. Most record headers are this short. */
const MAX_LOOP_BYTES = 48
const POLYNOMIAL = 0xedb88320
/** The remainder of each byte. */
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte
  for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (rest & 1 ? POLYNOMIAL : 0)
  return rest
})

/**
 * Returns the checksum of the bytes from `start` up to `end`, as an unsigned 32-bit integer.
 *
 * @param seed - The initial value, or 0 for standard CRC-32. For the same bytes, different seeds always give different
 *   checksums.
 */
export function crc32(bytes: Uint8Array, seed: number, end: number, start = 0): number {
  if (end - start <= MAX_LOOP_BYTES) {
    let rest = ~seed
    for (let at = start; at < end; at++) rest = (rest >>> 8) ^ TABLE[(rest ^ bytes[at]!) & 0xff]!
    return ~rest >>> 0
  }
  return builtin('node:zlib').crc32(
    start === 0 && end === bytes.length ? bytes : bytes.subarray(start, end),
    seed >>> 0,
  )
}
