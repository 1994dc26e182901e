import { describe, expect, it } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { type Advice, Advisor } from '../../../packages/policies/src/advice/index.js'
import { lru } from '../../../packages/policies/src/lru.js'
import { POLICIES, type PolicyName } from '../../../packages/policies/src/policies.js'
import { sieve } from '../../../packages/policies/src/sieve.js'
import { mixed, SimulatedCache } from '../../../packages/policies/src/simulator/simulate.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

/** Makes requests for keys by number, and returns the advice. */
function adviceAfter(advisor: Advisor, requests: number, key: (at: number) => number): Advice {
  for (let at = 0; at < requests; at++) advisor.read(mixed(key(at)))
  return advisor.advice()
}

/** Generates key `k` with a frequency roughly proportional to 1 / (k + 1). */
function zipf(keys: number): () => number {
  const random = seededRandom(5)
  return () => Math.floor((keys + 1) ** (random(2 ** 30) / 2 ** 30)) - 1
}

describe('Advisor', () => {
  it("reports each policy's exact hit ratio when all keys are sampled", () => {
    const capacity = 100
    const next = zipf(2000)
    const keys = Array.from({ length: 60 * capacity }, next)
    const advisor = new Advisor({ capacity, policy: sieve, policies: POLICIES })
    const { rows, requests } = adviceAfter(advisor, keys.length, (at) => keys[at]!)
    expect(requests).toBe(50 * capacity)
    expect(rows.map((row) => [row.policy, row.capacity])).toEqual([
      ['sieve', 50],
      ['sieve', 100],
      ['sieve', 200],
      ...Object.keys(POLICIES).flatMap((name) => (name === 'sieve' ? [] : [[name, 100]])),
    ])
    for (const row of rows) {
      const cache = new SimulatedCache(POLICIES[row.policy as PolicyName], row.capacity)
      const hits = keys.map((key) => cache.request(mixed(key))).slice(10 * capacity)
      expect(row.hitRatio).toBeCloseTo(hits.filter(Boolean).length / hits.length, 12)
      expect(row.error).toBe(0)
    }
  })

  it('keeps at least 95% of estimates within their error margin when only some keys are sampled', () => {
    const capacity = 6000
    let [within, all] = [0, 0]
    for (const key of [zipf(20 * capacity), (at: number) => at % (3 * capacity)].slice(0, cases(2))) {
      const keys = Array.from({ length: 60 * capacity }, (_, at) => key(at))
      const { rows } = adviceAfter(
        new Advisor({ capacity, policy: lru, policies: POLICIES }),
        keys.length,
        (at) => keys[at]!,
      )
      for (const { policy, capacity: size, hitRatio, error } of rows) {
        const cache = new SimulatedCache(POLICIES[policy as PolicyName], size)
        const hits = keys.map((key) => cache.request(mixed(key))).slice(10 * capacity)
        all++
        if (Math.abs(hitRatio - hits.filter(Boolean).length / hits.length) <= error) within++
        expect(error).toBeLessThan(0.05)
      }
    }
    expect(within / all).toBeGreaterThanOrEqual(0.95)
  })

  it('recommends a better policy, and summarizes the effect of doubling the size', () => {
    const advisor = new Advisor({ capacity: 100, policy: lru, policies: POLICIES })
    const { best, summary } = adviceAfter(advisor, 6000, (at) => at % 150)
    expect(['w-tinylfu', 'adaptive']).toContain(best.policy)
    expect(summary).toMatch(/^hit ratio now 0.0 % \(± 0.0\); .*double the size 100.0 % .*at this size/)
  })

  it('gives advice before a sample completes, and starts a new sample only when advice is requested', () => {
    let made = 0
    const policy = (capacity: number) => {
      made++
      return lru(capacity)
    }
    const advisor = new Advisor({ capacity: 100, policy })
    expect(advisor.advice()).toMatchObject({ requests: 0, summary: expect.stringContaining('still sampling') })
    expect(adviceAfter(advisor, 500, (at) => at % 50).rows[1]!.hitRatio).toBe(0.9)
    const complete = adviceAfter(advisor, 5500, (at) => at % 50)
    expect(complete).toMatchObject({ requests: 5000, rows: [{}, { hitRatio: 1 }, {}] })
    // The next sample has started, but `advice` returns the previous one until it completes.
    expect(adviceAfter(advisor, 3000, () => 1)).toBe(complete)
    expect(made).toBe(6)
    adviceAfter(advisor, 3000, (at) => at)
    expect(made).toBe(9)
    for (let at = 0; at < 100_000; at++) advisor.read(at)
    expect(made).toBe(9)
  })

  it("doesn't vouch for its estimates while the simulated caches warm up", () => {
    const advisor = new Advisor({ capacity: 100, policy: lru, policies: POLICIES })
    const next = zipf(2000)
    // The warm-up ends after 1,000 requests in total.
    for (const requests of [50, 900, 50, 10]) {
      const { rows, best, summary } = adviceAfter(advisor, requests, next)
      expect(summary).toBe('still sampling: estimates need 1100 requests')
      expect([best.policy, ...new Set(rows.map(({ error }) => error))]).toEqual(['lru', 1])
    }
    expect(adviceAfter(advisor, 90, next).summary).toMatch(/^hit ratio now/)
  })

  it('counts the first read of a previously written key as a hit', () => {
    const advisor = new Advisor({ capacity: 100, policy: lru })
    advisor.write(1)
    advisor.read(1)
    expect(advisor.advice().rows[1]!.hitRatio).toBe(1)
  })

  it('simulates at most 4096 entries', () => {
    const capacities: number[] = []
    const policy = (capacity: number) => {
      capacities.push(capacity)
      return lru(capacity)
    }
    for (const capacity of [1, 5000, 10_000_000]) new Advisor({ capacity, policy })
    expect(capacities).toEqual([1, 1, 2, 1024, 2048, 4096, 1024, 2048, 4096])
  })

  it("rejects an unknown policy or a capacity that isn't positive and finite", () => {
    for (const capacity of [0, Number.NaN, Number.POSITIVE_INFINITY]) {
      expect(() => new Advisor({ capacity, policy: lru })).toThrow('finite number of entries')
    }
    expect(() => new Advisor({ capacity: 10, policy: 'none' as never })).toThrow('evictionPolicy')
  })
})
