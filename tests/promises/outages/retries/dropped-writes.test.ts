/**
 * A full retry queue drops writes, and a later cleanup removes the entries that they affected. Filling a queue takes
 * too long for each test, so most trigger the overflow early. `overflow.isolated.deep.test.ts` uses real floods.
 */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { deepRepeats } from '#kit/deep-repeats.js'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { queuedWrites } from '#kit/simulated/queued-writes.js'
import {
  beginLoad,
  inScenario,
  ONE_SERVER,
  REDIS_CLUSTER,
  type Scenario,
  TWO_REPLICAS,
} from '#kit/simulated/scenario.js'
import type { SimulatedClient } from '#kit/simulated/virtual-time.js'

const KEY = '{t}key'
const UNCHANGED = '{t}unchanged'
const TAGGED = { tags: ['tag'] }

/** Waits for the call to fail, and makes each retry queue drop its largest group of writes, as if it were full. */
async function drop(client: SimulatedClient, call: Promise<unknown>): Promise<void> {
  await expect(call).rejects.toThrow()
  overflow(client)
}

function overflow(client: SimulatedClient): void {
  for (const replica of client.set.all) if (replica.retryQueue.size > 0) replica.onOverflow(true)
}

/** Drops a delete of `KEY`, and one of another key. The cleanup resends the last dropped write to test the server. */
function dropDelete(client: SimulatedClient, namespace = 'n'): Promise<void> {
  const cache = client.cache.namespace(namespace)
  return drop(
    client,
    cache.delete(KEY).catch(() => cache.delete('{t}last')),
  )
}

function dropTag(client: SimulatedClient): Promise<void> {
  return drop(client, client.cache.namespace('n').deleteByTag(['tag', 'last']))
}

async function fill(cache: Cache): Promise<void> {
  await cache.namespace('n').set(KEY, 'stale', TAGGED)
  await cache.namespace('n').set(UNCHANGED, 'unchanged')
  await cache.namespace('n').namespace('inner').set(KEY, 'nested', TAGGED)
}

/** Returns the values from `fill` that are left. */
async function survivors(cache: Cache): Promise<string[]> {
  const space = cache.namespace('n')
  const values = await Promise.all([space.get(KEY), space.get(UNCHANGED), space.namespace('inner').get(KEY)])
  return values.filter((value) => value !== undefined)
}

const DROPS: [string, string[], (client: SimulatedClient) => Promise<void>][] = [
  ['delete', ['unchanged', 'nested'], dropDelete],
  ['deleteByTag', ['nested'], dropTag],
  ['deleteByPrefix', ['nested'], (client) => drop(client, client.cache.namespace('n').deleteByPrefix('{t}k'))],
  ['clear', [], (client) => drop(client, client.cache.namespace('n').clear())],
]

describe.each([TWO_REPLICAS, REDIS_CLUSTER, ...deepRepeats(ONE_SERVER)])('on $name', (deployment) => {
  it.each(DROPS)('a dropped %s removes the stale entry, and keeps %j', (_, kept, dropWrite) =>
    inScenario(deployment, async ({ testbed, client, cache, newClient, recover, events }) => {
      await fill(cache)
      for (const node of testbed.nodes) node.goDown()
      await dropWrite(client)
      expect(queuedWrites(cache)).toBe(deployment.servers)
      await recover()
      expect(await survivors(newClient())).toEqual(kept)
      expect(await survivors(cache)).toEqual(kept)
      expect(queuedWrites(cache)).toBe(0)
      expect(events.codes).not.toContain('QUEUE_FULL')
    }),
  )
})

it('a queue that exceeds its limit emits QUEUE_FULL, shrinks, and still applies its deletes', () =>
  inScenario(ONE_SERVER, async ({ node, client, cache, other, recover, events }) => {
    await fill(cache)
    node.goDown()
    await expect(cache.namespace('n').delete(KEY)).rejects.toThrow()
    client.floodQueues(['n'])
    expect(events.errors).toMatchObject([{ code: 'QUEUE_FULL', node: node.id }])
    expect(queuedWrites(cache)).toBeLessThan(10)
    await recover()
    expect(await survivors(other)).toEqual(['unchanged', 'nested'])
  }))

/** Stores the entries on one server, and cuts the client off from it. */
function duringOutage(test: (scenario: Scenario) => Promise<void>, deployment = ONE_SERVER): Promise<void> {
  return inScenario(deployment, async (scenario) => {
    await fill(scenario.other)
    scenario.disconnect()
    await test(scenario)
  })
}

it.each(DROPS)('until the cleanup of a dropped %s succeeds, the client reads only %j', (_, readable, dropWrite) =>
  duringOutage(async ({ node, client, cache, recover }) => {
    await dropWrite(client)
    rejectCommands(node, /^(SCAN|DEL)/, 'ERR try later')
    await recover()
    const space = cache.namespace('n')
    const reads = await Promise.allSettled([space.get(KEY), space.get(UNCHANGED), space.namespace('inner').get(KEY)])
    expect(reads.flatMap((read) => (read.status === 'fulfilled' ? [read.value] : []))).toEqual(readable)
    expect(await cache.get(KEY)).toBeUndefined()
  }),
)

describe('the cleanup', () => {
  it.each([
    ['blocks in-flight loads', /^EVALSHA .*prefixes/],
    ['scans', /^SCAN/],
    ['reads a header', /^GETRANGE .*key/],
    ['removes an entry', /^EVALSHA .*:\{t\}key/],
  ])('starts over if the server fails while it %s', (_, step) =>
    duringOutage(async ({ node, client, cache, other, recover }) => {
      await dropDelete(client)
      const failure = rejectCommands(node, step, 'ERR try later')
      await recover()
      expect(queuedWrites(cache)).toBe(1)
      failure.stop()
      await recover()
      expect(await survivors(other)).toEqual(['unchanged', 'nested'])
      expect(queuedWrites(cache)).toBe(0)
    }),
  )

  it("doesn't scan while the server still rejects a dropped write", () =>
    duringOutage(async ({ node, client, recover }) => {
      await dropDelete(client)
      rejectCommands(node, /^EVALSHA .*mtaio\/n:/, 'ERR try later')
      const scans = recordCommands(node, /^SCAN/)
      await recover()
      expect(scans).toEqual([])
    }))

  it.each(['NOPERM no permission', 'ERR command is not allowed'])('clears the namespace if SCAN gets "%s"', (message) =>
    duringOutage(async ({ node, client, cache, recover }) => {
      await dropDelete(client)
      rejectCommands(node, /^SCAN/, message)
      await recover()
      expect(await survivors(cache)).toEqual([])
    }),
  )

  it('skips a key that the server will never accept', () =>
    duringOutage(async ({ node, client, cache, recover }) => {
      await dropTag(client)
      rejectCommands(node, /^EVALSHA .*unchanged/, 'ERR max key size exceeded')
      await recover()
      expect(await survivors(cache)).toEqual(['unchanged', 'nested'])
    }))

  it("doesn't rewrite tombstones or the entries of a cache with a similar name", () =>
    duringOutage(async ({ testbed, node, newClient, recover }) => {
      const client = testbed.client('shop', { namespace: 'shop' })
      const neighbor = newClient({ namespace: 'shop:prod' })
      await neighbor.set('key', 'kept')
      // A running client repeats its recent removals after an outage, so a closed one leaves the tombstone.
      const earlier = newClient({ namespace: 'shop' })
      await earlier.delete('deleted')
      await earlier.close()
      node.goDown()
      await drop(client, client.cache.deleteByTag('tag'))
      const writes = recordCommands(node, /^EVALSHA .*shop:deleted/)
      await recover()
      expect(await neighbor.get('key')).toBe('kept')
      expect(writes).toEqual([])
    }))

  it('covers a dropped tag even if a key of its namespace is dropped next', () =>
    duringOutage(async ({ client, cache, other, recover }) => {
      await dropTag(client)
      await drop(client, cache.namespace('n').delete('unrelated'))
      expect(queuedWrites(cache)).toBe(1)
      await recover()
      expect(await survivors(other)).toEqual(['nested'])
    }))

  it('covers several namespaces with one scan of many pages', () =>
    duringOutage(async ({ node, client, other, recover }) => {
      await other.namespace('m').set(KEY, 'stale')
      await dropDelete(client, 'n')
      await dropDelete(client, 'm')
      interceptCommands(node, /^SCAN/, (command, execute) => execute([...command, 'COUNT', '1']))
      const scans = recordCommands(node, /^SCAN/)
      await recover()
      expect(await survivors(other)).toEqual(['unchanged', 'nested'])
      expect(await other.namespace('m').get(KEY)).toBeUndefined()
      expect(scans.length).toBeGreaterThan(8)
      expect(scans.filter((line) => line.startsWith('SCAN 0 '))).toHaveLength(1)
    }))

  it('scans again if more writes are dropped while it runs', () =>
    duringOutage(async ({ testbed, node, client, other, recover }) => {
      await dropDelete(client)
      const removal = delayCommands(node, /^EVALSHA .*:\{t\}key/, 300, { times: 1 })
      testbed.network.heal()
      while (removal.count === 0) await testbed.sleep(50)
      const refusal = rejectCommands(node, /tag-deleted/, 'ERR try later')
      await dropTag(client)
      refusal.stop()
      await recover()
      expect(await survivors(other)).toEqual(['nested'])
    }))

  it('keeps a value that was stored after the overflow, but not a load that started before it', () =>
    duringOutage(async ({ testbed, client, other, recover }) => {
      const space = other.namespace('n')
      const load = await beginLoad(space, 'loading', TAGGED)
      await dropTag(client)
      await testbed.sleep(200)
      await space.set(KEY, 'new', TAGGED)
      await recover()
      await load.finish('stale')
      expect([await space.get(KEY), await space.get('loading')]).toEqual(['new', undefined])
    }))

  it('keeps a key that was rewritten after an earlier overflow dropped its delete', () =>
    duringOutage(async ({ client, cache, other, disconnect, recover }) => {
      await dropDelete(client)
      await recover()
      await other.namespace('n').set(KEY, 'new')
      disconnect()
      await drop(client, cache.namespace('n').delete(UNCHANGED))
      await recover()
      expect(await survivors(other)).toEqual(['new', 'nested'])
    }))

  it('removes a parent that was built from a stale child after the overflow', () =>
    duringOutage(
      async ({ testbed, client, other, recover }) => {
        const space = other.namespace('n')
        await dropTag(client)
        await testbed.sleep(2000)
        await space.set('parent', await space.get(KEY), TAGGED)
        await recover()
        expect(await space.get('parent')).toBeUndefined()
      },
      { ...ONE_SERVER, settings: { inheritTags: true } },
    ))

  it("of a dropped clear reaches other clients' near caches", () =>
    duringOutage(async ({ client, cache, newClient, recover }) => {
      const near = newClient({ nearCache: { ttl: '1h' } })
      await near.start()
      expect(await survivors(near)).toHaveLength(3)
      await drop(client, cache.namespace('n').clear())
      await recover()
      expect(await survivors(near)).toEqual([])
    }))
})

describe('with two replicas', () => {
  it('a server whose missed writes were dropped gets the new values without a read', () =>
    inScenario(TWO_REPLICAS, async ({ testbed, client, cache, newClient, recover }) => {
      const [behind, current] = testbed.nodes
      await cache.setMany({ a: 'stale', b: 'stale' })
      behind.goDown()
      await cache.setMany({ a: 'new', b: 'new' })
      overflow(client)
      await recover()
      await testbed.sleep(5000)
      current.goDown()
      expect([...(await newClient().getMany(['a', 'b'])).values()]).toEqual(['new', 'new'])
    }))

  it("the first server to be cleaned up isn't resynced from one that still has the cleared entries", () =>
    inScenario(TWO_REPLICAS, async ({ testbed, client, cache, newClient, recover }) => {
      const [first, second] = testbed.nodes
      await fill(cache)
      for (const node of testbed.nodes) node.goDown()
      await drop(client, cache.namespace('n').clear())
      const refusal = rejectCommands(second, /^DEL/, 'ERR try later')
      const scans = [first, second].map((node) => recordCommands(node, /^SCAN/))
      await recover()
      expect(scans.flat()).toEqual([])

      refusal.stop()
      // Only a client that is in use runs resyncs.
      for (let i = 0; i < 4; i++) await cache.get('missing').then(() => testbed.sleep(2000))
      // Each server is scanned to resync the other.
      for (const lines of scans) expect(lines).not.toEqual([])
      expect(await survivors(newClient())).toEqual([])
    }))
})
