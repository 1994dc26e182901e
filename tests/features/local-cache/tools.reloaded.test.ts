/** Tests the standalone helpers: `dump`, `restore`, `inspect`, `memoryLimit`, and `advise`. */
import { CacheConfigError, CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import {
  advise,
  type CacheDump,
  dump,
  EvictionPolicy,
  inspect,
  memoryLimit,
  restore,
  TTLCache,
  type TTLCacheOptions,
} from '../../../packages/core/src/index.js'
import { sizeOf } from '../../../packages/core/src/input/memory/memory-limit.js'
import { ManualClock } from '../../../packages/core/src/testing/index.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

function open(options: TTLCacheOptions = {}) {
  const clock = new ManualClock()
  return { clock, cache: new TTLCache({ clock, ...options }) }
}

describe('dump and restore', () => {
  it("preserve fingerprints and a sliding entry's window, maximum lifetime, and remaining TTL", async () => {
    const [clock, later] = [new ManualClock(), new ManualClock()]
    const [cache, other] = [new TTLCache({ clock }), new TTLCache({ clock: later })]
    await cache.set('marked', 1, { fingerprint: 'one' })
    await cache.setMany([
      ['limited', 1, { sliding: 100, ttl: 200 }],
      ['endless', 1, { sliding: 100 }],
    ])
    clock.advance(60_000)
    expect(restore(other, JSON.parse(JSON.stringify(dump(cache))))).toBe(3)
    expect(await other.getOrSet('marked', () => 2, { fingerprint: 'one' })).toBe(1)
    expect(await other.getOrSet('marked', () => 2, { fingerprint: 'two' })).toBe(2)
    const left = () => ['limited', 'endless'].map((key) => Math.ceil(other.sync.ttl(key)! / 10) * 10)
    expect(left()).toEqual([40, 40])
    await other.getMany(['limited', 'endless'])
    later.advance(90_000)
    await other.getMany(['limited', 'endless'])
    expect(left()).toEqual([50, 100])
  })

  it('store nothing in a disabled cache', () => {
    const cache = new TTLCache()
    cache.sync.set('k', 1)
    expect(restore(new TTLCache({ enabled: false }), dump(cache))).toBe(0)
  })

  it('preserve values, TTLs, tags, weights, and namespaces through a JSON round trip', async () => {
    const { clock, cache } = open({ maxWeight: 100 })
    await cache.set('a', { id: 1 }, { ttl: 60, tags: ['t'], weight: 3 })
    await cache.set('for ever', [2], Number.POSITIVE_INFINITY)
    await cache.namespace('outer').namespace('inner').set('a', 3, 30)
    clock.advance(10_000)
    const other = open({ maxWeight: 100 }).cache
    expect(restore(other, JSON.parse(JSON.stringify(dump(cache))))).toBe(3)
    expect(await other.getMany(['a', 'for ever'])).toEqual(
      new Map<string, unknown>([
        ['a', { id: 1 }],
        ['for ever', [2]],
      ]),
    )
    expect([Math.round((await other.ttl('a'))!), await other.ttl('for ever')]).toEqual([50, Number.POSITIVE_INFINITY])
    expect(Math.round((await other.namespace('outer').namespace('inner').ttl('a'))!)).toBe(20)
    expect(other.getStats()).toMatchObject({ weight: 4, items: 2 })
    await other.deleteByTag('t')
    expect(await other.has('a')).toBe(false)
  })

  it('preserve an explicit weight of 1 instead of using the weigher', () => {
    const options = { maxWeight: 100, weigher: () => 50 }
    const [{ cache }, { cache: other }] = [open(options), open(options)]
    cache.sync.set('k', 1, { weight: 1 })
    restore(other, dump(cache))
    expect(other.getStats().weight).toBe(1)
  })

  it('skip existing keys and expired entries, including those that expired after the dump', async () => {
    const { clock, cache } = open()
    await cache.setMany([
      ['short', 1, 5],
      ['middle', 2, 20],
      ['long', 3, 60],
    ])
    clock.advance(6_000)
    const dumped = dump(cache)
    expect(dumped.entries.map(({ key }) => key)).toEqual(['middle', 'long'])
    const other = open().cache
    expect(restore(other, { ...dumped, at: dumped.at - 30_000 })).toBe(1)
    expect(Math.round((await other.ttl('long'))!)).toBe(24)
    await other.set('long', 'newer')
    expect([restore(other, dumped), await other.get('long')]).toEqual([1, 'newer'])
  })

  it('keep the order of eviction', async () => {
    const calls = fc.array(fc.tuple(fc.boolean(), fc.nat(15)), { maxLength: 60 })
    await fc.assert(
      fc.property(fc.constantFrom(EvictionPolicy.LRU, EvictionPolicy.FIFO), calls, (evictionPolicy, steps) => {
        const keysOf = (cache: TTLCache) => dump(cache).entries.map(({ key }) => key)
        const { cache } = open({ maxSize: 8, evictionPolicy })
        for (const [reads, number] of steps) {
          if (reads) cache.sync.get(String(number))
          else cache.sync.set(String(number), number)
        }
        const [same, small] = [open({ maxSize: 8, evictionPolicy }).cache, open({ maxSize: 3, evictionPolicy }).cache]
        restore(same, dump(cache))
        restore(small, dump(cache))
        expect([keysOf(same), keysOf(small)]).toEqual([keysOf(cache), keysOf(cache).slice(-3)])
      }),
    )
  })

  it('reject an invalid dump without storing any of its entries', () => {
    const { cache } = open({ maxWeight: 9, weigher: (value) => Number(value) })
    const withEntry = (entry: unknown) => ({ version: 1, at: Date.now(), entries: [{ key: 'good', value: 1 }, entry] })
    const bad: [unknown, object | RegExp][] = [
      [withEntry({ key: '', value: 1 }), CacheKeyError],
      [withEntry({ key: 'a' }), CacheValueError],
      [withEntry(null), /entries\[1\]/],
      [withEntry({ key: 'a', value: 1, ttl: -1 }), /ttl of entries\[1\]/],
      [withEntry({ key: 'a', value: 1, weight: -1 }), /weight of entries\[1\]/],
      ...[[''], 0, '', false].map(
        (tags) => [withEntry({ key: 'a', value: 1, tags }), /tags must be/] as [unknown, RegExp],
      ),
      [withEntry({ key: 'a', value: 1, namespace: ['a:b'] }), /namespace/],
      [withEntry({ key: 'a', value: 1, namespace: 'ab' }), /namespace of entries\[1\]/],
      [withEntry({ key: 'a', value: 'heavy' }), /weight of 'a'/],
      ...[undefined, null, {}, { version: 2, at: 0, entries: [] }, { version: 1, at: 0, entries: 'no' }].map(
        (none) => [none, CacheValueError] as [unknown, object],
      ),
    ]
    for (const [from, error] of bad) expect(() => restore(cache, from as CacheDump)).toThrow(error as RegExp)
    expect(cache.size).toBe(0)
  })
})

it('dump, restore, inspect, and advise accept a cache from another copy of the package', async () => {
  vi.resetModules()
  const other = await import('../../../packages/core/src/index.js')
  const cache = new other.TTLCache({ maxSize: 10 })
  cache.sync.set('a', 1)
  expect(dump(cache).entries).toMatchObject([{ key: 'a', value: 1 }])
  expect([inspect(cache, 'a').state, restore(cache, dump(cache))]).toEqual(['live', 0])
  expect(advise(cache).summary).toEqual(expect.any(String))
  expect(() => inspect(cache.sync as never, 'a')).toThrow(/expected a TTLCache/)
})

describe('inspect', () => {
  it('reports an entry as live, stale, or absent without affecting statistics or eviction order', async () => {
    const { cache, clock } = open({ maxSize: 2, maxWeight: 100 })
    await cache.set('k', 'v', { ttl: 10, tags: ['t'], weight: 5 })
    await cache.set('other', 'v', 60)
    clock.advance(2_500)
    expect(inspect(cache, 'k')).toEqual({ state: 'live', ttl: 7.5, tags: ['t'], weight: 5 })
    await cache.set('third', 'v')
    expect(inspect(cache, 'k')).toEqual({ state: 'absent', ttl: undefined, tags: [], weight: undefined })
    await cache.set('k', 'v', { tags: ['t'], ttl: 100 })
    await cache.expireByTag('t')
    clock.advance(3_000)
    expect(inspect(cache, 'k')).toMatchObject({ state: 'stale', ttl: -3 })
    expect([cache.getStats().hits, cache.getStats().misses]).toEqual([0, 0])
    expect(() => inspect(cache, '')).toThrow(CacheKeyError)
    expect(() => inspect(new Map() as never, 'k')).toThrow(CacheConfigError)
  })
})

describe('memoryLimit', () => {
  it('can be passed to resize, as the error for a maxWeight in bytes advises', () => {
    const { cache } = open(memoryLimit('1mb'))
    for (let i = 0; i < 100; i++) cache.sync.set(`key:${i}`, 'x'.repeat(1000))
    expect(() => cache.resize({ maxWeight: '10kb' })).toThrow(/for bytes: .*memoryLimit/)
    cache.resize({ ...memoryLimit('10kb') })
    expect(cache.getStats().weight).toBeLessThanOrEqual(10_240)
    expect(cache.size).toBeGreaterThan(0)
  })

  it.each([{ maxSize: 9 }, { maxWeight: 9, weigher: () => 1 }])(
    'is required to resize a cache with %j by bytes',
    (options) => {
      const { cache } = open(options)
      for (const limits of [{ maxWeight: '32mb' }, { maxSize: '32 MB' }, memoryLimit('32mb')]) {
        expect(() => cache.resize(limits)).toThrow('a cache created with ...memoryLimit')
      }
    },
  )

  it("limits the cache to about the given number of bytes, and doesn't store a larger value", async () => {
    const { cache } = open(memoryLimit('1mb'))
    for (let number = 0; number < 300; number++) await cache.set(`key ${number}`, new Uint8Array(10_000))
    expect(cache.size).toBeGreaterThan(90)
    expect(cache.size).toBeLessThanOrEqual(104)
    await cache.set('too much', new Uint8Array(2_000_000))
    expect(await cache.has('too much')).toBe(false)
  })

  it("parses strings such as '64mb' and '64 MiB'", () => {
    const limits = ['64mb', '64 MB', ' 64MiB ', '64m', '67108864', '67108864 bytes', '65536 kB', '0.0625 GB']
    expect(limits.map((limit) => memoryLimit(limit).maxWeight)).toEqual(limits.map(() => 2 ** 26))
  })

  it("rejects a limit that isn't a positive, finite memory size", () => {
    for (const bad of [
      0,
      -1,
      Number.NaN,
      Number.POSITIVE_INFINITY,
      '',
      '64 apples',
      '1,5gb',
      'mb',
      '-1mb',
      '0kb',
      null,
    ]) {
      expect(() => memoryLimit(bad as never)).toThrow(CacheConfigError)
    }
  })

  it("estimates any value's size without throwing, and never sizes a longer string smaller", async () => {
    const anything = fc.anything({
      withBigInt: true,
      withDate: true,
      withMap: true,
      withSet: true,
      withTypedArray: true,
    })
    await fc.assert(
      fc.property(fc.string(), anything, fc.nat(500), fc.nat(500), (key, value, length, more) => {
        expect(sizeOf(key, value)).toSatisfy((size: number) => Number.isSafeInteger(size) && size > 0)
        const text = (length: number) => sizeOf(key, { text: 'a'.repeat(length) })
        expect(text(length + more)).toBeGreaterThanOrEqual(text(length))
      }),
    )
    const circle: Record<string, unknown> = {
      get fails() {
        throw new Error('getter')
      },
    }
    circle.self = circle
    for (const value of [circle, () => 1, Symbol('s'), new WeakMap(), Promise.resolve(1), new Error('e')]) {
      expect(sizeOf('k', value)).toBeLessThan(2_000)
    }
  })
})

describe('advise', () => {
  it('starts over after a large resize, but keeps its sample after a small one', () => {
    const { cache } = open({ maxSize: 100 })
    advise(cache)
    for (const maxSize of [100, 400, 410]) {
      cache.resize({ maxSize })
      cache.sync.get('key')
    }
    const { requests, rows } = advise(cache)
    expect([requests, rows[1]!.capacity]).toEqual([2, 400])
  })

  it('estimates the hit ratio at the current size, and at half and twice that size', () => {
    const { cache } = open({ maxSize: 500 })
    const random = seededRandom(1)
    const next = () => Math.floor(20_001 ** (random(2 ** 32) / 2 ** 32)) - 1
    advise(cache)
    let hits = 0
    for (let request = 0; request < 80_000; request++) {
      const key = `key:${next()}`
      if (cache.sync.get(key) === undefined) cache.sync.set(key, request)
      else if (request >= 40_000) hits++
    }
    const [half, now, twice] = advise(cache).rows
    expect([half!.capacity, now!.capacity, twice!.capacity]).toEqual([250, 500, 1_000])
    expect(Math.abs(now!.hitRatio - hits / 40_000)).toBeLessThan(now!.error + 0.02)
    expect(half!.hitRatio).toBeLessThan(twice!.hitRatio)
    expect(advise(cache).summary).toMatch(/%/)
    expect(() => advise(open().cache)).toThrow(/maxSize/)
    expect(() => cache.sync.get(undefined as never)).toThrow(CacheKeyError)
  })
})
