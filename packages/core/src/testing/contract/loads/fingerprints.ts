/**
 * Contract: a call with the `fingerprint` option only returns values that were stored or loaded with the same
 * fingerprint.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { deferred, equal, refuses, rejects, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'
import { arrive, valuesFor } from './loads-and-tags.js'

const [ONE, TWO] = [{ fingerprint: 'one' }, { fingerprint: 'two' }]
const down = new Error('down')

export const fingerprints: Checks = {
  'an entry with another fingerprint, or with none, is a miss and is replaced': async (cache) => {
    await cache.set('k', 'none')
    equal(
      [await cache.getOrSet('k', () => 'first', ONE), await cache.getOrSet('k', () => '-', ONE)],
      ['first', 'first'],
    )
    equal([await cache.getOrSet('k', () => 'second', TWO), await cache.getOrSet('k', () => '-')], ['second', 'second'])
    equal([...(await cache.getOrSetMany(['k'], () => ({ k: 'third' }), ONE)).values()], ['third'])
    equal([cache.getStats().hits, cache.getStats().misses, await cache.get('k')], [2, 3, 'third'])
  },

  'every write stores one; touch and increment keep it, and the next write replaces it': async (cache) => {
    await cache.set('set', 1, ONE)
    await cache.add('add', 1, ONE)
    await cache.setMany([['many', 1]], ONE)
    await cache.setMany([['own', 1, ONE]], TWO)
    await cache.transaction((txn) => txn.set('transaction', 1, ONE))
    await cache.set('replaced', 1, ONE)
    await cache.set('replaced', 1)
    await cache.touch('set', 100)
    await cache.transaction((txn) => txn.touch('many', 100))
    await cache.increment('add')
    const keys = ['set', 'add', 'many', 'own', 'transaction', 'replaced']
    const values = await cache.getOrSetMany(keys, (missing) => missing.map((key) => [key, 'loaded']), ONE)
    equal([...values.values()], [1, 2, 1, 1, 1, 'loaded'])
  },

  'get, delete and tags ignore it': async (cache) => {
    await cache.setMany({ deleted: 1, tagged: 1, kept: 1 }, { ...ONE, tags: ['t'] })
    equal([await cache.get('kept'), await cache.has('kept'), await cache.add('kept', 2, TWO)], [1, true, false])
    equal(await cache.delete('deleted'), true)
    await cache.deleteByTag('t')
    equal(await valuesOf(cache, 'deleted', 'tagged'), [undefined, undefined])
  },

  'a stale value with another fingerprint is never returned': async (cache, { advance }) => {
    const options = { ttl: 10, staleWhileRevalidate: 60, staleIfError: 60, tags: ['t'] }
    for (const end of [() => advance(20_000), () => cache.expireByTag('t')]) {
      await cache.getOrSet('k', () => 'old', { ...options, ...ONE, force: true })
      await end()
      await rejects(() => cache.getOrSet('k', () => Promise.reject(down), { ...options, ...TWO }), down)
      equal(await cache.getOrSet('k', () => Promise.reject(down), { staleIfError: 60, ...ONE }), 'old')
      equal(await cache.getOrSet('k', ({ stale }) => stale ?? 'new', { ...options, ...TWO }), 'new')
    }
    await rejects(() => cache.getOrSet('k', () => Promise.reject(down), { ...options, ...ONE, force: true }), down)
  },

  'only callers with the same fingerprint share a load or a failure': async (cache) => {
    const [one, two] = [deferred(), deferred()]
    const callers = []
    for (let round = 0; round < 2; round++) {
      callers.push(await arrive(cache, one.load, ONE), await arrive(cache, two.load, TWO))
    }
    one.resolve('one')
    two.resolve('two')
    equal([await valuesFor(callers), one.calls, two.calls], [['one', 'two', 'one', 'two'], 1, 1])
    await rejects(() => cache.getOrSet('failed', () => Promise.reject(down), { errorTtl: 60, ...ONE }), down)
    equal(await cache.getOrSet('failed', () => 'up', TWO), 'up')
  },

  'it is a non-empty string': async (cache) => {
    await refuses(
      CacheConfigError,
      ['', 1, null, {}],
      (fingerprint) => cache.set('k', 1, { fingerprint }),
      (fingerprint) => cache.getOrSet('k', () => 1, { fingerprint }),
    )
  },
}
