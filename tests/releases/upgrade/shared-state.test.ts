/** Tests how running clients agree on a cache's format, and how they react if an old client appears later. */
import { migrate } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { delayCommands, recordCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { PubSubServer } from '#kit/simulated/pub-sub.js'
import { contentOf } from './old-data.js'
import {
  formatOn,
  GUARD,
  LAST_INVALIDATION,
  MINUTE,
  STATE,
  STATE_READS,
  stateOn,
  storeOn,
  textOn,
  timeOn,
} from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  INVALIDATIONS,
  ONE_SERVER,
  REPLICAS,
  simulate,
  TAGGED,
  TOPOLOGIES,
} from './simulated/upgrade.js'

describe('the stored state', () => {
  it.each([
    ['mixed 1', 'migrating 2', 'migrating 2'],
    ['mixed 5', 'migrating 2', 'mixed 5'],
    ['mixed 1', 'mixed 2', 'mixed 2'],
    ['migrating 2', 'mixed 2', 'mixed 2'],
    ['mixed 2', 'migrating 2', 'mixed 2'],
    ['mixed 1', 'current 2', 'current 2'],
  ])("converges from %j and %j to %j, and then isn't written again", (first, second, winner) =>
    simulate(REPLICAS, async ({ node, nodes, newClient, sleep, keepReading }) => {
      storeOn([nodes[0]], STATE, first)
      storeOn([nodes[1]], STATE, second)
      const cache = newClient()
      await keepReading(cache, 1500)
      await sleep(MINUTE)
      await keepReading(cache, 200)
      expect(nodes.map((server) => textOn(server, STATE))).toEqual([winner, winner])
      const writes = recordCommands(node, /^SET mtaio#\/\/format/)
      await keepReading(cache, 1500)
      expect(writes).toEqual([])
    }),
  )

  it.each([
    { state: 'current', topology: ONE_SERVER, reads: 0 },
    { state: 'current', topology: CLUSTER, reads: 6 },
    { state: 'mixed', topology: ONE_SERVER, reads: 6 },
  ])(
    "is read $reads times in three seconds if it's $state on $topology.name, and never while idle",
    ({ state, topology, reads }) =>
      simulate(topology, async ({ node, nodes, runningClient, sleep, keepReading }) => {
        storeOn(nodes, STATE, `${state} 1`)
        const cache = await runningClient()
        const commands = recordCommands(node, STATE_READS)
        await keepReading(cache, 3200)
        await sleep(MINUTE)
        expect(commands).toHaveLength(reads)
      }),
  )

  it.each([
    { before: 'mixed', after: 'migrating', idle: 1100, format: 2 },
    { before: 'current', after: 'mixed', idle: 46_000, format: 1 },
  ])(
    'is reread before a write if it was $before and the client was idle for $idle ms',
    ({ before, after, idle, format }) =>
      simulate(ONE_SERVER, async ({ node, nodes, runningClient, sleep }) => {
        storeOn(nodes, STATE, `${before} 1`)
        const clients = [await runningClient(), await runningClient({ operationTimeout: '100ms' })]
        for (const round of [1, 2]) {
          if (round === 2) storeOn(nodes, STATE, `${after} 2`)
          await sleep(idle)
          for (const [i, cache] of clients.entries()) await cache.set(`key ${i}`, round)
        }
        expect([formatOn(node, 'key 0'), formatOn(node, 'key 1')]).toEqual([format, format])
      }),
  )

  it.each([
    { state: 'mixed', topology: ONE_SERVER, idle: 600, delays: [0, 0] },
    { state: 'mixed', topology: ONE_SERVER, idle: 2000, delays: [250, 0] },
    { state: 'current', topology: ONE_SERVER, idle: 40_000, delays: [0, 0] },
    { state: 'current', topology: CLUSTER, idle: 600, delays: [0, 0] },
    { state: 'current', topology: CLUSTER, idle: 2000, delays: [250, 0] },
  ])(
    "delays two reads by $delays ms if it's slow to arrive after $idle ms ($state, $topology.name)",
    ({ state, topology, idle, delays }) =>
      simulate(topology, async ({ testbed, node, nodes, runningClient, sleep }) => {
        storeOn(nodes, STATE, `${state} 1`)
        const cache = await runningClient()
        await cache.set('key', 1)
        await sleep(idle)
        delayCommands(node, STATE_READS, 450)
        for (const delay of delays) {
          const start = testbed.time.now
          expect(await cache.get('key')).toBe(1)
          expect(testbed.time.now - start).toBeCloseTo(delay, -2)
        }
      }),
  )
})

describe.each(TOPOLOGIES)('when an old client starts using a current cache on $name', (topology) => {
  /** Redis Cluster clients find the old client by polling. Others notice it in their next command. */
  const noticeTime = topology.isSlotted ? 1100 : 10

  it.each(INVALIDATIONS)('a running client honors its %s', (_, invalidate) =>
    simulate(topology, async ({ old, runningClient, sleep }) => {
      const cache = await runningClient()
      await cache.set('unrelated', 1)
      await cache.namespace('n').set('{t}key', 2, TAGGED)
      await sleep(10)
      invalidate(old.namespace('n'))
      await sleep(noticeTime)
      expect([await cache.namespace('n').get('{t}key'), await cache.get('unrelated')]).toEqual([undefined, 1])
    }),
  )

  it.each(INVALIDATIONS.slice(1))("a running client's next %s reaches it", (_, invalidate) =>
    simulate(topology, async ({ old, runningClient, sleep }) => {
      const cache = await runningClient()
      old.announce()
      old.set('{t}key', 1, TAGGED)
      await sleep(10)
      await invalidate(cache)
      await sleep(10)
      expect(old.get('{t}key')).toBeUndefined()
    }),
  )

  it('its earlier entries are misses if they may have missed an invalidation, but current entries survive', () =>
    simulate(topology, async ({ old, newClient, runningClient, sleep }) => {
      const invalidator = await runningClient()
      await invalidator.set('current', 1)
      old.set('before', 2, TAGGED)
      await sleep(100)
      await invalidator.deleteByTag('tag')
      await sleep(100)
      old.set('after', 3, TAGGED)

      expect(await newClient().get('before')).toBeUndefined()
      expect(await contentOf(newClient())).toEqual({ current: 1, after: 3 })
      expect([old.get('before'), old.get('after')]).toEqual([undefined, 3])
      await migrate(newClient(), { force: true })
      expect(await contentOf(newClient())).toEqual({ current: 1, after: 3 })
    }))
})

describe('when an old client starts using a current cache', () => {
  const writes = Object.entries<(cache: CurrentClient, key: string) => Promise<unknown>>({
    set: (cache, key) => cache.set(key, 1),
    increment: (cache, key) => cache.increment(key),
  })

  it.each(writes)(
    'concurrent %s calls wait for a shared read of the state, and are resent once in format 1',
    (_, write) =>
      simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
        const cache = await runningClient()
        old.announce()
        delayCommands(node, STATE_READS, 50)
        const stateReads = recordCommands(node, STATE_READS)
        const attempts = recordCommands(node, /^EVAL.* mtaio:a\b/)
        const keys = [...'abcdefgh']
        await Promise.all(keys.map((key) => write(cache, key)))
        expect(keys.map((key) => old.get(key))).toEqual(keys.map(() => 1))
        expect(attempts).toHaveLength(2)
        expect(stateReads.length).toBeLessThanOrEqual(4)
      }),
  )

  it.each(writes)("%s doesn't write format 2 while the state can't be read, and works afterward", (_, write) =>
    simulate(ONE_SERVER, async ({ node, old, runningClient, sleep }) => {
      const cache = await runningClient()
      old.announce()
      const failure = delayCommands(node, STATE_READS, Number.POSITIVE_INFINITY)
      await expect(write(cache, 'failed')).rejects.toThrow(node.id)
      expect(old.get('failed')).toBeUndefined()
      failure.stop()
      await sleep(5000)
      await write(cache, 'key')
      expect(old.get('key')).toBe(1)
    }),
  )

  it("the client that finds its entry makes the other clients' next write use format 1, and removes the guard", () =>
    simulate(ONE_SERVER, async ({ node, old, runningClient, keepReading }) => {
      const [finder, other] = [await runningClient(), await runningClient()]
      old.set('old', 1)
      expect(await finder.get('old')).toBe(1)
      await other.set('new', 2)
      expect(old.get('new')).toBe(2)
      await keepReading(finder, 1000)
      expect(textOn(node, GUARD)).toBeUndefined()
    }))

  it('its entries are misses if the time of the last invalidation was evicted', () =>
    simulate(ONE_SERVER, async ({ old, newClient, runningClient, sleep, evict }) => {
      await runningClient()
      old.set('key', 1)
      evict(LAST_INVALIDATION)
      await sleep(100)
      expect([await newClient().get('key'), old.get('key')]).toEqual([undefined, undefined])
    }))

  it.each([0, 1])('its entries are misses if only server %i knows of a later invalidation', (index) =>
    simulate(REPLICAS, async ({ node, nodes, old, runningClient, sleep }) => {
      const cache = await runningClient()
      old.set('key', 1)
      await sleep(100)
      storeOn([nodes[index]], LAST_INVALIDATION, String(timeOn(node)))
      expect(await cache.get('key')).toBeUndefined()
    }),
  )

  it('a client honors its own last invalidation, although it stores that time only once per minute', () =>
    simulate(ONE_SERVER, async ({ node, old, runningClient, sleep }) => {
      const cache = await runningClient()
      const notes = recordCommands(node, /^SET mtaio#\/\/invalidated/)
      await cache.deleteByTag('first')
      await sleep(MINUTE + 1000)
      await cache.deleteByTag('second')
      await sleep(100)
      old.set('key', 1, TAGGED)
      await sleep(100)
      await cache.deleteByTag('tag')
      expect(await cache.get('key')).toBeUndefined()
      expect(notes).toHaveLength(2)
    }))

  it('a server that was down learns later which old entries are invalid', () =>
    simulate(REPLICAS, async ({ node, nodes, old, runningClient, sleep, keepReading }) => {
      const cache = await runningClient()
      old.set('key', 1, TAGGED)
      await sleep(100)
      await cache.deleteByTag('tag')
      await sleep(100)
      nodes[1].goDown()
      await cache.set('other', 1)
      await sleep(3000)
      old.on(node).announce()
      await cache.set('other', 2)
      nodes[1].comeBack()
      await keepReading(cache, 5000)
      expect([stateOn(nodes[1]), old.on(nodes[1]).get('key')]).toEqual(['mixed', undefined])
    }))
})

describe('a near cache on a server without client tracking', () => {
  it('is bypassed with NEAR_REFUSED once an old client appears, and works again after the migration', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient, runningClient, sleep, keepReading }) => {
      new PubSubServer(node)
      const cache = await runningClient({ nearCache: true })
      const { codes } = recordEvents(cache)
      await cache.set('key', 'stale')
      await keepReading(cache, 3000)
      await cache.get('key')
      const stateReads = recordCommands(node, STATE_READS)
      await sleep(3000)
      expect([codes, stateReads]).toEqual([[], []])

      old.announce()
      old.set('key', 'fresh')
      await sleep(3000)
      expect(codes).toEqual(['NEAR_REFUSED'])
      expect(await cache.get('key')).toBe('fresh')

      await migrate(newClient(), { force: true })
      await sleep(15_000)
      await keepReading(cache, 3000)
      await cache.get('key')
      const reads = recordCommands(node, /mtaio:key/)
      expect([await cache.get('key'), reads]).toEqual(['fresh', []])
    }))
})

it("a client keeps reading the state from the servers that are up, and doesn't wait for one that's down", () =>
  simulate(REPLICAS, async ({ testbed, node, nodes, runningClient, sleep, keepReading }) => {
    storeOn(nodes, STATE, 'mixed 1')
    const cache = await runningClient()
    const events = recordEvents(cache)
    testbed.network.isolate(nodes[1].id)
    await keepReading(cache, 10_000)
    expect(events.nodes).toEqual([`${nodes[1].id} down`])
    await sleep(2000)
    storeOn([node], STATE, 'migrating 2')
    const start = testbed.time.now
    await cache.set('key', 1)
    expect(formatOn(node, 'key')).toBe(2)
    expect(testbed.time.now - start).toBeLessThan(100)
  }))

it("a client doesn't return an invalidated entry while it's still confirming that an old client has appeared", () =>
  simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
    const cache = await runningClient()
    await cache.set('key', 1, TAGGED)
    delayCommands(node, STATE_READS, 400)
    old.deleteByTag('tag')
    expect([await cache.get('key'), await cache.get('key'), stateOn(node)]).toEqual([undefined, undefined, 'current'])
  }))
