/** A server that restarts from a snapshot holds stale values, which no client may use if another replica exists. */

import type { Cache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, type Scenario, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { onStandalone } from '#kit/simulated/standalone.js'
import { inVirtualTime, type SimulatedNode, type Testbed } from '#kit/simulated/virtual-time.js'

const ROOT_MARKER_CHECK = /^EVALSHA .*unusedspace/

/** Restarts the key's first replica with the value 10, after the key has reached 100. */
async function restartWithStaleValue({ cache, serverSetOf }: Scenario): Promise<SimulatedNode> {
  const [first] = serverSetOf('key')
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
      const { testbed, cache, newClient, serverSetOf } = scenario
      const failure = rejectCommands(await restartWithStaleValue(scenario), step, message)
      for (let i = 0; i < 3; i++) expect(await testbed.sleep(30).then(() => cache.get('key'))).toBe(100)
      failure.stop()
      for (let i = 0; i < 5; i++) await cache.get('missing').then(() => testbed.sleep(600))
      expect(failure.count).toBeGreaterThan(0)
      serverSetOf('key')[1].goDown()
      expect(await newClient().get('key')).toBe(100)
    }),
  )

  it("its stale value isn't returned even if the other replica is down", () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      await restartWithStaleValue(scenario)
      scenario.serverSetOf('key')[1].goDown()
      expect(await valuesReadBy(scenario)).toEqual(new Set([undefined]))
    }))

  it('a second restart during the check is detected too', () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      const { testbed, cache, serverSetOf } = scenario
      const restarted = await restartWithStaleValue(scenario)
      serverSetOf('key')[1].goDown()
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
    expect([checks, scans]).toEqual([['INFO'], []])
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

it.each(['READONLY', 'NOPERM', 'MISCONF'])("a restarted replica that rejects the check with %s isn't read", (code) =>
  inScenario(TWO_REPLICAS, async ({ cache, newClient, serverSetOf }) => {
    const [first] = serverSetOf('key')
    await cache.set('key', 'deleted')
    first.takeSnapshot()
    await cache.delete('key')
    await cache.close()
    serverSetOf('key')[1].goDown()
    first.restartFromSnapshot()
    rejectCommands(first, /^EVAL/, `${code} no writes`)
    await expect(newClient().get('key')).rejects.toBeInstanceOf(CacheConnectionError)
  }),
)

describe('a root marker without a run ID', () => {
  /** Stores a session on each of the servers, through clients that don't know of any other. */
  async function storeAlone(testbed: Testbed, ids: readonly string[]): Promise<void> {
    for (const id of ids) await testbed.client(`only ${id}`, {}, { nodes: [id] }).cache.set('key', 'kept', '1h')
    await testbed.sleep(5000)
  }

  it('is trusted if no server has restarted since', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      await storeAlone(testbed, ['n1:1', 'n2:1'])
      expect(await testbed.client('new').cache.get('key')).toBe('kept')
    }))

  it('is trusted after a restart if the cache has just gained its second server', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      await storeAlone(testbed, ['n1:1'])
      testbed.node('n1:1').restartWithAllData()
      await testbed.sleep(5000)
      // The new server gets a marker before the old one has been checked.
      delayCommands(testbed.node('n1:1'), /^INFO/, 300, { times: 1 })
      const { cache } = testbed.client('new')
      await cache.set('other', 'value')
      expect(await cache.get('key')).toBe('kept')
    }))

  it.each([false, true])("isn't trusted after a restart beside another replica (which is down: %s)", (isDown) =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      await storeAlone(testbed, ['n1:1', 'n2:1'])
      const [restarted, other] = testbed.nodes
      other.execute(['DEL', 'mtaio:key'])
      restarted.restartWithAllData()
      if (isDown) other.goDown()
      const read = testbed.client('new').cache.get('key')
      await (isDown ? expect(read).rejects.toBeInstanceOf(CacheConnectionError) : expect(read).resolves.toBeUndefined())
    }),
  )

  it("isn't trusted after a restart if it was evicted, and only its backup is left", () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      await storeAlone(testbed, ['n1:1', 'n2:1'])
      const [restarted, other] = testbed.nodes
      other.execute(['DEL', 'mtaio:key'])
      expect(restarted.execute(['DEL', 'mtaio#//space'])).toBe(1)
      restarted.restartWithAllData()
      const { cache } = testbed.client('new')
      // A write restores the marker from its backup.
      await cache.set('other', 'value')
      expect(await cache.get('key')).toBeUndefined()
    }))
})

describe('if INFO has no run ID', () => {
  it.each([1, 2])('on %i of two replicas, a new client refuses every call until that is fixed', (count) =>
    inScenario(TWO_REPLICAS, async ({ testbed, newClient }) => {
      const faults = testbed.nodes.slice(0, count).map((node) => interceptCommands(node, /^INFO/, () => 'role:master'))
      const cache = newClient()
      for (const call of [() => cache.get('key'), () => cache.set('key', 1), () => cache.start()])
        await expect(call()).rejects.toMatchObject({ name: 'CacheConfigError', code: 'NEEDS_INFO' })
      for (const fault of faults) fault.stop()
      expect(await cache.get('key')).toBeUndefined()
    }),
  )

  it('on a replaced replica, a running client reports it, and reads the other one', () =>
    onStandalone({ servers: 2 }, async ({ cache, events, first }) => {
      first.takeSnapshot()
      await cache.set('key', 'new')
      first.restartFromSnapshot()
      rejectCommands(first, /^INFO/, 'NOPERM no permission')
      for (let i = 0; i < 3; i++) expect(await cache.get('key')).toBe('new')
      expect([await countBystanders(cache), events.codes]).toEqual([ALL_BYSTANDERS, ['NEEDS_INFO']])
    }))
})

it("the only server isn't checked, and serves the entries that it restores", () =>
  inScenario(ONE_SERVER, async (scenario) => {
    const checks = recordCommands(scenario.node, /^INFO/)
    await restartWithStaleValue(scenario)
    expect(await valuesReadBy(scenario)).toEqual(new Set([10]))
    expect(checks).toEqual([])
  }))
