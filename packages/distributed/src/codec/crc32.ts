/** The CRC-32 checksum used by zip and PNG. It detects accidental corruption, but not tampering. */
import { builtin } from '../builtins.js'

/**
 * Returns the checksum of the bytes from `start` up to `end`, as an unsigned 32-bit integer.
 *
 * @param seed - The initial value, or 0 for standard CRC-32. For the same bytes, different seeds always give different
 *   checksums.
 */
export function crc32(bytes: Uint8Array, seed: number, end: number, start = 0): number {
  // zlib resets the checksum if it gets a null pointer, which an empty array may have.
  if (start >= end) return seed >>> 0
  return builtin('node:zlib').crc32(
    start === 0 && end === bytes.length ? bytes : bytes.subarray(start, end),
    seed >>> 0,
  )
}
