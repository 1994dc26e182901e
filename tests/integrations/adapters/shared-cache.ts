/** The caches that the adapter tests use. Loopback hides most races, so a proxy adds 2 ms of latency to Redis. */
import { randomUUID } from 'node:crypto'
import { type Cache, TTLCache } from '@mtaio/core'
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { afterAll, beforeAll, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

export const KINDS = requireRedis() ? ['TTLCache', 'Redis'] : ['TTLCache']

export interface DistantRedis {
  /** The proxy's address, as `host:port`. */
  readonly address: string
  /** The server's own port, which bypasses the proxy. */
  readonly port: number
  readonly server: RedisServer
  readonly proxy: FaultProxy
  stop(): Promise<void>
}

export async function startDistantRedis(): Promise<DistantRedis> {
  const server: RedisServer = await startRedisServer()
  const proxy = await FaultProxy.open(server.port)
  proxy.delay = 2
  const stop = async () => {
    await proxy.close()
    await server.kill()
  }
  return { address: `127.0.0.1:${proxy.port}`, port: server.port, server, proxy, stop }
}

/** Starts a Redis for the tests of this file. */
export function sharedCaches() {
  let redis: DistantRedis | undefined
  beforeAll(async () => {
    if (KINDS.includes('Redis')) redis = await startDistantRedis()
  })
  afterAll(() => redis?.stop())
  return {
    redis: () => redis!,
    /** Returns an empty cache as two servers of an application see it. */
    async open(kind: string, options: Partial<DistributedCacheOptions> = {}): Promise<[Cache, Cache]> {
      if (kind === 'TTLCache') {
        const cache = new TTLCache()
        return [cache, cache]
      }
      const all = { nodes: [redis!.address], namespace: randomUUID(), operationTimeout: '20s', ...options }
      const caches = [new DistributedCache(all), new DistributedCache(all)] as [Cache, Cache]
      onTestFinished(async () => void (await Promise.all(caches.map((cache) => cache.close()))))
      await Promise.all(caches.map((cache) => cache.start()))
      return caches
    },
  }
}

/** Returns a cache over two servers, which has no majority for transactions once one has stopped. */
export async function twoReplicas() {
  const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
  for (const node of nodes) await node.start()
  const cache = new DistributedCache({ nodes: nodes.map(({ address }) => address) })
  cache.on('error', () => {})
  onTestFinished(async () => {
    await cache.close()
    await nodes[0]!.stop()
  })
  return { cache, stopOne: () => nodes[1]!.stop() }
}
