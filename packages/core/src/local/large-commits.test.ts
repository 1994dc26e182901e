/** The work that a commit does to find entries that it may evict. */
import { POLICIES, type PolicyFactory } from '@mtaio/policies'
import { describe, expect, it } from 'vitest'
import { TTLCache } from '../index.js'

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

  it.each(['maxSize', 'maxWeight'] as const)('visits a linear number of entries with %s', async (limit) => {
    const { cache, work } = fullCache(limit)
    const keys = keysOf('new', 500)
    await cache.transaction((txn) => txn.setMany(keys.map((key) => [key, 1] as const)))
    expect(work.searches).toBeLessThanOrEqual(1)
    expect(work.slots).toBeLessThanOrEqual(2 * keys.length)
    expect(keys.filter((key) => !cache.sync.has(key))).toEqual([])
    expect(cache.size).toBe(SIZE)
  })

  it('needs few searches when one heavy entry evicts many others', async () => {
    const { cache, work } = fullCache('maxWeight')
    await cache.transaction((txn) => txn.set('heavy', 1, { weight: 1000 }))
    expect(work.searches).toBeLessThanOrEqual(10)
    expect([cache.sync.has('heavy'), cache.size]).toEqual([true, SIZE - 1000 + 1])
  })
})
