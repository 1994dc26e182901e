/** The work and the order of invalidations that match many entries. */
import { describe, expect, it, vi } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/index.js'

describe('an invalidation of many entries', () => {
  it.each(['deleteByTag', 'expireByTag', 'deleteByPrefix'] as const)('reads the clock once in %s', (method) => {
    const clock = new ManualClock()
    const { sync } = new TTLCache<number>({ clock })
    for (let id = 0; id < 100; id++) sync.set(`user:${id}`, id, { tags: ['user'] })

    const now = vi.spyOn(clock, 'now')
    sync[method]('user')
    expect(now).toHaveBeenCalledTimes(1)
    expect([...sync.keys()]).toEqual([])
  })

  it('removes entries tag by tag, and each of them once', () => {
    const removed: string[] = []
    const { sync } = new TTLCache<number>({ evictionReasons: ['deleted'], onEvicted: (key) => void removed.push(key) })
    sync.set('second', 1, { tags: ['b'] })
    sync.set('both', 1, { tags: ['b', 'a'] })
    sync.set('first', 1, { tags: ['a'] })
    sync.set('neither', 1, { tags: ['c'] })

    sync.deleteByTag(['a', 'b'])
    expect(removed).toEqual(['both', 'first', 'second'])
    expect(sync.getStats()).toMatchObject({ deletes: 3, items: 1 })
  })
})
