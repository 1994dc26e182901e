import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { POLICIES } from '../policies.js'
import { Optimum } from './optimum.js'
import { RequestsBuilder, requestsOf } from './requests.js'
import { simulate } from './simulate.js'

/** Finds the maximum number of hits by trying every eviction and admission choice. */
function bestOfAll(keys: readonly string[], capacity: number): number {
  const known = new Map<string, number>()
  const from = (at: number, residents: readonly string[]): number => {
    if (at === keys.length) return 0
    const state = `${at} ${[...residents].sort().join('')}`
    const before = known.get(state)
    if (before !== undefined) return before
    const key = keys[at]!
    let best: number
    if (residents.includes(key)) best = 1 + from(at + 1, residents)
    else {
      best = from(at + 1, residents)
      if (residents.length < capacity) best = Math.max(best, from(at + 1, [...residents, key]))
      for (const leaving of residents) {
        best = Math.max(best, from(at + 1, [...residents.filter((other) => other !== leaving), key]))
      }
    }
    known.set(state, best)
    return best
  }
  return from(0, [])
}

const keysFrom = (alphabet: string, maxLength: number) =>
  fc.array(fc.constantFrom(...alphabet), { minLength: 1, maxLength, size: 'max' })

describe('the optimal offline policy (Optimum)', () => {
  it('gets as many hits as an exhaustive search of eviction choices', async () => {
    await fc.assert(
      fc.property(keysFrom('abcdef', 14), fc.integer({ min: 1, max: 4 }), (keys, capacity) => {
        expect(new Optimum(requestsOf(keys)).at(capacity).hits).toBe(bestOfAll(keys, capacity))
      }),
      { numRuns: 500 },
    )
  })

  it("doesn't admit a new entry when that yields more hits", () => {
    // With a capacity of 1, keeping `a` gives two hits, while always admitting `b` and `c` gives none.
    expect(new Optimum(requestsOf(['a', 'b', 'a', 'c', 'a'])).at(1).hits).toBe(2)
  })

  it('gets at least as many hits as every built-in policy', async () => {
    await fc.assert(
      fc.property(keysFrom('abcdefghijklmnop', 200), fc.integer({ min: 1, max: 12 }), (keys, capacity) => {
        const requests = requestsOf(keys)
        const { hits } = new Optimum(requests).at(capacity)
        for (const policy of Object.values(POLICIES)) {
          expect(simulate(requests, { policy, capacity }).hits).toBeLessThanOrEqual(hits)
        }
      }),
    )
  })

  it("respects the weight limit, and evicts nothing for an entry that can't fit", () => {
    const optimumOf = (requests: [string, number][]) => {
      const builder = new RequestsBuilder()
      for (const [key, weight] of requests) builder.add(key, weight)
      return new Optimum(builder.build())
    }
    // `B` would displace both `a` and `b`, and `a` is requested again before `B` is.
    const tight = optimumOf(Array.from('abBaBb', (key) => [key, key === 'B' ? 2 : 1]))
    expect(tight.isExact).toBe(false)
    expect(tight.at(2).hits).toBe(2)
    const { hits, weightHitRatio } = optimumOf(Array.from('aXaXaX', (key) => [key, key === 'X' ? 5 : 1])).at(4)
    expect(hits).toBe(2)
    expect(weightHitRatio).toBeCloseTo(2 / 18)
    // Zero-weight entries are never evicted.
    expect(optimumOf(Array.from('zabcabcz', (key) => [key, key === 'z' ? 0 : 1])).at(1).hits).toBe(2)
  })

  it('reports zero hits and ratios for an empty trace', () => {
    expect(new Optimum(requestsOf([])).at(1)).toEqual({ requests: 0, hits: 0, hitRatio: 0, weightHitRatio: 0 })
  })

  it.each([0, -1, Number.NaN])('rejects a capacity of %d', (capacity) => {
    expect(() => new Optimum(requestsOf(['a'])).at(capacity)).toThrow(/above 0/)
  })
})
