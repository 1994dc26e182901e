import { AsyncLocalStorage } from 'node:async_hooks'
import { aroundTransaction, CacheConfigError, type Mismatch, TTLCache, verifyHits } from '@mtaio/core'
import { collectCaches } from '@mtaio/core/prometheus'
import { ManualClock } from '@mtaio/core/testing'
import { createCache } from '@mtaio/distributed'
import { Registry } from 'prom-client'
import { describe, expect, it, onTestFinished } from 'vitest'
import { testDecoratedParts } from './decorated-parts.js'
import { outlived, testEndedTransactions } from './ended-transactions.js'
import { type Clients, errorsOf, gate, type Open, tagsOf, turn, warningsOf } from './fixture.js'
import { testOriginals } from './originals.js'
import { testOutdatedLoads } from './outdated-loads.js'
import { testParts } from './parts.js'
import { testTransactions } from './transactions.js'
import { testUncacheable } from './uncacheable.js'
import { testVerification } from './verification.js'

function timeOf(clock: ManualClock): Pick<Clients, 'pass' | 'finish'> {
  const pass = (ms: number) => turn().then(() => clock.advance(ms))
  const finish = async <R>(waiting: Promise<R>) => {
    const pending = Symbol()
    while ((await Promise.race([waiting, turn().then(() => pending)])) === pending) clock.advance(10)
    return waiting
  }
  return { pass, finish }
}

describe.each([{}, { codec: 'msgpack' as const }])('in memory, with %o', (codec) => {
  const open: Open = async (options) => {
    const clock = new ManualClock()
    const cache = createCache('memory:', { ...options, ...codec, clock })
    onTestFinished(() => cache.close())
    return { cache, other: cache, ...timeOf(clock) }
  }
  testOutdatedLoads(open)
  testParts(open)
  testTransactions(open)
  testEndedTransactions(open)
  testVerification(open)
  testDecoratedParts(open)
  testUncacheable(open)
  testOriginals(open)
})

describe('TTLCache', () => {
  it("caches writes from a rolled-back transaction's leftover async work only after one minute", async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock })
    const [early, late] = await Promise.all(
      ['early', 'late'].map((key) => outlived(cache, 'rollback', () => cache.set(key, 1))),
    )
    clock.advance(59_000)
    await early!()
    clock.advance(1000)
    await late!()
    expect([await cache.has('early'), await cache.has('late')]).toEqual([false, true])
  })

  it('verifyHits with share: 1 queues 10,000 checks, runs 100 per second, and warns on overflow', async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock, maxSize: 20_000 })
    const warnings = warningsOf(/verifyHits/)
    onTestFinished(verifyHits(cache, { share: 1 }))
    let loads = 0
    for (let key = 0; key <= 10_100; key++) {
      cache.sync.set(`${key}`, 1)
      cache.sync.getOrSet(`${key}`, () => Math.sign(++loads))
    }
    for (let ms = 0; ms < 1500; ms += 100) await timeOf(clock).pass(100)
    expect([loads, warnings]).toEqual([200, [expect.stringContaining("the hit on '10100'")]])
  })

  it('warns once about a possible deadlock when a load inside aroundTransaction takes five seconds', async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock })
    const warnings = warningsOf(/deadlock/)
    const held = gate()
    await aroundTransaction(cache, () => cache.getOrSet('quick', () => 1))
    const load = (key: string) => cache.getOrSet(key, () => held.wait().then(() => 1))
    const loads = [load('outside'), ...['a', 'b'].map((key) => aroundTransaction(cache, () => load(key)))]
    clock.advance(4999)
    expect(warnings).toEqual([])
    clock.advance(1)
    expect(warnings).toEqual([expect.stringMatching(/^loading 'a' .* the transaction's connection$/)])
    held.open()
    await Promise.all(loads)
  })

  it('stores more than 1,000 tags with inheritTags if the call passes them explicitly', async () => {
    const cache = new TTLCache({ inheritTags: true })
    await cache.getOrSet('k', () => 1, { tags: Array.from({ length: 1500 }, (_, n) => `${n}`) })
    expect(await tagsOf(cache, 'k')).toHaveLength(1500)
  })

  it('removes the old value if a forced load or background refresh returns one with an invalid weight', async () => {
    const cache = new TTLCache<string>({ maxWeight: 100, weigher: (value) => (value === 'old' ? 1 : -1) })
    errorsOf(cache)
    await cache.setMany({ forced: 'old', sync: 'old', stale: 'old' })
    await cache.expire('stale')
    await expect(cache.getOrSet('forced', () => 'new', { force: true })).rejects.toThrow('weight')
    expect(() => cache.sync.getOrSet('sync', () => 'new', { force: true })).toThrow('weight')
    expect(await cache.getOrSet('stale', () => 'new', { staleWhileRevalidate: '1h' })).toBe('old')
    await turn()
    expect(cache.size).toBe(0)
  })

  it('keeps the new value of a sliding entry that is read and touched during its forced load', async () => {
    const cache = new TTLCache<string>()
    await cache.set('k', 'old', { sliding: '1m' })
    const load = async () => `${await cache.get('k')}, ${await cache.touch('k', '1h')}`
    await cache.getOrSet('k', load, { force: true })
    expect(await cache.get('k')).toBe('old, true')
  })

  it('serves a value with staleIfError after repeated expireByTag calls, but not after deleteByTag', async () => {
    const cache = new TTLCache<string>({ loading: { staleIfError: '1h', tags: ['t'] } })
    const fails = () => Promise.reject(new Error('down'))
    await cache.getOrSet('k', () => 'old')
    for (let times = 0; times < 20; times++) await cache.expireByTag('t')
    expect(await cache.getOrSet('k', fails)).toBe('old')
    await Promise.all([cache.deleteByTag('t'), cache.expire('k')])
    await expect(cache.getOrSet('k', fails)).rejects.toThrow('down')
  })

  it("doesn't cache a slow load if the key was set meanwhile, even if that value has expired", async () => {
    const clock = new ManualClock()
    const cache = new TTLCache<string>({ clock })
    await cache.getOrSet('k', () => cache.set('k', 'new', '5s').then(() => clock.advance(33_000) ?? 'old'))
    expect(await cache.has('k')).toBe(false)
  })
})

describe('the sync API', () => {
  it("inherits child entries' tags, and passes them on to an asynchronous parent load", async () => {
    const cache = new TTLCache({ inheritTags: true })
    const { sync } = cache
    sync.set('a', 1, { tags: ['a'] })
    const box = () => sync.getOrSet('box', () => sync.get('a') + sync.getOrSet('b', () => 1, { tags: ['b'] }))
    await cache.getOrSet('page', () => turn().then(box))
    expect(await tagsOf(cache, 'box')).toEqual(['a', 'b'])
    expect(await tagsOf(cache, 'page')).toEqual(['a', 'b'])
  })

  it("applies a synchronous transaction's invalidations before aroundTransaction returns or throws", () => {
    const { sync } = new TTLCache<string>()
    sync.setMany({ a: 'old', b: 'old' })
    const seen = aroundTransaction(sync, () => {
      sync.set('a', 'uncommitted')
      return [sync.get('a'), sync.getOrSet('b', () => 'own')]
    })
    expect([seen, sync.get('a'), sync.get('b')]).toEqual([['old', 'own'], undefined, 'old'])
    const fails = () => sync.delete('b') && JSON.parse('{')
    expect(() => aroundTransaction(sync, fails)).toThrow(SyntaxError)
    expect(sync.has('b')).toBe(false)
  })

  it("runs verifyHits checks in the caller's async context, and counts mismatches in a metric", async () => {
    const clock = new ManualClock()
    const cache = new TTLCache<string | undefined>({ clock })
    const registry = new Registry()
    collectCaches({ cache }, { registry })
    const found: Mismatch[] = []
    const stop = verifyHits(cache.sync, { share: 1, onMismatch: (mismatch) => found.push(mismatch) })
    const tenant = new AsyncLocalStorage<string>()
    cache.sync.setMany({ current: 'Ada', stale: 'old' })
    for (const key of ['current', 'stale']) tenant.run('Ada', () => cache.sync.getOrSet(key, () => tenant.getStore()))
    await timeOf(clock).finish(stop.flush())
    expect(found).toEqual([{ key: 'stale', tags: [], paths: [''] }])
    expect(await registry.metrics()).toContain('cache_mismatches_total{cache_name="cache"} 1')
  })
})

it('inheritTags, verifyHits, and aroundTransaction reject invalid arguments', async () => {
  const cache = new TTLCache()
  expect(() => new TTLCache({ inheritTags: 'yes' })).toThrow(CacheConfigError)
  for (const share of [-1, 2, 'half']) expect(() => verifyHits(cache, { share })).toThrow(/share must be from 0 to 1/)
  expect(() => verifyHits({} as never)).toThrow(/verifyHits needs an mtaio cache/)
  await expect(aroundTransaction(undefined as never, () => 1)).rejects.toThrow(/needs an mtaio cache/)
  await expect(aroundTransaction(cache, Promise.resolve() as never)).rejects.toThrow(/must be a function/)
})
