/** A near cache serves an entry from memory only while it's sure that nobody has changed it. */
import { withLock } from '@mtaio/core'
import type { SharedCache } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { isNearHit, keep } from '#kit/clients/near-hits.js'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const NEAR = { nearCache: true }

/** Each changes `key`, which has the value 1 and the tag `tag`. */
const CHANGES: [name: string, change: (cache: SharedCache) => Promise<unknown>, result: unknown][] = [
  ['set', (cache) => cache.set('key', 2), 2],
  ['increment', (cache) => cache.increment('key'), 2],
  ['delete', (cache) => cache.delete('key'), undefined],
  ['deleteByTag', (cache) => cache.deleteByTag('tag'), undefined],
  ['expireByTag', (cache) => cache.expireByTag('tag'), undefined],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('k'), undefined],
  ['clear', (cache) => cache.clear(), undefined],
]

describe.each(CHANGES)('%s', (name, change, result) => {
  it('by another client drops the entry from a near cache, and leaves other namespaces alone', () =>
    onOneServer(NEAR, async ({ cache, client, other, sleep }) => {
      const neighbor: SharedCache = client.cache.namespace('apples')
      for (const each of [cache, neighbor]) await each.set('key', 1, { tags: ['tag'] })
      for (const each of [cache, neighbor]) await keep(each, 'key')
      await change(other)
      await sleep(10)
      expect(cache.getStats().near).toEqual({ hits: 1, misses: 1, invalidations: 1, items: 0 })
      expect(await cache.get('key')).toBe(result)
      expect(await isNearHit(neighbor, 'key')).toBe(true)
    }))

  it("by the client itself is visible to its next read, even if it isn't awaited and no notification arrives", () =>
    onOneServer(NEAR, async ({ cache, node }) => {
      await cache.set('key', 1, { tags: ['tag'] })
      await cache.set('unrelated', 1)
      await keep(cache, 'key', 'unrelated')
      for (const connection of node.pushConnections) connection.lose(false)
      const [, read] = await Promise.all([change(cache), cache.get('key')])
      expect([read, await cache.get('key')]).toEqual([result, result])
      expect(await isNearHit(cache, 'unrelated')).toBe(name !== 'clear')
    }))

  it("during a read keeps that read's outdated value out of the near cache", () =>
    onOneServer(NEAR, async ({ cache, other, store, sleep }) => {
      await other.set('key', 1, { tags: ['tag'] })
      await cache.start()
      store.delayResponse(/read/, 300)
      const [outdated] = await Promise.all([cache.get('key'), sleep(20).then(() => change(other))])
      expect([outdated, await cache.get('key')]).toEqual([1, result])
    }))
})

describe('a near cache that loses its connection for notifications', () => {
  it('drops a value that changed in the meantime, and serves from memory again after it reconnects', () =>
    onOneServer(NEAR, async ({ cache, other, node, sleep }) => {
      await other.setMany({ key: 'old', probe: 1 })
      await keep(cache, 'key')
      for (const connection of node.pushConnections) connection.lose(true)
      await other.set('key', 'new')
      await sleep(1000)
      expect([await isNearHit(cache, 'probe'), await isNearHit(cache, 'probe')]).toEqual([false, true])
      expect(await cache.get('key')).toBe('new')
    }))

  it("doesn't keep the result of a read that began before the loss", () =>
    onOneServer(NEAR, async ({ cache, other, node, store, sleep }) => {
      await other.set('key', 'old')
      await cache.start()
      store.delayResponse(/read/, 1500)
      const reading = cache.get('key')
      await sleep(20)
      for (const connection of node.pushConnections) connection.lose(true)
      await other.set('key', 'new')
      expect([await reading, cache.getStats().near!.items, await cache.get('key')]).toEqual(['old', 0, 'new'])
    }))

  it("stops serving within 2 seconds if the loss is silent, even while a frozen process's timers are overdue", () =>
    onOneServer(NEAR, async ({ cache, client, other, node, sleep }) => {
      await other.set('key', 'old')
      await keep(cache, 'key')
      client.process.stop()
      for (const connection of node.pushConnections) connection.lose(false)
      await Promise.all([other.set('key', 'new'), sleep(2000)])
      client.process.resume()
      expect(await cache.get('key')).toBe('new')
    }))

  it('is bypassed by a lock holder, and is used again after it reconnects', () =>
    onOneServer(NEAR, async ({ cache, other, node, recover }) => {
      await other.set('key', 'old')
      await keep(cache, 'key')
      for (const connection of node.pushConnections) connection.lose(false)
      await other.set('key', 'new')
      expect(await withLock(cache, 'lock', () => cache.get('key'))).toBe('new')
      await recover()
      await keep(cache, 'key')
    }))
})

describe('a near cache', () => {
  it("drops a nested namespace's entries when another client clears the whole cache", () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const nested = testbed.client('near', NEAR).cache.namespace('a').namespace('b')
      await nested.set('key', 'old')
      await keep(nested, 'key')
      await testbed.client('other').cache.clear()
      await testbed.sleep(10)
      expect(await nested.get('key')).toBeUndefined()
    }))

  it("doesn't serve a value that changed while its namespace was closed", () =>
    onOneServer(NEAR, async ({ cache, other }) => {
      await other.namespace('users').set('key', 'old')
      const users = cache.namespace('users')
      await keep(users, 'key')
      await users.close()
      await other.namespace('users').set('key', 'new')
      await cache.start()
      expect(await cache.namespace('users').get('key')).toBe('new')
    }))

  it("serves an entry until its TTL or the near cache's own `ttl` expires", () =>
    onOneServer({ nearCache: { ttl: 5 } }, async ({ cache, sleep }) => {
      await cache.set('short', 1, 3)
      await cache.set('long', 1, 60)
      await keep(cache, 'short', 'long')
      await sleep(3000)
      expect([await cache.get('short'), await isNearHit(cache, 'long')]).toEqual([undefined, true])
      await sleep(2000)
      expect(await isNearHit(cache, 'long')).toBe(false)
    }))

  it('lets reads through often enough to renew a sliding TTL', () =>
    onOneServer(NEAR, async ({ cache, other, sleep }) => {
      await cache.set('key', 1, { sliding: 10, ttl: 600 })
      await keep(cache, 'key')
      await sleep(3000)
      await cache.get('key')
      expect(await other.ttl('key')).toBeCloseTo(10, 0)
    }))

  it('is bypassed by reads inside a loader, and by reads with a consistency level', () =>
    onOneServer(NEAR, async ({ cache, other, node, sleep }) => {
      await other.set('key', 'old')
      await keep(cache, 'key')
      for (const connection of node.pushConnections) connection.lose(false)
      await other.set('key', 'new')
      expect([await cache.with({ consistency: 'one' }).get('key'), await cache.get('key')]).toEqual(['new', 'old'])
      expect(await cache.getOrSet('page', () => sleep(1).then(() => cache.get('key')))).toBe('new')
    }))

  it('answers every kind of read without the store, and counts the hits', () =>
    onOneServer(NEAR, async ({ cache, store }) => {
      const load = () => expect.unreachable()
      await cache.set('key', 1)
      await cache.start()
      await cache.getOrSet('key', load)
      store.take()
      cache.resetStats()
      expect([await cache.get('key'), await cache.peek('key'), await cache.getOrSet('key', load)]).toEqual([1, 1, 1])
      expect(await cache.getMany(['key'])).toEqual(new Map([['key', 1]]))
      expect(await cache.getOrSetMany(['key'], load)).toEqual(new Map([['key', 1]]))
      expect(store.take()).toEqual([])
      expect(cache.getStats()).toMatchObject({ hits: 4, misses: 0, near: { hits: 5, misses: 0, items: 1 } })
    }))

  it("doesn't answer a call whose signal has aborted, or whose options are invalid", () =>
    onOneServer(NEAR, async ({ cache }) => {
      await cache.set('key', 1)
      await keep(cache, 'key')
      const signal = AbortSignal.abort('left')
      await expect(cache.with({ signal }).get('key')).rejects.toBe('left')
      await expect(cache.with({ signal }).getOrSet('key', () => 2)).rejects.toBe('left')
      await expect(cache.getOrSet('key', () => 2, { signal })).rejects.toBe('left')
      for (const invalid of [{ ttl: 0 }, { tags: [''] }, { tll: 1 }]) {
        expect(await errorOf(cache.getOrSet('key', () => 2, invalid))).toMatchObject({ name: 'CacheConfigError' })
      }
    }))

  it('leaves the options of getOrSet in effect on a miss', () =>
    onOneServer(NEAR, async ({ cache, other }) => {
      await cache.getOrSet('key', () => 1, { ttl: 100, tags: ['users'] })
      expect(await other.getEntry('key')).toMatchObject({ tags: ['users'], ttl: expect.closeTo(100, 0) })
    }))

  const validate = (value: unknown) => (value === 'new' ? { value } : { issues: [{ message: 'outdated' }] })
  it.each<[string, object]>([
    ['is forced', { force: true }],
    ['has another fingerprint', { fingerprint: 'v2' }],
    ['has a schema that rejects the value', { schema: { '~standard': { version: 1, validate } } }],
    ['is due for a refresh', { ttl: '1h', refreshAhead: '10m' }],
  ])('lets getOrSet store a new value if the call %s', (_, options) =>
    onOneServer(NEAR, async ({ cache, other, sleep }) => {
      await cache.set('key', 'old', { ttl: 60, fingerprint: 'fingerprint' in options ? 'v1' : undefined })
      await keep(cache, 'key')
      await cache.getOrSet('key', () => 'new', options)
      await sleep(50)
      expect([await cache.get('key'), await other.get('key')]).toEqual(['new', 'new'])
    }),
  )

  it('keeps checking its connection while it has hits, stops after an idle minute, and resumes with a read', () =>
    onOneServer({ nearCache: { ttl: '1h' } }, async ({ cache, testbed, sleep }) => {
      await cache.set('key', 1, '1h')
      await keep(cache, 'key')
      for (let round = 0; round < 2; round++) {
        await sleep(35_000)
        expect(await isNearHit(cache, 'key')).toBe(true)
      }
      await sleep(65_000)
      const { happened } = testbed.time
      await sleep(10_000)
      expect(testbed.time.happened - happened, 'events, including the end of the sleep').toBe(1)
      expect(await isNearHit(cache, 'key')).toBe(false)
      await sleep(5000)
      expect(await isNearHit(cache, 'key')).toBe(true)
    }))

  it('closes its connection and stops its timer when the cache closes', () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const { cache } = testbed.client('near', NEAR)
      await cache.start()
      await cache.getMany(['a', 'b'])
      await cache.close()
      expect(testbed.nodes[0]!.pushConnections.size).toBe(0)
      await testbed.sleep(10_000)
      expect(testbed.time.step(), 'whether a timer is left').toBe(false)
    }))
})
