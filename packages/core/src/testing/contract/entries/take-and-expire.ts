/** Contract: `take` reads and removes in one step; `expire` leaves a stale value. */
import { CacheKeyError } from '@mtaio/exceptions'
import { equal, refuses, rejects } from '../assert.js'
import type { Checks } from '../checks.js'

const down = new Error('down')
const fails = (): Promise<never> => Promise.reject(down)

export const takeAndExpire: Checks = {
  'take returns the value and removes the key; it counts as a read and a delete': async (cache) => {
    await cache.setMany({ k: null, other: 1 })
    equal([await cache.take('k'), await cache.take('k'), await cache.has('k')], [null, undefined, false])
    const { hits, misses, deletes } = cache.getStats()
    equal([hits, misses, deletes, await cache.get('other')], [1, 1, 1, 1])
  },

  'of concurrent callers of take, one gets the value': async (cache) => {
    await cache.set('k', 'token')
    const taken = await Promise.all(Array.from({ length: 10 }, () => cache.take('k')))
    equal(
      taken.filter((value) => value !== undefined),
      ['token'],
    )
  },

  'take returns nothing that has expired or was invalidated': async (cache, { advance }) => {
    const ends = [
      () => advance(10_000),
      () => cache.deleteByTag('t'),
      () => cache.expireByTag('t'),
      () => cache.clear(),
    ]
    for (const end of ends) {
      await cache.set('k', 1, { ttl: 10, tags: ['t'] })
      await end()
      equal(await cache.take('k'), undefined, `${end}`)
    }
  },

  'expire ends the TTL, and returns whether the entry was live': async (cache) => {
    await cache.setMany({ k: 1, other: 2 }, Number.POSITIVE_INFINITY)
    equal([await cache.expire('k'), await cache.expire('k'), await cache.expire('absent')], [true, false, false])
    equal([await cache.get('k'), await cache.has('k'), await cache.touch('k')], [undefined, false, false])
    equal([await cache.add('k', 3), await cache.get('k'), await cache.get('other')], [true, 3, 2])
  },

  'what expire ended is a stale value from then on, and a second call does not make it younger': async (
    cache,
    { advance },
  ) => {
    await cache.set('k', 'old', 600)
    await advance(100_000)
    await cache.expire('k')
    await advance(30_000)
    equal(await cache.getOrSet('k', fails, { staleIfError: 60 }), 'old')
    await cache.expire('k')
    await advance(31_000)
    await rejects(() => cache.getOrSet('k', fails, { staleIfError: 60 }), down)
  },

  'both refuse invalid keys': async (cache) => {
    await refuses(
      CacheKeyError,
      ['', 1, null, undefined, {}],
      (key) => cache.take(key),
      (key) => cache.expire(key),
    )
  },
}
