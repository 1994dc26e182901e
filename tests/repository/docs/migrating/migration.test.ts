/** Tests what each row of the tables in docs/migration.md says about mtaio. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, dump, memoryLimit, restore, TTLCache, type TTLCacheOptions } from '@mtaio/core'
import * as otel from '@mtaio/core/otel'
import * as prometheus from '@mtaio/core/prometheus'
import { ManualClock } from '@mtaio/core/testing'
import { type WithCacheOptions, withCache } from '@mtaio/decorators'
import { CacheNode, createCache, DistributedCache } from '@mtaio/distributed'
import {
  CacheClosedError,
  CacheConfigError,
  CacheConnectionError,
  CacheKeyError,
  CacheTimeoutError,
} from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { evaluate } from '../printed.js'
import { spanWith } from '../run-recipe.js'

const page = readFileSync(new URL('../../../../docs/migration.md', import.meta.url), 'utf8')

/** Returns the first cell of each row in a library's table. */
function rowsOf(library: string): string[] {
  const section = page.split(/^## /m).find((each) => each.startsWith(`Migrate from ${library}`))!
  const rows = section.split('\n').filter((line) => line.startsWith('|'))
  // A bar within a cell is escaped.
  return rows.slice(2).map((line) =>
    line
      .split(/(?<!\\)\|/)[1]!
      .trim()
      .replaceAll('`', ''),
  )
}

const fails = () => Promise.reject(new Error('the source is down'))

/** Creates a cache with a manual clock. */
function cacheOf<T = unknown>(options: TTLCacheOptions<T> = {}) {
  const clock = new ManualClock()
  const cache = new TTLCache<T>({ clock, ...options })
  return { clock, cache, sync: cache.sync }
}

async function staleValuesAreLimited() {
  const { clock, cache } = cacheOf<string>()
  await cache.getOrSet('a', () => 'old', { ttl: 1, staleIfError: 10 })
  clock.advance(5000)
  expect(await cache.get('a')).toBe(undefined)
  expect(await cache.getOrSet('a', fails, { staleIfError: 10 })).toBe('old')
  expect(await cache.getOrSet('a', () => 'new', { staleWhileRevalidate: 10, ttl: 1 })).toBe('old')
  await sleep(0)
  expect(await cache.get('a')).toBe('new')
  clock.advance(60_000)
  await expect(cache.getOrSet('a', fails, { staleIfError: 10 })).rejects.toThrow('down')
}

async function lifeIsLimitedInSeconds() {
  const { clock, sync } = cacheOf()
  sync.set('a', 1)
  expect(sync.ttl('a')).toBe(300)
  const { sync: two } = cacheOf({ defaultTtl: 2 })
  two.set('a', 1)
  expect(two.ttl('a')).toBe(2)
  const { sync: ever, clock: later } = cacheOf({ defaultTtl: Number.POSITIVE_INFINITY })
  ever.set('a', 1)
  later.advance(1e10)
  expect(ever.get('a')).toBe(1)
  expect(() => cacheOf({ defaultTtl: 0 })).toThrow(CacheConfigError)
  expect(() => sync.set('b', 1, 0)).toThrow(CacheConfigError)
  clock.advance(1)
}

async function keysAreStrings() {
  const { sync } = cacheOf()
  expect(() => sync.set(1 as unknown as string, 1)).toThrow(CacheKeyError)
  expect(() => sync.get({} as unknown as string)).toThrow(CacheKeyError)
  expect(() => sync.has('')).toThrow(CacheKeyError)
  expect(() => sync.get('')).toThrow(CacheKeyError)
}

async function sweepsWithoutReads() {
  const { clock, cache, sync } = cacheOf({ defaultTtl: 1, cleanupInterval: 60 })
  sync.set('a', 1)
  clock.advance(120_000)
  expect(cache.getStats().items).toBe(0)
}

async function manyAtOnce() {
  const { sync } = cacheOf()
  sync.setMany({ a: 1, b: 2 })
  expect(sync.getMany(['a', 'c'])).toEqual(
    new Map([
      ['a', 1],
      ['c', undefined],
    ]),
  )
  expect(sync.deleteMany(['a', 'b', 'c'])).toBe(2)
}

async function whatWasDeletedMeanwhileIsNotCached() {
  const { cache } = cacheOf<string>()
  const loading = cache.getOrSet('a', () => sleep(1, 'loaded'))
  await cache.delete('a')
  expect(await loading).toBe('loaded')
  expect(await cache.get('a')).toBe(undefined)
}

/** Checks that a client with a near cache sees another client's writes, using two embedded servers. */
async function othersWritesAreHeardOf() {
  const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
  for (const node of nodes) await node.start()
  const addresses = nodes.map(({ address }) => address)
  const near = new DistributedCache<number>({ nodes: addresses, nearCache: {} })
  const other = new DistributedCache<number>({ nodes: addresses })
  await near.start()
  await other.set('a', 1)
  await expect.poll(async () => [await near.get('a'), near.getStats().near!.hits > 0]).toEqual([1, true])
  await other.set('a', 2)
  await expect.poll(() => near.get('a')).toBe(2)
  for (const each of [near, other, ...nodes]) await each[Symbol.asyncDispose]()
}

async function nodesAreServers() {
  expect(() => new DistributedCache({ nodes: ['sqlite://file'] })).toThrow(CacheConfigError)
  for (const nodes of [['localhost:6379'], [['localhost', 6379]], ['redis://localhost:6379']] as const) {
    await new DistributedCache({ nodes: [...nodes] as string[] })[Symbol.asyncDispose]()
  }
}

async function namespacesAreApart() {
  const { cache } = cacheOf<number>()
  await cache.set('a', 1)
  await cache.namespace('n').set('a', 2)
  await cache.namespace('n').clear()
  expect([await cache.get('a'), await cache.namespace('n').get('a')]).toEqual([1, undefined])
}

async function failuresAreThrown() {
  const node = new CacheNode({ port: 0 })
  await node.start()
  await using cache = new DistributedCache({ nodes: [node.address], operationTimeout: '500ms' })
  await node.stop()
  const error = await cache.get('a').catch((cause: unknown) => cause)
  expect(error instanceof CacheConnectionError || error instanceof CacheTimeoutError).toBe(true)
  expect(await cache.getOrSet('a', () => 1)).toBe(1)
}

/** A memoized function that returns how often it has run. */
function counterIn(cache: Cache, options: WithCacheOptions = {}) {
  let runs = 0
  return withCache(cache, options)(async (_first: unknown, _second?: unknown) => ++runs)
}

const PROOFS: Readonly<Record<string, Readonly<Record<string, () => Promise<unknown>>>>> = {
  'lru-cache': {
    max: async () => {
      const { cache, sync } = cacheOf({ maxSize: 2 })
      for (const key of ['a', 'b', 'c']) sync.set(key, key)
      expect(cache.getStats()).toMatchObject({ items: 2, evictions: 1 })
      const { cache: unbounded, sync: all } = cacheOf()
      for (let i = 0; i < 5000; i++) all.set(`${i}`, i)
      expect(unbounded.getStats()).toMatchObject({ items: 5000, evictions: 0 })
    },
    'ttl (ms)': lifeIsLimitedInSeconds,
    'maxSize, sizeCalculation': async () => {
      const { cache, sync } = cacheOf<string>({ maxWeight: 10, weigher: (value) => value.length })
      sync.set('a', '12345678')
      sync.set('b', '12345')
      expect(cache.getStats()).toMatchObject({ items: 1, weight: 5 })
      cacheOf(memoryLimit('64mb'))
    },
    maxEntrySize: async () => {
      const { sync } = cacheOf<string>({ maxWeight: 3, weigher: (value) => value.length })
      sync.set('a', '1234')
      expect(sync.has('a')).toBe(false)
    },
    'fetchMethod, fetch': async () => {
      const { cache } = cacheOf<string>({ load: ({ key }) => `loaded ${key}` })
      expect(await cache.getOrSet('a')).toBe('loaded a')
      expect(await cache.getOrSet('b', () => 'own')).toBe('own')
      await whatWasDeletedMeanwhileIsNotCached()
    },
    allowStale: staleValuesAreLimited,
    noDeleteOnFetchRejection: staleValuesAreLimited,
    updateAgeOnGet: async () => {
      const { clock, sync } = cacheOf()
      sync.set('a', 1, { sliding: 10, ttl: 20 })
      clock.advance(8000)
      expect(sync.get('a')).toBe(1)
      clock.advance(8000)
      expect(sync.get('a')).toBe(1)
      clock.advance(8000)
      expect(sync.get('a')).toBe(undefined)
    },
    'dispose, disposeAfter': async () => {
      const reported: unknown[] = []
      const onEvicted = (key: string, value: unknown, reason: string): void => {
        reported.push([key, value, reason, cache.sync.peek(key)])
      }
      const { clock, sync, cache }: ReturnType<typeof cacheOf> = cacheOf({ maxSize: 1, defaultTtl: 1, onEvicted })
      sync.set('a', 1)
      sync.set('b', 2)
      clock.advance(2000)
      sync.get('b')
      sync.set('c', 3)
      sync.delete('c')
      expect(reported).toEqual([
        ['a', 1, 'capacity', undefined],
        ['b', 2, 'expired', undefined],
      ])
      const evictionReasons = ['deleted', 'replaced', 'cleared'] as const
      const { sync: all } = cacheOf({ evictionReasons, onEvicted: (...args) => void reported.push(args) })
      all.set('d', 4)
      all.set('d', 5)
      all.delete('d')
      all.set('e', 6)
      all.clear()
      expect(reported.slice(2)).toEqual([
        ['d', 4, 'replaced'],
        ['d', 5, 'deleted'],
        ['e', 6, 'cleared'],
      ])
    },
    'noDisposeOnSet, noUpdateTTL': async () => {
      const { clock, sync } = cacheOf({ defaultTtl: 10 })
      sync.set('a', 1)
      clock.advance(8000)
      sync.set('a', 2)
      expect(sync.ttl('a')).toBe(10)
    },
    'peek, has, delete, clear, size': async () => {
      const { sync } = cacheOf()
      sync.set('a', 1)
      expect(sync.size).toBe(1)
      expect([sync.peek('a'), sync.has('a'), sync.delete('a'), sync.has('a')]).toEqual([1, true, true, false])
      sync.set('a', 1)
      sync.clear()
      expect(sync.has('a')).toBe(false)
    },
    'getRemainingTTL(key) (ms)': async () => {
      const { clock, sync } = cacheOf({ defaultTtl: 10 })
      sync.set('a', 1)
      clock.advance(4000)
      expect([sync.ttl('a'), sync.ttl('b')]).toEqual([6, undefined])
    },
    'entries(), rentries(), keys()': async () => {
      const { sync } = cacheOf()
      sync.set('a', 1)
      expect([[...sync.entries()], [...sync.keys()], [...sync.values()]]).toEqual([[['a', 1]], ['a'], [1]])
    },
    'dump(), load()': async () => {
      const { cache } = cacheOf<number>()
      cache.sync.set('a', 1)
      const { cache: next } = cacheOf<number>()
      restore(next, dump(cache))
      expect(next.sync.get('a')).toBe(1)
    },
    ttlAutopurge: sweepsWithoutReads,
    'keys of any type': keysAreStrings,
  },
  'node-cache': {
    stdTTL: lifeIsLimitedInSeconds,
    checkperiod: sweepsWithoutReads,
    'maxKeys: set throws when full': async () => {
      const { sync } = cacheOf({ maxSize: 1 })
      sync.set('a', 1)
      sync.set('b', 2)
      expect([sync.has('a'), sync.has('b')]).toEqual([false, true])
    },
    'useClones: true': async () => {
      const { sync } = cacheOf()
      const value = { n: 1 }
      sync.set('a', value)
      expect(sync.get('a')).toBe(value)

      const cloning = await evaluate<Cache>(`return ${spanWith('migration.md', "createCache('memory:')")}`, {
        createCache,
      })
      const roles = new Set(['reader'])
      await cloning.set('roles', roles)
      roles.add('admin')
      expect(await cloning.get('roles')).toEqual(new Set(['reader']))
      expect(await cloning.get('roles')).not.toBe(await cloning.get('roles'))
    },
    'deleteOnExpire: false': staleValuesAreLimited,
    'mget, mset, del([…]), take': async () => {
      await manyAtOnce()
      const { sync } = cacheOf()
      sync.set('a', 1)
      expect([sync.take('a'), sync.take('a')]).toEqual([1, undefined])
    },
    'ttl(key, s), getTtl(key)': async () => {
      const { clock, sync } = cacheOf()
      sync.set('a', 1)
      expect(sync.touch('a', 100)).toBe(true)
      clock.advance(1000)
      expect(sync.ttl('a')).toBe(99)
    },
    "on('set' \\| 'del' \\| 'expired' \\| 'flush')": async () => {
      const { clock, cache, sync } = cacheOf({ defaultTtl: 1 })
      const reported: string[] = []
      for (const event of ['set', 'delete', 'expire', 'clear'] as const) cache.on(event, () => reported.push(event))
      sync.set('a', 1)
      sync.delete('a')
      sync.set('b', 1)
      clock.advance(2000)
      sync.get('b')
      sync.clear()
      expect(reported).toEqual(['set', 'delete', 'set', 'expire', 'clear'])
    },
    'flushAll(), close()': async () => {
      const { cache, sync } = cacheOf()
      sync.set('a', 1)
      await cache.clear()
      expect(sync.has('a')).toBe(false)
      await cache[Symbol.asyncDispose]()
      expect(() => sync.get('a')).toThrow(CacheClosedError)
    },
    'numeric keys': keysAreStrings,
  },
  'p-memoize and memoizee': {
    '@pMemoizeDecorator(), memoizee/methods': async () => {
      const usersSeen = async (keyThis: WithCacheOptions['keyThis']): Promise<unknown[]> => {
        const me = withCache(cacheOf().cache, { keyThis })(async function (this: { user: string }) {
          return this.user
        })
        return [await me.call({ user: 'Ada' }), await me.call({ user: 'Bob' })]
      }
      expect(await usersSeen(null)).toEqual(['Ada', 'Ada'])
      expect(await usersSeen((self) => self.user)).toEqual(['Ada', 'Bob'])
    },
    'a synchronous function': async () => {
      const { cache, sync } = cacheOf<number>()
      const fibonacci = (n: number): number =>
        sync.getOrSet(`${n}`, () => (n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2)))
      expect(fibonacci(50)).toBe(12_586_269_025)
      expect(withCache(cache)(() => 1)()).toBeInstanceOf(Promise)
    },
    'objects are compared by identity': async () => {
      const count = counterIn(cacheOf().cache)
      expect([await count({ id: 7 }), await count({ id: 7 }), await count({ id: 7 }, 'more')]).toEqual([1, 1, 2])
    },
    'cacheKey, normalizer': async () => {
      const count = counterIn(cacheOf().cache, { key: (_first, second) => second })
      expect([await count('a', 1), await count('b', 1), await count('a', 2)]).toEqual([1, 1, 2])
    },
    'a result of undefined is kept': async () => {
      const identity = vi.fn(async (result: unknown) => result)
      const memoized = withCache(cacheOf().cache, { key: (result) => String(result) })(identity)
      for (const result of [undefined, undefined, null, null]) await memoized(result)
      expect(identity.mock.calls.flat()).toEqual([undefined, undefined, null])
    },
    'maxAge (ms), max': async () => {
      const { cache, clock } = cacheOf({ maxSize: 1 })
      const count = counterIn(cache, { ttl: 2 })
      expect([await count('a'), await count('b'), await count('a')]).toEqual([1, 2, 3])
      clock.advance(1000)
      expect(await count('a')).toBe(3)
      clock.advance(2000)
      expect(await count('a')).toBe(4)
    },
    'fn.delete(id)': async () => {
      const count = counterIn(cacheOf().cache)
      expect([await count('a'), await count('b')]).toEqual([1, 2])
      await count.invalidate('a')
      expect([await count('a'), await count('b')]).toEqual([3, 2])
    },
    'pMemoizeClear(fn), fn.clear()': async () => {
      const { cache } = cacheOf()
      const [cleared, kept] = [counterIn(cache.namespace('cleared')), counterIn(cache.namespace('kept'))]
      await Promise.all([cleared('a'), kept('a')])
      await cache.namespace('cleared').clear()
      expect([await cleared('a'), await kept('a')]).toEqual([2, 1])
    },
  },
  Keyv: {
    'ttl (ms)': lifeIsLimitedInSeconds,
    'new Keyv(new KeyvRedis(url))': nodesAreServers,
    'getMany(keys) returns an array': manyAtOnce,
    "namespace: 'users'": namespacesAreApart,
    'iterator()': async () => {
      const { cache } = cacheOf<number>()
      await cache.set('a', 1)
      for await (const entry of cache.entries()) expect(entry).toEqual(['a', 1])
    },
  },
  'cache-manager': {
    'ttl (ms)': lifeIsLimitedInSeconds,
    'wrap(key, fn, ttl, threshold)': async () => {
      const { clock, cache } = cacheOf<string>()
      await cache.getOrSet('a', () => 'old', { ttl: 10, refreshAhead: 5 })
      clock.advance(6000)
      expect(await cache.getOrSet('a', () => 'new', { ttl: 10, refreshAhead: 5 })).toBe('old')
      await sleep(0)
      expect(await cache.get('a')).toBe('new')
      await whatWasDeletedMeanwhileIsNotCached()
    },
    'stores: [memory, redis]': othersWritesAreHeardOf,
    nonBlocking: async () => {
      await new DistributedCache({ nodes: ['a:1', 'b:1', 'c:1'], replicationFactor: 3, readQuorum: 2 })[
        Symbol.asyncDispose
      ]()
    },
    'mget, mset, mdel': manyAtOnce,
    "on('set' \\| 'del' \\| 'refresh')": async () => {
      const { cache } = cacheOf<number>()
      const reported: [string, string, number?][] = []
      cache.on('set', (key, value) => reported.push(['set', key, value]))
      cache.on('delete', (key) => reported.push(['delete', key]))
      cache.on('load', (key, value) => reported.push(['load', key, value]))
      await cache.getOrSet('a', () => 1)
      await cache.delete('a')
      expect(reported).toContainEqual(['load', 'a', 1])
      expect(reported).toContainEqual(['set', 'a', 1])
      expect(reported.at(-1)).toEqual(['delete', 'a'])
    },
  },
  BentoCache: {
    'ttl: ms or a string': async () => {
      const { sync } = cacheOf({ defaultTtl: '1h' })
      sync.set('a', 1)
      sync.set('b', 1, 30)
      expect([sync.ttl('a'), sync.ttl('b')]).toEqual([3600, 30])
    },
    grace: staleValuesAreLimited,
    'timeout (soft), hardTimeout': async () => {
      const { clock, cache } = cacheOf<string>()
      await cache.getOrSet('a', () => 'old', { ttl: 1, staleIfError: 60 })
      clock.advance(2000)
      const never = () => new Promise<string>(() => {})
      const soft = cache.getOrSet('a', never, { softTimeout: '200ms', staleIfError: 60 })
      await sleep(0)
      clock.advance(250)
      expect(await soft).toBe('old')
      const hard = cache.getOrSet('b', never, { timeout: '1s' })
      const failed = expect(hard).rejects.toMatchObject({ code: 'TIMEOUT' })
      await sleep(0)
      clock.advance(1100)
      await failed
    },
    graceBackoff: async () => {
      const { clock, cache } = cacheOf<string>()
      let tries = 0
      const load = () => {
        tries++
        throw new Error('the source is down')
      }
      await cache.getOrSet('a', () => 'old', { ttl: 1, staleWhileRevalidate: 600 })
      for (let waited = 0; waited < 10_000; waited += 100) {
        clock.advance(100)
        await cache.getOrSet('a', load, { ttl: 1, staleWhileRevalidate: 600 })
        await sleep(0)
      }
      // Allow at most one attempt per second over these ten seconds.
      expect(tries).toBeGreaterThan(0)
      expect(tries).toBeLessThanOrEqual(10)
    },
    'factory, ctx.setTtl, ctx.skip': async () => {
      const { cache } = cacheOf<number>()
      const lived = await cache.getOrSet('a', (context) => {
        context.setTtl(7)
        return 1
      })
      await cache.getOrSet('b', (context) => {
        context.noStore()
        return 1
      })
      expect([lived, await cache.ttl('a'), await cache.has('b')]).toEqual([1, 7, false])
      await whatWasDeletedMeanwhileIsNotCached()
    },
    lockTimeout: async () => {
      const { cache } = cacheOf<number>()
      let loads = 0
      const load = () => sleep(1, ++loads)
      expect(await Promise.all([cache.getOrSet('a', load), cache.getOrSet('a', load)])).toEqual([1, 1])
    },
    forceFresh: async () => {
      const { cache } = cacheOf<number>()
      await cache.set('a', 1)
      await cache.delete('a')
      expect(await cache.getOrSet('a', () => 2)).toBe(2)
    },
    'tags, deleteByTag({ tags })': async () => {
      const { cache, sync } = cacheOf<number>()
      for (const tag of ['s', 't', 'u']) await cache.set(tag, 1, { tags: [tag] })
      await cache.deleteByTag('s')
      await cache.deleteByTag(['t'])
      expect([...sync.keys()]).toEqual(['u'])
    },
    'expire({ key })': async () => {
      const { cache } = cacheOf<string>()
      await cache.getOrSet('a', () => 'old', { ttl: 60, staleIfError: 60, tags: ['t'] })
      await cache.expireByTag('t')
      expect(await cache.get('a')).toBe(undefined)
      expect(await cache.getOrSet('a', fails, { staleIfError: 60 })).toBe('old')
      await cache.set('b', 'x')
      await cache.expire('b')
      expect(await cache.get('b')).toBe(undefined)
    },
    'L1 + L2 + bus': othersWritesAreHeardOf,
    'plugins for Prometheus, OTel': async () => {
      expect(Object.keys(prometheus).length).toBeGreaterThan(0)
      expect(Object.keys(otel).length).toBeGreaterThan(0)
    },
  },
}

describe.each(Object.entries(PROOFS))('the table for migrating from %s', (library, proofs) => {
  it('has a test for each row', () => expect(Object.keys(proofs)).toEqual(rowsOf(library)))
  it.each(Object.entries(proofs))("correctly describes mtaio's equivalent of %s", async (_row, proof) => {
    await proof()
  })
})

it('get rejects when the server is down, while getOrSet falls back to the loader', failuresAreThrown)
