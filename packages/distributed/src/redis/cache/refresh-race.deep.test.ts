/** Forced loads of several clients that race for one key over a slow line. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { seededRandom } from '../../../../policies/src/testing/seeded-random.js'
import { FaultProxy } from '../../../test-support/fault-proxy.js'
import { openCache } from '../../../test-support/open-cache.js'
import { closeAfterTest, requireRedis, startRedisServer } from '../../../test-support/redis-server.js'

it.runIf(requireRedis())(
  'a read after a refresh is no older than the source was at its call',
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
    /** The refreshes whose loads have ended and that have not returned yet, with their values. */
    const storing = new Map<Promise<unknown>, number>()
    /** A refresh gives way to a later one whose value is on its way to the server, and that one may give way in turn. */
    const readAfterLaterRefreshes = async (changed: number) => {
      for (;;) {
        const later = [...storing].filter(([, value]) => value >= changed).map(([refresh]) => refresh)
        const read = await reader.get('k')
        if (Number(read) >= changed || later.length === 0) return read
        await Promise.race(later)
      }
    }
    await reader.set('k', source)
    const refreshAgainAndAgain = async () => {
      const cache = openCache([proxy], { operationTimeout: 60 })
      for (let i = 0; i < 15; i++) {
        const changed = ++source
        const load = async () => {
          const value = await sleep(10 + random(60), source)
          storing.set(refresh, value)
          return value
        }
        const refresh: Promise<unknown> = cache.getOrSet('k', load, { force: true })
        await refresh
        storing.delete(refresh)
        const read = await readAfterLaterRefreshes(changed)
        if (!(Number(read) >= changed)) behind.push({ changed, read })
      }
    }
    await Promise.all(Array.from({ length: 6 }, refreshAgainAndAgain))
    expect([behind, await reader.get('k')]).toEqual([[], source])
  },
  120_000,
)
