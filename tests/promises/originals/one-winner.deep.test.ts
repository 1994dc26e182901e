/**
 * Two clients race for the same keys right after one incident on the keys' first replica. They notice the incident at
 * different times, but only one may win.
 *
 * Random histories don't cover this. Those that restart a replica never call `take`, and their few calls hardly ever
 * race during the round trips in which only one client has checked its new connection.
 */
import { type Cache, withLock } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { isAtomicPlan } from '#kit/simulated/atomic-plan.js'
import { delayCommands, loseReplies } from '#kit/simulated/commands.js'
import { type Layout, MAJORITY, onStandalone, type Standalone } from '#kit/simulated/standalone.js'
import type { Testbed } from '#kit/simulated/virtual-time.js'
import type { Command } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { Mishap } from '../../../simulation/src/deployments/node.js'

/** Resolves to whether this caller won. The key holds a token. */
type Claim = (cache: Cache, key: string, testbed: Testbed) => Promise<boolean>
type Incident = (setup: Standalone) => unknown

const tokensOf = (cache: Cache) => cache.namespace('tokens', { originals: true })

const CLAIMS = {
  take: async (cache, key) => (await tokensOf(cache).take(key)) !== undefined,
  add: (cache, key) => tokensOf(cache).add(`${key} job`, 'claimed'),
  'a commit': (cache, key) =>
    tokensOf(cache).transaction(
      async (txn) => {
        const isThere = await txn.has(key)
        if (isThere) await txn.delete(key)
        return isThere
      },
      { retries: 3 },
    ),
  withLock: (cache, key, testbed) =>
    withLock(cache, key, () => testbed.sleep(3000).then(() => true), { timeout: 0 }).catch((error) =>
      error.code === 'LOCKED' ? false : Promise.reject(error),
    ),
} satisfies Record<string, Claim>

/** After these incidents, both clients consider the replica up. */
const INCIDENTS: Record<string, Incident> = {
  'restarts empty': ({ first }) => first.restartEmpty(),
  'restarts from a snapshot': ({ first }) => first.restartFromSnapshot(),
  'drops its connections': ({ first }) => {
    first.goDown()
    first.comeBack()
  },
  stalls: async ({ first, cache, testbed }) => {
    first.process.stop()
    await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(1500)])
    first.process.resume()
  },
  'runs out of memory': async ({ first, cache }) => {
    first.refusal = 'OOM'
    await cache.set('unrelated', 'value')
    first.refusal = undefined
  },
}

/** After these, one client considers the replica down until its next ping. */
const OUTAGES: Record<string, Incident> = {
  'restarts slowly': async ({ first, cache, testbed }) => {
    first.goDown()
    await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(3000)])
    first.restartEmpty()
    first.comeBack()
  },
  'is cut off from one client': async ({ first, cache, testbed }) => {
    testbed.network.cut('main', first.id, 'both')
    await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(3000)])
    testbed.network.heal()
  },
}

/** These last throughout the races. */
const PARTITIONS: Record<string, Incident> = {
  'one client is cut off from the first replica': async ({ first, cache, testbed }) => {
    testbed.network.cut('main', first.id, 'both')
    await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(3000)])
  },
  'each client is cut off from another replica': async ({ first, second, cache, testbed }) => {
    testbed.network.cut('main', first.id, 'both')
    testbed.network.cut('other', second.id, 'both')
    await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(3000)])
  },
}

/** When each race starts, in ms after the incident. */
const STARTS = [0, 0, 0, 1, 2, 3, 4, 6, 8, 12, 20, 50, 100, 400]
const KEYS = STARTS.map((_, i) => `{key}token ${i}`)

/** Returns the outcomes of both clients' claims, for each key. */
async function raceAfter(incident: Incident, claim: Claim, setup: Standalone): Promise<unknown[][]> {
  const { testbed, cache, first, open } = setup
  const other = open()
  const clients = [cache, other]
  first.takeSnapshot()
  await tokensOf(other).setMany(KEYS.map((key) => [key, 'token']))
  await testbed.sleep(100)
  await incident(setup)
  // One client reconnects now, while the other's restart check will overlap the races.
  await other.set('{key}traffic', 'value')
  await testbed.sleep(50)
  delayCommands(first, /^INFO/, 30)
  return Promise.all(
    KEYS.map(async (key, i) => {
      await testbed.sleep(STARTS[i]!)
      const outcomes = await Promise.all(clients.map((each) => claim(each, key, testbed).catch(({ code }) => code)))
      return outcomes.sort()
    }),
  )
}

function expectOneWinner(layout: Layout, incident: Incident, claim: Claim): Promise<void> {
  return onStandalone(layout, async (setup) => {
    expect(await raceAfter(incident, claim, setup)).toEqual(KEYS.map(() => [false, true]))
  })
}

const LAYOUTS: [string, Layout][] = [
  ['two replicas', { servers: 2 }],
  ['three replicas', { servers: 3, replicationFactor: 3 }],
  ['majority quorums', MAJORITY],
]

describe.each(LAYOUTS)('with %s', (_, layout) => {
  describe.each(Object.entries(INCIDENTS))('after the first replica %s', (_, incident) => {
    it.each(Object.entries(CLAIMS))('%s has one winner', (_, claim) => expectOneWinner(layout, incident, claim))
  })

  describe.each(Object.entries(OUTAGES))('after the first replica %s', (_, outage) => {
    it.each(Object.entries(CLAIMS))('%s has one winner', (_, claim) => expectOneWinner(layout, outage, claim))
  })

  describe.each(Object.entries(PARTITIONS))('while %s', (_, partition) => {
    it.each(Object.entries(CLAIMS))('%s never has two winners', (name, claim) =>
      onStandalone(layout, async (setup) => {
        const races = await raceAfter(partition, claim, setup)
        const winners = races.map((outcomes) => outcomes.filter((won) => won === true).length)
        expect(Math.max(...winners)).toBeLessThan(2)
        if (name === 'add' || name === 'take') expect(winners).toEqual(KEYS.map(() => 1))
      }),
    )
  })

  it('a commit never has two winners if connections drop during the writes', () =>
    onStandalone(layout, async (setup) => {
      let writes = 0
      const dropEveryThird: Incident = ({ first }) =>
        loseReplies(
          first,
          (command) => KEYS.some((key) => isAtomicPlan(command, `mtaio/tokens:${key}`)) && writes++ % 3 === 0,
          { by: 'hang-up' },
        )
      const races = await raceAfter(dropEveryThird, CLAIMS['a commit'], setup)
      expect(writes).toBeGreaterThan(KEYS.length)
      expect(Math.max(...races.map((outcomes) => outcomes.filter((won) => won === true).length))).toBe(1)
    }))

  /** Both clients read the key, `cache` wins on the first replica, and its copies arrive after the other's writes. */
  async function takeAheadOfCopies({ testbed, cache, first, open }: Standalone, losesReply: boolean) {
    const key = KEYS[0]!
    const isAtomic = (command: Command) => isAtomicPlan(command, `mtaio/tokens:${key}`)
    const other = open()
    await tokensOf(other).set(key, 'token')
    await testbed.sleep(100)
    for (const node of testbed.nodes) delayCommands(node, (command) => isAtomic(command) === false, 40, { times: 1 })
    const mishaps: Mishap[] = [{ delay: 20 }, losesReply ? { delay: 20, lostReply: 'hang-up' } : { delay: 20 }]
    first.mishapOf = (command) => (isAtomic(command) ? mishaps.shift() : undefined)
    return Promise.all([
      CLAIMS.take(cache, key),
      testbed.sleep(10).then(() => CLAIMS.take(other, key).catch(() => false)),
    ])
  }

  it("take keeps its winner if the loser's connection drops", () =>
    onStandalone(layout, async (setup) => expect(await takeAheadOfCopies(setup, true)).toEqual([true, false])))

  it("take keeps its winner if the loser's writes overtake its copies", () =>
    onStandalone(layout, async (setup) => expect(await takeAheadOfCopies(setup, false)).toEqual([true, false])))
})

it('add has one winner if the first replica drops its connections between the reads and the writes', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const other = open()
    await other.start()
    // A miss waits for both replicas, so the slow one leaves time to reconnect before the writes.
    delayCommands(second, /^GETRANGE.*token/, 40, { times: 2 * KEYS.length })
    const races = KEYS.map((key) => Promise.all([cache, other].map((each) => each.add(key, 'claimed'))))
    await testbed.sleep(5)
    first.goDown()
    first.comeBack()
    await other.set('{key}traffic', 'value')
    await testbed.sleep(10)
    delayCommands(first, /^INFO/, 40)
    await cache.set('{key}traffic', 'value')
    for (const race of races) expect((await race).sort()).toEqual([false, true])
  }))

it('add has a winner when its key is reused after an outage', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, open, keepBusy }) => {
    const other = open()
    testbed.network.cut('main', first.id, 'both')
    await Promise.all([cache.get('key'), testbed.sleep(3000)])
    expect(await cache.with({ consistency: 'one' }).add('{key}job', 'first run', '2s')).toBe(true)
    testbed.network.heal()
    await keepBusy(cache, 5000)
    const outcomes = await Promise.all([cache, other].map((each) => each.add('{key}job', 'second run')))
    expect(outcomes.sort()).toEqual([false, true])
  }))

describe('while the first of two replicas is down', () => {
  const UNCONFIRMED = { code: 'UNCONFIRMED', message: expect.stringContaining("consistency: 'one'") }

  it('add and take reject, and change nothing', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, open }) => {
      first.goDown()
      await expect(cache.add('{key}job', 'claimed')).rejects.toMatchObject(UNCONFIRMED)
      await expect(cache.take('key')).rejects.toMatchObject(UNCONFIRMED)
      first.comeBack()
      await testbed.sleep(3000)
      expect([...(await open().getMany(['{key}job', 'key'])).values()]).toEqual([undefined, 'old'])
    }))

  it("add and take fail over with consistency: 'one'", () =>
    onStandalone({ servers: 2 }, async ({ cache, first }) => {
      first.goDown()
      const view = cache.with({ consistency: 'one' })
      expect([await view.add('{key}job', 'claimed'), await view.take('key')]).toEqual([true, 'old'])
    }))

  it('expire and shared loads still work', () =>
    onStandalone({ servers: 2 }, async ({ cache, first }) => {
      first.goDown()
      expect(await cache.expire('key')).toBe(true)
      await cache.getOrSet('key', () => 'new', { singleFlight: 'cluster' })
      expect(await cache.get('key')).toBe('new')
    }))
})

it("add doesn't use a fallback server", () =>
  onStandalone({ servers: 3, replicationFactor: 1 }, async ({ cache, first }) => {
    first.goDown()
    await expect(cache.add('{key}job', 'claimed')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
  }))

it.each(Object.entries(CLAIMS).filter(([name]) => name !== 'take' && name !== 'a commit'))(
  "%s has no second winner if the first replica restarts empty, and the other can't be asked",
  (_, claim) =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
      const other = open()
      await other.get('key')
      const winning = claim(cache, KEYS[0]!, testbed)
      await testbed.sleep(100)
      testbed.network.cut('other', second.id, 'both')
      first.restartEmpty()
      expect(await claim(other, KEYS[0]!, testbed).catch(() => 'rejected')).toBe('rejected')
      await winning.catch(() => undefined)
    }),
)

describe('with three replicas', () => {
  const THREE = { servers: 3, replicationFactor: 3 }

  it('add and take work while the first is down, except on numbers, which increments may be changing', () =>
    onStandalone(THREE, async ({ cache, first }) => {
      const numbers = cache as unknown as Cache<number>
      await numbers.increment('{key}count')
      first.goDown()
      expect([await cache.add('{key}job', 'claimed'), await cache.take('key')]).toEqual([true, 'old'])
      await expect(numbers.take('{key}count')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
      await expect(numbers.add('{key}new count', 0)).rejects.toMatchObject({ code: 'UNCONFIRMED' })
    }))

  it("take doesn't also win beside a commit that can't reach the first", () =>
    onStandalone(THREE, async ({ testbed, cache, first, open }) => {
      const other = open()
      await tokensOf(other).setMany(KEYS.map((key) => [key, 'token']))
      testbed.network.cut('main', first.id, 'both')
      await Promise.all([cache.set('unrelated', 'value'), testbed.sleep(3000)])
      for (const [delay, key] of KEYS.entries()) {
        const taking = testbed.sleep(delay / 2).then(() => CLAIMS.take(other, key))
        expect((await Promise.all([CLAIMS['a commit'](cache, key), taking])).sort()).toEqual([false, true])
      }
    }))

  it("adds of keys that share a hash tag don't wait for each other", () =>
    onStandalone(THREE, async ({ testbed, cache }) => {
      testbed.network.useLink({ operationTimeout: 2000, roundTrip: 20 })
      const adds = Array.from({ length: 100 }, (_, i) => cache.add(`{key}job ${i}`, 'claimed'))
      expect(await Promise.all(adds)).not.toContain(false)
    }))
})

describe.each([2, 3])('outside originals, with %i replicas', (servers) => {
  it.each([
    ['revoked', (cache: Cache) => cache.delete('key'), undefined],
    ['replaced', (cache: Cache) => cache.set('key', 'new'), 'new'],
  ])("take doesn't return a token that was %s by a client that can't reach the first replica", (_, change, expected) =>
    onStandalone({ servers, replicationFactor: servers }, async ({ testbed, cache, first, open }) => {
      const other = open()
      await other.start()
      await testbed.sleep(2000)
      // This read polls the notes, so the next poll is a second away.
      await other.get('key')
      testbed.network.cut('main', first.id, 'both')
      await change(cache)
      expect(await other.take('key')).toBe(expected)
    }),
  )
})
