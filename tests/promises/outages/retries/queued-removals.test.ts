/** A removal that reaches no server is queued. Its retry must remove the older entries, and keep the newer ones. */

import type { Cache } from '@mtaio/core'
import { explain } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { deepRepeats } from '#kit/deep-repeats.js'
import { delayCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { queuedWrites } from '#kit/simulated/queued-writes.js'
import {
  beginLoad,
  inScenario,
  ONE_SERVER,
  REDIS_CLUSTER,
  type Scenario,
  TWO_REPLICAS,
} from '#kit/simulated/scenario.js'

const KEY = '{t}key'
const TAGGED = { tags: ['tag'] }
const WITH_CUTOFF: [string, (cache: Cache) => Promise<unknown>][] = [
  ['delete', (cache) => cache.delete(KEY)],
  ['deleteByTag', (cache) => cache.deleteByTag('tag')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('{t}k')],
]
const REMOVALS: typeof WITH_CUTOFF = [
  ...WITH_CUTOFF,
  ['expireByTag', (cache) => cache.expireByTag('tag')],
  ['clear', (cache) => cache.clear()],
]

describe.each([TWO_REPLICAS, REDIS_CLUSTER, ...deepRepeats(ONE_SERVER)])('after an outage of $name', (deployment) => {
  it.each(REMOVALS)('a failed %s takes effect for all clients', (_, remove) =>
    inScenario(deployment, async ({ cache, other, newClient, disconnect, recover }) => {
      await other.namespace('n').set(KEY, 'stale', TAGGED)
      disconnect()
      await expect(remove(cache.namespace('n'))).rejects.toThrow()
      await recover()
      expect(await newClient().namespace('n').get(KEY)).toBeUndefined()
      expect(queuedWrites(cache)).toBe(0)
    }),
  )

  it('the removals of a client that started during it take effect, even if its clock is an hour slow', () =>
    inScenario(deployment, async ({ testbed, other, recover }) => {
      for (const [name] of REMOVALS) await other.namespace(name).set(KEY, 'stale', TAGGED)
      for (const node of testbed.nodes) node.goDown()
      const late = testbed.client('late', {}, { skew: -3_600_000 }).cache
      await Promise.all(REMOVALS.map(([name, remove]) => expect(remove(late.namespace(name))).rejects.toThrow()))
      await recover()
      for (const [name] of REMOVALS) expect(await other.namespace(name).get(KEY), name).toBeUndefined()
    }))
})

describe.each(REMOVALS)('a %s that the server rejects', (_, remove) => {
  it('blocks reads of only the affected entries, and is retried until the server accepts it', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, cache, other, recover }) => {
      await cache.namespace('n').set(KEY, 'stale', TAGGED)
      await cache.set(KEY, 'unaffected', TAGGED)
      node.refusal = 'MISCONF'
      await expect(remove(cache.namespace('n'))).rejects.toMatchObject({ code: 'MISCONF' })
      await testbed.sleep(2000)
      await expect(cache.namespace('n').get(KEY)).rejects.toMatchObject({ code: 'MISCONF' })
      expect(await cache.get(KEY)).toBe('unaffected')

      await recover()
      expect(await other.namespace('n').get(KEY)).toBeUndefined()
    }))
})

describe.each(WITH_CUTOFF)('a queued %s', (_, remove) => {
  /** Fails the removal without delay, and keeps its retry from arriving. */
  async function failRemoval({ testbed, node, cache, disconnect }: Scenario): Promise<void> {
    node.refusal = 'MISCONF'
    await expect(remove(cache)).rejects.toThrow()
    disconnect()
    await testbed.sleep(50)
    node.refusal = undefined
  }

  it.each([100, 5000])('keeps a value that another client stores %i ms later', (delay) =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { testbed, node, cache, other, recover } = scenario
      await other.set(KEY, 'stale', TAGGED)
      await failRemoval(scenario)
      await testbed.sleep(delay)
      await other.set(KEY, 'new', TAGGED)
      const attempts = recordCommands(node, /^EVALSHA .*(:\{t\}key|:tag)/)
      await recover()
      expect(await cache.get(KEY)).toBe('new')
      expect(attempts).toHaveLength(2)
    }),
  )

  it("removes a value that was stored just before it failed, even if its writer's estimate of the time is ahead", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { node, other, newClient, recover } = scenario
      // A client assumes that the server read its clock halfway through the round trip.
      const slowTime = delayCommands(node, /^TIME/, 40)
      const writer = newClient()
      await writer.set('unrelated', 'value')
      slowTime.stop()
      await writer.set(KEY, 'stale', TAGGED)
      await failRemoval(scenario)
      await recover()
      expect(await other.get(KEY)).toBeUndefined()
    }))

  it("removes an earlier value whose timestamp is in the future because of its writer's clear()", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { node, other, recover } = scenario
      await other.namespace('unrelated').clear()
      await other.set(KEY, 'stale', TAGGED)
      await failRemoval(scenario)
      expect(node.engine.peek(`mtaio:${KEY}`)).toBeDefined()
      await recover()
      expect(await other.get(KEY)).toBeUndefined()
    }))

  it("keeps another client's in-flight load from being cached", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const load = await beginLoad(scenario.other, KEY, TAGGED)
      await failRemoval(scenario)
      await scenario.recover()
      await load.finish('stale')
      expect(await scenario.other.get(KEY)).toBeUndefined()
    }))
})

it("a failed set with a future timestamp can't undo a queued delete by arriving after it", () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other, disconnect, recover }) => {
    const hurried = cache.with({ timeout: '50ms' })
    await cache.namespace('unrelated').clear()
    delayCommands(node, /^EVALSHA .*:key/, 6000, { times: 1 })
    const setting = expect(hurried.set('key', 'stale')).rejects.toThrow()
    await testbed.sleep(1)
    disconnect()
    await setting
    await expect(hurried.delete('key')).rejects.toThrow()
    await recover()
    await testbed.sleep(3000)
    expect(await other.get('key')).toBeUndefined()
  }))

it.each<(typeof REMOVALS)[number]>([
  ['deleteByTag', (cache) => cache.deleteByTag('tag')],
  ['clear', (cache) => cache.clear()],
])('a queued %s frees the memory of entries that never expire', (_, remove) =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, disconnect, recover }) => {
    await cache.namespace('n').set('key', 'stale', { ...TAGGED, ttl: Number.POSITIVE_INFINITY })
    disconnect()
    await expect(remove(cache.namespace('n'))).rejects.toThrow()
    await recover()
    await testbed.sleep(60_000)
    expect(node.engine.keys()).not.toContain('mtaio/n:key')
  }),
)

it('a queued expireByTag leaves the stale value for staleIfError', () =>
  inScenario(ONE_SERVER, async ({ node, cache, other, disconnect, recover }) => {
    const options = { ...TAGGED, staleIfError: '1h' }
    await cache.getOrSet('key', () => 'stale', options)
    disconnect()
    await expect(cache.expireByTag('tag')).rejects.toThrow()
    const scans = recordCommands(node, /^SCAN/)
    await recover()
    expect(await other.get('key')).toBeUndefined()
    expect(await other.getOrSet('key', () => Promise.reject(new Error('down')), options)).toBe('stale')
    expect(scans).toEqual([])
  }))

it('close() waits for a delivery that is in progress', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    await cache.set('key', 'stale')
    node.goDown()
    await expect(cache.deleteByPrefix('k')).rejects.toThrow()
    const scan = delayCommands(node, /^SCAN/, 300)
    node.comeBack()
    while (scan.count === 0) await testbed.sleep(100)
    await cache.close()
    expect(await other.get('key')).toBeUndefined()
  }))

describe('when one replica is full and the other is unreachable, a rejected set', () => {
  it('removes a previous value that only the unreachable replica holds, even if a read has copied it', () =>
    inScenario(TWO_REPLICAS, async ({ testbed, cache, other, disconnect, recover, newClient }) => {
      const [full, away] = testbed.nodes
      await cache.set('key', 'stale')
      full.engine.execute(['DEL', 'mtaio:key'])
      full.refusal = 'OOM'
      disconnect([away])
      await expect(cache.get('missing')).resolves.toBeUndefined()
      await expect(cache.set('key', 'new')).rejects.toThrow()
      full.refusal = undefined
      await other.with({ consistency: 'all' }).get('key')
      await recover()
      expect(queuedWrites(cache)).toBe(0)
      const { replicas } = await explain(newClient(), 'key')
      expect(replicas.map(({ state }) => state)).toEqual(['deleted', 'deleted'])
    }))

  it("doesn't add a tombstone to the full replica if the key had no value", () =>
    inScenario(TWO_REPLICAS, async ({ testbed, cache }) => {
      const [full, away] = testbed.nodes
      full.refusal = 'OOM'
      away.goDown()
      // Until the server has been down for a whole timeout, retries could leave no time to look for an old value.
      await cache.get('missing')
      await testbed.sleep(2500)
      await expect(cache.set('key', 'new')).rejects.toThrow()
      // A real connection keeps the deletion behind the check for a record.
      delayCommands(away, /^EVALSHA.* mtaio:key/, 5)
      away.comeBack()
      await testbed.sleep(4000)
      expect(full.engine.keys()).not.toContain('mtaio:key')
      expect(queuedWrites(cache)).toBe(0)
    }))
})

it.each(REMOVALS.filter(([name]) => name !== 'deleteByPrefix'))(
  "a %s isn't queued if the user lacks a permission",
  (_, remove) =>
    inScenario(ONE_SERVER, async ({ node, cache }) => {
      await cache.namespace('n').set(KEY, 'kept', TAGGED)
      rejectCommands(node, /^EVALSHA .*(:\{t\}key|:tag|clear)/, 'NOPERM no permission')
      await expect(remove(cache.namespace('n'))).rejects.toMatchObject({ code: 'NOPERM' })
      expect(queuedWrites(cache)).toBe(0)
      expect(await cache.namespace('n').get(KEY)).toBe('kept')
    }),
)
