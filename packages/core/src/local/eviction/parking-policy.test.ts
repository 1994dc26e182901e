/** Tests zero-weight entries in a cache with `maxWeight`. */
import { POLICIES, type PolicyFactory } from '@mtaio/policies'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { dump } from '../tools/dump.js'
import { TTLCache } from '../ttl-cache.js'

describe.each(Object.entries(POLICIES))('with the %s eviction policy', (_, factory) => {
  it("doesn't rescan zero-weight entries on every maxWeight eviction", () => {
    let looks = 0
    const counting: PolicyFactory = (capacity) => {
      const policy = factory(capacity)
      const [victim, order] = [policy.victim.bind(policy), policy.order.bind(policy)]
      return Object.assign(policy, {
        victim: () => ++looks && victim(),
        *order() {
          for (const slot of order()) yield ++looks && slot
        },
      })
    }
    const { sync } = new TTLCache({ maxWeight: 100, evictionPolicy: counting })
    for (let key = 0; key < 2_000; key++) sync.set(`free ${key}`, key, { weight: 0 })
    for (let key = 0; key < 2_000; key++) sync.set(`heavy ${key}`, key, { weight: 1 })
    expect(sync.getStats()).toMatchObject({ items: 2_100, weight: 100 })
    // Rescanning them on every eviction would take 4 million steps.
    expect(looks).toBeLessThan(20_000)
  })

  it('respects maxSize and maxWeight, and tracks each entry once, after random operations', async () => {
    const step = fc.record({ do: fc.constantFrom('set', 'set', 'get', 'delete'), key: fc.nat(12), weight: fc.nat(3) })
    const property = fc.property(fc.array(step, { minLength: 50, maxLength: 150 }), (steps) => {
      const cache = new TTLCache({ maxSize: 8, maxWeight: 6, evictionPolicy: factory })
      for (const { do: call, key, weight } of steps) {
        if (call === 'set') cache.sync.set(`${key}`, key, { weight })
        else cache.sync[call as 'get'](`${key}`)
      }
      const { items, weight } = cache.getStats()
      expect([items <= 8, weight <= 6]).toEqual([true, true])
      const ordered = dump(cache).entries.map(({ key }) => key)
      expect(ordered.sort()).toEqual([...cache.sync.keys()].sort())
    })
    await fc.assert(property, { numRuns: 40 })
  })
})

it('maxSize first evicts zero-weight entries that maxWeight skipped, unless they were read since', () => {
  const { sync } = new TTLCache({ maxSize: 4, maxWeight: 1 })
  sync.setMany({ used: 1, unused: 1 }, { weight: 0 })
  sync.setMany({ evicted: 1, heavy: 1 })
  sync.get('used')
  sync.setMany({ third: 1, fourth: 1 }, { weight: 0 })
  expect([...sync.keys()].sort()).toEqual(['fourth', 'heavy', 'third', 'used'])
})
