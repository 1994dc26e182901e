/**
 * A Bloom filter with a fixed size of 4 MiB (Bloom, 1970). It has no false negatives. Its false positive rate is below
 * one in a billion with 100,000 keys, one in 100,000 with a million, and one in 200 with three million.
 *
 * A key's bit positions are derived from two hashes (Kirsch and Mitzenmacher, 2006).
 */
import { murmur3 } from './hash.js'

const BITS = 2 ** 25
/** The number of bits set per key, chosen to minimize false positives at about three million keys. */
const BITS_PER_KEY = 7
/** The seed of the second hash. It's arbitrary, but must differ from the first hash's seed. */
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
  // The filter's size is a power of two, so an odd stride never lands on the same bit twice.
  const stride = murmur3(key, STRIDE_SEED) | 1
  const bits: number[] = []
  for (let i = 0; i < BITS_PER_KEY; i++) bits.push((first + i * stride) & (BITS - 1))
  return bits
}
