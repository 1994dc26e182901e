/**
 * A synchronous SHA-256 (FIPS 180-4) for all runtimes. Web Crypto is asynchronous, so it can't be used to compute keys.
 */
import { nodeModule } from './node-builtins.js'

// SHA-256's constants are the first 32 fractional bits of the cube roots of the first 64 primes and the square roots of
// the first 8. A double has at least 17 bits to spare, so every engine computes the same values.
const ROUND_CONSTANTS: number[] = []
const INITIAL_HASH: number[] = []
const fraction = (root: number) => (root % 1) * 2 ** 32
for (let candidate = 2, primes: number[] = []; primes.length < 64; candidate++) {
  if (primes.some((prime) => candidate % prime === 0)) continue
  if (primes.push(candidate) <= 8) INITIAL_HASH.push(fraction(candidate ** (1 / 2)) | 0)
  ROUND_CONSTANTS.push(fraction(candidate ** (1 / 3)) | 0)
}

/** Returns the SHA-256 of the UTF-8 encoded text, as 64 hexadecimal digits. */
export function sha256(text: string): string {
  return nodeModule('node:crypto')?.createHash('sha256').update(text).digest('hex') ?? portableSha256(text)
}

/** A pure JavaScript SHA-256 for runtimes without `node:crypto`. */
export function portableSha256(text: string): string {
  const content = new TextEncoder().encode(text)
  // Pad to a multiple of 64 bytes with a 1 bit, zeros, and the message length in bits.
  const padded = new Uint8Array((((content.length + 8) >> 6) + 1) << 6)
  padded.set(content)
  padded[content.length] = 0x80
  const words = new DataView(padded.buffer)
  words.setUint32(padded.length - 8, content.length / 2 ** 29)
  words.setUint32(padded.length - 4, content.length << 3)

  let hash = INITIAL_HASH
  const schedule = new Int32Array(64)
  for (let block = 0; block < padded.length; block += 64) {
    let [a, b, c, d, e, f, g, h] = hash as [number, number, number, number, number, number, number, number]
    for (let round = 0; round < 64; round++) {
      if (round < 16) schedule[round] = words.getInt32(block + round * 4)
      else {
        const early = schedule[round - 15]!
        const late = schedule[round - 2]!
        const earlier = rotate(early, 7) ^ rotate(early, 18) ^ (early >>> 3)
        const later = rotate(late, 17) ^ rotate(late, 19) ^ (late >>> 10)
        schedule[round] = schedule[round - 16]! + earlier + schedule[round - 7]! + later
      }
      const choice = (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g))
      const majority = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))
      const mixed = h + choice + ROUND_CONSTANTS[round]! + schedule[round]!
      ;[a, b, c, d, e, f, g, h] = [(mixed + majority) | 0, a, b, c, (d + mixed) | 0, e, f, g]
    }
    hash = [a, b, c, d, e, f, g, h].map((word, index) => (word + hash[index]!) | 0)
  }
  return hash.map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
}

function rotate(word: number, bits: number): number {
  return (word >>> bits) | (word << (32 - bits))
}
