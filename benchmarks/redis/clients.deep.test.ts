import { Socket } from 'node:net'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { requireRedis, startRedisServer } from '../../tests/kit/servers/redis-server.js'
import { type Adapter, CLIENTS, type Client, type ClientName } from './clients.js'
import { SUITES } from './suites.js'
import { createUser } from './values.js'
import { COLD_PATTERN, Workload } from './workload.js'

/** The arguments of one `getOrSet` call. */
interface Miss {
  readonly key: string
  readonly newTag: string
  readonly sharedTag: string
}

const NO_TIME_LIMIT = 600_000
const WITH_TAGS: ClientName[] = SUITES.server.comparisons['tagged-cold']
  .filter(({ operation }) => operation === 'tagged-cold')
  .map(({ client }) => client)

async function connect(name: ClientName, port: number): Promise<Adapter> {
  const client = await CLIENTS[name]({ ports: [port], isCluster: false, prefix: 'app-0' })
  onTestFinished(async () => void (await client.close()))
  return client
}

/** Runs a slice of tagged misses, and returns the keys and tags that it used. */
async function runTaggedMisses(client: Client, inFlight: number): Promise<Miss[]> {
  const misses: Miss[] = []
  const getOrSet: Client['getOrSet'] = (key, load, tags) => {
    const [newTag, sharedTag] = tags!
    misses.push({ key, newTag, sharedTag })
    return client.getOrSet(key, load, tags)
  }
  await new Workload({ ...client, getOrSet }, 'tagged-cold', 200, 'rows').run(inFlight, NO_TIME_LIMIT, 64)
  return misses
}

async function absentAmong(client: Client, misses: readonly Miss[]): Promise<Miss[]> {
  const values = await Promise.all(misses.map(({ key }) => client.get(key)))
  return misses.filter((_, index) => values[index] === undefined)
}

describe.runIf(requireRedis())('on a Redis server', () => {
  describe.each(WITH_TAGS)('the tagged misses of %s', (name) => {
    it.each([
      ['newTag', 1, 1],
      ['newTag', 64, 1],
      ['sharedTag', 1, 8],
      ['sharedTag', 64, 8],
    ] as const)('lose only the entries with the invalidated %s, with %i in flight', async (kind, inFlight, count) => {
      const { port } = await startRedisServer()
      const client = await connect(name, port)
      const misses = await runTaggedMisses(client, inFlight)
      expect(await absentAmong(client, misses)).toEqual([])

      const tag = misses[10][kind]
      // A second client shows that the tags reached the server.
      await (await connect(name, port)).deleteByTag!(tag)
      const absent = await absentAmong(client, misses)
      expect(absent).toEqual(misses.filter((miss) => miss[kind] === tag))
      expect(absent).toHaveLength(count)
    })

    it("don't accumulate keys that the cleanup between slices would miss", async () => {
      const { port } = await startRedisServer()
      const client = await connect(name, port)
      const admin = new Redis(port, '127.0.0.1')
      onTestFinished(() => admin.disconnect())
      const keysLeftBySlice = async (): Promise<number> => {
        await runTaggedMisses(client, 64)
        await admin.del(await admin.keys(COLD_PATTERN))
        return admin.dbsize()
      }
      const afterFirst = await keysLeftBySlice()
      expect(await keysLeftBySlice()).toBe(afterFirst)
    })
  })

  it.each<ClientName>(['ioredis', 'bentocache', 'async-cache-dedupe'])(
    '%s combines concurrent commands into one socket write only after a slice with concurrent calls',
    async (name) => {
      const { port } = await startRedisServer()
      const client = await connect(name, port)
      const workload = new Workload(client, 'set', 200, 'rows')
      const value = createUser(0, 200, 'rows')
      const write = vi.spyOn(Socket.prototype, 'write')
      onTestFinished(() => write.mockRestore())

      const writes: number[] = []
      for (const inFlight of [1, 64, 1, 64]) {
        await workload.run(inFlight, NO_TIME_LIMIT, inFlight)
        write.mockClear()
        // A single call takes one write with either setting, so only a burst shows which is active.
        await Promise.all(Array.from({ length: 20 }, (_, index) => client.set(`burst:${index}`, value)))
        writes.push(write.mock.contexts.filter((socket) => (socket as Socket).remotePort === port).length)
      }
      expect(writes).toEqual([20, 1, 20, 1])
    },
  )
})
