/** Compares the policies' hit ratios on traces with known access patterns. */
import { describe, expect, it } from 'vitest'
import { POLICIES, type PolicyName } from '../../../packages/policies/src/index.js'
import { requestsOf } from '../../../packages/policies/src/simulator/requests.js'
import { simulate } from '../../../packages/policies/src/simulator/simulate.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

const CAPACITY = 500
const NAMES = Object.keys(POLICIES) as PolicyName[]

/** How many requests hit. */
function replay(name: PolicyName, capacity: number, keys: Int32Array): number {
  return simulate(requestsOf(Array.from(keys, String)), { policy: POLICIES[name], capacity }).hits
}

function ratios(keys: Int32Array): Record<PolicyName, number> {
  const of = (name: PolicyName) => replay(name, CAPACITY, keys) / keys.length
  return Object.fromEntries(NAMES.map((name) => [name, of(name)])) as never
}

/** Generates key `k` of `keys` with a frequency roughly proportional to 1 / (k + 1). */
function zipf(keys: number, seed: number): () => number {
  const random = seededRandom(seed)
  return () => Math.floor((keys + 1) ** (random(2 ** 31) / 2 ** 31)) - 1
}

describe('replaying request traces', () => {
  it('counts the expected LRU hits on a short trace', () => {
    const keys = Int32Array.of(1, 2, 1, 3, 2, 1, 1)
    // With a capacity of 2: miss, miss, hit, 3 evicts 2, 2 evicts 1, 1 evicts 3, hit.
    expect(replay('lru', 2, keys)).toBe(2)
    expect(replay('lru', 3, keys)).toBe(4)
  })

  it('never counts more hits than there are repeated requests', () => {
    const draw = zipf(50, 1)
    const keys = Int32Array.from({ length: 2_000 }, draw)
    for (const name of NAMES) {
      for (const capacity of [1, 2, 3, 10, 49, 1_000]) {
        const hits = replay(name, capacity, keys)
        expect(hits).toBeLessThanOrEqual(keys.length - new Set(keys).size)
        if (capacity === 1_000) expect(hits).toBe(keys.length - new Set(keys).size)
      }
    }
  })

  it('SIEVE, S3-FIFO, W-TinyLFU, and adaptive beat LRU on Zipf traffic', () => {
    const draw = zipf(20_000, 2)
    const found = ratios(Int32Array.from({ length: 100_000 }, draw))
    for (const name of ['sieve', 's3-fifo', 'w-tinylfu', 'adaptive'] as const)
      expect(found[name]).toBeGreaterThan(found.lru + 0.03)
    expect(found.lru).toBeGreaterThan(found.fifo)
  })

  it('SIEVE, S3-FIFO, W-TinyLFU, and adaptive beat LRU on traffic interrupted by scans', () => {
    const draw = zipf(1_000, 3)
    let scanned = 1_000
    // Alternate 2,000 Zipf requests with a scan of 2,000 new keys.
    const keys = Int32Array.from({ length: 100_000 }, (_, at) => (at % 4_000 < 2_000 ? draw() : scanned++))
    const found = ratios(keys)
    for (const name of ['sieve', 's3-fifo', 'w-tinylfu', 'adaptive'] as const)
      expect(found[name]).toBeGreaterThan(found.lru + 0.03)
  })

  it("LRU and FIFO never hit on a loop twice the cache's size, while W-TinyLFU and adaptive exceed 40%", () => {
    const found = ratios(Int32Array.from({ length: 100_000 }, (_, at) => at % 1_000))
    expect(found.lru).toBe(0)
    expect(found.fifo).toBe(0)
    // Half of the keys fit.
    expect(found['w-tinylfu']).toBeGreaterThan(0.4)
    expect(found.adaptive).toBeGreaterThan(0.4)
  })

  it('SIEVE, S3-FIFO, W-TinyLFU, and adaptive beat LFU when the hot keys shift over time', () => {
    const draw = zipf(2_000, 4)
    const found = ratios(Int32Array.from({ length: 100_000 }, (_, at) => 50 * Math.floor(at / 100) + draw()))
    expect(found.lfu).toBeLessThan(0.1)
    for (const name of ['sieve', 's3-fifo', 'w-tinylfu', 'adaptive'] as const)
      expect(found[name]).toBeGreaterThan(found.lfu + 0.3)
  })
})
