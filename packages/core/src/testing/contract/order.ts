/** Calls take effect in the order in which they were made, even if they are not awaited. */
import { equal } from './assert.js'
import type { Checks } from './checks.js'

const TAGGED = { tags: ['t'] }

export const order: Checks = {
  'a write after any number of deletions stays': async (cache) => {
    for (const count of [1, 2, 3, 8, 256]) {
      await cache.set('k', 'old')
      const deletions = Array.from({ length: count }, () => cache.delete('k'))
      await cache.set('k', count)
      const wereThere = await Promise.all(deletions)
      equal([await cache.get('k'), wereThere.lastIndexOf(true)], [count, 0])
    }
  },
  'a write after an invalidation stays, and one before it goes': async (cache, { second, settle }) => {
    const invalidations = [
      () => cache.deleteByPrefix('k'),
      () => cache.clear(),
      () => cache.deleteByTag('t'),
      () => cache.expireByTag('t'),
    ]
    for (const invalidate of invalidations) {
      await cache.setMany({ k1: 'old', k2: 'old', k3: 'old' }, TAGGED)
      await Promise.all([cache.set('k1', 'before', TAGGED), invalidate(), cache.set('k2', 'after', TAGGED)])
      await settle()
      equal([...(await second.getMany(['k1', 'k2', 'k3'])).values()], [undefined, 'after', undefined])
    }
  },
  'calls after an invalidation do not find what it removes': async (cache) => {
    for (const invalidate of [() => cache.deleteByPrefix('k'), () => cache.clear(), () => cache.deleteByTag('t')]) {
      await cache.setMany({ k1: 5, k2: 5, k3: 5, k4: 5, k5: 5, k6: 5, k7: 5 }, TAGGED)
      const [, ...answers] = await Promise.all([
        invalidate(),
        cache.get('k1'),
        cache.delete('k2'),
        cache.take('k3'),
        cache.add('k4', 'added'),
        cache.increment('k5'),
        cache.touch('k6', 60),
        cache.getOrSet('k7', () => 'loaded', TAGGED),
      ])
      equal(answers, [undefined, false, undefined, true, 1, false, 'loaded'])
      equal([...(await cache.getMany(['k4', 'k5', 'k7'])).values()], ['added', 1, 'loaded'])
    }
  },
  'changes before an invalidation find what it removes': async (cache) => {
    for (const invalidate of [() => cache.deleteByPrefix('k'), () => cache.clear(), () => cache.deleteByTag('t')]) {
      await cache.setMany({ k1: 5, k2: 5, k3: 5, k4: 5 }, TAGGED)
      const changes = [cache.delete('k1'), cache.take('k2'), cache.add('k3', 'added'), cache.increment('k4')]
      await invalidate()
      equal(await Promise.all(changes), [true, 5, false, 6])
      equal([await cache.has('k3'), await cache.has('k4')], [false, false])
    }
  },
  'a commit has its place among the other calls': async (cache) => {
    const followers: [call: () => Promise<unknown>, left: unknown][] = [
      [() => cache.deleteByTag('t'), undefined],
      [() => cache.deleteByPrefix('k'), undefined],
      [() => cache.clear(), undefined],
      [() => cache.delete('k'), undefined],
      [() => cache.set('k', 'later'), 'later'],
      [() => cache.add('k', 'later'), 'committed'],
    ]
    for (const [follow, left] of followers) {
      await cache.delete('k')
      const txn = cache.transaction()
      await txn.set('k', 'committed', TAGGED)
      await Promise.all([txn.commit(), follow()])
      equal(await cache.get('k'), left)
    }
  },
  'increments count from the write before them': async (cache) => {
    const calls = [cache.set('n', 10), cache.increment('n'), cache.set('n', 20), cache.increment('n'), cache.get('n')]
    equal(await Promise.all(calls), [undefined, 11, undefined, 21, 21])
  },
  'clearing a namespace is in order with the calls of namespaces within it': async (cache) => {
    const inner = cache.namespace('outer').namespace('inner')
    await Promise.all([inner.set('a', 1), cache.namespace('outer').clear(), inner.set('b', 2)])
    equal([await inner.get('a'), await inner.get('b')], [undefined, 2])
  },
}
