/** Runs async-cache-dedupe and cacheable beside the replacements that docs/migration.md gives for them. */
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { invalidateAll, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { KINDS, sharedCaches } from '../../../integrations/adapters/shared-cache.js'
import { evaluate } from '../printed.js'
import { spanWith } from '../run-recipe.js'

const requireOfBenchmarks = createRequire(new URL('../../../../benchmarks/package.json', import.meta.url))
const dedupe = requireOfBenchmarks('async-cache-dedupe')
const { Cacheable, Keyv } = requireOfBenchmarks('cacheable')
const { MemoryMessageProvider } = createRequire(requireOfBenchmarks.resolve('cacheable'))('qified')

const caches = sharedCaches()
const withRedis = it.runIf(KINDS.includes('Redis'))
const namespace = 'user'

type Id = string | number

/** Creates a function that returns how often it has run. */
function counter() {
  let runs = 0
  return async (_id: Id) => ++runs
}

describe('a port from async-cache-dedupe', () => {
  const storage = { type: 'memory', options: { invalidation: true } }

  it('expires results after the same ttl, and serves them for the same stale window', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.runOnlyPendingTimers().useRealTimers())
    const clock = new ManualClock()
    const theirs = dedupe.createCache({ ttl: 60, stale: 30 }).define('user', counter())
    const cache = new TTLCache({ clock, defaultTtl: 60, loading: { staleWhileRevalidate: 30 } })
    const user = memoize(cache, counter(), { namespace })
    const readAfter = async (seconds: number) => {
      clock.advance(seconds * 1000)
      await vi.advanceTimersByTimeAsync(seconds * 1000)
      const results = [await theirs.user(7), await user(7)]
      await vi.advanceTimersByTimeAsync(0)
      return results
    }
    expect(await readAfter(0)).toEqual([1, 1])
    expect(await readAfter(55)).toEqual([1, 1])
    expect(await readAfter(30)).toEqual([1, 1])
    expect(await readAfter(0)).toEqual([2, 2])
    expect(await readAfter(95)).toEqual([3, 3])
  })

  it('only shares concurrent calls with ttl: () => 0, but caches without a ttl', async () => {
    const results = async (user: (id: Id) => unknown) => [...(await Promise.all([user(7), user(7)])), await user(7)]
    const cache = new TTLCache({ loading: { staleWhileRevalidate: 30 } })
    expect(await results(dedupe.createCache().define('user', counter()).user)).toEqual([1, 1, 2])
    expect(await results(memoize(cache, counter(), { namespace, ttl: () => 0 }))).toEqual([1, 1, 2])
    expect(await results(memoize(new TTLCache(), counter(), { namespace }))).toEqual([1, 1, 1])
  })

  withRedis('gets dates and class instances back from Redis with classes instead of a transformer', async () => {
    class User {
      joined = new Date(0)
    }
    const client = new Redis(caches.redis().port, '127.0.0.1')
    onTestFinished(() => client.disconnect())
    const theirs = dedupe.createCache({ ttl: 60, storage: { type: 'redis', options: { client } } })
    const load = vi.fn(async (_id: Id) => new User())
    const transformer = { serialize: (user: User) => JSON.stringify(user), deserialize: () => new User() }
    theirs.define('user', load).define('transformed', { transformer }, load)
    await using cache = createCache(`redis://${caches.redis().address}`, { classes: { User }, operationTimeout: '20s' })
    const user = memoize(cache, (id: Id) => load(id), { namespace })
    await Promise.all([theirs.user(7), theirs.transformed(7), user(7)])
    expect(await theirs.transformed(7)).toStrictEqual(new User())
    expect(await theirs.user(7)).toStrictEqual({ joined: '1970-01-01T00:00:00.000Z' })
    expect(await user(7)).toStrictEqual(new User())
    expect(load).toHaveBeenCalledTimes(3)
  })

  it("shares a result between 7 and '7' only with a key that converts them", async () => {
    const results = async (user: (id: Id) => unknown) => [await user(7), await user('7')]
    const theirs = dedupe.createCache({ ttl: 60 }).define('user', counter())
    theirs.define('serialized', { serialize: (id: Id) => id }, counter())
    expect(await results(theirs.user)).toEqual([1, 1])
    expect(await results(theirs.serialized)).toEqual([1, 1])
    expect(await results(memoize(new TTLCache(), counter(), { namespace }))).toEqual([1, 2])
    expect(await results(memoize(new TTLCache(), counter(), { namespace, key: (id) => String(id) }))).toEqual([1, 1])
  })

  it('invalidates the same references with deleteByTag, and a wildcard with a common tag', async () => {
    const references = (id: Id, _key: string, run: number) => [`user:${id}`, `run:${run}`]
    const theirs = dedupe.createCache({ ttl: 60, storage }).define('user', { references }, counter())
    theirs.define('other', counter())
    const cache = new TTLCache()
    const user = memoize(cache, counter(), {
      namespace,
      tags: (id) => [`user:${id}`, 'users'],
      resultTags: (run) => [`run:${run}`],
    })
    const readAfter = async (...invalidations: unknown[]) => {
      await Promise.all(invalidations)
      return [await theirs.user(7), await user(7)]
    }
    expect(await readAfter()).toEqual([1, 1])
    expect(await readAfter(user.invalidate('user:7'), cache.deleteByTag('user:*'))).toEqual([1, 1])
    // The name selects a storage, so it doesn't limit the invalidation to that function.
    expect(await readAfter(theirs.invalidate('other', 'user:7'), cache.deleteByTag('user:7'))).toEqual([2, 2])
    expect(await readAfter(theirs.invalidateAll(['run:2']), cache.deleteByTag(['run:2']))).toEqual([3, 3])
    expect(await readAfter(theirs.invalidateAll('user:*'), cache.deleteByTag('users'))).toEqual([4, 4])
  })

  it('clears one result or one function', async () => {
    const theirs = dedupe.createCache({ ttl: 60 }).define('user', counter()).define('other', counter())
    const cache = new TTLCache()
    const other = memoize(cache, counter(), { namespace: 'other' })
    const printed = `${spanWith('migration.md', 'const user = memoize')}; return user`
    const user = await evaluate<typeof other>(printed, { memoize, cache, fn: counter() })
    const expectRuns = async (runs: number[]) => {
      for (const each of [theirs, { user, other }]) {
        expect([await each.user(7), await each.user(8), await each.other(7)]).toEqual(runs)
      }
    }
    await expectRuns([1, 2, 1])
    await Promise.all([theirs.clear('user', 7), user.invalidate(7)])
    await expectRuns([3, 2, 1])
    await Promise.all([theirs.clear('user'), invalidateAll(user)])
    await expectRuns([4, 5, 1])
  })
})

describe('a port from cacheable', () => {
  const ourCache = () => new TTLCache({ clock: new ManualClock() })

  it.each([
    [1000, 1, 1000],
    ['1000', 1, 1000],
    ['1m', 60, 60],
  ])('reads a TTL of %j, which was %d seconds, as %d seconds', async (ttl, before, after) => {
    vi.useFakeTimers({ toFake: ['Date'] })
    onTestFinished(() => void vi.useRealTimers())
    const [theirs, cache] = [new Cacheable(), ourCache()]
    for (const each of [theirs, cache]) await each.set('a', 1, ttl)
    expect((await theirs.getRaw('a')).expires).toBe(Date.now() + before * 1000)
    expect(await cache.ttl('a')).toBe(after)
  })

  it('needs Infinity where a missing TTL never expired', async () => {
    const theirs = new Cacheable()
    await theirs.set('a', 1)
    expect(await theirs.getRaw('a')).toEqual({ value: 1 })
    const cache = ourCache()
    await Promise.all([cache.set('a', 1), cache.set('b', 1, Infinity)])
    expect([await cache.ttl('a'), await cache.ttl('b')]).toEqual([300, Infinity])
  })

  it("rejects with the loader's error instead of returning undefined", async () => {
    const fails = () => Promise.reject(new Error('the source is down'))
    const [theirs, cache] = [new Cacheable(), ourCache()]
    expect([await theirs.getOrSet('a', fails), await theirs.wrap(fails)()]).toEqual([undefined, undefined])
    await expect(cache.getOrSet('a', fails)).rejects.toThrow('the source is down')
    await expect(memoize(cache, fails, { namespace })()).rejects.toThrow('the source is down')
  })

  it('passes the arguments to key separately, without the function', async () => {
    const [createKey, key] = [vi.fn(() => 'key'), vi.fn(() => 'key')]
    const fn = async (id: number, locale: string) => [id, locale]
    await new Cacheable().wrap(fn, { keyPrefix: namespace, createKey })(7, 'en')
    await memoize(ourCache(), fn, { namespace, key })(7, 'en')
    expect(createKey).toHaveBeenCalledWith(fn, [7, 'en'], expect.anything())
    expect(key).toHaveBeenCalledWith(7, 'en')
  })

  it('invalidates the same tags, and gets the remaining values in a Map', async () => {
    const keys = ['a', 'b', 'c']
    const [theirs, cache] = [new Cacheable({ tags: true }), ourCache()]
    for (const each of [theirs, cache]) for (const key of keys) await each.set(key, 1, { tags: [key] })
    await Promise.all([theirs.tags.invalidateTag('a'), cache.deleteByTag('a')])
    await Promise.all([theirs.tags.invalidateTags(['b']), cache.deleteByTag(['b'])])
    expect(await theirs.getMany(keys)).toEqual([undefined, undefined, 1])
    expect(await cache.getMany(keys)).toEqual(new Map(Object.entries({ a: undefined, b: undefined, c: 1 })))
  })

  it('returns the stored object instead of a copy', async () => {
    const [theirs, cache, value] = [new Cacheable(), ourCache(), { id: 7 }]
    for (const each of [theirs, cache]) await each.set('a', value)
    expect(await theirs.get('a')).not.toBe(value)
    expect(await cache.get('a')).toBe(value)
  })

  withRedis("sees another client's write in the near cache, where a primary without sync stayed stale", async () => {
    const pairWith = (options: object, store = new Map()) =>
      [0, 1].map(() => new Cacheable({ secondary: new Keyv({ store }), ...options }))
    const [theirs, synced] = [pairWith({}), pairWith({ sync: { qified: new MemoryMessageProvider() } })]
    const ours = await caches.open('Redis', { nearCache: true })
    for (const [writer, reader] of [theirs, synced, ours]) {
      await writer.set('a', 1)
      expect(await reader.get('a')).toBe(1)
      await writer.set('a', 2)
    }
    await expect.poll(() => ours[1].get('a')).toBe(2)
    await expect.poll(() => synced[1].get('a')).toBe(2)
    expect(await theirs[1].get('a')).toBe(1)
  })

  withRedis('still waits for set and delete with waitForWrite: false, unlike with nonBlocking', async () => {
    const never = () => new Promise(() => {})
    const secondary = Object.assign(new Keyv(), { set: never, delete: never })
    const theirs = new Cacheable({ secondary, nonBlocking: true })
    expect([await theirs.getOrSet('a', () => 1), await theirs.set('b', 1), await theirs.delete('a')]).toEqual([
      1,
      true,
      true,
    ])

    const [cache] = await caches.open('Redis', { waitForWrite: false })
    const { proxy } = caches.redis()
    const stall = { what: 'silence', direction: 'both' } as const
    const stalls = () => {
      proxy.begin(stall)
      return 1
    }
    expect(await cache.getOrSet('a', stalls)).toBe(1)
    const writes = [cache.set('b', 1), cache.delete('c')]
    expect(await Promise.race([...writes, sleep(20, 'waiting')])).toBe('waiting')
    proxy.end(stall)
    await Promise.all(writes)
  })
})
