/**
 * Whatever has happened to a namespace, the store holds nothing of it soon after its entries have left. A namespace
 * that stays in use holds nothing of the calls that have finished.
 */
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Cache, type LockOptions, type Transaction, withLock } from '../../../packages/core/src/index.js'
import type { Namespace } from '../../../packages/core/src/local/store.js'
import { coreOf } from '../../../packages/core/src/local/tools/core-of.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'
import { hasWaiters } from '../../../packages/core/src/locks/waiter.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'
import { answerOf, calls, KEYS } from '../../../packages/core/test-support/cache-calls.js'

/** Opens a nested namespace for one call, and then closes all of its handles. */
async function within(cache: Cache, [name, ...rest]: string[], call: (view: Cache) => unknown): Promise<unknown> {
  if (!name) return call(cache)
  await using view = cache.namespace(name)
  return await within(view, rest, call)
}

const PATHS = [['tenant'], ['tenant', 'n'], ['tenant', 'n', 'm']]
const inEach = (paths: string[][], call: (view: Cache) => unknown) => async (cache: Cache) => {
  for (const path of paths) await within(cache, path, call)
}

const WAYS_TO_LEAVE = {
  'clear from the top': inEach(PATHS.slice(0, 1), (view) => view.clear()),
  'clear from the bottom': inEach([...PATHS].reverse(), (view) => view.clear()),
  deleteMany: inEach(PATHS, (view) => view.deleteMany(KEYS)),
  deleteByPrefix: inEach(PATHS, (view) => view.deleteByPrefix('{t}')),
  // The entries leave while no handle is open, so closing one can't free their namespaces.
  async expiry(cache: Cache, clock: ManualClock) {
    await inEach(PATHS, (view) => Promise.all(KEYS.map((key) => view.touch(key, 1))))(cache)
    clock.advance(600_000)
  },
}

const KEPT = { ttl: Number.POSITIVE_INFINITY, tags: ['kept'] }

/** All namespaces share the links between tags and entries, so the index of a `KEPT` entry leads to all of them. */
function tagsIn(cache: TTLCache) {
  const { size, links } = coreOf(cache).space.tags!
  return { tags: links.pairs.filter((part) => typeof part === 'string'), indexed: size, links: links.used }
}

// `clear` takes another path if the namespace is a small part of the cache.
const bystanders = fc.constantFrom(1, 300)

it.each(Object.entries(WAYS_TO_LEAVE))('%s leaves no value, tag, fence, or namespace behind', (_, leave) => {
  const property = fc.property(calls, bystanders, async (steps, count) => {
    const clock = new ManualClock()
    await using cache = new TTLCache({ clock })
    const kept = Array.from({ length: count }, (_, index) => `bystander ${index}`)
    for (const key of kept) cache.sync.set(key, key, KEPT)
    const spaces = new Set<Namespace>()
    for (const [index, { name, args, view }] of steps.entries()) {
      if (name === 'start') clock.advance(args[0] as number)
      await within(cache, ['tenant', ...view.split('/')], async (handle) => {
        const { space, fences } = coreOf(handle as TTLCache)
        spaces.add(space)
        await answerOf(handle, name, args, index)
        // Check now, because a namespace's fences are discarded with it. A failed load keeps its fence for `errorTtl`.
        expect(fences.all().filter(({ kind }) => kind === 'transaction')).toEqual([])
      })
    }

    await leave(cache, clock)
    clock.advance(60_000)
    const { store } = coreOf(cache)
    const held = new Set(store.pairs.filter((part) => part !== undefined))
    expect(held.size).toBe(count)
    expect([store.namespaces, store.root.children.size]).toEqual([0, 0])
    expect(tagsIn(cache)).toEqual({ tags: ['kept'], indexed: 1, links: count })
    expect([...spaces].filter(({ tags }) => tags !== undefined)).toEqual([])

    // Emptying the store rebuilds the tag index of every namespace that it still lists.
    await cache.clear()
    await cache.set('bystander', 1, KEPT)
    expect(tagsIn(cache)).toEqual({ tags: ['kept'], indexed: 1, links: 1 })
  })
  return fc.assert(property, { numRuns: 100 })
})

const fail = () => Promise.reject(new Error('failed'))
const failed = (call: Promise<unknown>, reason: string) => expect(call).rejects.toThrow(reason)
/** The tag index only shrinks after it has held thousands of tags. */
const MANY_TAGS = Array.from({ length: 5000 }, (_, index) => `tag ${index}`)
const tag = (cache: Cache, tags = ['a', 'b']) => cache.set('key', 1, { ttl: 1, tags })
const overwrite = (cache: Cache) => () => cache.set('key', 2, 1)
const afterRead = (cache: Cache, end: (txn: Transaction<unknown>) => unknown) =>
  cache.transaction((txn) => txn.get('key').then(() => end(txn)), { retries: 1 })
const lock = (cache: Cache, work: () => unknown = () => {}, options?: LockOptions) =>
  withLock(cache, 'key', work, options)

const FINISHED_CALLS: Record<string, (cache: TTLCache, clock: ManualClock) => unknown> = {
  'a tagged entry that expires': (cache) => tag(cache),
  'an entry with thousands of tags': (cache) => tag(cache, MANY_TAGS),
  'a tagged entry that is deleted': (cache) => tag(cache).then(() => cache.deleteByTag('a')),
  'a tagged entry that is replaced': (cache) => tag(cache).then(overwrite(cache)),
  'a transaction that commits': (cache) => afterRead(cache, (txn) => txn.set('key', 1, 1)),
  'a transaction that rolls back': (cache) => afterRead(cache, (txn) => txn.rollback()),
  'a transaction that throws': (cache) => failed(afterRead(cache, fail), 'failed'),
  'a transaction that conflicts': (cache) => failed(afterRead(cache, overwrite(cache)), 'changed'),
  'a transaction that ends during a slow read': (cache) => {
    Object.assign(cache, { postGet: () => setImmediate() })
    return cache.transaction((txn) => void txn.get('key')).then(() => setImmediate())
  },
  'a transaction whose block ends': async (cache) => {
    await using txn = cache.transaction()
    await txn.get('key')
  },
  'a synchronous transaction': (cache) => cache.sync.transaction((txn) => txn.get('key')),
  'a synchronous transaction that throws': (cache) =>
    expect(() => cache.sync.transaction((txn) => txn.get('key') ?? expect.fail('failed'))).toThrow('failed'),
  'a lock that is released': (cache) => lock(cache),
  'a lock that is renewed': (cache, clock) => lock(cache, () => clock.advance(60_000)),
  'a lock whose function throws': (cache) => failed(lock(cache, fail), 'failed'),
  'a lock that is handed over': (cache) => Promise.all([lock(cache), lock(cache)]),
  'a lock that is denied': (cache) => lock(cache, () => failed(lock(cache, fail, { timeout: 0 }), 'still holds')),
  'a lock whose caller aborts': (cache) => failed(lock(cache, fail, { signal: AbortSignal.abort() }), 'aborted'),
}

it.each(Object.entries(FINISHED_CALLS))('%s leaves nothing in a namespace in use', async (_, call) => {
  const clock = new ManualClock()
  await using cache = new TTLCache({ clock })
  await cache.set('bystander', 1, KEPT)
  const { store, fences } = coreOf(cache)
  // Without another holder, the namespace of the locks would be discarded, along with anything that's left in it.
  await withLock(cache, 'bystander', async () => {
    const locks = store.root.children.get('lock')!
    const held = () => ({
      ...tagsIn(cache),
      hasRoomForManyTags: store.root.tags!.links.allocated >= MANY_TAGS.length,
      fences: fences.size,
      holders: [...Reflect.get(locks.anchor, Symbol.for('@mtaio/locks')).keys()],
      hasWaiters: hasWaiters(locks.view as object, 'key'),
      handles: locks.users,
      timers: clock.pendingTimers,
    })
    const before = held()
    await call(cache, clock)
    // A forgotten timer disappears when it fires, so count them before any time passes.
    expect(clock.pendingTimers).toBe(before.timers)
    clock.advance(60_000)
    expect(held()).toEqual(before)
  })
  expect(store.namespaces).toBe(0)
})
