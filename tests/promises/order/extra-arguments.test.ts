/** A call from plain JavaScript either uses all of its arguments, or is refused before it changes anything. */
import { type Cache, TTLCache } from '@mtaio/core'
import { createCache, type SharedCache } from '@mtaio/distributed'
import { CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

type Untyped = Record<string, (...args: unknown[]) => unknown>
type Call = [method: string, ...args: unknown[]]

const KEYS = ['user:1', 'user:2', 'secret']
const load = () => 'loaded'
const tags = ['tag']

const KEY_CALLS: Call[] = [
  ['get', 'user:1', 'user:2', 'secret'],
  ['getMany', ['user:1'], undefined, 'secret'],
  ['has', 'user:1', 'secret'],
  ['set', 'user:1', 2, '5m', { tags }],
  ['set', 'user:1', 2, 'EX', 60],
  ['set', 'user:1', 2, 'NX'],
  ['set', 'user:1', 2, { EX: 60 }],
  ['setMany', { 'user:1': 2 }, '5m', { tags }],
  ['touch', 'user:1', 1, 'NX'],
  ['delete', 'user:1', 'secret'],
  ['delete', 'user:1', 7],
  ['delete', 'user:1', 0, ['secret']],
]
const CACHE_CALLS: Call[] = [
  ...KEY_CALLS,
  ['getOrSet', 'new', load, '5m', { tags }],
  ['getOrSet', 'user:1', load, '5m', { tags }],
  ['add', 'new', 2, '5m', { tags }],
  ['increment', 'user:1', 1, {}, 60],
  ['getOrThrow', 'user:1', 'secret'],
  ['getEntry', 'user:1', 'secret'],
  ['peek', 'user:1', 'secret'],
  ['ttl', 'user:1', 60],
  ['take', 'user:1', 'secret'],
  ['expire', 'user:1', 60],
  ['expire', 'user:1', { ttl: 60 }],
  ['deleteMany', ['user:1'], {}, ['secret']],
  ['deleteByTag', 'user:1', 'secret'],
  ['expireByTag', ['user:1'], ['secret']],
  ['deleteByPrefix', 'user:', 'secret'],
  ['clear', 'secret'],
  ['clear', { tags }],
  ['clear', 'user:', 0, ['user:']],
  ['transaction', undefined, { retries: 3 }],
  ['keys', {}, 'secret'],
  ['namespace', 'a', {}, 'secret'],
  ['getStats', 'secret'],
]

async function open(urlOf: () => Promise<string>): Promise<Cache> {
  const cache = createCache(await urlOf(), { operationTimeout: '30s' })
  onTestFinished(() => cache.close())
  return cache
}

async function fill(cache: Cache): Promise<void> {
  for (const key of KEYS) await cache.set(key, 1, { ttl: '1h', tags: [key] })
}

async function expectRefused(target: unknown, calls: Call[]): Promise<void> {
  for (const [method, ...args] of calls) {
    const error = await (async () => (target as Untyped)[method]!(...args))().catch((thrown) => thrown)
    expect(error, `${method} ${JSON.stringify(args)}`).toBeInstanceOf(CacheConfigError)
    expect((error as Error).message).not.toContain('secret')
  }
}

async function expectUnchanged(cache: Cache): Promise<void> {
  expect([...(await cache.getMany([...KEYS, 'new'])).values()]).toEqual([1, 1, 1, undefined])
  expect(await cache.ttl('user:1')).toBeGreaterThan(3000)
}

describe.each(BACKENDS)('in %s', (_, urlOf) => {
  it('a cache and its handles refuse an argument that they would ignore', async () => {
    const root = await open(urlOf)
    const limited = 'sync' in root ? root : (root as SharedCache).with({ timeout: '30s' })
    for (const cache of [root, root.namespace('users'), limited]) {
      await fill(cache)
      await expectRefused(cache, [...CACHE_CALLS, ['getOrSetMany', ['new'], () => ({ new: 1 }), '5m', { tags }]])
      await cache.transaction((txn) => expectRefused(txn, KEY_CALLS))
      await expectUnchanged(cache)
    }
  })

  it('a method that returns a promise rejects with the right call, instead of throwing', async () => {
    const cache = (await open(urlOf)) as unknown as Untyped
    await expect(cache.expire!('k', 60)).rejects.toThrow('touch(key, ttl)')
    await expect(cache.getOrSet!('k', load, '5m', { tags })).rejects.toThrow('getOrSet(key, load, { ttl, tags })')
  })

  it("a prefix is refused only if it ends in ':*'", async () => {
    const cache = await open(urlOf)
    await fill(cache)
    await expect(cache.deleteByPrefix('user:*')).rejects.toBeInstanceOf(CacheKeyError)
    await expect(cache.keys({ prefix: 'user:*' }).next()).rejects.toThrow("leave out the '*'")
    await cache.set('a*b', 1)
    await cache.deleteByPrefix('a*')
    expect(await cache.has('a*b')).toBe(false)
    await expectUnchanged(cache)
  })

  it('a method works as the callback of an array, a set, or a map', async () => {
    const cache = await open(urlOf)
    const collections = [KEYS, new Set(KEYS), new Map(KEYS.entries())]
    for (const method of ['delete', 'expire', 'take', 'deleteByTag', 'expireByTag', 'deleteByPrefix']) {
      for (const collection of collections) {
        await fill(cache)
        const calls: unknown[] = []
        collection.forEach((...args: unknown[]) => void calls.push((cache as unknown as Untyped)[method]!(...args)))
        await Promise.all(calls)
        // The index must not become the fallback.
        expect(await Promise.all(KEYS.map(cache.get.bind(cache)))).toEqual([undefined, undefined, undefined])
      }
    }
    await Promise.resolve().then(cache.clear.bind(cache))
  })

  it("a batch loader's object is refused only if it has contents but no requested key", async () => {
    const cache = await open(urlOf)
    const rows = [{ id: 'a' }]
    class Query {
      execute() {
        return rows
      }
    }
    for (const result of [{ rows }, { data: null, error: 'down' }, { other: 1 }, new Query()]) {
      await expect(cache.getOrSetMany(['a'], () => result as never)).rejects.toThrow('[key, value] pairs')
    }
    for (const result of [{}, [], new Map([['other', 1]]), Object.create(null), new (class Rates {})()]) {
      expect(await cache.getOrSetMany(['a'], () => result)).toEqual(new Map())
    }
    expect(await cache.getOrSetMany(['a', 'b'], () => ({ a: 1, rows }))).toEqual(new Map([['a', 1]]))
  })
})

it('cache.sync and its transactions refuse an argument that they would ignore', async () => {
  const cache = new TTLCache()
  await fill(cache)
  await expectRefused(cache.sync, CACHE_CALLS)
  await expectRefused(cache.sync.transaction(), KEY_CALLS)
  expect(() => (cache.sync as unknown as Untyped).clear!('user:')).toThrow('deleteByPrefix')
  await expectUnchanged(cache)
})

it('refuses two options objects for the default loader', async () => {
  await expectRefused(new TTLCache({ load }), [['getOrSet', 'k', { tags }, { ttl: 60 }]])
})

it('still removes a deleted row when its load follows an async hook', async () => {
  class Hooked extends TTLCache {
    protected override async postGet(_key: string, value: unknown) {
      return value
    }
  }
  const cache = new Hooked()
  const options = { staleIfError: '1h', allowUndefined: true }
  await cache.getOrSet('row', () => 'old', options)
  await cache.expire('row')
  expect(await cache.getOrSet('row', () => undefined, options)).toBeUndefined()
  await expect(cache.getOrSet('row', () => Promise.reject(new Error('down')), options)).rejects.toThrow('down')
})

it('declares no parameter for clear, so that Jest passes no `done` callback to it as a hook', () => {
  const cache = new TTLCache()
  expect([cache.clear.bind(cache).length, cache.sync.clear.length]).toEqual([0, 0])
})
