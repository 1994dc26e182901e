/** Contract: TTLs and expiration. */
import { CacheConfigError } from '@mtaio/exceptions'
import { equal, refuses, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'

const FOREVER = Number.POSITIVE_INFINITY
/** About 25 days in milliseconds, which is just enough to overflow a signed 32-bit integer. */
const MONTH = 2 ** 31 + 1_000
export const BAD_DURATIONS = [
  ...[0, -0, -1, Number.NaN, Number.NEGATIVE_INFINITY, 367 * 86_400 + 1, 60_000_000, null, true, [], [5]],
  ...['', ' ', '5 parsecs', '0s', '-3s', '1e3s', '5M', '2 months', '1h30', '1,5h', '1m1m', '60000000', 'm'],
]

export const expiry: Checks = {
  'an entry is gone when its TTL is over, for every call': async (cache, { advance }) => {
    await cache.set('k', 'value', 100)
    await advance(50_000)
    equal(await cache.get('k'), 'value')
    await advance(50_000)
    equal([await cache.get('k'), await cache.ttl('k'), await cache.touch('k')], [undefined, undefined, false])
    equal([await valuesOf(cache, 'k'), await cache.getOrSet('k', () => 'loaded')], [[undefined], 'loaded'])
  },

  'durations are seconds, or carry their unit': async (cache, { advance }) => {
    const durations = { '250ms': 250, '30s': 30_000, '5m': 300_000, '2h': 7_200_000, '1d': 86_400_000 }
    for (const [ttl, ms] of [[100, 100_000], [0.5, 500], ...Object.entries(durations)] as const) {
      await cache.set('plain', 1, ttl)
      await cache.set('option', 1, { ttl })
      await advance(ms)
      equal(await valuesOf(cache, 'plain', 'option'), [undefined, undefined], `${ttl}`)
    }
  },

  'durations may be text as the environment gives it': async (cache) => {
    const durations = {
      ...{ '300': 300, ' 300 ': 300, '1200.5': 1_200.5, '5 minutes': 300, '5 MIN': 300, ' 5m ': 300, '90 sec': 90 },
      ...{ '1h30m': 5_400, '1 hour 30 minutes': 5_400, '1.5 H': 5_400, '2 days': 172_800, '1w1d': 691_200 },
    }
    for (const [ttl, seconds] of Object.entries(durations)) {
      await cache.set('k', 1, ttl)
      const left = (await cache.ttl('k'))!
      equal(left <= seconds + 1 && left > seconds - 20, true, `${ttl}: ${left}`)
    }
    await cache.set('k', 1, 'Infinity')
    equal(await cache.ttl('k'), FOREVER)
  },

  'long durations do not overflow, and Infinity is for ever': async (cache, { advance }) => {
    const days = [
      ['4w', 28],
      ['2y', 730],
      [31_536_000, 365],
      [FOREVER, FOREVER],
    ] as const
    for (const [ttl, count] of days) {
      await cache.set(`${ttl}`, 1, ttl)
      equal(Math.round((await cache.ttl(`${ttl}`))! / 86_400), count)
    }
    await advance(MONTH)
    equal(await valuesOf(cache, ...days.map(([ttl]) => `${ttl}`)), [1, 1, 1, 1])
  },

  'the default TTL holds where none is given': async (_, { advance, open }) => {
    const [short, endless] = [await open({ defaultTtl: 10 }), await open({ defaultTtl: FOREVER })]
    await short.set('set', 1)
    await short.set('options', 1, {})
    await short.setMany({ setMany: 1 })
    await short.add('add', 1)
    await short.increment('increment')
    await short.getOrSet('getOrSet', () => 1)
    await short.namespace('n').set('k', 1)
    await short.set('longer', 1, '1000s')
    await endless.set('k', 1)
    await advance(10_000)
    equal(await valuesOf(short, 'set', 'options', 'setMany', 'add', 'increment', 'getOrSet'), Array(6).fill(undefined))
    equal([await short.namespace('n').get('k'), await short.get('longer')], [undefined, 1])
    await advance(MONTH)
    equal([await endless.get('k'), await endless.ttl('k')], [1, FOREVER])
  },

  'touch starts the TTL anew, with the given one or the default, and keeps value and tags': async (
    _,
    { advance, open },
  ) => {
    const cache = await open({ defaultTtl: 10 })
    await cache.setMany({ shorter: 1, longer: 1, endless: 1 }, { ttl: 100, tags: ['t'] })
    equal(
      [await cache.touch('shorter'), await cache.touch('longer', '200s'), await cache.touch('endless', FOREVER)],
      [true, true, true],
    )
    equal([await cache.touch('absent'), await cache.has('absent')], [false, false])
    await advance(10_000)
    equal(await valuesOf(cache, 'shorter', 'longer', 'endless'), [undefined, 1, 1])
    await advance(1_000_000)
    equal(await valuesOf(cache, 'longer', 'endless'), [undefined, 1])
    await cache.deleteByTag('t')
    equal(await cache.has('endless'), false)
  },

  'expiresAt is a Date or milliseconds since the epoch': async (cache, { advance }) => {
    const expiresAt = Date.now() + 3_600_000
    await cache.set('set', 1, { expiresAt })
    await cache.add('add', 1, { expiresAt: new Date(expiresAt) })
    await cache.setMany({ setMany: 1 }, { expiresAt })
    await cache.set('touch', 1, 10)
    await cache.touch('touch', { expiresAt })
    await cache.transaction((txn) => txn.set('transaction', 1, { expiresAt }))
    await cache.set('far', 1, { expiresAt: new Date('2500-01-01') })
    const keys = ['far', 'set', 'add', 'setMany', 'touch', 'transaction']
    await advance(3_500_000)
    equal(await valuesOf(cache, ...keys), [1, 1, 1, 1, 1, 1])
    await advance(100_000)
    equal(await valuesOf(cache, ...keys), [1, undefined, undefined, undefined, undefined, undefined])
  },

  'an instant in the past stores nothing and removes what was there': async (cache) => {
    const past = { expiresAt: new Date(1_000) }
    const calls = {
      set: () => cache.set('k', 'new', past),
      setMany: () => cache.setMany({ k: 'new' }, past),
      touch: () => cache.touch('k', past),
      'transaction.set': () => cache.transaction((txn) => txn.set('k', 'new', past)),
      'transaction.touch': () => cache.transaction((txn) => txn.touch('k', past)),
    }
    for (const [name, call] of Object.entries(calls)) {
      await cache.set('k', 'old')
      await call()
      equal(await cache.has('k'), false, name)
    }
    equal([await cache.add('k', 'new', past), await cache.has('k')], [false, false])
  },

  'other instants and durations are refused and change nothing': async (cache, { open }) => {
    await cache.set('k', 'kept')
    const seconds = Math.floor(Date.now() / 1_000) + 60
    const instants = [seconds, 0, -1, Number.NaN, new Date(Number.NaN), '2099-01-01', null, {}].map((expiresAt) => ({
      expiresAt,
    }))
    const both = { ttl: 10, expiresAt: new Date('2099-01-01') }
    await refuses(
      CacheConfigError,
      [...BAD_DURATIONS, ...BAD_DURATIONS.map((ttl) => ({ ttl })), ...instants, both],
      (ttl) => cache.set('k', 'new', ttl),
      (ttl) => cache.add('-', 'new', ttl),
      (ttl) => cache.setMany({ k: 'new' }, ttl),
      (ttl) => cache.setMany([['k', 'new', ttl]]),
      (ttl) => cache.touch('k', ttl),
      (ttl) => cache.transaction((txn) => txn.set('k', 'new', ttl)),
      (ttl) => cache.transaction((txn) => txn.touch('k', ttl)),
    )
    await refuses(
      CacheConfigError,
      BAD_DURATIONS,
      (ttl) => cache.getOrSet('-', () => 1, { ttl }),
      (defaultTtl) => open({ defaultTtl }),
    )
    equal(await valuesOf(cache, 'k', '-'), ['kept', undefined])
  },
}

export const exactTime: Checks = {
  'ttl returns the seconds left': async (_, { advance, open }) => {
    const cache = await open({ defaultTtl: '1m' })
    await cache.set('k', 1, 10)
    await cache.set('default', 1)
    equal([await cache.ttl('k'), await cache.ttl('default')], [10, 60])
    await advance(2_500)
    equal([await cache.ttl('k'), (await cache.getEntry('k'))?.ttl], [7.5, 7.5])
  },

  'an entry lives until its deadline and not a millisecond longer': async (cache, { advance }) => {
    await cache.set('k', 1, 10)
    await advance(9_999)
    equal([await cache.get('k'), await cache.has('k')], [1, true])
    await advance(1)
    equal([await cache.get('k'), await cache.has('k')], [undefined, false])
  },
}
