/** Opens one cache from several clients, on each backend that `createCache` supports. */
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { FaultProxy } from '../faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer, temporaryFolder } from '../servers/redis-server.js'

export const BACKENDS = requireRedis() ? ['memory', 'SQLite', 'Redis', 'two Redis servers'] : ['memory', 'SQLite']

/** Starts an empty backend, and returns a function that opens another client. Both end with the test. */
export async function startBackend(backend: string, options: CreateCacheOptions = {}): Promise<() => Cache> {
  const url = await urlOf(backend)
  const connect = (): Cache => {
    const cache = createCache(url, { operationTimeout: '20s', ...options })
    closeAfterTest(() => cache.close())
    return cache
  }
  if (backend !== 'memory') return connect
  const cache = connect()
  return () => cache
}

async function urlOf(backend: string): Promise<string | string[]> {
  if (backend === 'memory') return 'memory:'
  if (backend === 'SQLite') return join(temporaryFolder(), 'cache.db')
  return backend === 'Redis' ? startRedis() : Promise.all([startRedis(), startRedis()])
}

/** Adds latency, because loopback hides most race conditions. */
async function startRedis(): Promise<string> {
  const proxy = await FaultProxy.open((await startRedisServer()).port)
  proxy.delay = 1
  return `redis://127.0.0.1:${proxy.port}`
}
