/** Clients take the time from the servers, because their own clocks can be wrong or stop during a system suspend. */
import { describe, expect, it } from 'vitest'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { beginLoad, inScenario, ONE_SERVER, type Scenario } from '#kit/simulated/scenario.js'
import type { SimulatedClient, SimulatedNode } from '#kit/simulated/virtual-time.js'
import { type Reply, ReplyError, textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { EPOCH } from '../../../../simulation/src/deployments/client.js'

const HOUR = 3_600_000

function advanceServerClock(node: SimulatedNode, ms: number): void {
  const { options } = node.engine.engine
  const { now } = options
  Object.assign(options, { now: () => now() + ms })
}

/** Advances the wall clocks of the client and its server, but not the client's monotonic clock. */
function suspend({ client, node }: Scenario, ms: number): void {
  advanceServerClock(node, ms)
  client.skew += ms
}

describe('after a system suspend', () => {
  it.each<[string, Reply | undefined]>([
    ['reports its time', undefined],
    ['forbids TIME', new ReplyError('NOPERM no permission')],
    ['sends an unusable time', 'OK'],
  ])('TTLs include the time asleep if the server %s', (_, reply) =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { node, cache } = scenario
      await cache.set('key', 'value', 100)
      if (reply !== undefined) interceptCommands(node, /^TIME/, () => reply)
      suspend(scenario, 60_000)
      expect(await cache.ttl('key')).toBeCloseTo(40, 0)
      const checks = recordCommands(node, /^TIME/)
      await cache.get('key')
      expect(checks).toEqual([])
    }),
  )

  it('a time that was reported before the suspend is measured again', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { node, cache } = scenario
      await cache.set('key', 'value', 100)
      suspend(scenario, 10_000)
      const checks = interceptCommands(node, /^TIME/, (command, execute) => {
        const reply = execute(command)
        // The first TIME only tests the connection.
        if (checks.count === 2) suspend(scenario, 50_000)
        return reply
      })
      expect(await cache.ttl('key')).toBeCloseTo(40, 0)
    }))

  it("an earlier load isn't cached, because a write may have come and expired", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const load = await beginLoad(scenario.cache, 'key')
      suspend(scenario, 10_000)
      await load.finish('stale')
      expect(await scenario.cache.get('key')).toBeUndefined()
    }))

  it("an earlier forced load isn't cached, and removes the old value", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { cache } = scenario
      await cache.set('key', 'old')
      const load = await beginLoad(cache, 'key', { force: true })
      suspend(scenario, 2000)
      expect([await load.finish('loaded'), await cache.get('key')]).toEqual(['loaded', undefined])
    }))

  it('the first set converts expiresAt to the correct TTL', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { testbed, cache } = scenario
      suspend(scenario, HOUR)
      await cache.set('key', 'value', { expiresAt: new Date(EPOCH + testbed.time.now + HOUR + 100_000) })
      expect(await cache.ttl('key')).toBeCloseTo(100, 0)
    }))

  it("a caller doesn't join an earlier load, and its own result is cached", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      await beginLoad(scenario.cache, 'key')
      suspend(scenario, 10_000)
      expect(await scenario.cache.getOrSet('key', () => 'new')).toBe('new')
      expect(await scenario.cache.get('key')).toBe('new')
    }))

  it('a delete that was queued before it keeps a value that was stored during it', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { cache, newClient, disconnect, recover } = scenario
      disconnect()
      await expect(cache.delete('key')).rejects.toThrow()
      await expect(cache.get('key')).rejects.toThrow()
      suspend(scenario, 30_000)
      await newClient().set('key', 'new')
      suspend(scenario, 30_000)
      await recover()
      expect(await cache.get('key')).toBe('new')
    }))
})

describe('a new client uses its own wall clock', () => {
  it('for an expiresAt that it gets before any server has responded', () =>
    inScenario(ONE_SERVER, async ({ testbed, other, newClient }) => {
      await testbed.sleep(10_000)
      await newClient().set('key', 'value', { expiresAt: new Date(EPOCH + testbed.time.now + 100_000) })
      expect(await other.ttl('key')).toBeCloseTo(100, 0)
    }))

  it('for all TTLs if the server forbids TIME', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, other, newClient }) => {
      await other.set('earlier', 'value', 100)
      await testbed.sleep(10_000)
      rejectCommands(node, /^TIME/, 'NOPERM no permission')
      const cache = newClient()
      expect(await cache.ttl('earlier')).toBeCloseTo(90, 0)
      await cache.set('later', 'value', 100)
      expect(await other.ttl('later')).toBeCloseTo(100, 0)
    }))

  it('for only a minute if the server rejects TIME at first contact', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, other }) => {
      await other.set('key', 'value', 1000)
      const refusal = rejectCommands(node, /^TIME/, 'ERR try again')
      const client = testbed.client('new', undefined, { skew: 300_000 })
      expect(await client.cache.ttl('key')).toBeCloseTo(700, 0)
      refusal.stop()
      await testbed.sleep(61_000)
      await client.cache.get('starts the time check')
      await testbed.sleep(1000)
      expect(await client.cache.ttl('key')).toBeCloseTo(938, 0)
    }))
})

it("setting the client's clock neither expires entries nor discards loads", () =>
  inScenario(ONE_SERVER, async ({ client, cache }) => {
    await cache.set('key', 'value', 100)
    const load = await beginLoad(cache, 'loading')
    client.skew += HOUR
    await load.finish('loaded')
    expect(await cache.ttl('key')).toBeCloseTo(100, 0)
    expect(await cache.get('loading')).toBe('loaded')
  }))

it.each([
  { slowTrips: 0, commands: 2 },
  { slowTrips: 2, commands: 3 },
  { slowTrips: 9, commands: 4 },
])('a new client sends TIME $commands times if the first $slowTrips round trips are slow', ({ slowTrips, commands }) =>
  inScenario(ONE_SERVER, async ({ testbed, node, newClient }) => {
    delayCommands(node, /^TIME/, 100, { times: slowTrips })
    const checks = recordCommands(node, /^TIME/)
    await newClient().start()
    await testbed.sleep(2000)
    expect(checks).toHaveLength(commands)
  }),
)

describe.each([
  ['before TIME is sent', 6],
  ['before the reply to TIME is read', 0],
])('if the event loop blocks for six seconds %s, entries expire on time', (_, servedAfter) => {
  /** Starts the client's next time check with a call, and blocks the client during the measurement. */
  async function blockDuringCheck({ testbed, node }: Scenario, client: SimulatedClient): Promise<void> {
    const checks = interceptCommands(node, /^TIME/, (command, execute) => {
      // The first TIME only tests the connection.
      if (checks.count !== 2) return execute(command)
      client.process.stop()
      testbed.time.schedule(() => client.process.resume(), 6000)
      const [seconds, microseconds] = execute(command) as Reply[]
      return [String(Number(textOf(seconds)) + servedAfter), microseconds!]
    })
    // The call itself may time out.
    await Promise.allSettled([client.cache.get('any')])
    await testbed.sleep(7000)
    expect(checks.count).toBeGreaterThanOrEqual(2)
  }

  /** Returns what the client reads a second before another client's entry expires, and a second after. */
  async function readAroundExpiry({ testbed, newClient }: Scenario, { cache }: SimulatedClient): Promise<unknown[]> {
    // `staleIfError` keeps the expired entry on the server.
    await newClient().getOrSet('key', () => 'value', { ttl: 10, staleIfError: 60 })
    await testbed.sleep(9000)
    const before = await cache.get('key')
    await testbed.sleep(2000)
    return [before, await cache.get('key')]
  }

  it('after a periodic time check', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      await scenario.testbed.sleep(61_000)
      await blockDuringCheck(scenario, scenario.client)
      expect(await readAroundExpiry(scenario, scenario.client)).toEqual(['value', undefined])
    }))

  it("after a new client's first time check", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const client = scenario.testbed.client('new')
      await blockDuringCheck(scenario, client)
      expect(await readAroundExpiry(scenario, client)).toEqual(['value', undefined])
    }))
})

it("a client follows a 300 ms step of the server's clock, even after its link has slowed down", () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, newClient }) => {
    testbed.network.useLink({ roundTrip: 300, operationTimeout: 2000 })
    advanceServerClock(node, 300)
    await testbed.sleep(61_000)
    await cache.get('starts the time check')
    await testbed.sleep(2000)
    testbed.network.useLink({ roundTrip: 0, operationTimeout: 2000 })
    await newClient().set('key', 'value', 100)
    expect(await cache.ttl('key')).toBeCloseTo(100, 1)
  }))

it("a client doesn't fall back to its own clock if a measurement fails temporarily", () =>
  inScenario(ONE_SERVER, async ({ node, client, cache }) => {
    await cache.set('key', 'value', 100)
    const load = await beginLoad(cache, 'loading')
    let checks = 0
    interceptCommands(node, /^TIME/, (command, execute) =>
      ++checks === 2 ? new ReplyError('BUSY running a script') : execute(command),
    )
    client.skew += HOUR
    expect(await cache.ttl('key')).toBeCloseTo(100, 0)
    await load.finish('loaded')
    expect(await cache.get('loading')).toBe('loaded')
  }))

it('a delete that was queued before the first connection is delivered even if the server forbids TIME', () =>
  inScenario(ONE_SERVER, async ({ node, cache, newClient, recover }) => {
    await cache.set('key', 'stale')
    rejectCommands(node, /^TIME/, 'NOPERM no permission')
    node.goDown()
    await expect(newClient().delete('key')).rejects.toThrow()
    await recover()
    expect(await cache.get('key')).toBeUndefined()
  }))

it("a delete that fails after a clock jump removes its client's future-dated write", () =>
  inScenario(ONE_SERVER, async ({ testbed, node, other, recover }) => {
    // An invalidation that fails before the first connection dates the client's writes ten seconds ahead.
    const client = testbed.client('new')
    node.goDown()
    await expect(client.cache.deleteByTag('tag')).rejects.toThrow()
    node.comeBack()
    await testbed.sleep(1000)
    await client.cache.set('key', 'stale')

    node.goDown()
    client.skew += HOUR
    await expect(client.cache.delete('key')).rejects.toThrow()
    await recover()
    expect(await other.get('key')).toBeUndefined()
  }))

it.each([
  ['after a clock jump', true],
  ['if the server forbids TIME', false],
])("a clear that follows other failed changes keeps another client's later write %s", (_, hasTime) =>
  inScenario(ONE_SERVER, async ({ testbed, node, other, recover }) => {
    if (!hasTime) rejectCommands(node, /^TIME/, 'NOPERM no permission')
    const client = testbed.client('new')
    const app = client.cache.namespace('app')
    await app.set('key', 'stale')
    testbed.network.cut('new', node.id, 'both')
    if (hasTime) client.skew += HOUR
    await Promise.allSettled([app.deleteByTag('tag')])
    await Promise.allSettled([app.set('a', 'new'), app.delete('b')])
    await expect(app.clear()).rejects.toThrow()
    await testbed.sleep(2000)
    await other.namespace('app').set('session', 'kept')
    await recover()
    const reader = other.namespace('app')
    expect([await reader.get('key'), await reader.get('session')]).toEqual([undefined, 'kept'])
  }),
)
