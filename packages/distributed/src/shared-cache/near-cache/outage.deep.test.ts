/** `serveStaleOnOutage`: the near cache in place of a server that is away. */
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

describe.runIf(requireRedis())('during an outage the near cache', () => {
  it('returns what it has read', async () => {
    const { cache, other, cut } = await open()
    await other.set('k', 'kept')
    await cache.start()
    await cache.get('k')
    await cut()
    expect([await cache.getOrSet('k', () => 'source'), await cache.get('k')]).toEqual(['kept', 'kept'])
  })

  it('keeps what is loaded, as a copy and for its TTL', async () => {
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

  it('keeps nothing without the option', async () => {
    const { cache, cut } = await open(false)
    await cut()
    expect([await cache.getOrSet('k', () => 1), await cache.getOrSet('k', () => 2)]).toEqual([1, 2])
  })

  it('drops what this client invalidates, also while it is loading', async () => {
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

  it('honours staleIfError, for what was read before and for what is loaded', async () => {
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

  it('drops a stale value that the source no longer has', async () => {
    const { cache, cut, advance } = await open()
    const options = { ttl: 30, staleIfError: 60, allowUndefined: true }
    await cut()
    await cache.getOrSet('k', () => 'old', options)
    advance(40)
    expect(await cache.getOrSet('k', () => undefined, options)).toBeUndefined()
    await expect(cache.getOrSet('k', fail, options)).rejects.toThrow('the source is down')
  })

  it('forgets what it has loaded when the server is back, also for the next outage', async () => {
    const { cache, other, cut, restore } = await open()
    await cut()
    for (const key of ['a', 'b']) await cache.getOrSet(key, () => 'first outage')
    await other.set('a', 'stored')
    await restore()
    // `start()` does not wait for a subscription that pauses between two attempts to connect.
    await vi.waitFor(() => expect(cache.getStats().near!.items).toBe(0), 20_000)
    expect(await cache.get('a')).toBe('stored')
    await cut()
    expect(await cache.getOrSet('b', () => 'second outage')).toBe('second outage')
  })

  it('does not bring back a value that the server was seen to lack', async () => {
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
