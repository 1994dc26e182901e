import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { namespaces, open, redis, server, useSharedServer } from '#kit/servers/shared-server.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { CacheClient } from '../../../packages/distributed/src/redis/cache/cache-client.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it("doesn't leak a connection when CacheClient.connect is called twice concurrently", async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    const client = new CacheClient()
    await Promise.all([client.connect(node.address), client.connect(node.address)])
    await client.disconnect()
    await vi.waitFor(() => expect(node.getStats().clients).toBe(0))
    await node.stop()
  })

  it('deletes cleared entries from the server, even if they have no TTL', async () => {
    const cache = open(server.port, { defaultTtl: Number.POSITIVE_INFINITY })
    await cache.setMany(Array.from({ length: 1000 }, (_, i) => [`k${i}`, i] as const))
    await cache.namespace('below').set('k', 1)
    await cache.clear()
    await cache.set('later', 1)
    await vi.waitFor(async () => {
      const left = await redis.keys(`test${namespaces}[:/]*`)
      expect(left.filter((key) => !key.includes('//'))).toEqual([`test${namespaces}:later`])
    }, 20_000)
  })

  it('starts fewer than five scans for 20 concurrent clear calls', async () => {
    const proxy = await FaultProxy.open(server.port)
    let scans = 0
    proxy.refuse = ([command, cursor]) => void (command === 'SCAN' && cursor === '0' && scans++)
    const cache = open(proxy.port)
    await cache.setMany(Array.from({ length: 1000 }, (_, i) => [`k${i}`, i] as const))
    await Promise.all(Array.from({ length: 20 }, () => cache.clear()))
    await vi.waitFor(async () => expect(await redis.keys(`test${namespaces}:*`)).toEqual([]), 20_000)
    expect(scans).toBeLessThan(5)
  })

  it('pauses between SCAN pages after a clear, even if the pages only hold unrelated keys', async () => {
    await redis.eval("for i = 1, 5000 do redis.call('SET', 'other' .. i, '') end", 0)
    const proxy = await FaultProxy.open(server.port)
    let steps = 0
    proxy.refuse = ([command]) => void (command === 'SCAN' && steps++)
    const clock = new ManualClock()
    const cache = open(proxy.port, { clock })
    // The first call samples the keys to detect older formats.
    await cache.start()
    // Among so many other keys, only an entry that never expires is worth a scan.
    await cache.set('immortal', 1, { ttl: Number.POSITIVE_INFINITY })
    steps = 0
    await cache.clear()
    for (let i = 0; i < 10; i++) await cache.get('k')
    expect(steps).toBe(1)
    clock.advance(1)
    await vi.waitUntil(() => steps > 1, 20_000)
  })
})
