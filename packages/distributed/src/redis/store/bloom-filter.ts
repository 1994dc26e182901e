/**
 * A set of any number of keys in 4 MiB (Bloom, 1970). It finds every key that was added, and by chance some others: fewer than one in
 * a billion after 100,000 keys, one in 100,000 after a million, and one in 200 after three million.
 *
 * The bits of a key are derived from two hashes (Kirsch and Mitzenmacher, 2006).
 */
import { murmur3 } from '../format/hash.js'

const BITS = 2 ** 25
/** The best number for about three million keys. */
const BITS_PER_KEY = 7
/** Any seed but that of the first hash will do. */
const STRIDE_SEED = 0x9e3779b9

export class BloomFilter {
  readonly #bytes = new Uint8Array(BITS / 8)

  add(key: string): void {
    for (const bit of bitsOf(key)) this.#bytes[bit >>> 3]! |= 1 << (bit & 7)
  }

  mayHave(key: string): boolean {
    return bitsOf(key).every((bit) => (this.#bytes[bit >>> 3]! & (1 << (bit & 7))) !== 0)
  }
}

function bitsOf(key: string): number[] {
  const first = murmur3(key, 0)
  // An odd stride reaches no bit twice.
  const stride = murmur3(key, STRIDE_SEED) | 1
  const bits: number[] = []
  for (let i = 0; i < BITS_PER_KEY; i++) bits.push((first + i * stride) & (BITS - 1))
  return bits
}
