/** Tests server failures and races while a cache may hold format 1. */
import { describe, expect, it } from 'vitest'
import {
  delayCommands,
  interceptCommands,
  loseReplies,
  recordCommands,
  rejectCommands,
} from '#kit/simulated/commands.js'
import { INCREMENT_FORMAT_1 } from '../../../packages/distributed/src/redis/legacy/format-1-scripts.js'
import { NOPERM, STATE, storeOn } from './simulated/servers.js'
import {
  CLUSTER,
  type CurrentClient,
  INVALIDATIONS,
  ONE_SERVER,
  REPLICAS,
  simulate,
  staleValueOf,
  TAGGED,
} from './simulated/upgrade.js'

describe('in a mixed cache', () => {
  it.each(INVALIDATIONS)('a replica that missed %s gets it in format 1', (_, invalidate) =>
    simulate(REPLICAS, async ({ node, nodes, old, newClient, runningClient, sleep, keepReading }) => {
      old.namespace('n').set('{t}key', 1, TAGGED)
      old.set('unrelated', 2)
      const cache = await runningClient()
      await keepReading(cache, 1000)
      nodes[1].goDown()
      await invalidate(cache.namespace('n'))
      await sleep(1000)
      nodes[1].comeBack()
      await sleep(10_000)
      node.goDown()
      expect(old.on(nodes[1]).namespace('n').get('{t}key')).toBeUndefined()
      const reader = newClient()
      expect([await reader.namespace('n').get('{t}key'), await reader.get('unrelated')]).toEqual([undefined, 2])
    }),
  )

  describe.each(['running', 'new'])('a %s client', (kind) => {
    it.each(INVALIDATIONS)('replays a failed %s to old entries after an outage', (_, invalidate) =>
      simulate(ONE_SERVER, async ({ node, old, newClient, runningClient, sleep }) => {
        old.namespace('n').set('{t}key', 1, TAGGED)
        old.set('unrelated', 2)
        await sleep(1000)
        const cache = kind === 'new' ? newClient() : await runningClient()
        node.goDown()
        await expect(invalidate(cache.namespace('n'))).rejects.toThrow(node.id)
        node.comeBack()
        await sleep(10_000)
        expect([old.namespace('n').get('{t}key'), old.get('unrelated')]).toEqual([undefined, 2])
        expect(await newClient().namespace('n').get('{t}key')).toBeUndefined()
      }),
    )
  })

  it.each([0, 1])('expireByTag preserves a deleteByTag that only server %i has', (index) =>
    simulate(REPLICAS, async ({ nodes, old, newClient, runningClient, sleep }) => {
      old.deleteByTag('tag')
      old.set('key', 1, { ...TAGGED, grace: 60 })
      const cache = await runningClient()
      old.on(nodes[index]).deleteByTag('tag')
      await cache.expireByTag('tag')
      await sleep(10)
      expect(await staleValueOf(newClient(), 'key')).toBeUndefined()
    }),
  )

  it("expireByTag preserves a deleteByTag that arrives while it's in flight", () =>
    simulate(ONE_SERVER, async ({ node, old, newClient, runningClient }) => {
      old.set('key', 1, { ...TAGGED, grace: 60 })
      const cache = await runningClient()
      interceptCommands(
        node,
        /^M?GET mtaio\/\/tag/,
        (command, execute) => {
          const reply = execute(command)
          old.deleteByTag('tag')
          return reply
        },
        { times: 1 },
      )
      await cache.expireByTag('tag')
      expect(await staleValueOf(newClient(), 'key')).toBeUndefined()
    }))

  it("expireByTag rejects if it can't read the timestamp that it would replace", () =>
    simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
      old.announce()
      const cache = await runningClient()
      rejectCommands(node, /^M?GET mtaio\/\/tag/, NOPERM)
      await expect(cache.expireByTag('tag')).rejects.toMatchObject({ code: 'NOPERM' })
    }))

  it.each([0, 1])('a counter continues if only server %i still has it', (index) =>
    simulate(REPLICAS, async ({ nodes, old, runningClient, keepReading }) => {
      old.announce()
      const cache = await runningClient()
      await keepReading(cache, 1000)
      old.on(nodes[index]).set('count', 5)
      // Unlike a real connection, the simulated network would let the increment overtake the read repair.
      for (const server of nodes) delayCommands(server, ([, script]) => script === INCREMENT_FORMAT_1.sha1, 5)
      expect(await cache.increment('count')).toBe(6)
    }),
  )

  it('a quorum read copies an old entry to the replica that lost it', () =>
    simulate(REPLICAS, async ({ node, nodes, old, newClient, sleep }) => {
      old.on(node).set('key', 1, TAGGED)
      expect(await newClient({ readQuorum: 2 }).get('key')).toBe(1)
      await sleep(100)
      expect(old.on(nodes[1]).get('key')).toBe(1)
    }))

  it('an increment whose reply is lost rejects, and is counted once', () =>
    simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
      old.set('count', 5)
      const cache = await runningClient()
      loseReplies(node, /^EVAL.*mtaio:count/, { times: 1, by: 'hang-up' })
      await expect(cache.increment('count')).rejects.toThrow(node.id)
      expect(old.get('count')).toBe(6)
    }))

  it.each([{ reply: 0 }, { reply: [1, 1] }])('a write rejects if its script returns $reply', ({ reply }) =>
    simulate(ONE_SERVER, async ({ node, old, runningClient }) => {
      old.announce()
      const cache = await runningClient()
      interceptCommands(node, /^EVAL.*mtaio:key/, () => reply)
      await expect(cache.set('key', 1)).rejects.toMatchObject({ code: 'PROTOCOL' })
    }),
  )
})

describe.each(['mixed', 'migrating'])(
  "in a %s cache on Redis Cluster, where scripts can't read timestamps",
  (state) => {
    const writes = Object.entries<(cache: CurrentClient) => Promise<unknown>>({
      set: (cache) => cache.set('key', 1),
      increment: (cache) => cache.increment('key'),
      commit: (cache) => cache.transaction((transaction) => transaction.set('key', 1)),
    })

    describe.each([
      ['the timestamps', /^GET mtaio\/\/cleared/],
      ['the entry', /^EVAL.*mtaio:key/],
    ])('if the shard with %s rejects a command', (_, pattern) => {
      it.each(writes)('%s rejects with its error', (_, write) =>
        simulate(CLUSTER, async ({ node, nodes, runningClient }) => {
          storeOn(nodes, STATE, `${state} 1`)
          const cache = await runningClient()
          rejectCommands(node, pattern, NOPERM)
          await expect(write(cache)).rejects.toMatchObject({ code: 'NOPERM' })
        }),
      )
    })

    it('a loaded value is removed again if deleteByPrefix overtakes its write', () =>
      simulate(CLUSTER, async ({ node, nodes, old, newClient, runningClient }) => {
        storeOn(nodes, STATE, `${state} 1`)
        const cache = await runningClient()
        interceptCommands(
          node,
          /^EVAL.*mtaio:key/,
          (command, execute) => {
            old.deleteByPrefix('k')
            return execute(command)
          },
          { times: 1 },
        )
        expect(await cache.getOrSet('key', () => 'stale')).toBe('stale')
        expect(await newClient().get('key')).toBeUndefined()
      }))

    it('a loaded value is never sent if deleteByPrefix ran during the load', () =>
      simulate(CLUSTER, async ({ node, nodes, old, runningClient }) => {
        storeOn(nodes, STATE, `${state} 1`)
        const cache = await runningClient()
        const scripts = recordCommands(node, /^EVAL.*mtaio:key/)
        await cache.getOrSet('key', () => {
          old.deleteByPrefix('k')
          return 'stale'
        })
        expect(scripts).toEqual([])
      }))

    it('a commit reads the timestamp that its writes share only once', () =>
      simulate(CLUSTER, async ({ node, nodes, runningClient }) => {
        storeOn(nodes, STATE, `${state} 1`)
        const cache = await runningClient()
        const reads = recordCommands(node, /^GET mtaio\/\/cleared/)
        await cache.transaction(async (transaction) => {
          for (const key of ['{t}a', '{t}b', '{t}c']) await transaction.set(key, 1)
        })
        expect(reads).toHaveLength(1)
      }))
  },
)

it("a client doesn't read an old entry while its own failed deleteByTag is waiting to be replayed", () =>
  simulate(ONE_SERVER, async ({ node, old, runningClient, sleep }) => {
    old.set('key', 'stale', TAGGED)
    old.set('unrelated', 1)
    const cache = await runningClient()
    const failure = rejectCommands(node, /^EVAL.*tag/, 'ERR try again later')
    await expect(cache.deleteByTag('tag')).rejects.toThrow('try again later')
    expect(await cache.getOrSet('key', () => 'fresh', TAGGED)).toBe('fresh')
    failure.stop()
    await sleep(10_000)
    expect(old.get('key')).not.toBe('stale')
    expect(await cache.get('unrelated')).toBe(1)
  }))

it.each([ONE_SERVER, CLUSTER])(
  'a commit on $name stores all its writes if an old client invalidated the tag of one before it began',
  (topology) =>
    simulate(topology, async ({ old, runningClient, sleep }) => {
      old.announce()
      const cache = await runningClient()
      old.deleteByTag('tag')
      await sleep(2000)
      await cache.transaction(async (transaction) => {
        await transaction.set('{t}plain', 1)
        await transaction.set('{t}tagged', 2, TAGGED)
      })
      expect([old.get('{t}plain'), old.get('{t}tagged')]).toEqual([1, 2])
    }),
)
