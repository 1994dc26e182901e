/** An earlier call that fails late must not displace a later delete from the retry queue. */
import type { Cache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'

describe('a delete in the retry queue', () => {
  const KEYS = Array.from({ length: 20 }, (_, index) => `k${index}`)
  const entriesOf = (value: string) => KEYS.map((key) => [key, value] as const)
  const countIn = async (cache: Cache<string>) => [...(await cache.getMany(KEYS)).values()].filter(Boolean).length

  /** Stores unrelated entries that must survive. Unanswered commands fail at their deadline. */
  async function setUp(testbed: Testbed) {
    testbed.network.conditions = { ...testbed.network.conditions, hasLateErrors: true }
    const { cache } = testbed.client('c')
    await cache.namespace('bystanders').setMany(entriesOf('idle'))
    const expectOnlyBystanders = async () => {
      testbed.network.heal()
      // Keep the second server down, because its tombstones would repair the first one.
      testbed.nodes[1]?.goDown()
      await testbed.sleep(10_000)
      const reader = testbed.client('reader').cache
      expect([await countIn(reader), await countIn(reader.namespace('bystanders'))]).toEqual([0, 20])
    }
    return { cache, expectOnlyBystanders }
  }

  it('is still replayed if an earlier set of the same key fails later', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { cache, expectOnlyBystanders } = await setUp(testbed)
      testbed.network.cut('c', 'n1:1', 'back')
      await cache.with({ timeout: 10 }).setMany(entriesOf('deleted'))
      testbed.network.cut('c', 'n1:1', 'both')
      testbed.node('n2:1').goDown()
      await expect(cache.with({ timeout: 1 }).deleteMany(KEYS)).rejects.toThrow(CacheConnectionError)
      await testbed.sleep(10_000)
      await expectOnlyBystanders()
    }))

  it('is still replayed if an earlier deleteByPrefix fails later', () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const { cache, expectOnlyBystanders } = await setUp(testbed)
      testbed.network.cut('c', 'n1:1', 'both')
      const earlier = cache
        .with({ timeout: 10 })
        .deleteByPrefix('k')
        .catch(() => 'failed')
      await testbed.sleep(2000)
      const other = testbed.client('other').cache
      for (const key of KEYS) await other.set(key, 'deleted')
      await testbed.sleep(2000)
      await expect(cache.with({ timeout: 1 }).deleteByPrefix('k')).rejects.toThrow(CacheConnectionError)
      expect(await earlier).toBe('failed')
      await expectOnlyBystanders()
    }))

  it('is still replayed after an invalidated load of the same key is rolled back', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { cache, expectOnlyBystanders } = await setUp(testbed)
      await cache.setMany(entriesOf('deleted'))
      testbed.node('n1:1').goDown()
      await cache.deleteMany(KEYS)
      const other = testbed.client('other').cache
      const load = async () => {
        await other.deleteByTag('tag')
        return 'outdated'
      }
      for (const key of KEYS) await cache.getOrSet(key, load, { tags: ['tag'] })
      await testbed.sleep(1000)
      await expectOnlyBystanders()
    }))
})
