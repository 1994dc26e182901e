/** Two clients of one cache, for tests that every kind of cache has to pass. */
import { type Cache, TTLCache } from '@mtaio/core'
import { afterAll, beforeAll } from 'vitest'
import { type RedisServer, requireRedis, startRedisServer } from '../servers/redis-server.js'
import { startOneShardCluster } from '../servers/redis-topologies.js'
import { openFile, tempPath } from './cache-files.js'
import { openCache } from './open-cache.js'

type Pair = readonly [Cache<any>, Cache<any>]
type Kind = [name: string, open: (options?: object) => Pair | Promise<Pair>]

const alone = ([cache]: Pair | [Cache<any>]): Pair => [cache, cache]

function inFile(options = {}): Pair {
  const path = tempPath()
  return [openFile(path, options), openFile(path, options)]
}

/** Call this at the top level of a test file. It starts the servers for that file. Each pair is new and empty. */
export function cachePairs(): Kind[] {
  const kinds: Kind[] = [
    ['in memory', (options) => alone([new TTLCache(options)])],
    ['in a file', inFile],
    ['in a file, by one client', (options) => alone(inFile(options))],
  ]
  if (!requireRedis()) return kinds
  let servers: RedisServer[] = []
  let count = 0
  beforeAll(async () => {
    servers = await Promise.all([startRedisServer(), startRedisServer()])
  })
  afterAll(() => Promise.all(servers.map((server) => server.stop())))
  const onRedis = (used: readonly RedisServer[], options = {}): Pair => {
    const all = { namespace: `c${count++}`, operationTimeout: 20, ...options }
    return [openCache(used, all), openCache(used, all)]
  }
  return [
    ...kinds,
    ['on Redis', (options) => onRedis(servers.slice(0, 1), options)],
    ['on Redis, by one client', (options) => alone(onRedis(servers.slice(0, 1), options))],
    ['on two servers', (options) => onRedis(servers, { writeQuorum: 2, ...options })],
    ['in a Redis Cluster', async (options) => onRedis((await startOneShardCluster()).masters, options)],
  ]
}
