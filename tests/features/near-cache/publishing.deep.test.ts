/** Tests the near cache on servers that reject client tracking, where writers publish their changes instead. */
import { Redis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { DistributedCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'

const WITHOUT_TRACKING = ['--rename-command', 'CLIENT', '']
const startServer = () => startRedisServer({ args: [...IN_MEMORY, ...WITHOUT_TRACKING] })

/** Reads until the value is in the near cache. `start` resolves once all earlier messages have arrived. */
async function keep(near: DistributedCache<unknown>, key: string, value: unknown) {
  await near.start()
  near.resetStats()
  // In a Redis Cluster, duplicates of a message arrive later through the other masters, and each drops the entry again.
  for (let reads = 0; reads < 100 && near.getStats().near!.hits === 0; reads++)
    expect(await near.get(key)).toEqual(value)
  expect(near.getStats().near!.hits).toBeGreaterThan(0)
}

describe.runIf(requireRedis())('without client tracking, the near cache', () => {
  it.each([
    ['one server', async () => [await startServer()]],
    ['three servers', () => Promise.all([startServer(), startServer(), startServer()])],
    ['a Redis Cluster', async () => (await startRedisCluster({ replicas: false, args: WITHOUT_TRACKING })).masters],
    ['one endpoint with slots', async () => (await startOneShardCluster({ args: WITHOUT_TRACKING })).masters],
  ])('is invalidated by every kind of write from a client without a near cache, on %s', async (_, start) => {
    const servers = await start()
    const options = { operationTimeout: 20 }
    const [near, writer] = [openCache(servers, { ...options, nearCache: true }), openCache(servers, options)]
    const changes: Record<string, [change: () => Promise<unknown>, expected: unknown]> = {
      set: [() => writer.set('k', 2), 2],
      increment: [() => writer.increment('k'), 2],
      take: [() => writer.take('k'), undefined],
      delete: [() => writer.delete('k'), undefined],
      deleteByTag: [() => writer.deleteByTag('t'), undefined],
      expireByTag: [() => writer.expireByTag('t'), undefined],
      deleteByPrefix: [() => writer.deleteByPrefix('k'), undefined],
      transaction: [() => writer.transaction((txn) => txn.set('k', 2)), 2],
      load: [() => writer.getOrSet('k', () => 2, { force: true }), 2],
      clear: [() => writer.clear(), undefined],
    }
    for (const [name, [change, expected]] of Object.entries(changes)) {
      await writer.set('k', 1, { tags: name === 'increment' ? [] : ['t'] })
      await keep(near, 'k', 1)
      await change()
      await near.start()
      expect(await near.get('k'), name).toBe(expected)
    }
  })

  it('receives invalidations from a client that was already writing when it started', async () => {
    const server = await startServer()
    const [near, writer] = [openCache([server], { nearCache: true }), openCache([server])]
    let hasStarted = false
    const starting = near.start().then(() => {
      hasStarted = true
    })
    while (!hasStarted) await writer.set('other', 1)
    await starting
    for (let i = 0; i < 20; i++) {
      await writer.set('k', i)
      await keep(near, 'k', i)
    }
  })

  it('is invalidated by a write whose response never reaches the writer', async () => {
    const server = await startServer()
    const proxy = await FaultProxy.open(server.port)
    const [near, writer] = [openCache([server], { nearCache: true }), openCache([proxy], { operationTimeout: 0.5 })]
    await near.start()
    // The first write finds the near cache, and the second loads the script that publishes, which takes a response.
    for (const value of ['first', 'old']) await writer.with({ timeout: 10 }).set('k', value)
    await keep(near, 'k', 'old')
    proxy.lost = 'all'
    proxy.forget('replies')
    await expect(writer.set('k', 'new')).rejects.toThrow()
    await near.start()
    expect(await near.get('k')).toBe('new')
  })

  it.each([
    ['may not publish', ['-publish']],
    ['may not use the channel', ['resetchannels']],
  ])('drops its stale value after a write by an ACL user that %s', async (_, rules) => {
    const server = await startServer()
    await command(server, 'ACL', 'SETUSER', 'writer', 'on', '>secret', '~*', 'allchannels', '+@all', ...rules)
    const near = openCache([server], { nearCache: true })
    const writer = openCache([server], { username: 'writer', password: 'secret' })
    await writer.set('k', 'old')
    await keep(near, 'k', 'old')
    await writer.set('k', 'new')
    await near.start()
    expect(await near.get('k')).toBe('new')
  })

  it('drops its entries after FLUSHALL', async () => {
    const server = await startServer()
    const near = openCache([server], { nearCache: true })
    await near.set('k', 1)
    await keep(near, 'k', 1)
    await command(server, 'FLUSHALL')
    await near.start()
    expect(await near.get('k')).toBeUndefined()
  })

  it('works with ioredis clients that have a keyPrefix', async () => {
    const { port } = await startServer()
    const [near, writer] = [true, false].map((nearCache) => {
      const client = new Redis({ port, keyPrefix: 'shop:' })
      const cache = new DistributedCache<unknown>({ nodes: [client], nearCache })
      closeAfterTest(() => cache.close().then(() => client.disconnect()))
      return cache
    })
    for (const value of ['old', 'new']) {
      await writer!.set('k', value)
      await keep(near!, 'k', value)
    }
  })
})
