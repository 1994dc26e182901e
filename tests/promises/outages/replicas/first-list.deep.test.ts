/** Which servers a cache without a stored list is taken to have used. A wrong guess hides entries, or discards them. */
import { describe, expect, it } from 'vitest'
import { allowUnconfirmed } from '#kit/clients/unconfirmed.js'
import { delayCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { entriesOn, manyEntries } from '#kit/simulated/standalone.js'
import { inVirtualTime, type SimulatedNode, type Testbed } from '#kit/simulated/virtual-time.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

const LIST_KEY = 'mtaio#//{notes}servers'
const SHARDED = { replicationFactor: 1, defaultTtl: '1d' } as const
const SESSIONS = manyEntries(30)
const FAILURES: [string, (node: SimulatedNode) => void][] = [
  ['refuses connections', (node) => node.goDown()],
  ['hangs', (node) => node.process.stop()],
]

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

describe.each([1, 2])(
  'a list of two servers with a replicationFactor of %i, whose first is down',
  (replicationFactor) => {
    const open = (testbed: Testbed) => testbed.client('new', { replicationFactor })

    /** Handles a request in each of `seconds`, and returns how many of them stored their session. */
    async function serve(testbed: Testbed, seconds: number, running?: ReturnType<typeof open>): Promise<number> {
      let logins = 0
      for (const end = testbed.time.now + seconds * 1000; testbed.time.now < end; await testbed.sleep(1000)) {
        const client = running ?? open(testbed)
        const login = sessionsOf(client)
          .set('visitor', 'value')
          .then(() => logins++)
        const others = [
          client.cache.set('row', 'value'),
          client.cache.deleteByTag('rows'),
          sessionsOf(client).delete('other'),
        ]
        await Promise.allSettled([login.catch(allowUnconfirmed), ...others])
        if (running !== undefined) continue
        await client.cache.close()
        client.process.die()
      }
      return logins
    }

    describe.each(['keep running', 'live for one request'])('with processes that %s', (life) => {
      it.each([
        [5, 0],
        [28, 200],
      ])('keeps the sessions of that server if it restarts within %i s, after %i idle seconds', (outage, idle) =>
        inVirtualTime({ servers: 2 }, async (testbed) => {
          const only = testbed.node('n1:1')
          const old = testbed.client('old', SHARDED, { nodes: [only.id] })
          await sessionsOf(old).setMany(SESSIONS)
          await old.cache.close()
          await testbed.sleep(idle * 1000)
          only.takeSnapshot()
          only.goDown()

          const running = life === 'keep running' ? open(testbed) : undefined
          expect(await serve(testbed, outage, running)).toBe(0)
          only.restartFromSnapshot()
          only.comeBack()
          expect(await serve(testbed, 10, running)).toBeGreaterThan(5)
          const client = running ?? open(testbed)
          expect(await sessionsOf(client).getMany(SESSIONS.keys())).toEqual(SESSIONS)
          await repair(client.set)
          expect([client.set.all.length, await sessionsOf(client).getMany(SESSIONS.keys())]).toEqual([2, SESSIONS])
        }),
      )

      it.each(FAILURES)('starts an empty cache once the wait is over, if that server %s', (_, fail) =>
        inVirtualTime({ servers: 2 }, async (testbed) => {
          fail(testbed.node('n1:1'))
          const running = life === 'keep running' ? open(testbed) : undefined
          expect(await serve(testbed, 29, running)).toBe(0)
          await serve(testbed, 5, running)
          expect(await serve(testbed, 3, running)).toBeGreaterThan(0)
        }),
      )
    })

    it.each(FAILURES)('lets getOrSet load, repair() reject, and start() wait, if that server %s', (_, fail) =>
      inVirtualTime({ servers: 2 }, async (testbed) => {
        fail(testbed.node('n1:1'))
        const { cache, set } = open(testbed)
        expect(await cache.getOrSet('row', () => 'loaded')).toBe('loaded')
        await expect(repair(set)).rejects.toThrow(/could not finish.* n1:1, which may hold its entries/)
        await cache.start()
        await cache.set('row', 'stored')
        expect(await cache.get('row')).toBe('stored')
      }),
    )

    it('keeps the sessions of that server if the next process comes an hour later, and finds it slow', () =>
      inVirtualTime({ servers: 2 }, async (testbed) => {
        const only = testbed.node('n1:1')
        const old = testbed.client('old', SHARDED, { nodes: [only.id] })
        await sessionsOf(old).setMany(SESSIONS)
        await old.cache.close()
        only.goDown()
        await serve(testbed, 1)
        only.comeBack()
        await testbed.sleep(3_600_000)
        delayCommands(only, /^(TIME|MGET)/, 150)
        const client = open(testbed)
        await client.cache.start()
        expect([client.set.all.length, await sessionsOf(client).getMany(SESSIONS.keys())]).toEqual([1, SESSIONS])
      }))
  },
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

it("a new cache's replica isn't taken for the only server if a removal has just reached it before the list", () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    // Like a queued removal, this leaves a marker without a run ID, and no sign that the server is used alone.
    const early = testbed.client('early', {}, { nodes: ['n1:1'] })
    await early.cache.deleteByTag('tag')
    await early.cache.close()
    expect(testbed.node('n1:1').execute(['DEL', 'mtaio#//nodes'])).toBe(1)

    const { cache } = testbed.client('next')
    await cache.setMany(manyEntries(30))
    await testbed.sleep(100)
    expect(testbed.nodes.map((node) => entriesOn(node).length)).toEqual([30, 30])
  }))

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
