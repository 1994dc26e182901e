/**
 * Contract: sliding expiration, where reads renew an entry's TTL. A cache may skip a renewal if less than 10% of the
 * window has passed, and may send it after the read returns.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import { collect, equal, refuses, rejects, until } from '../assert.js'
import type { Checks } from '../checks.js'
import { BAD_DURATIONS } from './expiry.js'

/** Waits until the remaining TTL of the key `k` exceeds `seconds`, which shows that a read renewed it. */
export function renewed(cache: Cache, seconds: number): Promise<void> {
  return until(cache, async () => ((await cache.ttl('k')) ?? 0) > seconds)
}

const uses: readonly ((cache: Cache) => Promise<unknown>)[] = [
  (cache) => cache.get('k'),
  (cache) => cache.getOrThrow('k'),
  (cache) => cache.getMany(['k']),
  (cache) => cache.getOrSet('k', () => 'loaded'),
  (cache) => cache.getOrSetMany(['k'], () => ({})),
  (cache) => cache.transaction((txn) => txn.get('k')),
]

export const sliding: Checks = {
  'each use renews the entry, beyond the default TTL': async (_, { advance, open }) => {
    const cache = await open({ defaultTtl: 10 })
    await cache.set('k', 'value', { sliding: 100 })
    for (const use of uses) {
      await advance(60_000)
      await use(cache)
      equal(await cache.peek('k'), 'value', `${use}`)
      await renewed(cache, 80)
    }
    await advance(101_000)
    equal(await cache.get('k'), undefined)
  },

  'peek, has, ttl, getEntry, increment and iteration do not renew it': async (cache, { advance }) => {
    await cache.set('k', 1, { sliding: 100 })
    await advance(60_000)
    await Promise.all([cache.peek('k'), cache.has('k'), cache.ttl('k'), cache.getEntry('k'), collect(cache.entries())])
    equal(await cache.increment('k'), 2)
    await advance(41_000)
    equal(await cache.has('k'), false)
  },

  'ttl and expiresAt are the absolute limit': async (cache, { advance }) => {
    for (const limit of [{ expiresAt: Date.now() + 150_000 }, { ttl: 150 }]) {
      await cache.set('k', 'value', { sliding: 100, ...limit })
      await advance(80_000)
      equal(await cache.get('k'), 'value')
      await renewed(cache, 30)
      await advance(60_000)
      equal(await cache.get('k'), 'value')
      await advance(11_000)
      equal(await cache.get('k'), undefined)
    }
    await cache.set('k', 'value', { sliding: 100, ttl: 10 })
    await advance(11_000)
    equal(await cache.get('k'), undefined)
  },

  'every write and every load takes it': async (cache, { advance }) => {
    const options = { sliding: '400s' }
    const writes: readonly (() => Promise<unknown>)[] = [
      () => cache.add('k', 1, options),
      () => cache.setMany({ k: 1 }, options),
      () => cache.setMany([['k', 1, options]]),
      () => cache.setMany([['k', 1, '1h']], options),
      () => cache.transaction((txn) => txn.set('k', 1, options)),
      () => cache.getOrSet('k', () => 1, options),
      () => cache.getOrSetMany(['k'], () => ({ k: 1 }), options),
    ]
    for (const write of writes) {
      await write()
      await advance(350_000)
      equal(await cache.get('k'), 1, `${write}`)
      await renewed(cache, 300)
      await advance(401_000)
      equal(await cache.has('k'), false, `${write}`)
    }
  },

  'touch, and a write without it, give the entry a fixed TTL again': async (cache, { advance }) => {
    const calls: readonly (() => Promise<unknown>)[] = [
      () => cache.touch('k', 200),
      () => cache.set('k', 1, 200),
      () => cache.transaction((txn) => txn.touch('k', 200)),
      () => cache.transaction((txn) => Promise.all([txn.set('k', 1, { sliding: 100 }), txn.touch('k', 200)])),
    ]
    for (const call of calls) {
      await cache.set('k', 1, { sliding: 100, ttl: 120 })
      await call()
      await advance(180_000)
      equal(await cache.get('k'), 1, `${call}`)
      await advance(21_000)
      equal(await cache.get('k'), undefined, `${call}`)
    }
  },

  'a renewal keeps tags, and brings back nothing that was removed or expired': async (cache, { advance }) => {
    const removals = [
      () => cache.delete('k'),
      () => cache.deleteByTag('t'),
      () => cache.expire('k'),
      () => cache.clear(),
    ]
    for (const remove of removals) {
      await cache.set('k', 1, { sliding: 100, tags: ['t'] })
      await advance(60_000)
      await Promise.all([cache.get('k'), remove()])
      for (let read = 0; read < 5; read++) equal(await cache.get('k'), undefined, `${remove}`)
    }
  },

  'a loaded value is kept as a stale one after its last window': async (cache, { advance }) => {
    const down = new Error('down')
    const options = { sliding: 100, staleIfError: 50 }
    await cache.getOrSet('k', () => 'old', options)
    await advance(90_000)
    await cache.get('k')
    await renewed(cache, 80)
    await advance(120_000)
    equal(await cache.getOrSet('k', () => Promise.reject(down), options), 'old')
    await advance(31_000)
    await rejects(() => cache.getOrSet('k', () => Promise.reject(down), options), down)
  },

  'refreshAhead counts from the absolute limit': async (cache, { advance }) => {
    let loads = 0
    const read = (): Promise<number> =>
      cache.getOrSet('k', () => ++loads, { sliding: 100, ttl: 250, refreshAhead: 150 })
    await read()
    await advance(80_000)
    equal([await read(), await read(), loads], [1, 1, 1])
    await renewed(cache, 80)
    await advance(80_000)
    equal(await read(), 1)
    await until(cache, async () => (await cache.peek('k')) === 2)
  },

  'other windows are refused, and touch takes none': async (cache) => {
    await refuses(
      CacheConfigError,
      BAD_DURATIONS,
      (sliding) => cache.set('k', 1, { sliding }),
      (sliding) => cache.getOrSet('k', () => 1, { sliding }),
    )
    await rejects(() => cache.touch('k', { sliding: 10 } as never), CacheConfigError)
  },
}

export const exactSliding: Checks = {
  'every use starts a whole window, to the millisecond': async (cache, { advance }) => {
    await cache.set('k', 1, { sliding: 100 })
    await advance(1)
    equal([await cache.ttl('k'), await cache.get('k'), await cache.ttl('k')], [99.999, 1, 100])
    await advance(99_999)
    equal(await cache.has('k'), true)
    await advance(1)
    equal(await cache.get('k'), undefined)
  },
}
