/** Contract: with `enabled: false`, a cache behaves as if every entry were evicted immediately. */
import { CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { collect, equal, refuses, rejects } from './assert.js'
import type { Checks } from './checks.js'

export const disabled: Checks = {
  'nothing is stored, and reads miss': async (_, { open }) => {
    const root = await open({ enabled: false })
    for (const cache of [root, root.namespace('n')]) {
      await cache.set('k', 1)
      await cache.setMany({ k: 1 }, { tags: ['t'] })
      await cache.transaction((txn) => txn.set('k', 1))
      equal([await cache.add('k', 1), await cache.add('k', 1), await cache.increment('k', 5)], [true, true, 5])
      equal([await cache.get('k', 'none'), await cache.take('k'), await collect(cache)], ['none', undefined, []])
      equal([await cache.has('k'), await cache.touch('k'), await cache.expire('k')], [false, false, false])
      equal([await cache.delete('k'), cache.getStats().sets, cache.getStats().misses], [false, 0, 2])
      await cache.deleteByTag('t')
      await cache.clear()
    }
  },

  'each call loads: also beside another one, and after a failure': async (_, { open }) => {
    const cache = await open({ enabled: false })
    let loads = 0
    const down = new Error('down')
    await rejects(() => cache.getOrSet('k', () => Promise.reject(down), { errorTtl: 60 }), down)
    equal(await Promise.all([1, 2].map(() => cache.getOrSet('k', async () => ++loads))), [1, 2])
    equal([...(await cache.getOrSetMany(['k'], () => ({ k: ++loads }))).values(), await cache.has('k')], [3, false])
  },

  'invalid input is still refused': async (_, { open }) => {
    const cache = await open({ enabled: false })
    await rejects(() => cache.set('', 1), CacheKeyError)
    await rejects(() => cache.set('k', 1, 'soon'), CacheConfigError)
  },

  'enabled may be text, as the environment gives it': async (_, { open }) => {
    for (const [enabled, isStored] of Object.entries({ true: true, false: false, FALSE: false, 1: true, 0: false })) {
      const cache = await open({ enabled })
      await cache.set('k', 1)
      equal(await cache.has('k'), isStored, enabled)
    }
    await refuses(CacheConfigError, ['', 'perhaps', null], (enabled) => open({ enabled }))
  },
}
