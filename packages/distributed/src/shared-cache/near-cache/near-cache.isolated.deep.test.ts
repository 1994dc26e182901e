/** The near cache over real servers. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { CacheError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { CacheNode } from '../../embedded/index.js'
import { type ClusterCache, DistributedCache } from '../../redis/cache/distributed-cache.js'
import { NearCache } from './near-cache.js'
import { NearNamespace } from './near-namespace.js'

async function openPair(options = {}) {
  const server = await startRedisServer()
  const proxy = await FaultProxy.open(server.port)
  const near = openCache([proxy], { nearCache: options })
  near.on('error', () => undefined)
  await near.start()
  const other = openCache([proxy])
  /** Reads until the value is in the near cache. */
  const keep = (cache: ClusterCache<unknown>, key: string) =>
    vi.waitFor(async () => {
      const { hits } = cache.getStats().near!
      await cache.get(key)
      expect(cache.getStats().near!.hits).toBe(hits + 1)
      cache.resetStats()
      expect(cache.getStats().near!.hits).toBe(0)
    }, 10_000)
  return { server, proxy, near, other, keep }
}

async function startNode() {
  const node = new CacheNode({ port: 0 })
  await node.start()
  closeAfterTest(() => node.stop())
  return node
}

it("a near cache doesn't leak memory for closed namespaces", async () => {
  setFlagsFromString('--expose-gc')
  const gc = runInNewContext('gc')
  const cache = new DistributedCache({ nodes: ['localhost:1'], nearCache: true })
  const heapAfter = async (count: number) => {
    for (let i = 0; i < count; i++) await cache.namespace(`tenant${i}`).close()
    gc()
    return process.memoryUsage().heapUsed
  }
  const before = await heapAfter(1000)
  expect((await heapAfter(6000)) - before).toBeLessThan(5_000_000)
  await cache.close()
})

it('a near cache releases its values for garbage collection when the cache closes', async () => {
  setFlagsFromString('--expose-gc')
  const gc = runInNewContext('gc')
  const cache = openCache([await startNode()], { nearCache: true, copyOnRead: false, operationTimeout: 20 })
  await cache.set('k', { name: 'Ada' })
  await cache.start()
  const value = new WeakRef((await cache.get('k')) as object)
  const isHeld = async (): Promise<boolean> => {
    // A `WeakRef` keeps its target until the end of the turn in which it was used.
    await new Promise(setImmediate)
    gc()
    return value.deref() !== undefined
  }
  expect(await isHeld()).toBe(true)
  await cache.close()
  expect(await isHeld()).toBe(false)
})

it("a near cache doesn't return the old value while an unawaited set is compressing the new one", async () => {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const cache = new DistributedCache({ nodes: [node.address], nearCache: true, compression: true })
  await cache.start()
  await cache.set('k', 'old')
  for (let read = 0; read < 2; read++) await cache.get('k')
  expect(cache.getStats().near!.hits).toBe(1)
  const large = 'new'.repeat(10_000)
  const setting = cache.set('k', large)
  expect(await cache.get('k')).toBe(large)
  await setting
  await cache.close()
  await node.stop()
})

describe.runIf(requireRedis())('the near cache', () => {
  it('serves an entry from memory until another client changes it in any way', async () => {
    const { near, other, keep } = await openPair()
    const changes: Record<string, [change: () => Promise<unknown>, expected: unknown]> = {
      set: [() => other.set('k', 'new'), 'new'],
      touch: [() => other.touch('k', 60), 'old'],
      delete: [() => other.delete('k'), undefined],
      deleteByTag: [() => other.deleteByTag('t'), undefined],
      deleteByPrefix: [() => other.deleteByPrefix('k'), undefined],
      transaction: [() => other.transaction((txn) => txn.set('k', 'txn')), 'txn'],
      clear: [() => other.clear(), undefined],
    }
    for (const [name, [change, expected]] of Object.entries(changes)) {
      await other.set('k', 'old', { tags: ['t'] })
      await vi.waitFor(async () => expect(await near.get('k')).toBe('old'), 20_000)
      await keep(near, 'k')
      const { invalidations } = near.getStats().near!
      await change()
      await vi.waitFor(() => expect(near.getStats().near!.invalidations, name).toBeGreaterThan(invalidations), 20_000)
      expect(await near.get('k'), name).toBe(expected)
    }
  })

  it('scans only the affected namespace when a tag is deleted', async () => {
    const { near, other } = await openPair()
    for (let i = 0; i < 100; i++) near.namespace(`tenant${i}`)
    const tenant = other.namespace('tenant7')
    await tenant.deleteByTag('t')
    await near.start()
    const [scansAll, drops] = [vi.spyOn(NearCache.prototype, 'onClear'), vi.spyOn(NearNamespace.prototype, 'dropWhere')]
    closeAfterTest(() => vi.restoreAllMocks())
    await tenant.deleteByTag('t')
    await near.start()
    expect([scansAll.mock.calls.length, new Set(drops.mock.contexts).size]).toEqual([0, 1])
  })

  it.each([
    ['a server', startRedisServer],
    ['a node', startNode],
  ])('keeps its entries when another client of %s reconnects', async (_, start) => {
    const server = await start()
    const proxy = await FaultProxy.open(server.port)
    const [near, other] = [openCache([server], { nearCache: true }), openCache([proxy])]
    await near.start()
    await other.clear()
    await other.set('k', 1)
    await vi.waitFor(async () => {
      const { hits } = near.getStats().near!
      await near.get('k')
      expect(near.getStats().near!.hits).toBe(hits + 1)
    }, 10_000)
    proxy.reset()
    // The last write's response arrives after the new connection's setup commands have run.
    for (let i = 0; i < 3; i++) await other.set('another', i)
    await vi.waitFor(async () => expect(await near.get('another')).toBe(2))
    const { hits } = near.getStats().near!
    await near.get('k')
    expect(near.getStats().near!.hits).toBe(hits + 1)
  })

  it('does not wait in start() for a server that hangs', async () => {
    const servers = [await startRedisServer(), await startRedisServer()]
    // A new cache would wait for that server.
    await openCache(servers).set('key', 1)
    servers[0]!.process.kill('SIGSTOP')
    // Waiting for its subscription alone would take 2 seconds.
    await openCache(servers, { nearCache: true }).with({ timeout: 1.8 }).start()
  })

  it('recovers after a password rotation without emitting errors', async () => {
    const { port } = await startRedisServer({ args: ['--requirepass', 'old'] })
    const admin = new Redis(port, { password: 'old' })
    const password = vi.fn(() => 'old')
    const cache = openCache([{ port }], { nearCache: true, password })
    const codes: string[] = []
    cache.on('error', (error) => codes.push((error as CacheError).code))
    await cache.start()
    await admin.config('SET', 'requirepass', 'new')
    password.mockClear()
    await admin.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes')
    await vi.waitFor(() => expect(password).toHaveBeenCalledTimes(2), 5000)
    password.mockReturnValue('new')
    await vi.waitFor(async () => {
      await cache.set('k', 1)
      await cache.get('k')
      await cache.get('k')
      expect(cache.getStats().near!.hits).toBeGreaterThan(0)
    }, 5000)
    expect(codes).toEqual([])
    admin.disconnect()
  })

  it('emits one NEAR_REFUSED error and is bypassed if the server forbids tracking and SUBSCRIBE', async () => {
    const server = await startRedisServer()
    const client = new Redis(server.port)
    await client.call('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '+@all', '-client', '-subscribe')
    client.disconnect()
    const cache = openCache([server], { nearCache: true, username: 'limited', password: 'secret' })
    const codes: unknown[] = []
    cache.on('error', (error) => codes.push((error as { code: unknown }).code))
    await expect(cache.start()).rejects.toMatchObject({ name: 'CacheConfigError', code: 'NEAR_REFUSED' })
    await cache.set('k', 1)
    expect([await cache.get('k'), await cache.get('k')]).toEqual([1, 1])
    expect([codes, cache.getStats().near!.hits]).toEqual([['NEAR_REFUSED'], 0])
  })
})
