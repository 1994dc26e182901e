/** A server that restarts from a snapshot holds stale values, which no client may use if another replica exists. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, type Scenario, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'

const ROOT_MARKER_CHECK = /^EVALSHA .*unusedspace/

/** Restarts the key's first replica with the value 10, after the key has reached 100. */
async function restartWithStaleValue({ cache, replicasOf }: Scenario): Promise<SimulatedNode> {
  const [first] = replicasOf('key')
  await cache.increment('key', 10)
  first.takeSnapshot()
  await cache.increment('key', 90)
  first.restartFromSnapshot()
  return first
}

/** Each client prefers its own replica, so it takes a few to read from the restarted one. */
async function valuesReadBy({ cache, other, newClient }: Scenario): Promise<Set<unknown>> {
  return new Set(await Promise.all([cache, other, newClient(), newClient()].map((client) => client.get('key'))))
}

describe('after one of two replicas restarts from an old snapshot', () => {
  it('both running and new clients read the newest value', () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      await restartWithStaleValue(scenario)
      expect(await valuesReadBy(scenario)).toEqual(new Set([100]))
    }))

  it.each<[string, (cache: Cache) => Promise<unknown>, unknown, number | undefined]>([
    ['increment', (cache) => cache.increment('key'), 101, 101],
    [
      'increment with touch',
      (cache) => Promise.all([cache.increment('key'), cache.touch('key', '2h')]),
      [101, true],
      101,
    ],
    ['add', (cache) => cache.add('key', 1), false, 100],
    ['take', (cache) => cache.take('key'), 100, undefined],
    ['touch', (cache) => cache.touch('key', '2h'), true, 100],
    ['expire', (cache) => cache.expire('key'), true, undefined],
  ])('%s uses the newest value', (_, change, result, left) =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      await restartWithStaleValue(scenario)
      expect(await change(scenario.cache)).toEqual(result)
      expect(await scenario.newClient().get('key')).toBe(left)
    }),
  )

  it.each([
    ['INFO', /^INFO/, 'BUSY running a script'],
    ['the read of the saved run ID', /^MGET .*format/, 'BUSY running a script'],
    ['the invalidation of its entries', ROOT_MARKER_CHECK, 'BUSY running a script'],
    ['the invalidation of its entries', ROOT_MARKER_CHECK, 'ERR try later'],
  ])("it isn't read while %s (%s) fails with %j, and is resynced afterward", (_, step, message) =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      const { testbed, cache, newClient, replicasOf } = scenario
      const failure = rejectCommands(await restartWithStaleValue(scenario), step, message)
      for (let i = 0; i < 3; i++) expect(await testbed.sleep(30).then(() => cache.get('key'))).toBe(100)
      failure.stop()
      for (let i = 0; i < 5; i++) await cache.get('missing').then(() => testbed.sleep(600))
      expect(failure.count).toBeGreaterThan(0)
      replicasOf('key')[1].goDown()
      expect(await newClient().get('key')).toBe(100)
    }),
  )

  it("its stale value isn't returned even if the other replica is down", () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      await restartWithStaleValue(scenario)
      scenario.replicasOf('key')[1].goDown()
      expect(await valuesReadBy(scenario)).toEqual(new Set([undefined]))
    }))

  it('a second restart during the check is detected too', () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      const { testbed, cache, replicasOf } = scenario
      const restarted = await restartWithStaleValue(scenario)
      replicasOf('key')[1].goDown()
      const restartAgain = interceptCommands(
        restarted,
        ROOT_MARKER_CHECK,
        (command, execute) => {
          const reply = execute(command)
          restarted.restartFromSnapshot()
          return reply
        },
        { times: 1 },
      )
      expect(await cache.get('key')).toBeUndefined()
      await testbed.sleep(100)
      expect([restartAgain.count, await cache.get('key')]).toEqual([1, undefined])
    }))
})

it("a replica that only drops its connections is checked once, keeps its entries, and isn't resynced", () =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache }) => {
    const [first, second] = testbed.nodes
    await cache.set('key', 'kept')
    const checks = recordCommands(first, /^INFO/)
    const scans = recordCommands(second, /^SCAN/)
    first.goDown()
    first.comeBack()
    await cache.getMany(['a', 'b', 'c'])
    await testbed.sleep(3000)
    second.goDown()
    expect(await cache.get('key')).toBe('kept')
    expect([checks, scans]).toEqual([['INFO server'], []])
  }))

it.each(['READONLY', 'NOPERM'])('a replica that rejects the check with %s can still be read', (code) =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache, newClient }) => {
    const [first, second] = testbed.nodes
    await cache.set('key', 'kept')
    rejectCommands(first, ROOT_MARKER_CHECK, `${code} no writes`)
    second.goDown()
    expect(await newClient().get('key')).toBe('kept')
  }),
)

it("the only server isn't checked, and serves the entries that it restores", () =>
  inScenario(ONE_SERVER, async (scenario) => {
    const checks = recordCommands(scenario.node, /^INFO/)
    await restartWithStaleValue(scenario)
    expect(await valuesReadBy(scenario)).toEqual(new Set([10]))
    expect(checks).toEqual([])
  }))
