/** Tests cache operations while a cache may hold format 1, before and during its migration. */
import { explain } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { makeVersion } from '../../../packages/distributed/src/redis/format/version.js'
import { contentOf, KEY } from './old-data.js'
import { formatOn, GUARD, HOUR, MINUTE, STATE, storeOn, textOn, timeOn, ttlOn } from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  INVALIDATIONS,
  ONE_SERVER,
  REPLICAS,
  simulate,
  staleValueOf,
  TAGGED,
  type Upgrade,
} from './simulated/upgrade.js'

const STALE = { ...TAGGED, staleIfError: '1h' } as const
const UNMIGRATED = [
  { state: 'mixed', ...ONE_SERVER },
  { state: 'mixed', ...CLUSTER },
  { state: 'migrating', ...REPLICAS },
]

describe.each([REPLICAS, CLUSTER])('beside a running 0.2 client on $name', (topology) => {
  it.each(INVALIDATIONS)("both clients see each other's %s, and can write the key again immediately", (_, invalidate) =>
    simulate(topology, async ({ old, newClient, runningClient, sleep }) => {
      old.announce()
      old.set('{t}unrelated', 1, TAGGED)
      const cache = await runningClient()
      const both = [old.namespace('n'), cache.namespace('n')]
      const read = () => sleep(10).then(() => Promise.all(both.map((client) => client.get('{t}key'))))
      for (const writer of both) {
        for (const invalidator of both) {
          await writer.set('{t}key', 'value', TAGGED)
          expect(await read()).toEqual(['value', 'value'])
          await invalidate(invalidator)
          expect(await read()).toEqual([undefined, undefined])
        }
      }
      expect(await newClient().get('{t}unrelated')).toBe(1)
    }),
  )

  it.each(INVALIDATIONS)("a load isn't cached after the old client's %s, but the next one is", (_, invalidate) =>
    simulate(topology, async ({ old, newClient, runningClient, sleep }) => {
      old.announce()
      const cache = await runningClient()
      await cache.getOrSet(
        '{t}key',
        () => {
          invalidate(old)
          return 'stale'
        },
        TAGGED,
      )
      expect([await cache.get('{t}key'), old.get('{t}key')]).toEqual([undefined, undefined])
      await newClient().getOrSet('{t}key', () => 'fresh', TAGGED)
      await sleep(10)
      expect([await cache.get('{t}key'), old.get('{t}key')]).toEqual(['fresh', 'fresh'])
    }),
  )

  it('concurrent writes are all stored, although the old client just invalidated the tag of one', () =>
    simulate(topology, async ({ node, old, newClient, runningClient, sleep }) => {
      old.announce()
      const cache = await runningClient()
      const load = async () => {
        await sleep(50)
        old.deleteByTag('tag')
        return 1
      }
      const loaded = load()
      await Promise.all([
        cache.getOrSet('{t}stale', () => loaded, TAGGED),
        cache.getOrSet('{t}other', () => loaded, { tags: ['other'] }),
        loaded.then(() => cache.set('{t}set', 2, { ...TAGGED, ttl: '2h' })),
      ])
      await sleep(10)
      expect(await contentOf(newClient())).toEqual({ '{t}other': 1, '{t}set': 2 })
      expect([ttlOn(node, 'mtaio:{t}other', HOUR), ttlOn(node, 'mtaio:{t}set', HOUR)]).toEqual([1, 2])
    }))
})

describe.each(UNMIGRATED)('a $state cache on $name', ({ state, ...topology }) => {
  const format = state === 'mixed' ? 1 : 2

  /** Runs a test with two running clients. */
  function withClients(test: (cache: CurrentClient, other: CurrentClient, upgrade: Upgrade) => Promise<void>) {
    return simulate(topology, async (upgrade) => {
      storeOn(upgrade.nodes, STATE, `${state} 1`)
      const settings = { writeQuorum: topology.servers }
      await test(await upgrade.runningClient(settings), await upgrade.runningClient(settings), upgrade)
    })
  }

  it(`writes format ${format}, with the entry's tags and TTL`, () =>
    withClients(async (cache, other, { node }) => {
      await cache.getOrSet('key', () => new Set([1]), STALE)
      await cache.set('forever', 1, Number.POSITIVE_INFINITY)
      expect(await other.getEntry('key')).toMatchObject({ value: new Set([1]), tags: ['tag'] })
      expect([formatOn(node, 'key'), ttlOn(node, 'mtaio:key', HOUR)]).toEqual([format, 2])
      expect([await other.ttl('forever'), ttlOn(node, 'mtaio:forever', 1)]).toEqual([Number.POSITIVE_INFINITY, -1])
    }))

  it('supports touch, add, take, and delete on old entries', () =>
    withClients(async (cache, other, { old, node, sleep }) => {
      for (const key of ['touched', 'present', 'taken', 'deleted']) old.set(key, key, TAGGED)
      await sleep(10)
      expect(await cache.touch('touched', '5h')).toBe(true)
      expect([await cache.add('present', 1), await cache.add('added', 1)]).toEqual([false, true])
      expect([await cache.take('taken'), await cache.delete('deleted')]).toEqual(['taken', true])
      expect(await contentOf(other)).toEqual({ touched: 'touched', present: 'present', added: 1 })
      expect(await other.getEntry('touched')).toMatchObject(TAGGED)
      expect([formatOn(node, 'touched'), ttlOn(node, 'mtaio:touched', HOUR)]).toEqual([format, 5])
    }))

  it('replaces an old entry whose version is ahead of its clock', () =>
    withClients(async (cache, other, { old, node }) => {
      old.set('key', 'old', { version: makeVersion(timeOn(node) + 5000, 0, 0) })
      await cache.set('key', 'new')
      expect(await other.get('key')).toBe('new')
    }))

  it('counts every concurrent increment, and starts over after a clear', () =>
    withClients(async (cache, other, { old, node }) => {
      old.set('count', 10)
      old.set('tagged', 10, TAGGED)
      expect([await cache.increment('count'), await cache.increment('tagged')]).toEqual([11, 11])
      const sums = await Promise.all([cache, other, cache, other].map((client) => client.increment('count')))
      expect(sums.sort()).toEqual([12, 13, 14, 15])
      await other.clear()
      expect([await cache.increment('count'), await other.increment('count')]).toEqual([1, 2])
      expect([formatOn(node, 'count'), ttlOn(node, 'mtaio:count', HOUR)]).toEqual([format, 1])
    }))

  it('applies a touch between concurrent increments', () =>
    withClients(async (cache, other) => {
      await cache.increment('count')
      await Promise.all([
        cache.increment('count'),
        cache.increment('count'),
        cache.touch('count', '5h'),
        cache.increment('count'),
      ])
      expect(await other.get('count')).toBe(4)
      expect(await other.ttl('count')).toBeCloseTo(5 * 3600, -1)
    }))

  it('honors a clear that only left a timestamp, and stores later writes', () =>
    withClients(async (cache, other, { old, evict }) => {
      await cache.increment('count', 5)
      await cache.set('cleared', 1)
      old.clear()
      evict(GUARD)
      await other.set('later', 2)
      expect([await cache.increment('count'), await cache.increment('count')]).toEqual([1, 2])
      expect(await contentOf(other)).toEqual({ count: 2, later: 2 })
    }))

  it.each(INVALIDATIONS)("doesn't cache a load after another client's %s", (_, invalidate) =>
    withClients(async (cache, other) => {
      await cache.getOrSet(
        '{t}key',
        async () => {
          await invalidate(other)
          return 'stale'
        },
        TAGGED,
      )
      expect(await other.get('{t}key')).toBeUndefined()
      await other.getOrSet('{t}key', () => 'fresh', TAGGED)
      expect(await cache.get('{t}key')).toBe('fresh')
    }),
  )

  it.each(INVALIDATIONS)("rejects a commit after another client's %s of an entry that it read", (_, invalidate) =>
    withClients(async (cache, other, { old, sleep }) => {
      old.set('{t}key', 1, TAGGED)
      await sleep(2000)
      const transaction = cache.transaction()
      await transaction.set('{t}copy', await transaction.get('{t}key'))
      await invalidate(other)
      await expect(transaction.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
      expect(await other.get('{t}copy')).toBeUndefined()
    }),
  )

  it('commits a transaction despite earlier and unrelated invalidations', () =>
    withClients(async (cache, other, { old, sleep }) => {
      await other.deleteByTag('tag')
      old.set('{t}read', 1, TAGGED)
      old.set('{t}deleted', 2)
      await sleep(2000)
      const transaction = cache.transaction()
      await transaction.set('{t}copy', await transaction.get('{t}read'), TAGGED)
      await transaction.delete('{t}deleted')
      await other.deleteByTag('unrelated')
      await transaction.commit()
      expect(await contentOf(other)).toEqual({ '{t}read': 1, '{t}copy': 1 })
    }))

  it("serves stale values after expireByTag, but doesn't revive those that deleteByTag removed", () =>
    withClients(async (cache, other, { old, sleep }) => {
      old.set('deleted', 1, { ...TAGGED, grace: 60 })
      await cache.deleteByTag('tag')
      old.set('expired', 2, { ...TAGGED, grace: 60 })
      await sleep(10)
      await other.expireByTag('tag')
      expect(await contentOf(cache)).toEqual({})
      expect([await staleValueOf(cache, 'deleted'), await staleValueOf(cache, 'expired')]).toEqual([undefined, 2])
      await sleep(MINUTE)
      expect(await staleValueOf(cache, 'expired', 30)).toBeUndefined()
    }))
})

describe('a mixed cache', () => {
  it('renews a sliding expiration, and hides the extra tag that stores it', () =>
    simulate(ONE_SERVER, async ({ old, newClient, sleep }) => {
      old.announce()
      await newClient().set('key', 1, { ...TAGGED, sliding: '10m' })
      await sleep(8 * MINUTE)
      expect(await newClient().get('key')).toBe(1)
      await sleep(8 * MINUTE)
      expect(old.get('key')).toBe(1)
      expect(await newClient().getEntry('key')).toMatchObject(TAGGED)
    }))

  it("doesn't add that tag to ordinary entries", () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.announce()
      await newClient().setMany({ text: 'text', buffer: Buffer.from('{}') }, TAGGED)
      for (const key of ['mtaio:text', 'mtaio:buffer']) expect(textOn(node, key)).not.toContain('\0mtaio:')
    }))

  it.each([
    { name: 'JSON', codec: 'json' as const },
    {
      name: 'custom text',
      codec: { encode: (value: unknown) => JSON.stringify(value), decode: (text: string) => JSON.parse(text) },
    },
  ])("doesn't mistake its own $name values for format 0", ({ codec }) =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.announce()
      await newClient({ codec }).set('key', { a: 1 })
      expect(await newClient({ codec }).get('key')).toEqual({ a: 1 })
    }),
  )

  it('rejects a read with the wrong encryption key, unless the entry was invalidated', () =>
    simulate(ONE_SERVER, async ({ node, old, newClient }) => {
      old.announce()
      const writer = newClient({ encryption: KEY })
      await writer.set('live', 'secret')
      await writer.set('deleted', 'secret', TAGGED)
      old.deleteByTag('tag')
      expect(textOn(node, 'mtaio:live')).not.toContain('secret')
      expect(await newClient({ encryption: KEY }).get('live')).toBe('secret')
      const reader = newClient({ encryption: Buffer.alloc(32, 8) })
      expect(await reader.get('deleted')).toBeUndefined()
      await expect(reader.get('live')).rejects.toThrow('encrypted with a key that this client lacks')
    }))

  it('sends one command for each write, and two for an invalidation', () =>
    simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
      old.announce()
      const cache = await runningClient()
      await cache.set('first', 1)
      const commands = recordCommands(node)
      await cache.set('key', 1, TAGGED)
      await cache.increment('count')
      expect(commands.splice(0)).toHaveLength(2)
      await cache.deleteByTag('tag')
      expect(commands).toHaveLength(2)
    }))

  it('explains which old invalidation removed an entry', () =>
    simulate(ONE_SERVER, async ({ old, newClient }) => {
      old.namespace('n').set('cleared', 1)
      old.set('tagged', 1, { tags: ['other', 'tag'] })
      old.namespace('n').clear()
      old.deleteByTag('tag')
      const cache = newClient()
      expect((await explain(cache, 'tagged')).reason).toMatch(/'tag'.*another tag with the same hash/)
      expect((await explain(cache.namespace('n'), 'cleared')).reason).toBe("The namespace 'mtaio/n' was cleared.")
    }))

  it.each(INVALIDATIONS)("drops an entry from its near cache after an old client's %s", (_, invalidate) =>
    simulate(ONE_SERVER, async ({ node, old, runningClient, sleep }) => {
      old.namespace('n').set('{t}key', 1, TAGGED)
      const cache = (await runningClient({ nearCache: true })).namespace('n')
      await cache.get('{t}key')
      const reads = recordCommands(node, /\{t\}key/)
      expect([await cache.get('{t}key'), reads]).toEqual([1, []])
      invalidate(old.namespace('n'))
      await sleep(10)
      expect(await cache.get('{t}key')).toBeUndefined()
    }),
  )

  it('invalidates entries that are dated after an invalidation by a client whose clock is ahead', () =>
    simulate(ONE_SERVER, async ({ old, runningClient }) => {
      old.announce()
      const cache = await runningClient()
      // Each invalidation moves the old client's versions another millisecond ahead.
      for (let i = 0; i < 50; i++) old.deleteByTag('other')
      old.set('key', 1, TAGGED)
      await cache.deleteByTag('tag')
      expect([old.get('key'), await cache.get('key')]).toEqual([undefined, undefined])
    }))
})
