/** Tests the Redis command table in docs/migration.md, by comparing each ioredis command with its cache equivalent. */
import type { Cache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { beforeEach, describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory, stall } from '#kit/faults/server-trouble.js'
import { startRedisServer } from '#kit/servers/redis-server.js'
import { listOf } from '../../../../packages/core/src/integrations/adapters/namespace.js'
import { KINDS, sharedCaches } from '../../../integrations/adapters/shared-cache.js'
import { evaluate, tableBelow } from '../printed.js'

const ROWS = tableBelow('migration.md', 'Migrate from ioredis and node-redis').map(
  ([commands, calls]) => [commands!, calls![0]!] as const,
)
const KEYS = ['key', 'a', 'b', 'user:1']
/** The TTLs of the table, in seconds. */
const TTLS = [5, 60]

/** What each call returns if no key exists, and if each key holds 1 forever. */
const RESULTS: Record<string, [absent: unknown, present: unknown]> = {
  get: [undefined, 1],
  set: [undefined, undefined],
  add: [true, false],
  touch: [false, true],
  ttl: [undefined, Infinity],
  increment: [1, 2],
  has: [false, true],
  take: [undefined, 1],
  getMany: [new Map(Object.entries({ a: undefined, b: undefined })), new Map(Object.entries({ a: 1, b: 1 }))],
  deleteMany: [0, 2],
  keys: [[], ['user:1']],
}

const caches = sharedCaches()

describe.runIf(KINDS.includes('Redis'))('the guide to migrating from a Redis client', () => {
  let redis: Redis
  beforeEach(async () => {
    redis = new Redis(caches.redis().port, '127.0.0.1')
    await redis.flushall()
    return () => redis.disconnect()
  })

  /** Maps a remaining TTL back to the entry's initial TTL, so that elapsed time doesn't affect comparisons. */
  const initial = (left: number) => TTLS.find((ttl) => left <= ttl + 1) ?? left

  async function entryOfClient(key: string) {
    const [value, ttl] = await Promise.all([redis.get(key), redis.ttl(key)])
    return value === null ? undefined : [value, ttl === -1 ? Infinity : initial(ttl)]
  }

  async function entryOfCache(cache: Cache, key: string) {
    const entry = await cache.getEntry(key)
    return entry && [String(entry.value), initial(entry.ttl)]
  }

  describe.each([false, true])('the keys exist: %s', (exist) => {
    it.each(ROWS)('the Redis commands %j have the same effect as %s', async (commands, call) => {
      const [cache, other] = await caches.open('Redis')
      if (exist) await Promise.all(KEYS.flatMap((key) => [redis.set(key, 1), other.set(key, 1, Infinity)]))
      // The second command of a row is for a new key.
      for (const command of exist ? commands.slice(0, 1) : commands) {
        const [name, ...args] = command.split(' ')
        await redis.call(name!, ...args)
      }
      const method = call.split('(')[0]!
      const names = { cache, listOf, key: 'key', value: 'value', a: 'a', b: 'b' }
      const result = await evaluate(method === 'keys' ? `return listOf(cache.${call})` : `return cache.${call}`, names)
      expect(result).toEqual(RESULTS[method]![Number(exist)])
      for (const key of KEYS) expect(await entryOfCache(other, key), key).toEqual(await entryOfClient(key))
    })
  })

  it('a counter expires by default, and an unregistered class instance needs the JSON codec', async () => {
    class User {
      id = 7
    }
    const cache = openCache([caches.redis()], { operationTimeout: 20 })
    await cache.increment('visits')
    expect(await cache.ttl('visits')).toBeLessThan(301)
    await expect(cache.set('user', new User())).rejects.toThrow('an instance of User')
    const json = openCache([caches.redis()], { operationTimeout: 20, codec: 'json' })
    await json.set('user', new User())
    expect(await json.get('user')).toStrictEqual({ id: 7 })
  })

  it("the cache overwrites the Redis client's values if its namespace equals their key prefix", async () => {
    await redis.set('app:key', 'old')
    await openCache([caches.redis()], { operationTimeout: 20, namespace: 'app' }).set('key', 'new')
    expect(await redis.get('app:key')).not.toBe('old')
  })

  it('while Redis stalls, getOrSet calls the loader, get rejects, and a longer timeout waits', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: '200ms' })
    const patient = cache.with({ timeout: '1m' })
    await patient.set('key', 'stored')
    const resume = stall(server)
    const waiting = patient.get('key')
    expect(await cache.getOrSet('other', () => 'loaded', { ttl: 60 })).toBe('loaded')
    await expect(cache.get('key')).rejects.toThrow(CacheConnectionError)
    resume()
    expect(await waiting).toBe('stored')
  })

  it('a failed set deletes the previous value, except in an `originals` namespace', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 20 })
    const both = [cache, cache.namespace('tokens', { originals: true })]
    for (const each of both) await each.set('key', 'old')
    await fillMemory(server)
    for (const each of both) await expect(each.set('key', 'new'.repeat(100))).rejects.toMatchObject({ code: 'OOM' })
    expect(await Promise.all(both.map((each) => each.get('key')))).toEqual([undefined, 'old'])
  })

  it("the cache and a plain Redis client don't read or delete each other's values", async () => {
    const [cache] = await caches.open('Redis')
    await redis.set('a', 'old')
    await cache.set('b', 'new')
    expect([await cache.get('a'), await redis.get('b')]).toEqual([undefined, null])
    await Promise.all([cache.delete('a'), redis.del('b')])
    expect([await redis.get('a'), await cache.get('b')]).toEqual(['old', 'new'])
  })
})
