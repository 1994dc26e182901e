/** The race of `built-lists.test.ts` on real servers. Only the writer's links are slow, so its visitor overtakes it. */
import { setImmediate } from 'node:timers/promises'
import { DistributedCache } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { ProxiedTopology } from '#kit/faults/proxied-topology.js'
import { closeAfterTest, type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startRedisCluster } from '#kit/servers/redis-topologies.js'
import { openShop, STACKS, staleAfter } from './built-lists.js'

async function startCluster(): Promise<readonly RedisServer[]> {
  const cluster = await startRedisCluster({ replicas: false })
  closeAfterTest(() => cluster.stop())
  return cluster.masters
}

it.runIf(requireRedis()).each([
  { name: 'one server', start: async () => [await startRedisServer()], delays: [5] },
  { name: 'a Redis Cluster with a slow shard', start: startCluster, delays: [20, 0, 0] },
  { name: 'a Redis Cluster whose shards have three speeds', start: startCluster, delays: [25, 8, 0] },
])(
  'no writer leaves a stale list or page on $name',
  async ({ start, delays }) => {
    const servers = await start()
    const proxied = await ProxiedTopology.open(servers)
    const db = { revision: 0 }
    const shopAt = (address: string) => {
      const cache = new DistributedCache({ nodes: `redis://${address}`, operationTimeout: '20s' })
      closeAfterTest(() => cache.close())
      return openShop(db, cache)
    }
    const [writer, visitor] = [shopAt(proxied.addresses[0]!), shopAt(`127.0.0.1:${servers[0]!.port}`)]
    proxied.delay(delays)
    expect(await staleAfter(STACKS, 4, { writer, visitor, pause: setImmediate })).toEqual({})
  },
  120_000,
)
