/** Which entries a commit evicts, and how much work it takes to find them. */
import { adaptive, POLICIES, type PolicyFactory } from '@mtaio/policies'
import { describe, expect, it } from 'vitest'
import { dump, restore, TTLCache } from '../../../packages/core/src/index.js'

const SIZE = 2000

const keysOf = (prefix: string, length: number): string[] => Array.from({ length }, (_, index) => prefix + index)

describe.each(Object.entries(POLICIES))('a commit to a full %s cache', (_, makePolicy: PolicyFactory) => {
  function fullCache(limit: 'maxSize' | 'maxWeight') {
    const work = { searches: 0, slots: 0 }
    const evictionPolicy: PolicyFactory = (capacity) => {
      const policy = makePolicy(capacity)
      const order = policy.order.bind(policy)
      policy.order = function* () {
        work.searches++
        for (const slot of order()) {
          work.slots++
          yield slot
        }
      }
      return policy
    }
    const cache = new TTLCache<number>({ [limit]: SIZE, evictionPolicy })
    for (const key of keysOf('old', SIZE)) cache.sync.set(key, 0)
    for (let round = 0; round < 3; round++) cache.sync.getMany(keysOf('old', SIZE))
    return { cache, work }
  }

  it.each(['maxSize', 'maxWeight'] as const)(
    'scans O(n) eviction candidates to add n entries under %s',
    async (limit) => {
      const { cache, work } = fullCache(limit)
      const keys = keysOf('new', 500)
      await cache.transaction((txn) => txn.setMany(keys.map((key) => [key, 1] as const)))
      expect(work.searches).toBeLessThanOrEqual(1)
      expect(work.slots).toBeLessThanOrEqual(2 * keys.length)
      expect(keys.filter((key) => !cache.sync.has(key))).toEqual([])
      expect(cache.size).toBe(SIZE)
    },
  )

  it('scans the eviction order at most 10 times when one heavy entry evicts 1,000 others', async () => {
    const { cache, work } = fullCache('maxWeight')
    await cache.transaction((txn) => txn.set('heavy', 1, { weight: 1000 }))
    expect(work.searches).toBeLessThanOrEqual(10)
    expect([cache.sync.has('heavy'), cache.size]).toEqual([true, SIZE - 1000 + 1])
  })
})

describe('hot keys survive', () => {
  /** Fills a cache, and then reads every fourth key. */
  function cacheWithHotKeys(evictionPolicy: PolicyFactory, size: number, limit = 'maxSize') {
    const cache = new TTLCache<number>({ [limit]: size, evictionPolicy })
    const keys = keysOf('old', size)
    for (const key of keys) cache.sync.set(key, 0)
    const hot = keys.filter((_, index) => index % 4 === 1 && index < 0.75 * size)
    for (let round = 0; round < 3; round++) cache.sync.getMany(hot)
    return { cache, hot }
  }

  describe.each(Object.entries(POLICIES).filter(([name]) => name !== 'fifo'))('in a full %s cache', (_, policy) => {
    it.each([
      [60, 'maxSize', 200],
      [60, 'maxWeight', 200],
      [600, 'maxSize', 2000],
    ])('when a transaction adds %i keys with a %s of %i', async (count, limit, size) => {
      const { cache, hot } = cacheWithHotKeys(policy, size, limit)
      await cache.transaction((txn) => txn.setMany(keysOf('new', count).map((key) => [key, 1] as const)))
      expect(hot.filter((key) => !cache.sync.has(key))).toEqual([])
    })
  })

  it("more often than not when an adaptive cache's dump is restored into a smaller cache", () => {
    const { cache, hot } = cacheWithHotKeys(adaptive, 2000)
    const smaller = new TTLCache<number>({ maxSize: 1400, evictionPolicy: adaptive })
    restore(smaller, dump(cache))
    expect(hot.filter((key) => smaller.sync.has(key)).length).toBeGreaterThan(hot.length / 2)
  })
})
