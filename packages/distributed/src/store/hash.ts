/**
 * MurmurHash3 x86_32 (Austin Appleby, 2011; public domain) over a string's UTF-8 bytes, used to distribute keys and
 * distinguish names. It isn't cryptographic, so don't use it for secrets or to resist deliberate collisions.
 */

const C1 = 0xcc9e2d51
const C2 = 0x1b873593

/**
 * Hashes a string to an unsigned 32-bit integer. O(length), and doesn't allocate for ASCII input.
 *
 * @param isBytes - Treats each character as one byte instead of encoding the string as UTF-8.
 */
export function murmur3(text: string, seed: number, isBytes = false): number {
  const { length } = text
  const most = isBytes ? 0xff : 0x7f
  let hash = seed | 0
  let at = 0
  for (; at + 4 <= length; at += 4) {
    const a = text.charCodeAt(at)
    const b = text.charCodeAt(at + 1)
    const c = text.charCodeAt(at + 2)
    const d = text.charCodeAt(at + 3)
    if ((a | b | c | d) > most) return murmur3(Buffer.from(text).toString('latin1'), seed, true)
    hash = mixBlock(hash, a | (b << 8) | (c << 16) | (d << 24))
  }
  let block = 0
  for (let shift = 0; at < length; at++, shift += 8) {
    const code = text.charCodeAt(at)
    if (code > most) return murmur3(Buffer.from(text).toString('latin1'), seed, true)
    block |= code << shift
  }
  // `scramble(0)` is 0, so input without trailing bytes needs no special case.
  return finalise(hash ^ scramble(block) ^ length)
}

/**
 * MurmurHash3's finalizer: a 32-bit bijection in which each input bit flips each output bit with a probability near
 * 1/2.
 */
export function finalise(hash: number): number {
  hash ^= hash >>> 16
  hash = Math.imul(hash, 0x85ebca6b)
  hash ^= hash >>> 13
  hash = Math.imul(hash, 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}

function scramble(block: number): number {
  block = Math.imul(block, C1)
  block = (block << 15) | (block >>> 17)
  return Math.imul(block, C2)
}

function mixBlock(hash: number, block: number): number {
  hash ^= scramble(block)
  hash = (hash << 13) | (hash >>> 19)
  return (Math.imul(hash, 5) + 0xe6546b64) | 0
}
