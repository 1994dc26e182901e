/// <reference lib="esnext.temporal" />
import { CacheConfigError, type Duration, TTLCache, withLock } from '@mtaio/core'
import { cacheDriver } from '@mtaio/core/unstorage'
import { cachePut, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { parseDuration } from '../../../packages/core/src/input/duration.js'

const duration = (units: Temporal.DurationLikeObject) => Temporal.Duration.from(units)
const HOUR = duration({ minutes: 30, seconds: 1800 })
const hoursOf = async (ttl: Promise<number | undefined>) => Math.round(Number(await ttl) / 360) / 10

describe.each(BACKENDS)('on %s', (backend) => {
  it('every TTL can be a Temporal.Duration, and expiresAt an Instant or ZonedDateTime', async () => {
    const cache = (await startBackend(backend, { defaultTtl: duration({ hours: 2 }), operationTimeout: HOUR }))()
    const load = () => 1
    await cache.setMany({ default: 1, touch: 1, touchAt: 1 })
    await cache.set('set', 1, HOUR)
    await cache.add('add', 1, { ttl: HOUR })
    await cache.set('sliding', 1, { sliding: HOUR })
    await cache.setMany([['setMany', 1, HOUR]])
    await cache.touch('touch', HOUR)
    await cache.increment('increment', 1, { ttl: HOUR })
    await cache.transaction((txn) => txn.set('transaction', 1, HOUR))
    await cache.getOrSet('shorthand', load, HOUR)
    await cache.getOrSetMany(['many'], () => new Map([['many', 1]]), HOUR)
    await cache.getOrSet('setTtl', ({ setTtl }) => {
      setTtl(HOUR)
      return 1
    })
    const waits = { timeout: HOUR, softTimeout: duration({ minutes: 1 }), lease: HOUR, errorTtl: HOUR }
    const windows = { staleIfError: HOUR, staleWhileRevalidate: HOUR, refreshAhead: duration({ seconds: 1 }) }
    await cache.getOrSet('options', load, { ttl: HOUR, ...waits, ...windows })
    await cache.set('instant', 1, { expiresAt: Temporal.Now.instant().add(HOUR) })
    await cache.touch('touchAt', { expiresAt: Temporal.Now.zonedDateTimeISO('Asia/Tokyo').add(HOUR) })

    const ttls: Record<string, number> = {}
    for await (const key of cache.keys()) ttls[key] = await hoursOf(cache.ttl(key))
    expect(Object.keys(ttls)).toHaveLength(14)
    expect(Object.entries(ttls).filter(([, hours]) => hours !== 1)).toEqual([['default', 2]])
    expect(await cache.getOrSet('shorthand', () => 2, HOUR)).toBe(1)
    expect(await withLock(cache, 'lock', load, { ttl: HOUR, timeout: HOUR })).toBe(1)
  })

  it.each<[string, Duration | (() => Duration), hours: number]>([
    ['a Temporal.Duration', HOUR, 1],
    ['a callback that returns one', () => HOUR, 1],
    ['a callback that returns a blank one', () => duration({ seconds: 0 }), Number.NaN],
    ['a callback that returns a negative one', () => HOUR.negated(), Number.NaN],
  ])("a memoized function's ttl can be %s, which cachePut also uses", async (_, ttl, hours) => {
    const cache = (await startBackend(backend))()
    const find = memoize(cache, async (id: number) => id, { namespace: 'find', ttl })
    const save = cachePut(cache, { namespace: 'find', key: (id: number) => id })(async (id: number) => id)
    expect([await find(1), await save(2)]).toEqual([1, 2])
    expect([await hoursOf(cache.ttl('find:1')), await hoursOf(cache.ttl('find:2'))]).toEqual([hours, hours])
  })
})

it('setTtl stores nothing if its Temporal.Duration is negative', async () => {
  const cache = new TTLCache()
  const load = vi.fn(({ setTtl }) => setTtl(HOUR.negated()) ?? 1)
  expect([await cache.getOrSet('k', load), await cache.has('k')]).toEqual([1, false])
})

it("unstorage's driver accepts a Temporal.Duration", async () => {
  const cache = new TTLCache()
  await cacheDriver(cache, { ttl: HOUR }).setItem('k', 'value')
  expect(await hoursOf(cache.namespace('unstorage').ttl('k'))).toBe(1)
})

it('a Temporal.Duration is as long as Temporal says', async () => {
  const count = fc.integer({ min: 1, max: 100_000 })
  const names = ['weeks', 'days', 'hours', 'minutes', 'seconds', 'milliseconds', 'microseconds', 'nanoseconds']
  await fc.assert(
    fc.property(fc.dictionary(fc.constantFrom(...names), count, { minKeys: 1 }), (units) => {
      const total = duration(units).total({ unit: 'milliseconds', relativeTo: '2030-01-01' })
      expect(parseDuration(duration(units), 'ttl') / total).toBeCloseTo(1, 12)
    }),
  )
})

it.each<[Temporal.DurationLikeObject, RegExp]>([
  [{ months: 1 }, /days: 30.*P1M/],
  [{ years: 1, days: 1 }, /days: 30.*P1Y1D/],
  [{ seconds: 0 }, /above 0.*PT0S/],
  [{ seconds: -1 }, /-PT1S/],
  [{ days: 2e8 }, /P200000000D/],
])('rejects the duration %j, and keeps the entry', async (units, message) => {
  const cache = new TTLCache()
  await cache.set('k', 1)
  const error = await cache.touch('k', duration(units)).catch((cause: unknown) => cause)
  expect(error).toBeInstanceOf(CacheConfigError)
  expect(String(error)).toMatch(message)
  expect(await cache.get('k')).toBe(1)
  expect(() => createCache('memory:', { operationTimeout: duration(units) })).toThrow(message)
})

it("rejects an expiresAt that has no time zone, and so isn't an exact time", async () => {
  const expiresAt = Temporal.PlainDateTime.from('2100-01-01') as never
  await expect(new TTLCache().set('k', 1, { expiresAt })).rejects.toThrow(CacheConfigError)
})
