/** All cases, and those that only shared caches have. */
import type { SharedCache, SharedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { testDecoratedParts } from './decorated-parts.js'
import { testEndedTransactions } from './ended-transactions.js'
import { errorsOf, gate, type Open, tagsOf, until } from './fixture.js'
import { testOriginals } from './originals.js'
import { testOutdatedLoads } from './outdated-loads.js'
import { testParts } from './parts.js'
import { testTransactions } from './transactions.js'
import { testUncacheable } from './uncacheable.js'
import { testVerification } from './verification.js'

let caches = 0

export function testSharedCache(create: (options: SharedCacheOptions) => SharedCache): void {
  const open: Open = async (options) => {
    const all = { namespace: `cache${caches++}`, operationTimeout: 20, ...options }
    const [cache, other] = [create(all), create(all)]
    onTestFinished(async () => void (await Promise.all([cache.close(), other.close()])))
    await Promise.all([cache.start(), other.start()])
    const pass = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms))
    return { cache, other, pass, finish: (waiting) => waiting }
  }
  testOutdatedLoads(open)
  testParts(open)
  testTransactions(open)
  testEndedTransactions(open)
  testVerification(open)
  testDecoratedParts(open)
  testUncacheable(open)
  testOriginals(open)

  describe('a value that the codec refuses removes the old one', () => {
    it.each([{ force: true }, { ttl: '1h', refreshAhead: '10m' }])('with %o', async (options) => {
      const { cache } = await open()
      const errors = errorsOf(cache)
      await cache.set('k', 'old', '1m')
      await cache.getOrSet('k', () => ({ method: () => 1 }), options)
      await until(async () => expect(await cache.has('k')).toBe(false))
      expect(errors).toMatchObject([{ name: 'CacheSerializationError' }])
    })
  })

  it('a load inherits the tags of a part that another process has loaded under its lease', async () => {
    const { cache, other } = await open({ inheritTags: true, loading: { singleFlight: 'cluster' } })
    const held = gate()
    const elsewhere = other.getOrSet('user', ({ setTags }) => held.wait().then(() => setTags(['u']) ?? 1))
    await held.reached
    const page = cache.getOrSet('page', () => cache.getOrSet('user', () => 2))
    await until(() => expect(cache.getStats().misses).toBe(2))
    held.open()
    expect([await elsewhere, await page, await tagsOf(cache, 'page')]).toEqual([1, 1, ['u']])
  })
}
