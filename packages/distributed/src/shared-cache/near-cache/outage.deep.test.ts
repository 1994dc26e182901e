/** Tests `serveStaleOnOutage`, which serves from the near cache while the server is unreachable. */
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const fail = () => Promise.reject(new Error('the source is down'))

async function open(serveStaleOnOutage: string | false = '10m') {
  const server = await startRedisServer()
  let proxy = await FaultProxy.open(server.port)
  const { port } = proxy
  let ahead = 0
  const clock = { now: () => performance.now() + ahead }
  const cache = openCache([proxy], { nearCache: { serveStaleOnOutage }, operationTimeout: 1, clock })
  cache.on('error', () => undefined)
  await cache.start()
  return {
    cache,
    other: openCache([server]),
    advance: (seconds: number) => {
      ahead += seconds * 1000
    },
    cut: async () => {
      await proxy.close()
      await expect(cache.get('probe')).rejects.toThrow()
    },
    restore: async () => {
      proxy = await FaultProxy.open(server.port, { port })
      await vi.waitFor(() => cache.start(), 20_000)
    },
  }
}

describe.runIf(requireRedis())('during an outage, a near cache', () => {
  it('with serveStaleOnOutage serves the values that it read earlier', async () => {
    const { cache, other, cut } = await open()
    await other.set('k', 'kept')
    await cache.start()
    await cache.get('k')
    await cut()
    expect([await cache.getOrSet('k', () => 'source'), await cache.get('k')]).toEqual(['kept', 'kept'])
  })

  it('with serveStaleOnOutage keeps a copy of each loaded value until its TTL expires', async () => {
    const { cache, cut, advance } = await open()
    await cut()
    const row = { name: 'first' }
    const load = vi.fn(() => row)
    await cache.getOrSet('new', load, { ttl: 100 })
    row.name = 'changed'
    for (let i = 0; i < 100; i++) expect(await cache.getOrSet('new', load, { ttl: 100 })).toEqual({ name: 'first' })
    expect(load).toHaveBeenCalledOnce()
    advance(101)
    expect(await cache.getOrSet('new', load)).toEqual({ name: 'changed' })
  })

  it("doesn't keep loaded values without serveStaleOnOutage", async () => {
    const { cache, cut } = await open(false)
    await cut()
    expect([await cache.getOrSet('k', () => 1), await cache.getOrSet('k', () => 2)]).toEqual([1, 2])
  })

  it('drops entries that this client invalidates, even while their load is in flight', async () => {
    const { cache, cut } = await open()
    await cut()
    const invalidations = [
      () => cache.delete('k'),
      () => cache.set('k', 'unsent'),
      () => cache.deleteByTag('t'),
      () => cache.deleteByPrefix('k'),
      () => cache.clear(),
    ]
    for (const invalidate of invalidations) {
      const failing = () => invalidate().catch(() => undefined)
      await cache.getOrSet('k', () => 'old', { tags: ['t'], force: true })
      await failing()
      expect(await cache.getOrSet('k', () => failing().then(() => 'overtaken'), { tags: ['t'] })).toBe('overtaken')
      expect(await cache.getOrSet('k', () => 'new', { tags: ['t'] })).toBe('new')
    }
  })

  it('honors staleIfError for both previously read and newly loaded values', async () => {
    const { cache, other, cut, advance } = await open()
    const options = { ttl: 30, staleIfError: 60 }
    await other.getOrSet('read', () => 'read', options)
    await cache.start()
    await cache.getOrSet('read', fail, options)
    await cut()
    await cache.getOrSet('loaded', () => 'loaded', options)
    advance(40)
    for (const key of ['read', 'loaded']) {
      expect(await cache.getOrSet(key, fail, options)).toBe(key)
      await expect(cache.getOrSet(key, fail)).rejects.toThrow('the source is down')
      await expect(cache.get(key)).rejects.toThrow()
    }
    advance(60)
    await expect(cache.getOrSet('read', fail, options)).rejects.toThrow('the source is down')
  })

  it('drops a stale value if the loader returns undefined', async () => {
    const { cache, cut, advance } = await open()
    const options = { ttl: 30, staleIfError: 60, allowUndefined: true }
    await cut()
    await cache.getOrSet('k', () => 'old', options)
    advance(40)
    expect(await cache.getOrSet('k', () => undefined, options)).toBeUndefined()
    await expect(cache.getOrSet('k', fail, options)).rejects.toThrow('the source is down')
  })

  it("keeps loaded values only until the server recovers, so the next outage doesn't reuse them", async () => {
    const { cache, other, cut, restore } = await open()
    await cut()
    for (const key of ['a', 'b']) await cache.getOrSet(key, () => 'first outage')
    await other.set('a', 'stored')
    await restore()
    // `start()` doesn't wait for a subscription that's backing off between connection attempts.
    await vi.waitFor(() => expect(cache.getStats().near!.items).toBe(0), 20_000)
    expect(await cache.get('a')).toBe('stored')
    await cut()
    expect(await cache.getOrSet('b', () => 'second outage')).toBe('second outage')
  })

  it("doesn't resurrect a value after an earlier read found it deleted on the server", async () => {
    const { cache, other, cut, restore } = await open()
    await other.set('k', 'old')
    await cache.start()
    await cache.get('k')
    await cut()
    await other.delete('k')
    await restore()
    expect(await cache.get('k')).toBeUndefined()
    await cut()
    await expect(cache.get('k')).rejects.toThrow()
  })
})
