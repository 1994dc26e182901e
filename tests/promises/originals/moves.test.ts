/** Data that moves to Redis Cluster and back keeps its entries, and regains none that were removed. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { keysOn } from '#kit/clients/server-keys.js'
import { startSwitchable } from '#kit/servers/moved-data.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { expectEra, PATIENT, removeFromEra, storeEra } from './moved-data.js'

describe.runIf(requireRedis())('a server that restarts with and without cluster-enabled', () => {
  it('keeps sessions and counters, and revives nothing', async () => {
    const server = await startSwitchable()
    {
      await using cache = openCache([server], PATIENT)
      await storeEra(cache, 'single')
      await removeFromEra(cache, 'single')
    }
    await server.toCluster()
    {
      await using cache = openCache([server], PATIENT)
      await expectEra(cache, 'single', 4)
      await removeFromEra(cache, 'single', 4)
      await storeEra(cache, 'cluster')
      await removeFromEra(cache, 'cluster')
      expect(await keysOn(server, 'mtaio#//[st][pa]*')).toEqual([])
    }
    await server.toSingle()
    const cache = openCache([server], PATIENT)
    await expectEra(cache, 'single', 8)
    await expectEra(cache, 'cluster', 4)
    expect(await keysOn(server, 'mtaio#//{*')).toEqual([])
  })
})
