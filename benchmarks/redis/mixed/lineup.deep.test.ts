import { describe, expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer } from '../../../tests/kit/servers/redis-server.js'
import { CLIENTS } from '../clients.js'
import { MIXED_LINEUP, type MixedClient } from './compare.js'
import { createDatabase } from './database.js'
import { Instance } from './instance.js'

describe.runIf(requireRedis())("the mixed workload's settings", () => {
  // A library that's set up wrongly would have stale reads that aren't its fault.
  it.each(Object.keys(MIXED_LINEUP) as MixedClient[])(
    "let %s cache a row, and invalidate it for another instance when there's no race",
    async (name) => {
      const { port } = await startRedisServer()
      const database = createDatabase(2)
      const start = async () => {
        const client = await CLIENTS[name]({ ports: [port], isCluster: false, prefix: 'app' })
        onTestFinished(async () => void (await client.close()))
        return new Instance(client, database, 'rows')
      }
      const [reader, writer] = [await start(), await start()]
      // Each instance loads one row, and gets the other from Redis.
      await Promise.all([reader.readVersion(0), writer.readVersion(1)])
      const versions = () => Promise.all([reader, writer].flatMap((each) => [each.readVersion(0), each.readVersion(1)]))

      for (const id of [0, 1]) database.committed.increment(id)
      expect(await versions()).toEqual([0, 0, 0, 0])
      await writer.invalidate(0)
      await expect.poll(versions, { timeout: 10_000 }).toEqual([1, 0, 1, 0])
    },
  )
})
