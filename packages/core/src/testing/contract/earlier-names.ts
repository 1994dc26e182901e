/** Contract: deprecated method and option names still work. */
import type { LoadMany } from '../../cache.js'
import { collect, equal, rejects, valuesOf } from './assert.js'
import type { Checks } from './checks.js'

const down = new Error('down')

export const earlierNames: Checks = {
  'deleteByTags, items and inspect': async (root) => {
    for (const cache of [root, root.namespace('n')]) {
      await cache.setMany([
        ['a', 1, { tags: ['t'] }],
        ['b', 2, { tags: ['u'] }],
        ['c', 3, { tags: ['v'] }],
      ])
      await cache.deleteByTags(new Set(['t', 'u']))
      const [{ key, state, tags }, absent] = [await cache.inspect('c'), await cache.inspect('a')]
      equal([await collect(cache.items()), key, state, tags, absent.state], [[['c', 3]], 'c', 'live', ['v'], 'absent'])
    }
  },

  'negativeTtl remembers a failed load': async (cache, { advance }) => {
    await rejects(() => cache.getOrSet('k', () => Promise.reject(down), { negativeTtl: 10, lease: 5 }), down)
    await rejects(() => cache.getOrSet('k', () => 'up'), down)
    await advance(10_000)
    equal(await cache.getOrSet('k', () => 'up'), 'up')
  },

  'a loader of many keys reaches the context of each': async (cache) => {
    const load: LoadMany<number> = (_keys, { of }) => {
      of('a').setTags(['t'])
      of('b').noStore()
      return { a: 1, b: 2, c: 3 }
    }
    equal([...(await cache.getOrSetMany(['a', 'b', 'c'], load)).values()], [1, 2, 3])
    await cache.deleteByTag('t')
    equal(await valuesOf(cache, 'a', 'b', 'c'), [undefined, undefined, 3])
  },
}
