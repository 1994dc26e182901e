/** Real servers that are full, down or cut off. */

import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { freePort, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { caches, namespaces, open, redis, server, useSharedServer } from '#kit/servers/shared-server.js'
import { DistributedCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it('can update, touch, and delete existing keys, but not add new ones, when the server is full', async () => {
    const cache = open()
    await cache.set('k', 'old')
    await cache.increment('n', 1, { ttl: '1h' })
    await redis.config('SET', 'maxmemory', '1')
    try {
      await expect(cache.set('other', 1)).rejects.toMatchObject({ code: 'OOM' })
      const [, added] = await Promise.allSettled([cache.delete('absent'), cache.set('other', 1)])
      expect(added.status).toBe('rejected')
      expect(await cache.increment('n')).toBe(2)
      expect(await redis.pttl(`test${namespaces}:n`)).toBeGreaterThan(3_500_000)
      expect(await cache.touch('k', '1h')).toBe(true)
      await cache.set('k', 'new')
      expect(await cache.get('k')).toBe('new')
      expect(await cache.delete('k')).toBe(true)
      expect(await cache.get('k')).toBeUndefined()
      expect(await cache.getOrSet('other', () => 'loaded')).toBe('loaded')
      expect(cache.getStats().degraded).toBe(1)
    } finally {
      await redis.config('SET', 'maxmemory', '0')
    }
  })

  it('rejects repair() and keeps entries on their old server if a newly added server is unreachable', async () => {
    const other = await startRedisServer()
    const cache = open(0, { nodes: [server, other].map(({ port }) => `127.0.0.1:${port}`) })
    await cache.setMany(Array.from({ length: 100 }, (_, i) => [`k${i}`, i]))
    cache.addNode(`127.0.0.1:${await freePort()}`)
    await expect(cache.repair()).rejects.toThrow('repair() could not finish')
    expect(await redis.keys(`test${namespaces}:k*`)).toHaveLength(100)
  })

  it('retries reads and writes on a new connection if the old one is reset or silently dropped', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.set('k', 0)
    const calls = Array.from({ length: 40 }, (_, i) => (i % 2 === 0 ? cache.get('k') : cache.set('k', i)))
    await new Promise((resolve) => setImmediate(resolve))
    proxy.reset()
    await Promise.all(calls)
    proxy.forget()
    expect(await cache.get('k')).toBeTypeOf('number')
  })

  describe('whose server is down', () => {
    it('warns once without an error listener, and otherwise emits far fewer errors than failed keys', async () => {
      const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
      const nodes = [`127.0.0.1:${await freePort()}`]
      const [silent, heard] = [new DistributedCache({ nodes }), open(0, { nodes })]
      caches.push(silent)
      for (let i = 0; i < 3; i++) {
        await silent.getOrSet('k', () => i)
      }
      const keys = Array.from({ length: 500 }, (_, i) => `k${i}`)
      await heard.namespace('users').getOrSetMany(keys, (missing) => missing.map((key) => [key, 1]))
      expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining("cache.on('error', listener)")])
      expect(heard.errors.length).toBeGreaterThan(0)
      expect(heard.errors.length).toBeLessThan(100)
    })

    it('falls back to the loader in getOrSet and getOrSetMany, but rejects get and set', async () => {
      const cache = open(await freePort())
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      expect(await cache.getOrSetMany(['a', 'b'], (keys) => keys.map((key) => [key, key]))).toEqual(
        new Map([
          ['a', 'a'],
          ['b', 'b'],
        ]),
      )
      expect(cache.getStats().degraded).toBe(3)
      expect(cache.errors).not.toEqual([])
      await expect(cache.get('k')).rejects.toMatchObject({ name: 'CacheConnectionError' })
      await expect(cache.set('k', 1)).rejects.toMatchObject({ name: 'CacheConnectionError' })
    })

    it('emits node-down only once while the server responds with LOADING to everything but TIME', async () => {
      const proxy = await FaultProxy.open(server.port)
      proxy.refuse = ([name]) => (name === 'TIME' ? undefined : 'LOADING Redis is loading the dataset in memory')
      const cache = open(proxy.port, { operationTimeout: '500ms' })
      const changes: string[] = []
      cache.on('node-down', () => changes.push('down'))
      cache.on('node-up', () => changes.push('up'))
      await expect(cache.get('k')).rejects.toMatchObject({ code: 'LOADING' })
      expect(changes).toEqual(['down'])
    })

    it("rejects getOrSet with the signal's reason if it aborts during the load", async () => {
      const cache = open(await freePort())
      const controller = new AbortController()
      const load = () => new Promise(() => setTimeout(() => controller.abort('left'), 1))
      await expect(cache.with({ signal: controller.signal }).getOrSet('k', load)).rejects.toBe('left')
    })

    it('loads immediately, and fails other calls fast once the outage has lasted longer than their timeout', async () => {
      const other = await startRedisServer()
      const [cache, late] = [open(other.port, { operationTimeout: '1h' }), open(other.port, { operationTimeout: '1h' })]
      await cache.set('k', 'cached')
      await other.kill()
      // Each load would wait for 15 min.
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      expect(await late.getOrSet('k', () => 'source')).toBe('source')
      const impatient = open(await freePort(), { operationTimeout: 0.5 })
      await expect(impatient.get('k')).rejects.toThrow()
      await expect(impatient.set('k', 1)).rejects.toThrow()
      const ends: string[] = []
      await Promise.all([
        impatient
          .with({ timeout: 3 })
          .get('k')
          .catch(() => ends.push('long timeout')),
        sleep(100).then(() => ends.push('pause')),
        impatient.get('k').catch(({ code }) => ends.push(code)),
      ])
      expect(ends).toEqual(['ECONNREFUSED', 'pause', 'long timeout'])
    })

    it('reconnects after a restart even if a caller retries in a tight loop', async () => {
      const other = await startRedisServer()
      const cache = open(other.port, { operationTimeout: 0.3 })
      await cache.set('k', 1)
      await other.kill()
      await expect(cache.get('k')).rejects.toThrow()
      void startRedisServer({ port: other.port })
      let value: unknown = 'none'
      while (value === 'none') value = await cache.get('k').catch(() => 'none')
      expect(value).toBeUndefined()
    })

    it('uses the loader while all packets are dropped, and serves cached values again afterward', async () => {
      const proxy = await FaultProxy.open(server.port)
      const cache = open(proxy.port)
      await cache.set('k', 'cached')
      proxy.lost = 'all'
      proxy.forget()
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      proxy.lost = 'nothing'
      proxy.reset()
      await vi.waitFor(async () => expect(await cache.getOrSet('k', () => 'source')).toBe('cached'), 5000)
    })
  })

  it("names the cause when a write misses its quorum, and doesn't report a read-only replica as down", async () => {
    const replica = await startRedisServer({
      args: [...IN_MEMORY, '--replicaof', '127.0.0.1', String(await freePort())],
    })
    const nodes = [server.port, replica.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(0, { nodes, quorum: 'strict', operationTimeout: 1 })
    await cache.start()
    const down = vi.fn()
    cache.on('node-down', down)
    await expect(cache.set('k', 1)).rejects.toThrow(/the first error: 127.0.0.1:/)
    expect(down).not.toHaveBeenCalled()
    // Without a strict quorum, writes don't wait for the read-only replica.
    const sloppy = open(0, { nodes, operationTimeout: '1h' })
    await sloppy.set('k', 2)
    expect(await sloppy.get('k')).toBe(2)
  })

  it('returns the correct deleteMany count even if that call discovers that a replica is down', async () => {
    const servers = [await startRedisServer(), await startRedisServer()]
    const cache = open(0, { nodes: servers.map(({ port }) => `127.0.0.1:${port}`) })
    const keys = Array.from({ length: 20 }, (_, i) => `k${i}`)
    await cache.setMany(keys.map((key) => [key, 1]))
    await servers[0]!.kill()
    expect(await cache.deleteMany(keys)).toBe(20)
  })

  it('loses no entry and reports no error while one of two nodes is down', async () => {
    const other = await startRedisServer()
    const nodes = [server.port, other.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(server.port, { nodes })
    const keys = Array.from({ length: 50 }, (_, i) => `k${i}`)
    await cache.setMany(keys.map((key) => [key, 'old'] as const))
    await other.kill()
    expect([...(await cache.getMany(keys)).values()]).toEqual(keys.map(() => 'old'))
    await cache.setMany(keys.slice(0, 25).map((key) => [key, 'new'] as const))
    await cache.deleteMany(keys.slice(25))
    await startRedisServer({ port: other.port })
    await vi.waitFor(
      () =>
        expect(cache.getStats().nodes).toMatchObject([
          { up: true, hints: 0 },
          { up: true, hints: 0 },
        ]),
      5000,
    )
    const expected = keys.map((_, i) => (i < 25 ? 'new' : undefined))
    expect([...(await cache.getMany(keys)).values()]).toEqual(expected)
    expect(cache.errors).toEqual([])
  })
})
