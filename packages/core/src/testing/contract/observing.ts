/** Contract: statistics, events, start, stop and close. */
import { CacheClosedError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { collect, equal, rejects, throws } from './assert.js'
import type { Checks } from './checks.js'

const countersOf = (cache: Cache) => {
  const { hits, misses, sets, deletes, loads, loadFailures, hitRate } = cache.getStats()
  return { hits, misses, sets, deletes, loads, loadFailures, hitRate }
}
const ZERO = { hits: 0, misses: 0, sets: 0, deletes: 0, loads: 0, loadFailures: 0, hitRate: 0 }

export const statistics: Checks = {
  'reads, writes, deletes and loads are counted': async (cache) => {
    equal(countersOf(cache), ZERO)
    await cache.set('a', 1)
    await cache.setMany({ b: 2, c: 3 })
    await cache.get('a')
    await cache.get('absent')
    await cache.getOrThrow('b')
    await cache.getMany(['a', 'b', 'absent'])
    await cache.delete('a')
    await cache.delete('absent')
    await cache.deleteMany(['b', 'absent'])
    await cache.getOrSet('loaded', () => 1)
    await cache.getOrSet('loaded', () => 1)
    await cache.getOrSet('failed', () => Promise.reject(new Error('down'))).catch(() => undefined)
    equal(countersOf(cache), { hits: 5, misses: 4, sets: 4, deletes: 2, loads: 1, loadFailures: 1, hitRate: 5 / 9 })
  },

  'an expired entry is a miss': async (cache, { advance }) => {
    await cache.set('k', 1, 10)
    await advance(10_000)
    await cache.get('k')
    equal(countersOf(cache), { ...ZERO, misses: 1, sets: 1 })
  },

  'a forced load is neither a hit nor a miss': async (cache) => {
    await cache.getOrSet('k', () => 1, { force: true })
    equal(countersOf(cache), { ...ZERO, sets: 1, loads: 1 })
  },

  'a committed transaction counts': async (cache) => {
    await cache.set('{t}a', 1)
    cache.resetStats()
    await cache.transaction(async (txn) => {
      await txn.get('{t}a')
      await txn.get('{t}absent')
      await txn.set('{t}b', 1)
      await txn.touch('{t}b')
    })
    equal(countersOf(cache), { ...ZERO, hits: 1, misses: 1, sets: 1, hitRate: 0.5 })
  },

  'an entry that a prefix or an instant in the past removes counts as deleted': async (cache) => {
    await cache.setMany({ a: 1, b: 2, c: 3 })
    await cache.deleteByPrefix('a')
    await cache.touch('b', { expiresAt: new Date(0) })
    await cache.set('c', 1, { expiresAt: new Date(0) })
    equal(countersOf(cache), { ...ZERO, sets: 3, deletes: 3 })
  },

  'resetStats sets the counters to 0, clear does not; a snapshot never changes': async (cache) => {
    await cache.set('k', 1)
    await cache.get('k')
    const before = cache.getStats()
    await cache.clear()
    equal(countersOf(cache), { ...ZERO, hits: 1, sets: 1, hitRate: 1 })
    await cache.set('k', 2)
    cache.resetStats()
    equal([countersOf(cache), await cache.get('k'), before.hits, Object.isFrozen(before)], [ZERO, 2, 1, true])
  },
}

export const exactItems: Checks = {
  'items and weight are what the cache holds': async (cache, { advance }) => {
    const counts = () => [cache.getStats().items, cache.getStats().weight]
    await cache.setMany({ a: 1, b: 2, c: 3 })
    await cache.set('a', 'again', 10)
    equal(counts(), [3, 3])
    await cache.delete('b')
    await advance(10_000)
    await cache.get('a')
    await cache.get('a')
    equal([...counts(), cache.getStats().expirations, cache.getStats().evictions], [1, 1, 1, 0])
    await cache.clear()
    equal(counts(), [0, 0])
  },
}

export const unknownItems: Checks = {
  'items and weight are NaN': async (cache) => {
    await cache.set('k', 1)
    equal([cache.getStats().items, cache.getStats().weight], [Number.NaN, Number.NaN])
  },
}

export const events: Checks = {
  'calls cause events until the listener is removed': async (cache) => {
    const received: unknown[] = []
    const names = ['hit', 'miss', 'set', 'delete', 'load', 'clear'] as const
    const removals = names.map((name) =>
      cache.on(name, (...args: readonly unknown[]) => received.push([name, ...args.slice(0, 2)])),
    )
    await cache.get('k')
    await cache.set('k', 1)
    await cache.get('k')
    await cache.delete('k')
    await cache.delete('absent')
    await cache.getOrSet('l', () => 2)
    await cache.clear()
    const inOrder = [
      ['miss', 'k'],
      ['set', 'k', 1],
      ['hit', 'k', 1],
      ['delete', 'k'],
      ['miss', 'l'],
      ['set', 'l', 2],
      ['load', 'l', 2],
      ['clear'],
    ]
    equal(received, inOrder)
    for (const remove of removals) remove()
    await cache.set('k', 1)
    equal(received.length, inOrder.length)
  },

  'a listener that registers itself again is called once per event': async (cache) => {
    let calls = 0
    const once = (): void => {
      const remove = cache.on('set', () => {
        remove()
        // Limit the calls, so that a cache that loops forever fails the test instead of hanging it.
        if (++calls < 100) once()
      })
    }
    once()
    await cache.set('k', 1)
    equal(calls, 1)
    await cache.set('k', 2)
    equal(calls, 2)
  },

  "a listener that fails causes an 'error' event, and the call succeeds": async (cache) => {
    const errors: unknown[] = []
    const [thrown, rejected] = [new Error('thrown'), new Error('rejected')]
    cache.on('error', (error) => errors.push(error))
    cache.on('set', () => {
      throw thrown
    })
    cache.on('set', () => Promise.reject(rejected))
    await cache.set('k', 1)
    await cache.stop()
    equal([await cache.get('k'), errors], [1, [thrown, rejected]])
  },

  "an 'error' event for which a namespace has no listener reaches the cache around it": async (cache) => {
    const [errors, failure]: [unknown[], Error] = [[], new Error('thrown')]
    cache.on('error', (error) => errors.push(error))
    const within = cache.namespace('a').namespace('b')
    within.on('set', () => {
      throw failure
    })
    await within.set('k', 1)
    within.on('error', () => undefined)
    await within.set('k', 2)
    equal(errors, [failure])
  },
}

const calls: readonly ((cache: Cache) => Promise<unknown>)[] = [
  (cache) => cache.get('k'),
  (cache) => cache.getOrThrow('k'),
  (cache) => cache.getEntry('k'),
  (cache) => cache.peek('k'),
  (cache) => cache.has('k'),
  (cache) => cache.ttl('k'),
  (cache) => cache.getOrSet('k', () => 1),
  (cache) => cache.getOrSetMany(['k'], () => ({})),
  (cache) => cache.set('k', 1),
  (cache) => cache.add('k', 1),
  (cache) => cache.increment('k'),
  (cache) => cache.touch('k'),
  (cache) => cache.delete('k'),
  (cache) => cache.take('k'),
  (cache) => cache.expire('k'),
  (cache) => cache.getMany([]),
  (cache) => cache.setMany({}),
  (cache) => cache.deleteMany([]),
  (cache) => cache.clear(),
  (cache) => cache.deleteByTag([]),
  (cache) => cache.expireByTag('t'),
  (cache) => cache.deleteByPrefix('k'),
  (cache) => collect(cache.entries()),
  (cache) => collect(cache.keys()),
  (cache) => collect(cache.values()),
  (cache) => collect(cache),
  (cache) => cache.transaction((txn) => txn.get('k')),
  (cache) => cache.start(),
  (cache) => cache.stop(),
]

export const lifecycle: Checks = {
  'start and stop can be repeated; a stopped cache works, and its entries expire': async (cache, { advance }) => {
    await cache.start()
    await cache.start()
    await cache.set('k', 1, 10)
    await cache.stop()
    await cache.stop()
    await cache.set('l', 1)
    equal([await cache.get('k'), await cache.get('l')], [1, 1])
    await advance(10_000)
    equal([await cache.get('k'), await cache.get('l')], [undefined, 1])
    await cache.start()
    equal(await cache.get('l'), 1)
  },

  'after close every call throws CacheClosedError; closing again is harmless': async (cache) => {
    const txn = cache.transaction()
    await txn.set('k', 1)
    await cache.close()
    await rejects(() => txn.commit(), CacheClosedError)
    for (const call of calls) await rejects(() => call(cache), CacheClosedError, {}, `${call}`)
    throws(() => cache.namespace('a'), CacheClosedError)
    throws(() => cache.transaction(), CacheClosedError)
    throws(() => cache.getStats(), CacheClosedError)
    throws(() => cache.resetStats(), CacheClosedError)
    await cache.close()
    await cache[Symbol.asyncDispose]()
  },
}
