/** When a server is marked as down or up, and how often it's pinged in between. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { allowUnconfirmed } from '#kit/clients/unconfirmed.js'
import { loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import type { SimulatedNode, Testbed } from '#kit/simulated/virtual-time.js'

const LOADING = 'LOADING Redis is loading the dataset in memory'

/** Makes the server lose all commands, which then fail only at their deadlines. */
async function hang(testbed: Testbed, node: SimulatedNode): Promise<void> {
  const { network, time } = testbed
  // Virtual timers are exact, so with fractions of a millisecond, rounding can make a ping seem not yet due.
  await testbed.sleep(Math.ceil(time.now) - time.now)
  network.conditions = { ...network.conditions, hasLateErrors: true }
  network.isolate(node.id)
}

it('a server that refuses connections is marked as down immediately, and pinged only until it is back', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, events, recover }) => {
    const onDown = vi.fn()
    cache.on('node-down', onDown)
    node.goDown()
    const reading = expect(cache.get('key')).rejects.toMatchObject({ node: node.id })
    await testbed.sleep(3)
    expect(onDown.mock.calls).toMatchObject([[node.id, { message: 'n1:1 refuses connections' }]])
    expect(cache.getStats().nodes).toMatchObject([{ up: false, errors: 1, timeouts: 0 }])
    await reading

    await recover()
    expect(events.nodes).toEqual(['n1:1 down', 'n1:1 up'])
    const commands = recordCommands(node)
    await testbed.sleep(30_000)
    expect(commands).toEqual([])
    expect(cache.getStats().nodes).toMatchObject([{ up: true, inFlight: 0 }])
  }))

it('calls wait for a server during the first timeout of its outage, and fail quickly afterward', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    await testbed.sleep(10_000)
    node.goDown()
    expect(await testbed.durationOf(expect(cache.get('key')).rejects.toThrow())).toBeGreaterThan(1500)
    await testbed.sleep(1000)
    expect(await testbed.durationOf(expect(cache.get('key')).rejects.toThrow())).toBeLessThan(200)
  }))

it('getOrSet runs its loader without waiting for a server that is down', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    node.goDown()
    expect(await testbed.durationOf(cache.getOrSet('key', () => 'loaded'))).toBeLessThan(200)
  }))

describe.each([ONE_SERVER, REDIS_CLUSTER])('when $name hangs', (deployment) => {
  it("it's marked as down before the call times out, and the error reports the length of the current silence", () =>
    inScenario(deployment, async ({ testbed, node, cache, recover }) => {
      const causes: unknown[] = []
      cache.on('node-down', (_, cause) => causes.push(cause))
      for (let outages = 1; outages <= 2; outages++) {
        causes.length = 0
        await hang(testbed, node)
        const reading = expect(cache.get('key')).rejects.toThrow()
        await testbed.sleep(1500)
        expect(causes).toHaveLength(1)
        expect(String(causes[0])).toMatch(/n1:1 is not responding .* at least [4-9]\d\d ms/)
        await recover()
        await reading
      }
    }))

  it('repeated stalls of 300 ms cause no event, even if calls with short timeouts fail', () =>
    inScenario(deployment, async ({ testbed, node, cache, events }) => {
      for (let stalls = 0; stalls < 3; stalls++) {
        node.process.stop()
        const resumed = testbed.sleep(300).then(() => node.process.resume())
        const reading = cache.get('patient')
        for (let i = 0; i < 4; i++) await expect(cache.with({ timeout: '40ms' }).get('key')).rejects.toThrow()
        await Promise.all([resumed, reading, testbed.sleep(1000)])
      }
      expect(events.nodes).toEqual([])
      expect(cache.getStats().nodes[0].timeouts).toBeGreaterThanOrEqual(12)
    }))

  it('ten calls with short timeouts share one ping, which leads to the outage being detected', () =>
    inScenario(deployment, async ({ testbed, node, cache, events }) => {
      await hang(testbed, node)
      const sentBefore = testbed.network.counts.commands
      for (let i = 0; i < 10; i++) await expect(cache.with({ timeout: '4ms' }).get('key')).rejects.toThrow()
      expect(testbed.network.counts.commands - sentBefore).toBe(10 + 1)
      await testbed.sleep(1500)
      expect(events.nodes).toEqual(['n1:1 down'])
    }))
})

it.each([
  [2, []],
  [3, ['n1:1 down', 'n1:1 up', 'n1:1 down', 'n1:1 up']],
])('two series of %i lost connections emit %j', (times, expected) =>
  inScenario(ONE_SERVER, async ({ node, cache, events }) => {
    for (let series = 0; series < 2; series++) {
      loseReplies(node, /^MGET/, { by: 'hang-up', times })
      expect(await cache.get('key')).toBeUndefined()
    }
    expect(events.nodes).toEqual(expected)
  }),
)

it.each(['READONLY', 'NOREPLICAS', 'NOPERM', 'OOM'])('a server that rejects writes with %s stays up', (code) =>
  inScenario(ONE_SERVER, async ({ node, cache, events }) => {
    rejectCommands(node, /^EVAL/, `${code} no writes`)
    // The pauses between retries are random, so some calls' last retry would be sent just before the deadline.
    for (let i = 0; i < 50; i++) await expect(cache.set(`key ${i}`, 'value')).rejects.toMatchObject({ code })
    expect(events.nodes).toEqual([])
  }),
)

it('a server that comes back with a full disk is marked as up, although it rejects PING', () =>
  inScenario(ONE_SERVER, async ({ node, cache, events, recover }) => {
    rejectCommands(node, /./, LOADING)
    await expect(cache.get('key')).rejects.toThrow()
    rejectCommands(node, /^PING/, 'MISCONF unable to persist to disk')
    await recover()
    expect(events.nodes).toEqual(['n1:1 down', 'n1:1 up'])
  }))

it('a replica that is loading its data stays down, although it responds to TIME and INFO', () =>
  inScenario(TWO_REPLICAS, async ({ testbed, node, cache, events }) => {
    node.goDown()
    await cache.get('key')
    const loading = rejectCommands(node, /^(?!TIME|INFO)/, LOADING)
    const answered = recordCommands(node, /^(TIME|INFO)/)
    node.comeBack()
    await testbed.sleep(2000)
    expect(answered).toEqual(expect.arrayContaining(['TIME', 'INFO']))
    expect(events.nodes).toEqual(['n1:1 down'])
    loading.stop()
    await testbed.sleep(2000)
    expect(events.nodes).toEqual(['n1:1 down', 'n1:1 up'])
  }))

it('a server that responds only to pings is retried less and less often', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    rejectCommands(node, /^(?!PING)/, LOADING)
    await expect(cache.delete('key')).rejects.toThrow()
    await testbed.sleep(3000)
    const pings = recordCommands(node, /^PING/)
    await testbed.sleep(5000)
    expect(pings.length).toBeGreaterThanOrEqual(4)
    expect(pings.length).toBeLessThan(20)
  }))

it('a closed cache leaves no timer running for a server that is down', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    node.goDown()
    await expect(cache.delete('key')).rejects.toThrow()
    await cache.close()
    await testbed.sleep(5000)
    const { happened } = testbed.time
    await testbed.sleep(10_000)
    // The end of the sleep is the only event.
    expect(testbed.time.happened - happened).toBe(1)
  }))

it("a script that the server has to load doesn't count as an error", () =>
  inScenario(ONE_SERVER, async ({ node, cache }) => {
    rejectCommands(node, /^EVALSHA/, 'NOSCRIPT No matching script', { times: 1 })
    await cache.set('key', 'value')
    expect(cache.getStats().nodes).toMatchObject([{ errors: 0, latency: { p50: expect.any(Number) } }])
  }))

it.each<[string, (cache: Cache) => Promise<unknown>]>([
  ['get', (cache) => cache.get('key')],
  ['has', (cache) => cache.has('key')],
  ['set', (cache) => cache.set('key', 'new')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('k').catch(allowUnconfirmed)],
  ['a cluster-wide load', (cache) => cache.getOrSet('key', () => 'new', { singleFlight: 'cluster' })],
])("%s doesn't wait for its timeout if one of two replicas hangs", (_, call) =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache, serverSetOf }) => {
    await hang(testbed, serverSetOf('key')[0])
    expect(await testbed.durationOf(call(cache.with({ timeout: '1m' })))).toBeLessThan(1500)
  }),
)

it('a high-latency server gets longer to respond, and the error says how long', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    const causes: unknown[] = []
    cache.on('node-down', (_, cause) => causes.push(cause))
    testbed.network.useLink({ roundTrip: 150, operationTimeout: 2000 })
    for (let i = 0; i < 40; i++) await cache.get('key')
    await hang(testbed, node)
    await Promise.allSettled(['a', 'b', 'c'].map((key) => cache.has(key)))
    expect(String(causes[0])).toMatch(/at least [5-9]\d\d ms/)
  }))

describe('start()', () => {
  it('rejects if the server reports its time but serves no reads', () =>
    inScenario(ONE_SERVER, async ({ node, newClient }) => {
      rejectCommands(node, /^MGET .*mtaio:/, 'NOPERM no permission')
      await expect(newClient().start()).rejects.toMatchObject({ code: 'NOPERM' })
    }))

  it('gets more time to connect than a short operationTimeout allows', () =>
    inScenario(ONE_SERVER, async ({ testbed, newClient }) => {
      testbed.network.useLink({ roundTrip: 40, operationTimeout: 50 })
      await expect(newClient({ operationTimeout: '50ms' }).start()).resolves.toBeUndefined()
    }))

  it("rejects a namespace whose brace would split an entry's keys across slots", () =>
    inScenario(REDIS_CLUSTER, async ({ newClient }) => {
      await expect(newClient({ namespace: 'a{b' }).start()).rejects.toThrow('a complete hash tag')
      await expect(newClient({ namespace: '{shop}' }).start()).resolves.toBeUndefined()
    }))
})
