import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { namespaces, open, redis, server, useSharedServer } from '#kit/servers/shared-server.js'
import { isTombstone, VERSION_AT } from '../../../packages/distributed/src/redis/format/envelope.js'
import { compareVersions } from '../../../packages/distributed/src/redis/format/version.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it('commits a transaction that uses a tag that another client invalidated earlier', async () => {
    const [cache, other] = [open(), open()]
    await other.deleteByTag('t')
    await cache.transaction(async (txn) => {
      await txn.get('{k}')
      await txn.set('{k}', 1, { tags: ['t'] })
    })
    expect(await other.get('{k}')).toBe(1)
  })

  describe('with clock skew between clients', () => {
    /** Opens a client whose system clock is off by `ahead` ms. */
    const openAt = (ahead: number) => {
      const now = Date.now.bind(Date)
      const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + ahead)
      const cache = open()
      spy.mockRestore()
      return cache
    }

    it.each([
      ['an hour ahead', 3_600_000],
      ['six minutes behind', -360_000],
    ])('keeps writes, TTLs, and invalidations correct when one client is %s', async (_name, ahead) => {
      const [wrong, right] = [openAt(ahead), open()]
      for (const [writer, other] of [
        [wrong, right],
        [right, wrong],
      ] as const) {
        await writer.set('k', 'value', { ttl: 60, tags: ['t'] })
        expect([await writer.get('k'), await other.get('k')]).toEqual(['value', 'value'])
        expect(await other.ttl('k')).toBeGreaterThan(55)
        await writer.deleteByTag('t')
        expect(await other.get('k')).toBeUndefined()
        await other.set('k', 'after the tag', { tags: ['t'] })
        expect(await writer.get('k')).toBe('after the tag')
        await writer.clear()
        expect(await other.get('k')).toBeUndefined()
        await other.set('k', 'after the clear')
        expect(await writer.get('k')).toBe('after the clear')
      }
    })

    it('sets the correct TTL on the server when the client is an hour ahead', async () => {
      await openAt(3_600_000).set('k', 1, 120)
      const left = await redis.pttl(`test${namespaces}:k`)
      expect(left).toBeGreaterThan(110_000)
      expect(left).toBeLessThanOrEqual(120_000)
    })
  })

  it("doesn't return a stale value from a replica that had no memory for the new one", async () => {
    const second = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`]
    const [cache, reader] = [open(server.port, { nodes }), open(server.port, { nodes })]
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
    for (const key of keys) await cache.set(key, 'old')
    await redis.config('SET', 'maxmemory', '1')
    onTestFinished(async () => void (await redis.config('SET', 'maxmemory', '0')))
    for (const key of keys) await cache.set(key, 'longer')
    for (const key of keys) expect(await reader.get(key)).toBe('longer')
  })

  it("doesn't return a stale value from a replica that temporarily rejected writes", async () => {
    const second = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`]
    const [cache, reader] = [open(server.port, { nodes }), open(server.port, { nodes })]
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
    for (const key of keys) await cache.set(key, 'old')
    await redis.acl('SETUSER', 'default', '-eval', '-evalsha')
    onTestFinished(async () => void (await redis.acl('SETUSER', 'default', '+@all')))
    for (const key of keys) await cache.set(key, 'new')
    const refusals = async () => (await redis.info('commandstats')).match(/evalsha:.*rejected_calls=(\d+)/)?.[1]
    const before = await refusals()
    await vi.waitFor(async () => expect(await refusals()).not.toBe(before), 5000)
    await redis.acl('SETUSER', 'default', '+@all')
    await vi.waitFor(() => expect(cache.getStats().nodes.map(({ hints }) => hints)).toEqual([0, 0]), 5000)
    for (const key of keys) expect(await reader.get(key)).toBe('new')
  })

  it('leaves a tombstone for a deleted key when a loaded value is rolled back on one replica', async () => {
    const other = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${other.port}`]
    const [cache, another] = [open(0, { nodes }), open(0, { nodes })]
    await cache.set('k', 'old')
    await cache.delete('k')
    const deletion = (await redis.getBuffer(`test${namespaces}:k`))!
    await cache.getOrSet('k', async () => {
      const markers = await redis.keys('*#//spa*')
      const before = await redis.mgetBuffer(markers)
      await another.deleteByPrefix('k')
      // Make this server miss the invalidation, so that it accepts the loaded value while the other one rejects it.
      await redis.mset(new Map(markers.map((key, i) => [key, before[i]!])))
      return 'loaded'
    })
    // The tombstone is needed because older values may still be in flight to this server.
    await vi.waitFor(async () => {
      const record = (await redis.getBuffer(`test${namespaces}:k`))!
      expect(isTombstone(record)).toBe(true)
      expect(compareVersions(record, deletion, VERSION_AT, VERSION_AT)).toBeGreaterThan(0)
    })
    expect(await cache.get('k')).toBeUndefined()
  })
})
