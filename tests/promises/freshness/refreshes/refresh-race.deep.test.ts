/** Several clients race to force-load one key over a slow connection. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { seededRandom } from '../../../../packages/policies/src/testing/seeded-random.js'

it.runIf(requireRedis())(
  'when six clients race to force-load a key, a read after each load is at least as fresh as that load',
  async () => {
    const server = await startRedisServer()
    closeAfterTest(() => server.stop())
    const proxy = await FaultProxy.open(server.port)
    closeAfterTest(() => proxy.close())
    proxy.begin({ what: 'latency', direction: 'both', ms: 3 })
    const random = seededRandom(1)
    const reader = openCache([server], { operationTimeout: 60 })
    let source = 0
    const behind: unknown[] = []
    const bystanders = Array.from({ length: 20 }, (_, i) => `user:${i}`)
    await reader.setMany(bystanders.map((key) => [key, 'signed in'] as const))
    await reader.set('k', source)
    const refreshAgainAndAgain = async () => {
      const cache = openCache([proxy], { operationTimeout: 60 })
      for (let i = 0; i < 15; i++) {
        const changed = ++source
        await cache.getOrSet('k', () => sleep(10 + random(60), source), { force: true })
        const read = await reader.get('k')
        if (!(Number(read) >= changed)) behind.push({ changed, read })
      }
    }
    await Promise.all(Array.from({ length: 6 }, refreshAgainAndAgain))
    expect([behind, await reader.get('k')]).toEqual([[], source])
    expect([...(await reader.getMany(bystanders)).values()].filter((value) => value !== undefined)).toHaveLength(20)
  },
  120_000,
)
