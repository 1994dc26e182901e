/** Tests input that a shared cache rejects, mostly because a later read would be wrong. */
import { CacheConfigError, CacheKeyError, CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'
import { StoreCache } from '../../../packages/distributed/src/shared-cache/store-cache.js'
import { EMPTY_STORE } from '../../../packages/distributed/src/shared-cache/stores/empty-store.js'

const HALF = '\ud800'

describe('on Redis, where it would collide with other names, a lone surrogate', () => {
  it('is rejected in a namespace, tag, fingerprint, or prefix', () =>
    onOneServer({}, async ({ testbed, cache }) => {
      await cache.set('k', 'old')
      expect(() => testbed.client('invalid', { namespace: HALF })).toThrow(CacheConfigError)
      expect(() => cache.namespace(HALF)).toThrow(/a namespace must be well-formed Unicode: '\\ud800'/)
      for (const options of [{ tags: [HALF] }, { fingerprint: HALF }]) {
        await expect(cache.set('k', 1, options)).rejects.toThrow(CacheConfigError)
        await expect(cache.add('k', 1, options)).rejects.toThrow(CacheConfigError)
        await expect(cache.setMany([['k', 1, options]])).rejects.toThrow(CacheConfigError)
        await expect(cache.transaction((txn) => txn.set('k', 1, options))).rejects.toThrow(CacheConfigError)
      }
      await expect(cache.getOrSet('k', () => 1, { fingerprint: HALF })).rejects.toThrow(CacheConfigError)
      await expect(cache.deleteByPrefix(HALF)).rejects.toThrow(CacheKeyError)
      await expect(cache.keys({ prefix: HALF }).next()).rejects.toThrow(CacheKeyError)
      expect(await cache.get('k')).toBe('old')
    }))

  it("in a load's tags leaves the value uncached and emits an error", () =>
    onOneServer({}, async ({ cache, errors }) => {
      expect(await cache.getOrSet('k', () => 1, { tags: [HALF] })).toBe(1)
      expect([await cache.has('k'), errors]).toEqual([false, [expect.any(CacheConfigError)]])
    }))
})

it.each(['', HALF])('every method rejects the invalid key %j without calling the store', (key) =>
  onOneServer({}, async ({ cache, store }) => {
    const calls = [
      ...(['peek', 'has', 'delete', 'take', 'expire', 'touch'] as const).map((method) => cache[method](key)),
      cache.get(key),
      cache.increment(key),
      cache.set(key, 1),
      cache.add(key, 1),
      cache.getOrSet(key, () => 1),
      cache.deleteMany(['valid', key]),
    ]
    for (const error of await Promise.all(calls.map(errorOf))) expect(error).toBeInstanceOf(CacheKeyError)
    expect(store.take()).toEqual([])
  }),
)

describe.each([false, true])("with codec: 'json' and a schema (async: %s)", (isAsync) => {
  const schemaOf = (accepts: (at: unknown) => boolean) => {
    const check = (value: any) => (accepts(value.at) ? { value } : { issues: [{ message: 'expected a date' }] })
    return { '~standard': { version: 1, validate: isAsync ? async (value: unknown) => check(value) : check } } as const
  }
  const value = { at: new Date(0) }

  it('rejects a value whose JSON form fails the schema, with an error that names the codec', () =>
    onOneServer({ codec: 'json' }, async ({ cache: parent }) => {
      const schema = schemaOf((at) => at instanceof Date)
      const cache = parent.namespace('n', { schema })
      const calls = [
        () => cache.set('k', value),
        () => cache.add('k', value),
        () => cache.setMany({ k: value, other: value }),
        () => cache.transaction((txn) => txn.set('k', value)),
        () => cache.getOrSet('k', () => value),
        () => cache.getOrSetMany(['k'], () => ({ k: value })),
        () => parent.namespace('n').getOrSet('k', () => value, { schema }),
      ]
      for (const call of calls) {
        const error = await errorOf(call())
        expect(error).toBeInstanceOf(CacheSerializationError)
        expect(error.message).toContain("codec: 'json'")
        expect(await parent.namespace('n').has('k')).toBe(false)
      }
    }))

  it('stores a value whose JSON form passes the schema', () =>
    onOneServer({ codec: 'json' }, async ({ cache: parent }) => {
      const cache = parent.namespace('n', { schema: schemaOf((at) => at instanceof Date || typeof at === 'string') })
      await cache.set('k', value)
      expect(await cache.get('k')).toEqual({ at: value.at.toJSON() })
    }))
})

it.each<object>([{ namespace: 'app' }, { operationTimeout: Infinity }, { nearCache: true }, { nearCache: 'maybe' }])(
  'StoreCache rejects the option %o for a minimal store',
  (options) => {
    expect(() => new StoreCache({ store: EMPTY_STORE, ...options })).toThrow(Object.keys(options)[0])
  },
)

it.each<object>([{ signal: 'stop' }, { consistency: 'most' }, { timeout: Infinity }, { retries: 1 }])(
  'cache.with rejects the option %o',
  (options) => {
    expect(() => new StoreCache({ store: EMPTY_STORE }).with(options)).toThrow(Object.keys(options)[0])
  },
)
