/**
 * Simulated histories have at most three clients, so they can't reveal a cost that grows with the number of processes.
 * These tests put a whole fleet through one incident.
 */
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { Fleet } from '#kit/simulated/fleet.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { timeOf } from '../../../packages/distributed/src/redis/format/version.js'

/** With ten times as many clients, each one may send at most this many times as many commands. */
const MAX_GROWTH = 1.5
const TIMEOUT = 300_000

type Incident = (fleet: Fleet) => Promise<void>

/** Starts a fleet on three standalone servers, and checks afterward that unrelated entries have survived. */
function withFleet<R>(size: number, run: (fleet: Fleet) => Promise<R>): Promise<R> {
  return inVirtualTime({ servers: 3 }, async (testbed) => {
    const fleet = new Fleet(testbed, size)
    const { cache } = testbed.client('setup')
    await storeBystanders(cache)
    await cache.set('shared', 'v', { tags: ['shared'] })
    await fleet.each((cache, key) => cache.set(key, 'v'))
    const result = await run(fleet)
    expect(await countBystanders(testbed.client('reader').cache)).toEqual(ALL_BYSTANDERS)
    return result
  })
}

function costOf(incident: Incident, size: number): Promise<number> {
  return withFleet(size, (fleet) => fleet.commandsPerClient(() => incident(fleet)))
}

async function redeployDuringOutage(fleet: Fleet, how: 'closed' | 'killed'): Promise<void> {
  const server = fleet.testbed.node('n2:1')
  server.goDown()
  // With several keys, nearly every client has one on that server, and leaves a note.
  await fleet.each((cache, key) => cache.deleteMany([key, `${key}a`, `${key}b`, `${key}c`]))
  await fleet.redeploy(how)
  await fleet.read(2)
  server.comeBack()
  await fleet.read(4)
}

const RACING_REMOVALS: Record<string, Incident> = {
  'all clients invalidate one tag concurrently': (fleet) => fleet.each((cache) => cache.deleteByTag('shared'), 0),
  'all clients delete one key concurrently': (fleet) => fleet.each((cache) => cache.delete('shared'), 0),
}

const INCIDENTS: Record<string, Incident> = {
  'all clients miss one key': (fleet) => {
    const load = () => fleet.testbed.sleep(1000).then(() => 'v')
    return fleet.each((cache) => cache.getOrSet('hot', load, { singleFlight: 'cluster' }))
  },
  'a server restarts empty': (fleet) => {
    fleet.testbed.node('n2:1').restartEmpty()
    return fleet.read(4)
  },
  'the clients are closed and replaced during an outage': (fleet) => redeployDuringOutage(fleet, 'closed'),
  'the clients are killed and replaced during an outage': (fleet) => redeployDuringOutage(fleet, 'killed'),
}

describe('in a large fleet', { timeout: TIMEOUT }, () => {
  it.each(Object.entries(INCIDENTS))(
    '100 clients send about as many commands each as 10 when %s',
    async (_, incident) => {
      expect(await costOf(incident, 100)).toBeLessThan(MAX_GROWTH * (await costOf(incident, 10)))
    },
  )

  // A removal needs more retries as the race grows, until it reaches their limit with about 30 clients.
  it.each(Object.entries(RACING_REMOVALS))(
    '300 clients send about as many commands each as 30 when %s',
    async (_, incident) => {
      expect(await costOf(incident, 300)).toBeLessThan(MAX_GROWTH * (await costOf(incident, 30)))
    },
  )

  it.each(Object.entries(RACING_REMOVALS))("later writes aren't dated in the future after %s", (_, incident) =>
    withFleet(100, async (fleet) => {
      await incident(fleet)
      const leads = fleet.clients.map(({ set: { time } }) => timeOf(time.nextVersion()) - time.now())
      expect(Math.max(...leads)).toBeLessThanOrEqual(0)
    }),
  )

  it('the repair ends within ten seconds of an outage during which the clients were replaced', () =>
    withFleet(150, async (fleet) => {
      await redeployDuringOutage(fleet, 'closed')
      await fleet.read(6)

      // A miss asks both replicas, and each client polls the three servers for notes.
      expect(await fleet.commandsPerClient(() => fleet.read(1))).toBeLessThanOrEqual(5)
      expect(fleet.clients[0]!.set.notes.standing).toEqual([])
      fleet.testbed.node('n1:1').goDown()
      await fleet.each(async (cache, key) => expect(await cache.get(key)).toBeUndefined())
    }))
})
