/**
 * Generates keys by Zipf's law: the key of rank r is requested in proportion to 1 / r^s. Cache traffic follows this
 * pattern, with a few hot keys and many rare ones (Breslau et al., "Web Caching and Zipf-like Distributions", INFOCOM
 * 1999).
 *
 * Each sample is a binary search in precomputed cumulative probabilities. Unlike the usual approximations, this is
 * exact for every exponent. It costs 8 bytes per rank and log2(n) steps per sample, before measuring starts.
 */

/** Returns the probability of each rank, starting at rank 0. The probabilities add up to 1. */
export function zipfShares(ranks: number, exponent: number): Float64Array {
  const shares = new Float64Array(ranks)
  let sum = 0
  for (let rank = 0; rank < ranks; rank++) sum += shares[rank] = (rank + 1) ** -exponent
  for (let rank = 0; rank < ranks; rank++) shares[rank]! /= sum
  return shares
}

/**
 * `count` ranks below `ranks`, drawn by Zipf's law.
 *
 * @param exponent - s; 0 is uniform, 0.99 is the YCSB's default
 * @param random - 32-bit unsigned integers
 */
export function zipfSequence(ranks: number, exponent: number, count: number, random: () => number): Uint32Array {
  const cumulative = zipfShares(ranks, exponent)
  for (let rank = 1; rank < ranks; rank++) cumulative[rank]! += cumulative[rank - 1]!
  const sequence = new Uint32Array(count)
  for (let draw = 0; draw < count; draw++) {
    const point = random() / 2 ** 32
    let low = 0
    let high = ranks - 1
    while (low < high) {
      const middle = (low + high) >>> 1
      if (cumulative[middle]! > point) high = middle
      else low = middle + 1
    }
    sequence[draw] = low
  }
  return sequence
}
