/** A load with `force: true` replaces the results of earlier loads, and never returns while the stale value is cached. */

import type { Cache } from '@mtaio/core'
import { explain } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { delayCommands, recordCommands } from '#kit/simulated/commands.js'
import {
  beginLoad,
  inScenario,
  ONE_SERVER,
  REDIS_CLUSTER,
  type Scenario,
  TWO_REPLICAS,
} from '#kit/simulated/scenario.js'
import { onStandalone, recordOn } from '#kit/simulated/standalone.js'
import { deferred } from '../../../../packages/core/src/testing/contract/assert.js'

const FORCE = { force: true, allowUndefined: true, tags: ['tag'] }
const ENTRY_WRITE = /^EVALSHA .*mtaio:key/
const TICKET_WRITE = /^EVALSHA .*ticket:key/

/** Starts two forced loads of a cached key, one in each client. */
async function beginBoth({ cache, other }: Scenario) {
  await cache.set('key', 'stale', { tags: ['tag'] })
  return { earlier: await beginLoad(cache, 'key', FORCE), later: await beginLoad(other, 'key', FORCE) }
}

describe.each([ONE_SERVER, TWO_REPLICAS])('two forced loads on $name', (deployment) => {
  it('both store their results if they finish in order', () =>
    inScenario(deployment, async (scenario) => {
      const { earlier, later } = await beginBoth(scenario)
      const reader = scenario.newClient()
      expect(await reader.get('key')).toBe('stale')
      await earlier.finish('earlier')
      expect(await reader.get('key')).toBe('earlier')
      await later.finish('later')
      expect(await reader.get('key')).toBe('later')
    }))

  it('keep the later result without waiting if they finish out of order', () =>
    inScenario(deployment, async (scenario) => {
      const { earlier, later } = await beginBoth(scenario)
      await later.finish('later')
      expect(await scenario.testbed.durationOf(earlier.finish('earlier'))).toBeLessThan(100)
      expect(await scenario.newClient().get('key')).toBe('later')
    }))

  it("don't overwrite a value that was set while they ran", () =>
    inScenario(deployment, async (scenario) => {
      const { earlier, later } = await beginBoth(scenario)
      await scenario.newClient().set('key', 'set')
      await earlier.finish('earlier')
      await later.finish(undefined)
      expect(await scenario.cache.get('key')).toBe('set')
    }))

  it('remove the stale value if the earlier one has no result, and still store the later result', () =>
    inScenario(deployment, async (scenario) => {
      const { earlier, later } = await beginBoth(scenario)
      await earlier.finish(undefined)
      expect(await scenario.cache.get('key')).toBeUndefined()
      await later.finish('later')
      expect(await scenario.cache.get('key')).toBe('later')
    }))
})

describe.each([ONE_SERVER, TWO_REPLICAS])("a forced load that deletes another load's value on $name", (deployment) => {
  /** Starts two forced loads, and stores an ordinary one. The first misses a deletion that's dated before its ticket. */
  async function beginAroundDeletion({ testbed, cache, other, newClient }: Scenario) {
    const [deleter, third] = [newClient(), newClient()]
    await Promise.all([cache, other, deleter, third].map((client) => client.get('key')))
    for (const node of testbed.nodes) delayCommands(node, ENTRY_WRITE, 30, { times: 1 })
    const deleting = deleter.delete('key')
    await testbed.sleep(15)
    const earlier = await beginLoad(cache, 'key', FORCE)
    await deleting
    const later = await beginLoad(other, 'key', FORCE)
    await third.getOrSet('key', () => 'ordinary')
    return { earlier, later }
  }

  it("doesn't discard the result of a later forced load", () =>
    inScenario(deployment, async (scenario) => {
      const { earlier, later } = await beginAroundDeletion(scenario)
      await earlier.finish('earlier')
      expect(await scenario.newClient().get('key')).toBeUndefined()
      await later.finish('later')
      expect(await scenario.newClient().get('key')).toBe('later')
    }))
})

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])(
  'two forced loads that call setTags on $name',
  (deployment) => {
    async function begin(cache: Cache, value: string) {
      const source = deferred()
      const call = cache.getOrSet('key', (context) => source.load(context).finally(() => context.setTags(['tag'])), {
        force: true,
      })
      await source.started
      return () => {
        source.resolve(value)
        return call
      }
    }

    it('keep the later result if the tag was invalidated before they started', () =>
      inScenario(deployment, async ({ testbed, cache, other }) => {
        await cache.deleteByTag('tag')
        await testbed.sleep(2000)
        const finishEarlier = await begin(cache, 'earlier')
        const finishLater = await begin(other, 'later')
        await finishEarlier()
        await finishLater()
        expect(await cache.get('key')).toBe('later')
      }))
  },
)

describe('the first of three forced loads', () => {
  it("doesn't replace the result of the second", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { earlier, later } = await beginBoth(scenario)
      const last = await beginLoad(scenario.newClient(), 'key', FORCE)
      await later.finish('second')
      await earlier.finish('first')
      expect(await scenario.cache.get('key')).toBe('second')
      await last.finish('third')
      expect(await scenario.cache.get('key')).toBe('third')
    }))

  /** Finishes the second load, and delays its write. */
  async function delaySecond(scenario: Scenario, delay: number) {
    const { testbed, node, cache, newClient } = scenario
    await cache.set('key', 'stale')
    const first = await beginLoad(newClient(), 'key', FORCE)
    const second = await beginLoad(cache, 'key', FORCE)
    const third = await beginLoad(newClient(), 'key', FORCE)
    delayCommands(node, ENTRY_WRITE, delay, { times: 1 })
    const storing = second.finish('second')
    await testbed.sleep(30)
    return { first, storing, third }
  }

  it("replaces the stale value while the second's result is on its way", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { first, storing } = await delaySecond(scenario, 300)
      await first.finish('first')
      expect(await scenario.other.get('key')).toBe('first')
      await storing
      expect(await scenario.other.get('key')).toBe('second')
    }))

  it("replaces the stale value without waiting if the second's process dies", () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { testbed, client, other } = scenario
      const { first, third } = await delaySecond(scenario, Number.POSITIVE_INFINITY)
      client.process.die()
      expect(await testbed.durationOf(first.finish('first'))).toBeLessThan(100)
      expect(await other.get('key')).toBe('first')
      await third.finish('third')
      expect(await other.get('key')).toBe('third')
    }))

  it('stores its result if the third starts just before its write arrives', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { testbed, node, cache, newClient } = scenario
      const { earlier } = await beginBoth(scenario)
      delayCommands(node, ENTRY_WRITE, 100, { times: 1 })
      const finishing = earlier.finish('first')
      await testbed.sleep(20)
      await beginLoad(newClient(), 'key', FORCE)
      await finishing
      expect(await cache.get('key')).toBe('first')
    }))
})

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('overlapping forced loads on $name', (deployment) => {
  const KEPT_STALE = { force: true, ttl: '1h', staleIfError: '1h' }
  const fail = (): Promise<never> => Promise.reject(new Error('the database is down'))

  it("keep the later result if they drop the entry's invalidated tag", () =>
    inScenario(deployment, async ({ cache, other, newClient }) => {
      await cache.set('key', 'stale', { tags: ['dropped'] })
      await cache.deleteByTag('dropped')
      const earlier = await beginLoad(cache, 'key', { force: true })
      const later = await beginLoad(other, 'key', { force: true })
      await earlier.finish('earlier')
      await later.finish('later')
      expect(await newClient().get('key')).toBe('later')
    }))

  it("don't leave the earlier result as a stale fallback if it's expired in between", () =>
    inScenario(deployment, async ({ cache, other, newClient }) => {
      const earlier = await beginLoad(cache, 'key', KEPT_STALE)
      const later = await beginLoad(other, 'key', KEPT_STALE)
      await earlier.finish('earlier')
      await cache.expire('key')
      await later.finish('later')
      await expect(newClient().getOrSet('key', fail, { staleIfError: '1h' })).rejects.toThrow('the database is down')
    }))

  it("don't leave a stale fallback that's expired a second time during the load", () =>
    inScenario(deployment, async ({ cache, other, newClient }) => {
      await cache.getOrSet('key', () => 'stale', KEPT_STALE)
      await cache.expire('key')
      const load = await beginLoad(other, 'key', KEPT_STALE)
      await cache.expire('key')
      await load.finish('new')
      const value = await newClient()
        .getOrSet('key', fail, { staleIfError: '1h' })
        .catch(() => undefined)
      expect(value).not.toBe('stale')
    }))

  it.each([1, 2, 3, 10])("don't leave a stale fallback if they end behind %i of their client's expire calls", (count) =>
    inScenario(deployment, async ({ cache, newClient }) => {
      await cache.getOrSet('key', () => 'stale', KEPT_STALE)
      const load = await beginLoad(cache, 'key', KEPT_STALE)
      const expiries = Array.from({ length: count }, () => cache.expire('key'))
      await Promise.all([...expiries, load.finish('new')])
      await expect(newClient().getOrSet('key', fail, { staleIfError: '1h' })).rejects.toThrow('the database is down')
    }),
  )

  it.each([1, 2, 3, 10])("don't leave a stale fallback if they start together with %i expire calls", (count) =>
    inScenario(deployment, async ({ cache, newClient }) => {
      await cache.getOrSet('key', () => 'stale', KEPT_STALE)
      const load = cache.getOrSet('key', () => 'new', KEPT_STALE)
      await Promise.all([load, ...Array.from({ length: count }, () => cache.expire('key'))])
      const value = await newClient()
        .getOrSet('key', fail, { staleIfError: '1h' })
        .catch(() => undefined)
      expect(value).not.toBe('stale')
    }),
  )

  it("keep the later result if the earlier one's versions are dated ahead", () =>
    inScenario(deployment, async ({ cache, other }) => {
      // A `clear` dates its client's next versions a second ahead.
      await cache.namespace('unrelated').set('key', 'value')
      await cache.namespace('unrelated').clear()
      const earlier = await beginLoad(cache, 'key', FORCE)
      await other.getOrSet('key', () => 'later', FORCE)
      await earlier.finish('earlier')
      expect(await cache.get('key')).toBe('later')
    }))
})

it('commits that are queued between expire calls conflict without a round trip each', () =>
  inScenario(ONE_SERVER, async ({ cache, node }) => {
    await cache.getOrSet('key', () => 'stale', { staleIfError: '1h' })
    const transactions = Array.from({ length: 50 }, () => cache.transaction())
    for (const txn of transactions) {
      await txn.get('key')
      await txn.set('key', 'new')
    }
    const writes = recordCommands(node, ENTRY_WRITE)
    const calls = []
    for (const txn of transactions) {
      calls.push(cache.expire('key'), expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' }))
      // Let the commit join the key's queue before the next call.
      for (let step = 0; step < 60; step++) await Promise.resolve()
    }
    await Promise.all(calls)
    expect(writes.length).toBeLessThan(5)
  }))

describe('a forced load', () => {
  it.each(['absent', 'deleted'])(
    "of a key that is %s doesn't change the key's state, and replaces an ordinary load's value",
    (state) =>
      inScenario(ONE_SERVER, async ({ cache, other }) => {
        if (state === 'deleted') await cache.delete('key')
        const ordinary = await beginLoad(other, 'key')
        const forced = await beginLoad(cache, 'key', FORCE)
        expect(await explain(other, 'key')).toMatchObject({ state })
        await ordinary.finish('stale')
        await forced.finish('new')
        expect(await other.get('key')).toBe('new')
      }),
  )

  it('takes one read and two writes if nothing overlaps it', () =>
    inScenario(ONE_SERVER, async ({ node, cache }) => {
      await cache.set('key', 'stale')
      const commands = recordCommands(node, /:key/)
      await cache.getOrSet('key', () => 'new', FORCE)
      expect(commands.map((line) => line.split(' ')[0])).toEqual(['MGET', 'EVALSHA', 'EVALSHA'])
    }))

  it.each(['new', undefined])('replaces the stale value with %s although the entry was touched 400 times', (result) =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      await cache.set('key', 'stale')
      const load = await beginLoad(cache, 'key', FORCE)
      for (let i = 0; i < 400; i++) await other.touch('key', '1h')
      await load.finish(result)
      expect(await other.get('key')).toBe(result)
    }),
  )

  it.each<[string, string, (cache: Cache) => Promise<unknown>]>([
    ['new', 'touch', (cache) => cache.touch('key', '1h')],
    ['set', 'set', (cache) => cache.set('key', 'set')],
  ])("leaves '%s' if a %s comes between its read and its ticket", (left, _, change) =>
    inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
      await cache.set('key', 'stale')
      const ticket = delayCommands(node, TICKET_WRITE, 40, { times: 1 })
      const [load] = await Promise.all([beginLoad(cache, 'key', FORCE), testbed.sleep(10).then(() => change(other))])
      expect(ticket.count).toBe(1)
      await load.finish('new')
      expect(await other.get('key')).toBe(left)
    }),
  )

  it('stores its result if its ticket is delayed past an invalidation and another forced load', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
      await cache.set('key', 'stale', { tags: ['tag'] })
      delayCommands(node, TICKET_WRITE, 100, { times: 1 })
      const starting = beginLoad(cache, 'key', FORCE)
      await testbed.sleep(20)
      await other.deleteByTag('tag')
      await other.getOrSet('key', () => 'overtaking', FORCE)
      await (await starting).finish('delayed')
      expect(await other.get('key')).toBe('delayed')
    }))

  it.each([false, true])('replaces a value of the same size on a full server, with originals: %s', (originals) =>
    inScenario(ONE_SERVER, async ({ node, cache }) => {
      const space = cache.namespace('n', { originals })
      await space.set('key', 'old', { ttl: '1h' })
      node.refusal = 'OOM'
      await space.getOrSet('key', () => 'new', { force: true, ttl: '1h' })
      expect(await space.get('key')).toBe('new')
    }),
  )

  it('removes the stale value if its own tag is invalidated while another forced load runs', () =>
    inScenario(ONE_SERVER, async ({ cache, other, newClient }) => {
      await cache.set('key', 'stale')
      const load = await beginLoad(cache, 'key', FORCE)
      await beginLoad(newClient(), 'key', FORCE)
      await other.deleteByTag('tag')
      await load.finish('invalidated')
      expect(await other.get('key')).toBeUndefined()
    }))

  it("isn't cached if the server rejected its ticket, because earlier loads could overwrite it", () =>
    inScenario(ONE_SERVER, async ({ node, cache, other, events }) => {
      node.refusal = 'OOM'
      const load = await beginLoad(cache, 'key', FORCE)
      node.refusal = undefined
      expect(await load.finish('new')).toBe('new')
      expect(await other.get('key')).toBeUndefined()
      expect(events.codes).toEqual(['OOM'])
    }))

  it.each([
    { ...ONE_SERVER, tags: [], originals: false, left: undefined },
    { ...ONE_SERVER, tags: [], originals: true, left: 'previous' },
    { ...REDIS_CLUSTER, tags: ['tag'], originals: false, left: undefined },
    { ...REDIS_CLUSTER, tags: ['tag'], originals: true, left: 'previous' },
  ])(
    "whose result doesn't fit on $name, with originals: $originals, leaves $left",
    ({ tags, originals, left, ...on }) =>
      inScenario(on, async ({ node, cache }) => {
        const space = cache.namespace('n', { originals })
        await space.set('{t}key', 'previous', { ttl: '1h', tags })
        const load = await beginLoad(space, '{t}key', { force: true, ttl: '2h', tags })
        node.refusal = 'OOM'
        await Promise.allSettled([load.finish('a much larger value')])
        expect(await space.get('{t}key')).toBe(left)
      }),
  )
})

describe('a forced load that loses to a set which has reached only the first replica', () => {
  it.each<[string, (cache: Cache) => unknown, string]>([
    ['waits until the second has lost the stale value', () => undefined, 'newest'],
    ['also waits if the stale value was touched', (cache) => cache.touch('key', '1h'), 'newest'],
    ['also waits if another forced load has started', (cache) => beginLoad(cache, 'key', FORCE), 'newest'],
    ["doesn't wait if an earlier set has replaced the stale value", (cache) => cache.set('key', 'newer'), 'newer'],
  ])('%s', (_, meanwhile, onSecond) =>
    onStandalone({ servers: 2 }, async ({ cache, first, second, open, openOnly }) => {
      const load = await beginLoad(cache, 'key', FORCE)
      await meanwhile(open())
      await openOnly(first).set('key', 'newest')
      delayCommands(second, ENTRY_WRITE, 100)
      await load.finish('loaded')
      expect([recordOn(first), recordOn(second)]).toEqual(['newest', onSecond])
    }),
  )
})

it('a forced load leaves an unreadable record in place until it has a replacement', () =>
  inScenario(ONE_SERVER, async ({ node, cache, other }) => {
    node.engine.execute(['SET', 'mtaio:key', 'not a record'])
    const load = await beginLoad(cache, 'key', FORCE)
    expect(await explain(other, 'key')).toMatchObject({ state: 'unreadable' })
    await load.finish('new')
    expect(await other.get('key')).toBe('new')
  }))
