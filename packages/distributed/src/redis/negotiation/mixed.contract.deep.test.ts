/** Runs the cache contract with two clients, in key spaces that haven't fully migrated to the current format. */
import { afterAll, beforeAll, describe } from 'vitest'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { testContract } from '../../../test-support/contract.js'

/** The contract cases that format 1 can't satisfy. */
const OUT_OF_REACH = [
  // Tags share 65,536 timestamps.
  'two clients: unrelated invalidations by B remove nothing',
  // `deleteByPrefix` has one timestamp for all loads of a namespace.
  'two clients: unrelated invalidations by B leave A with one load, which is stored',
  // A timestamp records only the latest expiration.
  'stale values: expireByTag does not make an expired value younger',
]

describe.runIf(requireRedis())('DistributedCache satisfies the cache contract during a storage format upgrade', () => {
  const servers: RedisServer[] = []
  let cluster: Awaited<ReturnType<typeof startOneShardCluster>>
  beforeAll(async () => {
    for (let number = 0; number < 3; number++) servers.push(await startRedisServer())
    cluster = await startOneShardCluster()
  })
  afterAll(() => Promise.all([cluster, ...servers].map((each) => each.stop())))

  describe.each([
    ['mixed', 'one server', () => servers.slice(0, 1)],
    ['mixed', 'a Redis Cluster', () => cluster.servers],
    ['migrating', 'three servers', () => servers],
  ])('in a %s key space on %s', (state, _, used) => {
    testContract(
      () => ({ nodes: used().map(({ port }) => `127.0.0.1:${port}`) }),
      (root) => Promise.all(used().map((server) => command(server, 'SET', `${root}#//format`, `${state} 1`))),
      OUT_OF_REACH,
    )
  })
})
