/** Which servers a cache without a stored list is taken to have used. A wrong guess hides entries, or discards them. */
import { expect, it } from 'vitest'
import { recordEvents } from '#kit/simulated/events.js'
import { entriesOn, manyEntries } from '#kit/simulated/standalone.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'
import { repair } from '../../../../packages/distributed/src/redis/replicas/repair/repair.js'

const LIST_KEY = 'mtaio#//{notes}servers'
const SHARDED = { replicationFactor: 1, defaultTtl: '1d' } as const
const SESSIONS = manyEntries(30)

const sessionsOf = ({ cache }: ReturnType<Testbed['client']>) => cache.namespace('sessions', { originals: true })

it.each([
  [10, 1],
  [200, 1],
  [200, 2],
])(
  'one server that was idle for %i s keeps its sessions when it gets a second (replicationFactor %i)',
  (idle, replicationFactor) =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const old = testbed.client('old', SHARDED, { nodes: ['n1:1'] })
      await sessionsOf(old).setMany(SESSIONS)
      await old.cache.close()
      await testbed.sleep(idle * 1000)

      const client = testbed.client('new', { replicationFactor })
      expect(await sessionsOf(client).getMany(SESSIONS.keys())).toEqual(SESSIONS)
      await repair(client.set)
      expect([client.set.all.length, await sessionsOf(client).getMany(SESSIONS.keys())]).toEqual([2, SESSIONS])
    }),
)

it.each(['is up', 'is down at first', 'has only the backup of its marker'])(
  "a shard isn't taken for the only server if the other %s",
  (state) =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const old = testbed.client('old', SHARDED)
      await sessionsOf(old).setMany(SESSIONS)
      await old.cache.close()
      for (const node of testbed.nodes) expect(node.execute(['DEL', LIST_KEY])).toBe(1)
      await testbed.sleep(200_000)

      const other = testbed.node('n2:1')
      if (state === 'is down at first') other.goDown()
      if (state === 'has only the backup of its marker') expect(other.execute(['DEL', 'mtaio#//space'])).toBe(1)
      const client = testbed.client('new', SHARDED)
      await client.cache.start()
      expect(client.set.all).toHaveLength(2)
      testbed.endFailures()
      await testbed.sleep(10_000)
      // A write restores the marker from its backup.
      await client.cache.setMany(manyEntries(10))
      expect(await sessionsOf(client).getMany(SESSIONS.keys())).toEqual(SESSIONS)
    }),
)

it("a new cache's shard isn't taken for the only server if a write reaches it before the list", () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    const early = testbed.client('early', SHARDED)
    await early.cache.set('entry 0', 'value')
    await testbed.sleep(100)
    early.process.die()
    for (const node of testbed.nodes) expect(node.execute(['DEL', LIST_KEY])).toBe(1)

    const { cache } = testbed.client('next', SHARDED)
    const { codes } = recordEvents(cache)
    await cache.setMany(manyEntries(30))
    expect([testbed.nodes.map((node) => entriesOn(node).length > 0), codes]).toEqual([[true, true], []])
  }))
