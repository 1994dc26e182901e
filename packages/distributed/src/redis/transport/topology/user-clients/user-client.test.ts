/** Tests a cache that sends its commands through the application's own Redis client. */

import { CacheConnectionError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { createClient } from 'redis'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { recordEvents } from '#kit/simulated/events.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../index.js'

const HOST = '127.0.0.1'
const PATIENT = { timeout: 20_000, interval: 10 }
const CUT = { what: 'cut' } as const

/** Both clients reconnect quickly. They have no offline queue, so only the cache can replay a failed delete. */
const CLIENTS = Object.entries({
  async ioredis(port: number) {
    const client = new Redis({
      host: HOST,
      port,
      lazyConnect: true,
      enableOfflineQueue: false,
      retryStrategy: () => 10,
    })
    closeAfterTest(() => client.disconnect())
    await client.on('error', () => undefined).connect()
    return client
  },
  async 'node-redis'(port: number) {
    const client = createClient({ socket: { host: HOST, port, reconnectStrategy: 10 }, disableOfflineQueue: true })
    closeAfterTest(() => client.destroy())
    await client.on('error', () => undefined).connect()
    return client
  },
})

function open(options: DistributedCacheOptions<string>): DistributedCache<string> {
  const cache = new DistributedCache<string>({ operationTimeout: 20, ...options })
  closeAfterTest(() => cache.close())
  return cache
}

describe.each(CLIENTS)('a cache on a client from %s', (_, connect) => {
  async function deploy() {
    const [node] = await startNodes(1)
    const proxy = await FaultProxy.open(node.port)
    const client = await connect(proxy.port)
    return { proxy, client, cache: open({ nodes: [client] }), newCache: () => open({ nodes: node.address }) }
  }

  it("shares entries and invalidations with other caches, and leaves the client open when it's closed", async () => {
    const { proxy, client, cache, newCache } = await deploy()
    await cache.setMany({ kept: 'größe', 'prefix:1': 'stale' })
    await cache.set('tagged', 'stale', { tags: ['tag'] })
    await cache.deleteByTag('tag')
    await cache.deleteByPrefix('prefix:')
    for (const reader of [cache, newCache()]) {
      const found = await reader.getMany(['kept', 'prefix:1', 'tagged'])
      expect([...found.values()]).toEqual(['größe', undefined, undefined])
    }
    await cache.close()
    expect([await client.echo('open'), proxy.accepted]).toEqual(['open', 1])
  })

  it('loads values during an outage, and replays a failed delete once the client has reconnected', async () => {
    const { proxy, client, cache, newCache } = await deploy()
    const events = recordEvents(cache)
    await storeBystanders(cache)
    await cache.set('key', 'stale')

    proxy.begin(CUT)
    await new Promise((resolve) => client.once('reconnecting', resolve))
    const impatient = cache.with({ timeout: '50ms' })
    await expect(impatient.delete('key')).rejects.toBeInstanceOf(CacheConnectionError)
    await vi.waitFor(async () => {
      expect(await impatient.getOrSet('other', () => 'loaded')).toBe('loaded')
      expect(events.nodes).toEqual([expect.stringMatching(/down$/)])
    }, PATIENT)
    proxy.end(CUT)

    const reader = newCache()
    await vi.waitFor(async () => {
      expect(await reader.get('key')).toBeUndefined()
      expect(events.nodes.at(-1)).toMatch(/up$/)
    }, PATIENT)
    expect([await countBystanders(cache), await countBystanders(reader)]).toEqual([ALL_BYSTANDERS, ALL_BYSTANDERS])
  })
})
