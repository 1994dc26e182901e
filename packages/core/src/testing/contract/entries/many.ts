/** Contract: batch operations and iteration. */
import { CacheConfigError, CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import { collect, equal, refuses, rejects, sorted, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'

function* generate<T>(...values: T[]): Iterable<T> {
  yield* values
}

export const batches: Checks = {
  'getMany returns one entry a key, in the order of the keys': async (cache) => {
    await cache.setMany({ a: 1, b: null, c: 3 })
    equal(
      [...(await cache.getMany(['c', '-', 'b', 'c']))],
      [
        ['c', 3],
        ['-', undefined],
        ['b', null],
      ],
    )
    equal(
      [...(await cache.getMany(new Set(['-', 'b']), 'none'))],
      [
        ['-', 'none'],
        ['b', null],
      ],
    )
    equal([...(await cache.getMany(generate('a', 'b'))).keys(), ...(await cache.getMany([]))], ['a', 'b'])
  },

  'getMany finds what was there when it was called, whatever is called next': async (cache) => {
    await cache.setMany({ a: 1, b: 2 })
    const [found] = await Promise.all([cache.getMany(['a', 'b']), cache.setMany({ a: 'new', b: 'new' })])
    equal([...found.values()], [1, 2])
  },

  'setMany takes a record, a Map, or any iterable of pairs, of which the last wins': async (cache) => {
    await cache.setMany({ record: 1 })
    await cache.setMany(new Map([['map', 2]]))
    await cache.setMany([
      ['pairs', 0],
      ['pairs', 3],
    ])
    await cache.setMany(generate(['generator', 4] as const))
    await cache.setMany(JSON.parse('{"__proto__": 5}'))
    await cache.setMany({})
    equal(await valuesOf(cache, 'record', 'map', 'pairs', 'generator', '__proto__'), [1, 2, 3, 4, 5])
  },

  "an entry's own TTL and options overrule those of the call, one by one": async (cache, { advance }) => {
    const entries = [
      ['ttl', 1, '1000s'],
      ['tags', 2, { tags: ['own'] }],
      ['instant', 3, { expiresAt: Date.now() + 1_000_000 }],
      ['plain', 4],
      ['past', 5, { expiresAt: new Date(0) }],
      ['no tags', 6, { ttl: '1000s', tags: [] }],
    ] as const
    const values = () => valuesOf(cache, ...entries.map(([key]) => key))
    await cache.set('past', 'old')
    await cache.setMany(entries, { ttl: 10, tags: ['shared'] })
    equal(await values(), [1, 2, 3, 4, undefined, 6])
    await cache.deleteByTag('own')
    equal(await values(), [1, undefined, 3, 4, undefined, 6])
    await advance(10_000)
    equal(await values(), [1, undefined, 3, undefined, undefined, 6])
    await cache.deleteByTag('shared')
    equal(await values(), [...Array(5).fill(undefined), 6])
  },

  'setMany with one invalid entry stores nothing': async (cache) => {
    await cache.set('a', 'kept')
    const store = (entry: any) => cache.setMany([['a', 'new'], ['b', 'new'], entry])
    await refuses(
      CacheKeyError,
      [
        ['', 1],
        [1, 1],
      ],
      store,
    )
    await refuses(CacheValueError, [['c', undefined]], store)
    await refuses(CacheConfigError, ['c', ['c'], ['c', 1, 5, 5], ['c', 1, 0], ['c', 1, { weight: -1 }]], store)
    await refuses(CacheConfigError, [null, undefined, 5, 'ab', true], (entries) => cache.setMany(entries))
    equal(await valuesOf(cache, 'a', 'b', 'c'), ['kept', undefined, undefined])
  },

  'deleteMany returns how many were there, or which': async (cache, { advance }) => {
    await cache.setMany({ a: 1, b: null, c: 3, d: 4 })
    await cache.set('expired', 5, 10)
    await advance(10_000)
    equal(await cache.deleteMany(generate('a', '-', 'b', 'expired', 'a')), 2)
    equal(
      [...(await cache.deleteMany(['c', '-', 'c'], { each: true }))],
      [
        ['c', true],
        ['-', false],
      ],
    )
    equal(
      [await cache.deleteMany([]), await valuesOf(cache, 'a', 'b', 'c', 'd')],
      [0, [undefined, undefined, undefined, 4]],
    )
  },

  'anything but an iterable of keys is refused': async (cache) => {
    await refuses(
      CacheKeyError,
      [null, undefined, 5, 'abc', {}],
      (keys) => cache.getMany(keys),
      (keys) => cache.deleteMany(keys),
    )
  },
}

export const iteration: Checks = {
  'entries, keys, values and the cache itself return each live entry once': async (cache, { advance }) => {
    equal(await collect(cache.entries()), [])
    const entries = Array.from({ length: 50 }, (_, index) => [`key ${index}`, { index }] as [string, unknown])
    await cache.setMany([...entries, ['__proto__', null], ['*?[a]:/{t}ü😀', false]])
    await cache.set('expired', 1, 10)
    await cache.set('deleted', 2)
    await cache.set('tagged', 3, { tags: ['t'] })
    await cache.namespace('n').set('inside', 4)
    await cache.delete('deleted')
    await cache.deleteByTag('t')
    await advance(10_000)
    const expected = sorted([...entries, ['__proto__', null], ['*?[a]:/{t}ü😀', false]] as [string, unknown][])
    equal([sorted(await collect(cache.entries())), sorted(await collect(cache))], [expected, expected])
    equal(sorted(await collect(cache.keys())), sorted(expected.map(([key]) => key)))
    equal(sorted(await collect(cache.values())), sorted(expected.map(([, value]) => value)))
    equal(await collect(cache.namespace('n').entries()), [['inside', 4]])
  },

  'a prefix narrows them': async (cache) => {
    await cache.setMany({ 'user:1': 1, 'user:2': 2, users: 3, '*': 4 })
    equal(sorted(await collect(cache.keys({ prefix: 'user:' }))), ['user:1', 'user:2'])
    equal(sorted(await collect(cache.values({ prefix: 'user:' }))), [1, 2])
    equal(await collect(cache.entries({ prefix: '*' })), [['*', 4]])
    equal([(await collect(cache.keys({ prefix: '' }))).length, (await collect(cache.keys({}))).length], [4, 4])
    await rejects(() => collect(cache.keys({ prefix: 1 as never })), CacheKeyError)
    await rejects(() => collect(cache.keys({ prefx: 'a' } as never)), CacheConfigError)
  },

  'entries may be deleted meanwhile, and an iteration left': async (cache) => {
    const keys = Array.from({ length: 20 }, (_, index) => `key ${index}`)
    await cache.setMany(keys.map((key) => [key, 1] as const))
    for await (const _ of cache.keys()) break
    const seen: string[] = []
    for await (const key of cache.keys()) {
      seen.push(key)
      await cache.delete(key)
    }
    equal([sorted(seen), await collect(cache.keys())], [sorted(keys), []])
  },
}
