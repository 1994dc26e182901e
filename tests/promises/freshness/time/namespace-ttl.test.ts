/** A namespace's `defaultTtl` applies to every write that has no TTL of its own. */
import { type Cache, CacheConfigError, dump, restore, type SyncCache, TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { cachePut, memoize, withCache } from '@mtaio/decorators'
import { createCache, type SharedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

const KEY = 'user:7'
const OPTIONS = { defaultTtl: '10h' } as const
const schema = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const

/** Rounds to hours, so that the test's own duration doesn't matter. */
async function hoursLeft(cache: Cache, key = KEY): Promise<number> {
  return Math.round((await cache.ttl(key))! / 3600)
}

async function refreshInBackground(cache: Cache, options: object): Promise<void> {
  const refreshes: Promise<unknown>[] = []
  await cache.getOrSet(KEY, () => 2, { ...options, waitUntil: (refresh) => refreshes.push(refresh) })
  await Promise.all(refreshes)
}

const WRITES: Record<string, (cache: Cache) => Promise<unknown>> = {
  set: (cache) => cache.set(KEY, 1),
  'set with tags': (cache) => cache.set(KEY, 1, { tags: ['users'] }),
  setMany: (cache) => cache.setMany([[KEY, 1, { tags: ['users'] }]]),
  add: (cache) => cache.add(KEY, 1),
  increment: (cache) => cache.increment(KEY),
  touch: (cache) => cache.set(KEY, 1, '1h').then(() => cache.touch(KEY)),
  getOrSet: (cache) => cache.getOrSet(KEY, () => 1),
  'getOrSet with tags': (cache) => cache.getOrSet(KEY, () => 1, { tags: ['users'] }),
  'getOrSet across processes': (cache) => cache.getOrSet(KEY, () => 1, { singleFlight: 'cluster' }),
  'a forced load': (cache) => cache.getOrSet(KEY, () => 1, { force: true }),
  getOrSetMany: (cache) => cache.getOrSetMany([KEY], () => [[KEY, 1, { tags: ['users'] }]]),
  async staleWhileRevalidate(cache) {
    await cache.getOrSet(KEY, () => 1, { ttl: '1h', staleWhileRevalidate: '1h' })
    await cache.expire(KEY)
    await refreshInBackground(cache, { staleWhileRevalidate: '1h' })
  },
  async refreshAhead(cache) {
    // Measured against the cache's two hours, this refresh wouldn't be due yet.
    await cache.set(KEY, 1, '3h')
    await refreshInBackground(cache, { refreshAhead: '4h' })
  },
  'set in a transaction': (cache) => cache.transaction((txn) => txn.set(KEY, 1)),
  async 'touch in a transaction'(cache) {
    await cache.set(KEY, 1, '1h')
    await cache.transaction((txn) => txn.touch(KEY))
  },
  withCache: (cache) => withCache(cache, { namespace: 'user' })(async (id: string) => id)('7'),
  refresh: (cache) => withCache(cache, { namespace: 'user' })(async (id: string) => id).refresh('7'),
  cachePut: (cache) => {
    memoize(cache, async (_id: string) => 1, { namespace: 'user' })
    return cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (id: string) => id)('7')
  },
}

describe.each(BACKENDS)("a namespace's defaultTtl in %s", (backend, urlOf) => {
  async function open(options = {}): Promise<Cache> {
    const cache = createCache(await urlOf(), { defaultTtl: '2h', operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    return cache
  }

  const handles: Record<string, (cache: Cache, name: string) => Cache> = {
    'the namespace': (cache, name) => cache.namespace(name, OPTIONS),
    'a nested namespace': (cache, name) => cache.namespace(name, OPTIONS).namespace('a').namespace('b', { schema }),
    'an originals namespace': (cache, name) => cache.namespace(name, { ...OPTIONS, originals: true }),
    'a namespace with a schema': (cache, name) => cache.namespace(name, { defaultTtl: 36_000, schema }),
  }
  if (backend !== 'memory') {
    handles['with()'] = (cache, name) => (cache as SharedCache).namespace(name, OPTIONS).with({ timeout: '30s' })
  }

  it.each(Object.entries(handles))('applies to every write through %s', async (_, handleOf) => {
    const cache = await open()
    for (const [name, write] of Object.entries(WRITES)) {
      const users = handleOf(cache, name)
      await write(users)
      expect(await hoursLeft(users), name).toBe(10)
    }
  })

  it("doesn't affect the parent or another handle, and a nested namespace can override it", async () => {
    const cache = await open()
    const users = cache.namespace('users', OPTIONS)
    const others = [cache, cache.namespace('users'), users.namespace('admins', { defaultTtl: Infinity })]
    for (const write of [WRITES.set!, WRITES['a forced load']!]) {
      await Promise.all(others.map(write))
      expect(await Promise.all(others.map((each) => hoursLeft(each)))).toEqual([2, 2, Infinity])
    }
  })

  it("replaces the cache's loading.ttl, but not the TTL of a call or loader", async () => {
    const users = (await open({ loading: { ttl: '5h' } })).namespace('users', OPTIONS)
    await users.getOrSet('default', () => 1)
    await users.getOrSet('call', () => 1, { ttl: '3h' })
    await users.getOrSet('loader', ({ setTtl }) => {
      setTtl('4h')
      return 1
    })
    expect(await Promise.all(['default', 'call', 'loader'].map((key) => hoursLeft(users, key)))).toEqual([10, 3, 4])
  })

  it("doesn't limit sliding entries, or entries that an adapter stores without expiration", async () => {
    const users = (await open()).namespace('users', OPTIONS)
    await users.set('set', 1, { sliding: '20h' })
    await users.getOrSet('loaded', () => 1, { sliding: '20h' })
    await new KeyvStore(users).set(KEY, 1)
    expect([await hoursLeft(users, 'set'), await hoursLeft(users, 'loaded')]).toEqual([20, 20])
    expect(await hoursLeft(users.namespace('keyv'))).toBe(Infinity)
  })

  it('comes from the first caller when two handles share a load', async () => {
    const cache = await open()
    const both = [cache.namespace('users', OPTIONS), cache.namespace('users', { defaultTtl: '3h' })]
    const load = vi.fn(async () => 1)
    await Promise.all(both.map((users) => users.getOrSet(KEY, load)))
    expect(load).toHaveBeenCalledOnce()
    expect(await hoursLeft(both[1]!)).toBe(10)
  })

  it('is rejected if it is invalid, or passed to getOrSet', async () => {
    const cache = await open()
    for (const defaultTtl of [0, -1, 'soon', null, Number.NaN]) {
      expect(() => cache.namespace('users', { defaultTtl } as never)).toThrow(/^defaultTtl must be/)
    }
    await expect(cache.namespace('users', OPTIONS).getOrSet(KEY, () => 1, OPTIONS as never)).rejects.toThrow(
      CacheConfigError,
    )
  })
})

it.each<[string, (cache: SyncCache) => unknown]>([
  ['set', (cache) => cache.set(KEY, 1)],
  ['getOrSet', (cache) => cache.getOrSet(KEY, () => 1)],
  ['increment', (cache) => cache.increment(KEY)],
  ['transaction', (cache) => cache.transaction((txn) => txn.set(KEY, 1))],
])("sync.%s uses the namespace's defaultTtl", async (_, write) => {
  const cache = new TTLCache()
  write(cache.sync.namespace('a', OPTIONS))
  write(cache.namespace('b', OPTIONS).sync)
  expect([await hoursLeft(cache.namespace('a')), await hoursLeft(cache.namespace('b'))]).toEqual([10, 10])
})

it('restore keeps the dumped TTLs in a namespace with a defaultTtl', async () => {
  const source = new TTLCache()
  await source.set('short', 1, '3h')
  await source.set('endless', 1, Infinity)
  const users = new TTLCache().namespace('users', OPTIONS)
  restore(users, dump(source))
  expect([await hoursLeft(users, 'short'), await hoursLeft(users, 'endless')]).toEqual([3, Infinity])
})
