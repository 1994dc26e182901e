/** `cachePut`, `withLock`, and `invalidate` skip some of the cache's layers, but none of its guarantees. */
import { type Cache, withLock } from '@mtaio/core'
import { internalsOf } from '@mtaio/core/engine'
import { cachePut, entryOf, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { openGatedCache } from '#kit/faults/gated-store.js'
import { loseReplies, rejectCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

/** Returns a reader that loads `'loaded'`, and a writer that calls `meanwhile` and returns `'saved'`. */
function usersIn(cache: Cache, options: object = { ttl: '1h' }) {
  const find = memoize(cache, async (_id: unknown) => 'loaded', { namespace: 'find', ...options })
  const save = cachePut(cache, { namespace: 'find', key: (id: unknown) => id })(
    async (_id: unknown, meanwhile?: () => unknown) => {
      await meanwhile?.()
      return 'saved'
    },
  )
  return { find, save }
}

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('a cachePut on $name', (deployment) => {
  it("emits 'set', and counts neither a hit nor a miss", () =>
    inScenario(deployment, async ({ cache }) => {
      const onSet = vi.fn()
      cache.on('set', onSet)
      await usersIn(cache).save(7)
      expect(onSet.mock.calls.map(([key]) => key)).toEqual(['find:7'])
      expect(cache.getStats()).toMatchObject({ sets: 1, hits: 0, misses: 0 })
    }))

  it('gives way to an unawaited set of its key', () =>
    inScenario(deployment, async ({ cache, other }) => {
      await usersIn(cache).save(7, () => void cache.set('find:7', 'newer'))
      expect(await other.get('find:7')).toBeUndefined()
    }))

  it("isn't discarded because another client renewed its entry", () =>
    inScenario(deployment, async ({ cache, other }) => {
      const { find, save } = usersIn(cache)
      await find(7)
      await save(7, async () => expect(await other.touch('find:7', '2h')).toBe(true))
      expect(await find(7)).toBe('saved')
    }))

  it.each(['timeout', 'hang-up'] as const)("leaves no old result if its commit's reply is lost to a %s", (by) =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      await other.set('find:7', 'old')
      const lose = () => testbed.nodes.map((node) => loseReplies(node, /^EVAL.*mtaio:find:7/, { by, times: 1 }))
      await usersIn(cache).save(7, lose)
      expect(['saved', undefined]).toContain(await other.get('find:7'))
    }),
  )

  it("replaces the result in its own and other clients' near caches", () =>
    inScenario(deployment, async ({ testbed, newClient }) => {
      const clients = [1, 2].map(() => usersIn(newClient({ nearCache: { maxSize: 100 } })))
      for (let read = 0; read < 3; read++) for (const { find } of clients) await find(7)
      await clients[0]!.save(7)
      expect(await clients[0]!.find(7)).toBe('saved')
      await testbed.sleep(2000)
      expect(await clients[1]!.find(7)).toBe('saved')
    }))
})

it('a cachePut stores a new row whose ID is only one part of its key', () =>
  inScenario(ONE_SERVER, async ({ cache }) => {
    const find = memoize(cache, async (_tenant: string, _id?: number) => 'loaded', { namespace: 'find', ttl: '1h' })
    const create = cachePut((_self, row: { id?: number }) => entryOf(find, 'acme', row.id))(
      async (row: { id?: number }) => {
        row.id = 7
        return 'saved'
      },
    )
    await create({})
    expect(await find('acme', 7)).toBe('saved')
  }))

it('a cachePut on a closed namespace rejects before its function runs', () =>
  inScenario(ONE_SERVER, async ({ cache }) => {
    const users = cache.namespace('users')
    const { save } = usersIn(users)
    await save(7)
    await users.close()
    const write = vi.fn()
    await expect(save(7, write)).rejects.toMatchObject({ name: 'CacheClosedError' })
    expect(write).not.toHaveBeenCalled()
  }))

it("a handle's internals follow its changes", () =>
  inScenario(ONE_SERVER, async ({ cache }) => {
    const users = cache.namespace('users')
    expect(internalsOf(users)).toMatchObject({ isOriginal: false, isClosed: false })
    cache.namespace('users', { originals: true })
    expect(internalsOf(users)).toMatchObject({ isOriginal: true, isClosed: false })
    await users.close()
    expect(internalsOf(users)).toMatchObject({ isOriginal: true, isClosed: true })
  }))

it("a lock needs a majority of replicas, even with consistency: 'one'", () =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache, disconnect, recover }) => {
    for (const node of testbed.nodes) {
      disconnect([node])
      const work = vi.fn()
      await expect(withLock(cache.with({ consistency: 'one' }), 'job', work, { timeout: 0 })).rejects.toThrow()
      expect(work).not.toHaveBeenCalled()
      await recover()
    }
  }))

it("a lock's work can ask for its signal after the lock was lost", () =>
  inScenario(ONE_SERVER, async ({ testbed, cache, other }) => {
    const reason = await withLock(cache, 'job', async (context) => {
      await other.namespace('lock').clear()
      await testbed.sleep(11_000)
      return context.signal.reason
    })
    expect(reason).toMatchObject({ code: 'LOCK_LOST' })
  }))

it('a custom store gets exclusive locks, and puts that notice an overlapping write', async () => {
  const { cache } = openGatedCache()
  const nested = withLock(cache, 'job', () => withLock(cache, 'job', () => 'ran', { timeout: 0 }))
  await expect(nested).rejects.toMatchObject({ code: 'LOCKED' })
  const { find, save } = usersIn(cache)
  await save(1)
  await save(2, () => cache.set('find:2', 'newer'))
  expect([await find(1), await find(2)]).toEqual(['saved', 'loaded'])
})

describe('invalidate', () => {
  const RESOLVING = { ...ONE_SERVER, settings: { resolveQueuedInvalidations: true } }

  it('queues both its key and its hidden tag during an outage, as one degraded call', () =>
    inScenario(RESOLVING, async ({ cache, other, disconnect, recover }) => {
      let version = 'old'
      const find = memoize(other, async (_id: unknown) => version, { namespace: 'find', ttl: '1h' })
      // The second spelling goes under an exact key, which only the hidden tag reaches.
      expect([await find(7), await find('7')]).toEqual(['old', 'old'])
      version = 'new'
      disconnect()
      await usersIn(cache).find.invalidate(7)
      expect(cache.getStats().degraded).toBe(1)
      await recover()
      expect([await find('7'), await find(7)]).toEqual(['new', 'new'])
    }))

  it('repeats the removal of both its key and its hidden tag after a crash', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
      testbed.network.reportsLosses = true
      let version = 'old'
      const find = memoize(other, async (_id: unknown) => version, { namespace: 'find', ttl: '1h' })
      expect([await find(7), await find('7')]).toEqual(['old', 'old'])
      node.takeSnapshot()
      version = 'new'
      await usersIn(cache).find.invalidate(7)
      node.goDown()
      await testbed.sleep(100)
      node.restartFromSnapshot()
      node.comeBack()
      await testbed.sleep(4000)
      expect([await find('7'), await find(7)]).toEqual(['new', 'new'])
    }))

  it("rejects if its key's removal is only queued, but its hidden tag's needs a fix", () =>
    inScenario(RESOLVING, async ({ node, cache }) => {
      const { find } = usersIn(cache)
      const adding = cache.add('find:7', 'pending').catch(() => undefined)
      // The pending `add` holds the key's removal back, so the two go in separate commands.
      loseReplies(node, /mtaio:find:7/)
      rejectCommands(node, /^EVAL.*part-2-key/, 'NOPERM no permission')
      await expect(find.invalidate(7)).rejects.toThrow(/NOPERM/)
      await adding
    }))

  it('calls a replacement of deleteByTag', () =>
    inScenario(ONE_SERVER, async ({ cache }) => {
      const deleteByTag = vi.spyOn(cache, 'deleteByTag')
      await usersIn(cache).find.invalidate(7)
      expect(deleteByTag).toHaveBeenCalledOnce()
    }))
})
