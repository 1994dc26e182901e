/** Checks the documented cost on Redis of a parent entry built from many `withCache` results. */
import { withCache } from '@mtaio/decorators'
import { expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const HITS = 200

it.runIf(requireRedis())(
  'a hit on a parent entry costs one key lookup and under 180 bytes of traffic per child entry',
  async () => {
    const server = await startRedisServer()
    onTestFinished(() => server.stop())
    const cache = openCache([server], { inheritTags: true, operationTimeout: 20 })
    const user = withCache(cache, { namespace: 'user' })(async (id: number) => id)
    const totals = async () => {
      const stats = textOf(await command(server, 'INFO', 'stats'))
      const sumOf = (names: RegExp) => [...stats.matchAll(names)].reduce((sum, [, count]) => sum + Number(count), 0)
      return {
        keys: sumOf(/^keyspace_(?:hits|misses):(\d+)/gm),
        bytes: sumOf(/^total_net_(?:in|out)put_bytes:(\d+)/gm),
      }
    }
    const costOfHit = async (parts: number) => {
      const render = async () => (await Promise.all(Array.from({ length: parts }, (_, id) => user(id)))).length
      for (let call = 0; call < 2; call++) await cache.getOrSet(`page:${parts}`, render)
      const before = await totals()
      for (let hit = 0; hit < HITS; hit++) await cache.getOrSet(`page:${parts}`, () => expect.unreachable())
      const after = await totals()
      return { keys: (after.keys - before.keys) / HITS, bytes: (after.bytes - before.bytes) / HITS }
    }
    const [small, large] = [await costOfHit(1), await costOfHit(101)]
    expect(Math.round((large.keys - small.keys) / 100)).toBe(1)
    expect((large.bytes - small.bytes) / 100).toBeLessThan(180)
  },
)
