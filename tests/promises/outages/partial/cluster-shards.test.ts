/** A Redis Cluster that loses a shard, or is halfway through moving a slot. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import {
  delayCommands,
  interceptCommands,
  loseReplies,
  recordCommands,
  rejectCommands,
} from '#kit/simulated/commands.js'
import { beginLoad, inScenario, REDIS_CLUSTER, type Scenario } from '#kit/simulated/scenario.js'
import { shardOf, TAG } from '#kit/simulated/tag-shard.js'
import { hashTagForTag } from '../../../../packages/distributed/src/redis/format/keys.js'
import type { Command } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const KEY = '{t}key'
const TAGGED = { tags: [TAG] }
/** A key of the namespace `n` on another shard than `KEY`, in a slot that simulated clients know. */
const ELSEWHERE = ['one:a', 'count'].find((key) => shardOf(`mtaio/n:${key}`) !== shardOf(KEY))!

it("a read that finds an unexpected tag doesn't depend on a second reply about its namespace", () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache, other }) => {
    await cache.set(KEY, 'value', TAGGED)
    delayCommands(node, /^MGET \S*space$/, Number.POSITIVE_INFINITY)
    expect(await other.getOrSet(KEY, () => 'loaded again')).toBe('value')
  }))

describe('while one shard is down', () => {
  it('only its keys fail, and the cluster stays up', () =>
    inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, events }) => {
      const space = cache.namespace('n')
      await space.set(ELSEWHERE, 'value')
      node.downShard = shardOf(KEY)
      await expect(space.get(KEY)).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      await expect(space.has(KEY)).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      expect(await testbed.durationOf(space.getOrSet(KEY, () => 'loaded', TAGGED))).toBeLessThan(200)
      expect(await space.get(ELSEWHERE)).toBe('value')
      expect(events.nodes).toEqual([])
    }))

  it("entries whose tag is on that shard are misses, and can't be changed conditionally", () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache, other, recover }) => {
      await cache.set(KEY, 'value', TAGGED)
      node.downShard = shardOf(hashTagForTag(TAG))
      expect([await cache.get(KEY), await other.get(KEY)]).toEqual([undefined, undefined])
      await expect(cache.add(KEY, 'second')).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      await expect(cache.set('{t}new', 'value', TAGGED)).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      await recover()
      expect(await other.get(KEY)).toBe('value')
    }))

  it("a take that can't check an entry's tag leaves the entry in place", () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache, other, recover }) => {
      await cache.set(KEY, 'token', TAGGED)
      node.downShard = shardOf(hashTagForTag(TAG))
      await expect(cache.take(KEY)).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      await recover()
      expect(await other.take(KEY)).toBe('token')
    }))

  it.each([{ force: true }, { force: false }])("a load with %j keeps an original whose tag it can't check", (options) =>
    inScenario(REDIS_CLUSTER, async ({ node, cache, other, recover }) => {
      const tokens = cache.namespace('n', { originals: true })
      await tokens.set(KEY, 'token', TAGGED)
      node.downShard = shardOf(hashTagForTag(TAG))
      const load = await beginLoad(tokens, KEY, { ...TAGGED, ...options })
      await recover()
      await load.finish(options.force ? Promise.reject(new Error('failed')) : 'other').catch(() => undefined)
      expect(await other.namespace('n').get(KEY)).toBe('token')
    }),
  )

  it('a load keeps an original that was stored while it waited for a lease', () =>
    inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, other, recover }) => {
      const options = { singleFlight: 'cluster', lease: '2s' } as const
      await beginLoad(other.namespace('n'), KEY, options)
      const loading = cache.namespace('n', { originals: true }).getOrSet(KEY, () => 'other', options)
      await testbed.sleep(1000)
      await other.namespace('n').set(KEY, 'token', TAGGED)
      node.downShard = shardOf(hashTagForTag(TAG))
      await loading
      await recover()
      expect(await other.namespace('n').get(KEY)).toBe('token')
    }))

  it("a load replaces an ordinary entry whose tag it can't check, so a result without that tag is cached", () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache, other }) => {
      await cache.set(KEY, 'old', TAGGED)
      node.downShard = shardOf(hashTagForTag(TAG))
      await cache.getOrSet(KEY, () => 'first')
      expect(await other.getOrSet(KEY, () => 'second')).toBe('first')
    }))

  it("clear() empties the other shards immediately, and its retry doesn't empty them again", () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache, other, recover }) => {
      const space = cache.namespace('n')
      await space.setMany({ [KEY]: 'stale', [ELSEWHERE]: 'stale' })
      node.downShard = shardOf(KEY)
      await expect(space.clear()).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
      expect(await space.get(ELSEWHERE)).toBeUndefined()
      await space.set(ELSEWHERE, 'new')
      await recover()
      expect([...(await other.namespace('n').getMany([KEY, ELSEWHERE])).values()]).toEqual([undefined, 'new'])
    }))
})

it('getOrSet retries its read once before it gives up on a shard', () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache }) => {
    await cache.set(KEY, 'cached')
    loseReplies(node, /^MGET .*key/, { by: 'hang-up', times: 1 })
    expect(await cache.getOrSet(KEY, () => 'loaded')).toBe('cached')
  }))

describe('clear()', () => {
  it('sends a command only to the slots in use, and retries after a pause', () =>
    inScenario(REDIS_CLUSTER, async ({ testbed, node, cache }) => {
      await cache.namespace('n').setMany({ a: 1, b: 2 })
      const outage = rejectCommands(node, /^DEL/, 'CLUSTERDOWN Hash slot not served')
      void testbed.sleep(200).then(() => outage.stop())
      const deletes = recordCommands(node, /^DEL/)
      await cache.namespace('n').clear()
      expect(new Set(deletes).size).toBe(2)
      expect(deletes.length).toBeLessThan(30)
      expect(await cache.namespace('n').get('a')).toBeUndefined()
    }))

  it("rejects if it can't notify near caches", () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache }) => {
      rejectCommands(node, /\/\/clear/, 'CLUSTERDOWN Hash slot not served', { times: 1 })
      await expect(cache.namespace('n').clear()).rejects.toMatchObject({ code: 'CLUSTERDOWN' })
    }))

  it('stops scanning for the slots in use once the cluster proves too large', () =>
    inScenario(REDIS_CLUSTER, async ({ node, cache }) => {
      const space = cache.namespace('n')
      const pages = interceptCommands(node, /^SCAN .*space/, ([, cursor]) => [Buffer.from(`${Number(cursor) + 1}`), []])
      for (let i = 0; i < 2; i++) {
        await space.set(KEY, 'stale')
        await space.clear()
        expect(await space.get(KEY)).toBeUndefined()
        expect(pages.count).toBe(200)
      }
    }))
})

it("deleteByPrefix rejects if it can't block the in-flight loads of a slot", () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache }) => {
    rejectCommands(node, /^EVALSHA .*unused/, 'ERR try later')
    await expect(cache.deleteByPrefix('k')).rejects.toThrow('try later')
  }))

it("deleteByPrefix doesn't run a script in every slot if its scan fails, and its retry removes the entries", () =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, other }) => {
    await cache.namespace('n').set(KEY, 'stale')
    const outage = rejectCommands(node, /^SCAN/, 'ERR try later')
    const scripts = recordCommands(node, /^EVALSHA .*unused/)
    await expect(cache.namespace('n').deleteByPrefix(KEY)).rejects.toThrow('try later')
    await testbed.sleep(3000)
    expect(scripts).toEqual([])
    outage.stop()
    await testbed.sleep(3000)
    expect(await other.namespace('n').get(KEY)).toBeUndefined()
  }))

it("reads in the same tick share one command for their tag's marker", () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache }) => {
    await cache.setMany({ a: 1, b: 2, c: 3 }, TAGGED)
    const reads = recordCommands(node, /^MGET/)
    expect([...(await cache.getMany(['a', 'b', 'c'])).values()]).toEqual([1, 2, 3])
    expect(reads).toHaveLength(4)
  }))

describe("before a load, the slot's namespace markers", () => {
  it("are renewed only if they're about to expire", () =>
    inScenario(REDIS_CLUSTER, async ({ testbed, node, cache }) => {
      const space = cache.namespace('n')
      await space.set('{t}first', 1, '1m')
      const marker = node.engine.keys().find((key) => key.endsWith('space/n'))!
      const msLeft = (): number => Number(node.engine.execute(['PTTL', marker]))
      const scripts = recordCommands(node, /^EVALSHA/)
      expect(await space.getOrSet('{t}early', () => scripts.length, { ttl: 1 })).toBe(0)
      await testbed.sleep(msLeft() - 20_000)
      expect(await space.getOrSet('{t}late', msLeft)).toBeGreaterThan(250_000)
    }))

  it("are created in the background after a timeout, and that load isn't cached", () =>
    inScenario(REDIS_CLUSTER, async ({ testbed, node, cache }) => {
      delayCommands(node, /^EVALSHA/, Number.POSITIVE_INFINITY, { times: 1 })
      expect(await cache.namespace('n').getOrSet(KEY, () => 'loaded')).toBe('loaded')
      await testbed.sleep(100)
      expect(node.engine.keys().filter((key) => /\/n(:|$)/.test(key))).toEqual([expect.stringMatching(/space\/n$/)])
    }))
})

function hasSeveralKeys([name, ...args]: Command): boolean {
  if (name === 'EVALSHA') return new Set(args.slice(2, 2 + Number(args[1]))).size > 1
  return name === 'MGET' && args.length > 1
}

/** A migrating slot's keys may be on two servers, so Redis rejects commands that have several of them. */
function duringMigration(test: (scenario: Scenario) => Promise<void>): Promise<void> {
  return inScenario(REDIS_CLUSTER, (scenario) => {
    rejectCommands(scenario.node, hasSeveralKeys, 'TRYAGAIN Multiple keys request during rehashing of slot')
    return test({ ...scenario, cache: scenario.cache.namespace('n'), other: scenario.other.namespace('n') })
  })
}

describe('during a slot migration', () => {
  it.each([{}, TAGGED])('reads, writes, and loads work with the options %j', (options) =>
    duringMigration(async ({ cache, other }) => {
      await cache.set(KEY, 1, options)
      expect([await cache.increment(KEY), await other.increment(KEY)]).toEqual([2, 3])
      expect(await cache.touch(KEY, 999)).toBe(true)
      expect(await other.ttl(KEY)).toBeCloseTo(999, 0)
      expect(await other.delete(KEY)).toBe(true)
      expect([await cache.add(KEY, 4, options), await other.add(KEY, 5, options)]).toEqual([true, false])
      await cache.getOrSet('{t}loaded', () => 6, options)
      expect([await other.get(KEY), await other.get('{t}loaded')]).toEqual([4, 6])
    }),
  )

  it.each<[string, (cache: Cache) => Promise<unknown>]>([
    ['deleteMany', (cache) => cache.deleteMany([KEY, '{t}key 2'])],
    ['deleteByTag', (cache) => cache.deleteByTag(TAG)],
    ['deleteByPrefix', (cache) => cache.deleteByPrefix(KEY)],
    ['clear', (cache) => cache.clear()],
  ])('%s removes entries, even from near caches, and discards in-flight loads', (_, remove) =>
    duringMigration(async ({ testbed, cache, other, newClient }) => {
      const near = newClient({ nearCache: { ttl: '1h' } })
      await cache.set(KEY, 'stale', TAGGED)
      await near.start()
      expect(await near.namespace('n').get(KEY)).toBe('stale')
      const load = await beginLoad(cache, '{t}key 2', TAGGED)
      await remove(other)
      await load.finish('stale')
      await testbed.sleep(10)
      expect([await near.namespace('n').get(KEY), await cache.get('{t}key 2')]).toEqual([undefined, undefined])
    }),
  )

  it.each([
    ["the tag's marker", /^EVALSHA( \S+\}tag\/\S+)+$/],
    ['the notification of near caches', /^EVALSHA \S+tag-deleted\S+$/],
  ])('deleteByTag rejects if the server rejects %s', (_, step) =>
    duringMigration(async ({ node, cache }) => {
      rejectCommands(node, step, 'NOPERM no permission')
      await expect(cache.deleteByTag(TAG)).rejects.toMatchObject({ code: 'NOPERM' })
    }),
  )

  it("a load isn't cached if deleteByPrefix scans while its value is on the way", () =>
    duringMigration(async ({ testbed, node, cache, other }) => {
      const load = await beginLoad(cache, KEY)
      delayCommands(node, /^EVALSHA mtaio\/n:\{t\}key$/, 100, { times: 1 })
      await Promise.all([load.finish('stale'), testbed.sleep(30).then(() => other.deleteByPrefix(KEY))])
      expect(await other.get(KEY)).toBeUndefined()
    }))
})

it("deleteByTag works on a server that puts a tag's keys in different slots", () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache, other }) => {
    await cache.set(KEY, 'stale', TAGGED)
    rejectCommands(node, /\}tag:.* .*tag-deleted/, "CROSSSLOT Keys in request don't hash to the same slot")
    await cache.deleteByTag(TAG)
    expect(await other.get(KEY)).toBeUndefined()
  }))

it("set stores its value after an invalidation of its tag that's dated in the future", () =>
  inScenario(REDIS_CLUSTER, async ({ node, cache, other }) => {
    // After a failed removal, a client's timestamps run ahead.
    rejectCommands(node, /^EVALSHA/, 'ERR try later', { times: 1 })
    await expect(other.delete('unrelated')).rejects.toThrow()
    await other.deleteByTag(TAG)
    await cache.set(KEY, 'new', { tags: [TAG, 'second'] })
    expect(await other.get(KEY)).toBe('new')
  }))
