/** Counters and loads in caches whose hooks change values or take time. */
import { CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import type { GetOrSetOptions } from '../../../../packages/core/src/api/options.js'
import type { StandardSchema } from '../../../../packages/core/src/api/schema.js'
import { NestThrottlerStorage, RateLimitStore } from '../../../../packages/core/src/integrations/adapters/rate-limit.js'
import type { Hooks } from '../../../../packages/core/src/local/cache-state.js'
import { TTLCache } from '../../../../packages/core/src/local/ttl-cache.js'
import { ManualClock } from '../../../../packages/core/src/testing/index.js'

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
const cacheWith = (hooks: Hooks<unknown>, clock = new ManualClock()): TTLCache =>
  Object.assign<TTLCache, object>(new TTLCache({ clock }), hooks)
const schemaOf = (validate: StandardSchema['~standard']['validate']): StandardSchema => ({
  '~standard': { version: 1, validate },
})
const oneTo = (length: number): number[] => Array.from({ length }, (_, index) => index + 1)

const json: Required<Hooks<unknown>> = {
  preSet: (_key, value) => JSON.stringify(value),
  postGet: (_key, text) => (text === undefined ? undefined : JSON.parse(text as string)),
}
/** Each call finishes in its own event loop turn, so one caller can finish a whole load before the next one resumes. */
const slowJson: Required<Hooks<unknown>> = {
  preSet: async (key, value) => json.preSet(key, value),
  postGet: (key, text) => nextTurn().then(() => json.postGet(key, text)),
}

describe.each([
  ['sync', json],
  ['async', slowJson],
])('counters with %s JSON hooks', (_name, hooks) => {
  it('returns decoded numbers from increment and get', async () => {
    const cache = cacheWith(hooks)
    expect(await cache.increment('n', 1, { ttl: 5 })).toBe(1)
    expect(await cache.increment('n', 1, { entry: true })).toEqual({ value: 2, ttl: 5 })
    expect(await cache.get('n')).toBe(2)
  })

  it('rejects a value that does not decode to a number', async () => {
    const cache = cacheWith(hooks)
    await cache.set('n', '1')
    await expect(cache.increment('n')).rejects.toThrow(CacheValueError)
  })

  it('counts concurrent requests in both rate limiters', async () => {
    const express = new RateLimitStore(cacheWith(hooks), { prefix: 'rl:' })
    express.init({ windowMs: 1000 })
    const counts = await Promise.all(oneTo(3).map(() => express.increment('client')))
    expect(counts.map(({ totalHits }) => totalHits)).toEqual([1, 2, 3])
    await express.decrement('client')
    expect(await express.get('client')).toMatchObject({ totalHits: 2 })

    const nest = new NestThrottlerStorage(cacheWith(hooks))
    const records = await Promise.all(oneTo(4).map(() => nest.increment('client', 1000, 2, 1000, 'default')))
    expect(records.map(({ isBlocked }) => isBlocked)).toEqual([false, false, true, true])
  })
})

describe('increment', () => {
  it('does not pass a stored number to postGet', async () => {
    const cache = cacheWith({ preSet: () => undefined, postGet: (_key, cents) => Number(cents) / 100 })
    expect([await cache.increment('n', 50), await cache.increment('n', 50), await cache.get('n')]).toEqual([50, 100, 1])
  })

  it.each([Number, String])('returns the number that preSet has capped and stored as %o', async (encode) => {
    const cache = cacheWith({ ...json, preSet: (_key, value) => encode(Math.min(Number(value), 3)) })
    expect([await cache.increment('n', 2), await cache.increment('n', 2)]).toEqual([2, 3])
  })

  it('calls an async preSet O(n) times for n concurrent increments', async () => {
    let calls = 0
    const cache = cacheWith({ preSet: async () => void calls++ })
    expect(await Promise.all(oneTo(1000).map(() => cache.increment('n')))).toEqual(oneTo(1000))
    expect(calls).toBeLessThan(2000)
  })

  it('calls an async schema O(n) times for n concurrent increments through separate handles', async () => {
    const validate = vi.fn(async (value: unknown) => ({ value }))
    const cache = new TTLCache()
    const increment = () => cache.namespace<number>('counts', { schema: schemaOf(validate) as never }).increment('n')
    expect(await Promise.all(oneTo(100).map(increment))).toEqual(oneTo(100))
    expect(validate.mock.calls.length).toBeLessThan(200)
  })

  it('continues with the other increments after a hook rejects one', async () => {
    const cache = cacheWith({ preSet: async (_key, value) => (value === 11 ? Promise.reject('rejected') : value) })
    const results = [1, 10, 1, 1].map((by) => cache.increment('n', by).catch((error: unknown) => error))
    expect(await Promise.all(results)).toEqual([1, 'rejected', 2, 3])
  })

  it('lets a hook increment its own key', async () => {
    const cache: TTLCache = cacheWith({
      async preSet(key, value) {
        await nextTurn()
        if (value === 2) await cache.increment(key, 10)
      },
    })
    expect(await Promise.all([cache.increment('n'), cache.increment('n')])).toEqual([1, 12])
  })
})

const schema = schemaOf((value) => (value === 'invalid' ? { issues: [{ message: 'invalid' }] } : { value }))
const STATES: Record<string, { options: GetOrSetOptions; old?: string; age?: number }> = {
  'a missing key': { options: {} },
  'a missing key and a fingerprint': { options: { fingerprint: 'new' } },
  'an equal value with another fingerprint': { options: { fingerprint: 'new' }, old: 'loaded' },
  'a value that the schema rejects': { options: { schema }, old: 'invalid' },
  staleWhileRevalidate: { options: { staleWhileRevalidate: 60 }, old: 'old', age: 11_000 },
  staleIfError: { options: { staleIfError: 60 }, old: 'old', age: 11_000 },
  'a stale value and a schema': { options: { staleWhileRevalidate: 60, schema }, old: 'old', age: 11_000 },
  refreshAhead: { options: { refreshAhead: 5 }, old: 'old', age: 9000 },
}

describe.each(['getOrSet', 'getOrSetMany'])('%s with an async postGet', (method) => {
  describe.each(Object.entries(STATES))('and %s', (_name, { options, old, age = 0 }) => {
    async function setUp() {
      const clock = new ManualClock()
      const cache = cacheWith(slowJson, clock)
      if (old) await cache.getOrSet('k', () => old, { ttl: 10, staleIfError: 60, fingerprint: 'old' })
      clock.advance(age)
      cache.resetStats()
      const load = vi.fn(() => 'loaded')
      const call = (): Promise<unknown> =>
        method === 'getOrSet'
          ? cache.getOrSet('k', load, { ...options, ttl: 10 })
          : cache.getOrSetMany(['k'], () => ({ k: load() }), { ...options, ttl: 10 })
      return { cache, load, call }
    }

    it('loads once, and counts one read for each caller', async () => {
      const { cache, load, call } = await setUp()
      await Promise.all([call(), call(), call()])
      const { hits, misses } = cache.getStats()
      expect([await cache.get('k'), load.mock.calls.length, hits + misses]).toEqual(['loaded', 1, 3])
    })

    it.each([0, 1, 2])("doesn't overwrite a value that's set %i event loop turns later", async (turns) => {
      const { cache, call } = await setUp()
      const loading = call()
      for (let turn = 0; turn < turns; turn++) await nextTurn()
      await cache.set('k', 'set', 2)
      await loading
      await nextTurn()
      expect(await cache.get('k')).toBe('set')
    })
  })
})

describe('a key that changes while getOrSet awaits an async hook or schema', () => {
  it("isn't passed to the getOrSetMany loader if it was set", async () => {
    const cache = cacheWith(slowJson)
    const loadMany = vi.fn((keys: readonly string[]) => new Map(keys.map((key) => [key, 'loaded'])))
    const [values] = await Promise.all([cache.getOrSetMany(['a', 'b', 'c'], loadMany), cache.set('b', 'set')])
    expect([...values.values()]).toEqual(['loaded', 'set', 'loaded'])
    expect(loadMany.mock.calls.map(([keys]) => keys)).toEqual([['a', 'c']])
  })

  it('is loaded and stored if the change was a deletion', async () => {
    const cache = cacheWith(slowJson)
    await cache.set('k', 'old')
    await Promise.all([cache.getOrSet('k', () => 'loaded', { fingerprint: 'new' }), cache.delete('k')])
    expect(await cache.get('k')).toBe('loaded')
  })

  it('is not returned to a call with another fingerprint', async () => {
    const cache = cacheWith(slowJson)
    const calls = ['a', 'b'].map((fingerprint) => cache.getOrSet('k', () => fingerprint, { fingerprint }))
    expect(await Promise.all(calls)).toEqual(['a', 'b'])
  })

  it('keeps the new value if it was set while the schema validated the stale one', async () => {
    const cache = new TTLCache()
    const options = { staleIfError: 60, schema: schemaOf((value) => nextTurn().then(() => ({ value }))) }
    await cache.getOrSet('k', () => 'old', options)
    await cache.expire('k')
    await Promise.all([cache.getOrSet('k', () => 'loaded', options), cache.set('k', 'set')])
    expect(await cache.get('k')).toBe('set')
  })
})
