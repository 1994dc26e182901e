/** CRC-32, as in zip and PNG: it notices damage, not forgery. */
import { builtin } from '../builtins.js'

/** From so many bytes on, a call into the runtime costs less than it saves. Its function came with Node 20.15. */
const LONG = 100

/** What each byte leaves. */
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte
  for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (rest & 1 ? 0xedb88320 : 0)
  return rest
})

/**
 * Returns an unsigned 32-bit integer for the bytes from `start` up to `end`. O(length).
 *
 * @param seed - where it begins: 0 is the plain CRC-32. Different seeds never give the same for the same bytes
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
