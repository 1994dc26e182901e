/** The CRC-32 checksum used by zip and PNG. It detects accidental corruption, but not tampering. */
import { builtin } from '../builtins.js'

/** The input size in bytes at which native `zlib.crc32` (Node.js 20.15 and later) is worth its call overhead. */
const LONG = 100

/** The precomputed CRC remainder for each byte value. */
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte
  for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (rest & 1 ? 0xedb88320 : 0)
  return rest
})

/**
 * Returns the checksum of the bytes from `start` up to `end`, as an unsigned 32-bit integer.
 *
 * @param seed - The initial value, or 0 for standard CRC-32. For the same bytes, different seeds always give different
 *   checksums.
 */
export function crc32(bytes: Uint8Array, seed: number, end: number, start = 0): number {
  const native = end - start >= LONG ? builtin('node:zlib').crc32 : undefined
  if (native !== undefined) {
    return native(start === 0 && end === bytes.length ? bytes : bytes.subarray(start, end), seed)
  }
  let rest = ~seed
  for (let at = start; at < end; at++) rest = TABLE[(rest ^ bytes[at]!) & 0xff]! ^ (rest >>> 8)
  return ~rest >>> 0
}
