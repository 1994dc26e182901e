/** Tests each topology through the public API. */
import { setTimeout as pause } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startOneShardCluster, startRedisCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { startTwemproxy, TWEMPROXY } from '#kit/servers/twemproxy.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../packages/distributed/src/index.js'
import { slotOf } from '../../../../packages/distributed/src/redis/format/slot.js'

const at = ({ port }: { port: number }) => `127.0.0.1:${port}`

function open(nodes: DistributedCacheOptions['nodes'], options: Partial<DistributedCacheOptions> = {}) {
  const cache = new DistributedCache({ nodes, operationTimeout: 10, ...options })
  cache.on('error', () => undefined)
  closeAfterTest(() => cache.close())
  return cache
}

async function keysOf(cache: DistributedCache): Promise<string[]> {
  const keys: string[] = []
  for await (const key of cache.keys()) keys.push(key)
  return keys.sort()
}

describe.runIf(requireRedis())('a cache', () => {
  it.each<[string, () => Promise<DistributedCacheOptions['nodes']>]>([
    ['the seeds of a Cluster', async () => (await startRedisCluster({ replicas: false })).masters.map(at).join()],
    ['one endpoint that enforces slots', async () => (await startOneShardCluster()).url],
    ['Sentinels', async () => (await startSentinels()).url],
    [
      'ioredis with a keyPrefix',
      async () => {
        const client = new Redis(at(await startRedisServer()), { keyPrefix: 'app:' })
        closeAfterTest(() => client.disconnect())
        return [client]
      },
    ],
  ])('reads, writes, and invalidates a near cache through %s', async (_, start) => {
    const nodes = await start()
    const [writer, reader] = [open(nodes), open(nodes, { nearCache: true })]
    await Promise.all([writer.set('first', 0), reader.start()])
    expect(writer.nodes).toHaveLength(1)
    const keys = Array.from({ length: 20 }, (_, i) => `key${i}`).sort()
    await writer.setMany(keys.map((key) => [key, 1]))
    expect(await writer.increment('count')).toBe(1)
    expect(await keysOf(reader)).toEqual(['count', 'first', ...keys])
    for (const key of keys) {
      const { hits } = reader.getStats().near!
      await vi.waitUntil(async () => (await reader.get(key)) === 1 && reader.getStats().near!.hits > hits, 5000)
      await writer.set(key, 2)
      await vi.waitUntil(async () => (await reader.get(key)) === 2, 5000)
    }
    await writer.deleteByPrefix('key')
    await vi.waitFor(async () => expect(await reader.get('key7')).toBeUndefined(), 5000)
  })

  it('deletes all 6,000 matching keys when deleteByPrefix runs during resharding', async () => {
    const cluster = await startRedisCluster({ replicas: false })
    const cache = open(cluster.url)
    await cache.setMany(Array.from({ length: 6000 }, (_, i) => [`key{${i % 60}}${i}`, i]))
    const slots = Array.from({ length: 60 }, (_, i) => slotOf(String(i)))
    const resharding = (async () => {
      for (const [i, slot] of slots.entries()) {
        const owner = await cluster.ownerOf(slot)
        await cluster.moveSlot(slot, cluster.masters.filter((master) => master !== owner)[i % 2]!)
      }
    })()
    await pause(100)
    await Promise.all([cache.deleteByPrefix('key'), resharding])
    expect(await keysOf(cache)).toEqual([])
  })

  it.runIf(TWEMPROXY)('rejects start() with UNSUPPORTED_PROXY behind twemproxy', async () => {
    const cache = open(at(await startTwemproxy([await startRedisServer(), await startRedisServer()])))
    await expect(cache.start()).rejects.toMatchObject({ code: 'UNSUPPORTED_PROXY' })
  })

  it("rejects a value above the server's size limit with TOO_LARGE, and keeps working", async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--client-query-buffer-limit', '1mb'] })
    const cache = open(at(server), { operationTimeout: 600 })
    await expect(cache.set('large', new Uint8Array(3e6))).rejects.toMatchObject({ code: 'TOO_LARGE' })
    await cache.set('small', 1)
  })

  it('reads a small value during ten 1 MB reads at 3 MB/s, without marking the server down', async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const keys = Array.from({ length: 10 }, (_, i) => `large${i}`)
    await open(at(proxy)).setMany([['small', 1], ...keys.map((key): [string, unknown] => [key, new Uint8Array(1e6)])])
    const cache = open(at(proxy), { operationTimeout: 2 })
    await cache.start()
    const onDown = vi.fn()
    cache.on('node-down', onDown)
    proxy.bytesPerSecond = 3e6
    const large = Promise.allSettled(keys.map((key) => cache.get(key)))
    expect(await Promise.all([cache.get('small'), pause(100).then(() => cache.get('small'))])).toEqual([1, 1])
    await large
    expect(onDown).not.toHaveBeenCalled()
  })
})
