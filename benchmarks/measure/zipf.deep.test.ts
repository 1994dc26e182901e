import { describe, expect, it } from 'vitest'
import { seededRandom } from './random.js'
import { zipfSequence, zipfShares } from './zipf.js'

describe('zipfShares', () => {
  it('returns probabilities that sum to 1 and are proportional to 1 / rank^s', () => {
    const shares = zipfShares(1000, 0.99)
    expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 10)
    for (const rank of [1, 9, 99, 999]) expect(shares[rank]! / shares[0]!).toBeCloseTo((rank + 1) ** -0.99, 12)
  })
})

describe('zipfSequence', () => {
  it('draws each rank with its expected probability (chi-squared over 100 ranks)', () => {
    const ranks = 100
    const draws = 200_000
    const counts = new Array<number>(ranks).fill(0)
    for (const rank of zipfSequence(ranks, 0.99, draws, seededRandom(11))) counts[rank]!++
    const shares = zipfShares(ranks, 0.99)
    let chiSquared = 0
    for (let rank = 0; rank < ranks; rank++) {
      const expected = shares[rank]! * draws
      chiSquared += (counts[rank]! - expected) ** 2 / expected
    }
    // 99 degrees of freedom: 148 is exceeded by chance once in a thousand seeds. This seed is fixed.
    expect(chiSquared).toBeLessThan(148)
  })

  it('is uniform for the exponent 0', () => {
    const counts = new Array<number>(10).fill(0)
    for (const rank of zipfSequence(10, 0, 100_000, seededRandom(2))) counts[rank]!++
    for (const count of counts) expect(Math.abs(count - 10_000)).toBeLessThan(400)
  })

  it('stays within its ranks at the ends of the random range, and repeats for the same seed', () => {
    expect([...zipfSequence(5, 0.99, 2, () => 0)]).toEqual([0, 0])
    expect([...zipfSequence(5, 0.99, 2, () => 2 ** 32 - 1)]).toEqual([4, 4])
    expect(zipfSequence(50, 0.99, 100, seededRandom(4))).toEqual(zipfSequence(50, 0.99, 100, seededRandom(4)))
  })
})
