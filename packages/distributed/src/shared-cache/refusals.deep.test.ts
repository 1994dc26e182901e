// @vitest-environment-options { "needsSqlite": true }
/**
 * Tests input that a shared cache rejects because a later read would be wrong: names that the store can't tell apart,
 * and values that the codec alters.
 */
import { type Cache, TTLCache } from '@mtaio/core'
import { CacheConfigError, CacheKeyError, CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const [HALF, OTHER_HALF] = ['\ud800', '\ud801']

describe('a namespace, tag, or fingerprint with a lone surrogate', () => {
  it.runIf(requireRedis())('is rejected on Redis, where it would collide with other names', async () => {
    const server = await startRedisServer()
    const cache = openCache([server])
    await cache.set('k', 'old')
    expect(() => openCache([server], { namespace: HALF })).toThrow(CacheConfigError)
    expect(() => cache.namespace(HALF)).toThrow(/a namespace must be well-formed Unicode: '\\ud800'/)
    for (const options of [{ tags: [HALF] }, { fingerprint: HALF }]) {
      const calls = [
        () => cache.set('k', 1, options),
        () => cache.add('k', 1, options),
        () => cache.setMany([['k', 1, options]]),
        () => cache.transaction((txn) => txn.set('k', 1, options)),
      ]
      for (const call of calls) await expect(call()).rejects.toThrow(CacheConfigError)
    }
    await expect(cache.getOrSet('k', () => 1, { fingerprint: HALF })).rejects.toThrow(CacheConfigError)
    await expect(cache.deleteByPrefix(HALF)).rejects.toThrow(CacheKeyError)
    await expect(cache.keys({ prefix: HALF }).next()).rejects.toThrow(CacheKeyError)
    expect(await cache.get('k')).toBe('old')

    const errors: unknown[] = []
    cache.on('error', (error) => errors.push(error))
    const load = ({ setTags }: any) => {
      setTags([HALF])
      return 1
    }
    expect(await cache.getOrSet('loaded', load)).toBe(1)
    expect([await cache.has('loaded'), errors]).toEqual([false, [expect.any(CacheConfigError)]])
  })

  it.each<[string, () => Cache]>([
    ['in memory', () => new TTLCache()],
    ['in a file', () => openFile(tempPath())],
    ['in a file with a near cache', () => openFile(tempPath(), { nearCache: true })],
  ])('stays distinct from other lone surrogates %s', async (_, open) => {
    const cache = open()
    await cache.namespace(HALF).set('k', 1)
    expect([await cache.namespace(HALF).get('k'), await cache.namespace(OTHER_HALF).get('k')]).toEqual([1, undefined])
    await cache.set('k', 'kept', { tags: [HALF], fingerprint: HALF })
    await cache.deleteByTag(OTHER_HALF)
    expect(await cache.getOrSet('k', () => 'loaded', { fingerprint: HALF })).toBe('kept')
    expect(await cache.getOrSet('k', () => 'loaded', { fingerprint: OTHER_HALF })).toBe('loaded')
  })
})

it.each(['', HALF])('touch and add reject the invalid key %j without affecting a similar valid key', async (key) => {
  const cache = openFile(tempPath())
  await cache.set('\ufffd', 'kept', 60)
  await expect(cache.touch(key, '1h')).rejects.toThrow(CacheKeyError)
  await expect(cache.add(key, 1)).rejects.toThrow(CacheKeyError)
  expect(await cache.ttl('\ufffd')).toBeLessThanOrEqual(60)
})

describe.each([false, true])("with codec: 'json' and a schema (async: %s)", (isAsync) => {
  const schemaOf = (accepts: (at: unknown) => boolean) => {
    const check = (value: any) => (accepts(value.at) ? { value } : { issues: [{ message: 'expected a date' }] })
    return { '~standard': { version: 1, validate: isAsync ? async (value: unknown) => check(value) : check } } as const
  }
  const value = { at: new Date(0) }

  it('rejects a value whose JSON form fails the schema, with an error that names the codec', async () => {
    const schema = schemaOf((at) => at instanceof Date)
    const root = openFile(tempPath(), { codec: 'json' })
    const cache = root.namespace('n', { schema })
    const calls = [
      () => cache.set('k', value),
      () => cache.add('k', value),
      () => cache.setMany({ k: value, other: value }),
      () => cache.transaction((txn) => txn.set('k', value)),
      () => cache.getOrSet('k', () => value),
      () => cache.getOrSetMany(['k'], () => ({ k: value })),
      () => root.namespace('n').getOrSet('k', () => value, { schema }),
    ]
    for (const call of calls) {
      const error = await call().catch((reason) => reason)
      expect([error instanceof CacheSerializationError, error.message]).toEqual([
        true,
        expect.stringContaining("codec: 'json'"),
      ])
      expect(await root.namespace('n').has('k')).toBe(false)
    }
  })

  it('stores a value whose JSON form passes the schema', async () => {
    const schema = schemaOf((at) => at instanceof Date || typeof at === 'string')
    const cache = openFile(tempPath(), { codec: 'json' }).namespace('n', { schema })
    await cache.set('k', value)
    expect(await cache.get('k')).toEqual({ at: value.at.toJSON() })
  })
})
