/**
 * Contract: a schema validates writes and is applied once per read. Cached values that fail validation count as misses.
 */
import { CacheConfigError, CacheValueError } from '@mtaio/exceptions'
import type { StandardSchema } from '../../../api/schema.js'
import { collect, equal, refuses, rejects, throws, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'

/** Converts euros to cents, so that applying the schema twice gives a visibly wrong result. */
const schema: StandardSchema<number, number> = {
  '~standard': {
    version: 1,
    validate: (value) => (typeof value === 'number' ? { value: 100 * value } : { issues: [{ message: 'no number' }] }),
  },
}
const down = new Error('down')
const fails = (): Promise<never> => Promise.reject(down)

export const schemas: Checks = {
  'a miss and a hit give the same value, which is transformed once': async (cache) => {
    const prices = cache.namespace('prices', { schema })
    for (let call = 0; call < 3; call++) {
      equal([await cache.getOrSet('k', () => 2, { schema }), await prices.getOrSet('k', () => 2)], [200, 200])
    }
    equal(
      [await prices.getOrSet('k', () => 3, { schema }), await prices.getOrSet('k', () => 3, { force: true })],
      [200, 300],
    )
    equal([await cache.get('k'), cache.getStats().loads], [2, 1])
  },

  'every read of a namespace applies it': async (cache) => {
    const prices = cache.namespace('prices', { schema })
    await prices.set('k', 2)
    equal([await prices.get('k'), await prices.getOrThrow('k'), await prices.peek('k')], [200, 200, 200])
    equal([(await prices.getEntry('k'))?.value, await valuesOf(prices, 'k', '-')], [200, [200, undefined]])
    equal([await collect(prices), await collect(prices.values())], [[['k', 200]], [200]])
    equal([...(await prices.getOrSetMany(['k', 'l', '-'], () => ({ l: 3 }))).values()], [200, 300])
    await prices.transaction(async (txn) => {
      equal(await txn.get('k'), 200)
      await txn.set('k', 4)
      await txn.touch('k', 100)
      equal(await txn.get('k'), 400)
    })
    equal([await prices.take('k'), await prices.get('k', 7)], [400, 7])
  },

  'it belongs to the handle: others of the same name, and namespaces below, have none': async (cache) => {
    const prices = cache.namespace('prices', { schema })
    await prices.set('k', 2)
    const below = prices.namespace<any>('below')
    equal([await cache.namespace('prices').get('k'), await below.getOrSet('k', () => 'text')], [2, 'text'])
  },

  'a stored value of another shape is a miss, and is replaced by a load': async (cache) => {
    const prices = cache.namespace('prices', { schema })
    await cache.namespace('prices').setMany({ a: 'old', b: 'old', c: 'old' })
    equal(
      [await prices.get('a'), await prices.peek('a'), await prices.getEntry('a')],
      [undefined, undefined, undefined],
    )
    equal([await collect(prices), prices.getStats().hits, prices.getStats().misses], [[], 0, 1])
    equal([await prices.getOrSet('a', () => 1), await prices.get('a')], [100, 100])
    equal([...(await prices.getOrSetMany(['a', 'b'], () => ({ b: 2 }))).values()], [100, 200])
    equal([await prices.transaction((txn) => txn.get('c')), await prices.take('c')], [undefined, undefined])
    await cache.set('k', 'old')
    equal([...(await cache.getOrSetMany(['k'], () => ({ k: 3 }), { schema })).values(), await cache.get('k')], [300, 3])
  },

  'a stale value is transformed, too, and one of another shape is none': async (cache, { advance }) => {
    const options = { ttl: 10, staleIfError: 60, staleWhileRevalidate: 60 }
    await cache.getOrSetMany(['number', 'text'], () => ({ number: 2, text: 'old' }), options)
    await rejects(() => cache.getOrSet('text', fails, { ...options, schema, force: true }), down)
    await advance(20_000)
    equal(await cache.getOrSet('number', fails, { staleIfError: 60, schema }), 200)
    await rejects(() => cache.getOrSet('text', fails, { ...options, schema }), down)
    equal(await cache.getOrSet('text', ({ stale }) => stale ?? 3, { ...options, schema }), 300)
  },

  'a value that it refuses is not written, and fails its load': async (cache) => {
    const prices = cache.namespace('prices', { schema })
    await prices.set('k', 1)
    await refuses(
      CacheValueError,
      ['text'],
      (value) => prices.set('k', value),
      (value) => prices.add('l', value),
      (value) => prices.setMany({ l: 1, k: value }),
      (value) => prices.transaction((txn) => txn.set('k', value)),
      (value) => prices.getOrSet('k', () => value, { force: true }),
      (value) => prices.getOrSetMany(['l'], () => ({ l: value })),
      (value) => cache.getOrSet('k', () => value, { schema }),
    )
    equal(
      [await valuesOf(prices, 'k', 'l'), await prices.has('l'), await cache.has('k')],
      [[100, undefined], false, false],
    )
  },

  'with allowUndefined it does not see undefined': async (cache) => {
    equal(await cache.getOrSet('k', () => undefined, { schema, allowUndefined: true }), undefined)
  },

  'anything but a Standard Schema is refused': async (cache) => {
    const others = [null, 'number', {}, { parse: Number }, { '~standard': {} }] as never[]
    await refuses(CacheConfigError, others, (other) => cache.getOrSet('k', () => 1, { schema: other }))
    for (const other of others) throws(() => cache.namespace('n', { schema: other }), CacheConfigError)
    throws(() => cache.namespace('n', schema as never), CacheConfigError)
  },
}
