/** One Redis server for all tests of a suite. Each test finds it empty, and gets a namespace of its own. */
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, vi } from 'vitest'
import { type RedisServer, startRedisServer } from './redis-server.js'

export let server: RedisServer
export let redis: Redis
/** The number of the running test's namespace. */
export let namespaces = 0
/** The caches that are closed after the running test. */
export const caches: DistributedCache[] = []

/** Registers the hooks that start, empty and stop the server. */
export function useSharedServer(): void {
  beforeAll(async () => {
    server = await startRedisServer()
    redis = new Redis(server.port)
  })
  afterAll(async () => {
    redis.disconnect()
    await server.stop()
  })
  beforeEach(() => redis.flushall())
  beforeEach(() => {
    namespaces++
    return async () => {
      vi.restoreAllMocks()
      await Promise.all(caches.splice(0).map((cache) => cache.close()))
    }
  })
}

/** Opens a cache that collects its `error` events. */
export const open = (port = server.port, options: Partial<DistributedCacheOptions> = {}) => {
  const cache = new DistributedCache({ nodes: [`127.0.0.1:${port}`], namespace: `test${namespaces}`, ...options })
  const errors: unknown[] = []
  cache.on('error', (error) => errors.push(error))
  caches.push(cache)
  return Object.assign(cache, { errors })
}
