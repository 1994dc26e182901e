/** Runs all of this folder's common tests, plus those that only apply to shared caches. */
import type { Cache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import type { SharedCache, SharedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { testDecoratedParts } from './decorated-parts.js'
import { testEndedTransactions } from './ended-transactions.js'
import { errorsOf, type Open, until, warningsOf } from './fixture.js'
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

  describe("a loaded value that can't be serialized emits an error and removes the old value", () => {
    it.each([{ force: true }, { ttl: '1h', refreshAhead: '10m' }])('with %o', async (options) => {
      const { cache } = await open()
      const errors = errorsOf(cache)
      await cache.set('k', 'old', '1m')
      await cache.getOrSet('k', () => ({ method: () => 1 }), options)
      await until(async () => expect(await cache.has('k')).toBe(false))
      expect(errors).toMatchObject([{ name: 'CacheSerializationError' }])
    })
  })

  describe('withCache on two builds of one function with different source text', () => {
    /** Returns the function as two bundlers may write it, each with a cache of its own. */
    const builds = async (options?: { namespace: string }) => {
      const { cache, other } = await open()
      const name = `findUser${caches}`
      const build = (on: Cache, source: (id: number) => Promise<number>) =>
        withCache(on, options)(Object.defineProperty(source, 'name', { value: name }))
      const loads = () => cache.getStats().loads + other.getStats().loads
      return {
        web: build(cache, async (id) => id),
        worker: build(other, async (key) => key),
        loads,
        warnings: warningsOf(/keeps replacing/),
      }
    }

    it('shares results between the builds without a warning if they set `namespace`', async () => {
      const { web, worker, loads, warnings } = await builds({ namespace: 'user' })
      for (let calls = 0; calls < 20; calls += 2) await web(7).then(() => worker(7))
      expect([loads(), warnings]).toEqual([1, []])
    })
  })
}
