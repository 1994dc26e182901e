/** Contract: single keys and their values. */
import { CacheConfigError, CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import { equal, refuses, rejects, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'

const FALSY = [null, 0, '', false, Number.NaN]

export const reading: Checks = {
  'get returns the value, else the fallback, else undefined': async (cache) => {
    await cache.set('k', 'value')
    equal([await cache.get('k'), await cache.get('k', 'none')], ['value', 'value'])
    equal([await cache.get('-'), await cache.get('-', 'none'), await cache.get('-', null)], [undefined, 'none', null])
  },

  'a falsy value is a value': async (cache) => {
    for (const value of FALSY) {
      await cache.set('k', value)
      const reads = [
        cache.get('k', 'none'),
        cache.getOrThrow('k'),
        cache.peek('k'),
        cache.getOrSet('k', () => 'loaded'),
      ]
      equal(await Promise.all(reads), [value, value, value, value])
      equal([await cache.has('k'), await cache.getMany(['k'], 'none')], [true, new Map([['k', value]])])
      equal([await cache.add('k', 'added'), await cache.delete('k')], [false, true])
    }
  },

  'getOrThrow throws a CacheKeyError that names the absent key': async (cache) => {
    await cache.set('k', 'value')
    equal(await cache.getOrThrow('k'), 'value')
    await rejects(() => cache.getOrThrow('absent'), CacheKeyError, { code: 'KEY_NOT_FOUND', key: 'absent' })
  },

  'getEntry returns value, TTL and tags': async (cache) => {
    await cache.set('k', null, { ttl: 600, tags: ['t', 'u'] })
    await cache.set('plain', 1, Number.POSITIVE_INFINITY)
    const { value, ttl, tags } = (await cache.getEntry('k'))!
    equal([value, ttl > 500 && ttl <= 600, [...tags].sort()], [null, true, ['t', 'u']])
    equal(await cache.getEntry('plain'), { value: 1, ttl: Number.POSITIVE_INFINITY, tags: [] })
    equal(await cache.getEntry('absent'), undefined)
  },

  'has, peek, ttl and getEntry see live entries only, and count as no use': async (cache, { advance }) => {
    await cache.set('k', 'value', 10)
    const inspect = async (key: string) => [
      await cache.has(key),
      await cache.peek(key),
      typeof (await cache.ttl(key)),
      (await cache.getEntry(key))?.value,
    ]
    equal(
      [await inspect('k'), await inspect('absent')],
      [
        [true, 'value', 'number', 'value'],
        [false, undefined, 'undefined', undefined],
      ],
    )
    await advance(10_000)
    equal(await inspect('k'), [false, undefined, 'undefined', undefined])
    equal([cache.getStats().hits, cache.getStats().misses], [0, 0])
  },
}

export const writing: Checks = {
  'set replaces the value, the TTL and the tags': async (cache, { advance }) => {
    await cache.set('k', 'old', { ttl: 10, tags: ['old'] })
    await cache.set('k', 'new', 100)
    await cache.deleteByTag('old')
    await advance(50_000)
    equal(await cache.get('k'), 'new')
  },

  'of several writes at once the last stays': async (cache) => {
    await Promise.all([1, 2, 3].map((value) => cache.set('k', value)))
    equal(await cache.get('k'), 3)
  },

  'delete returns whether the key was there': async (cache, { advance }) => {
    await cache.set('k', 'value')
    equal([await cache.delete('k'), await cache.get('k'), await cache.delete('k')], [true, undefined, false])
    await cache.set('expired', 'value', 10)
    await advance(10_000)
    equal(await cache.delete('expired'), false)
  },

  'clear empties the cache, which can be filled again': async (cache) => {
    await cache.setMany({ a: 1, b: 2 })
    await cache.clear()
    await cache.set('a', 3)
    equal(await valuesOf(cache, 'a', 'b'), [3, undefined])
  },

  'invalid options are refused and store nothing': async (cache) => {
    const options = [
      { tll: 5 },
      { weight: -1 },
      { weight: Number.NaN },
      { weight: '1' },
      { tags: 't' },
      { tags: [''] },
      { tags: [1] },
    ]
    await refuses(
      CacheConfigError,
      [...options, { tags: null }],
      (bad) => cache.set('k', 1, bad),
      (bad) => cache.add('k', 1, bad),
      (bad) => cache.setMany({ k: 1 }, bad),
      (bad) => cache.setMany([['k', 1, bad]]),
    )
    equal(await cache.has('k'), false)
    await cache.set('k', 1, { ttl: '10s', tags: ['t'], weight: 0 })
    equal(await cache.get('k'), 1)
  },
}

export const addAndIncrement: Checks = {
  'add stores only if the key is absent, and returns whether it did': async (cache, { advance }) => {
    equal([await cache.add('k', 'first', { ttl: 10, tags: ['t'] }), await cache.add('k', 'second', 99)], [true, false])
    equal(await cache.get('k'), 'first')
    await advance(10_000)
    equal([await cache.add('k', 'third', { tags: ['t'] }), await cache.get('k')], [true, 'third'])
    await cache.deleteByTag('t')
    equal(await cache.add('k', 'fourth'), true)
  },

  'of many that add a key at once, one does': async (cache) => {
    const added = await Promise.all([0, 1, 2, 3, 4, 5, 6, 7].map((value) => cache.add('k', value)))
    equal([added.filter(Boolean).length, await cache.get('k')], [1, added.indexOf(true)])
  },

  'increment adds to a number, and to 0 if the key is absent': async (cache) => {
    const sums = [await cache.increment('k'), await cache.increment('k', 5), await cache.increment('k', -0.5)]
    equal([...sums, await cache.get('k')], [1, 6, 5.5, 5.5])
    await cache.set('k', 40)
    equal(await cache.increment('k', 2), 42)
  },

  'no increment is lost among many at once': async (cache) => {
    const sums = await Promise.all(Array.from({ length: 20 }, () => cache.increment('k')))
    equal([new Set(sums).size, await cache.get('k')], [20, 20])
  },

  "a counter's TTL starts with the first increment and is not renewed": async (cache, { advance }) => {
    await cache.increment('k', 1, { ttl: 100 })
    await advance(60_000)
    const { value, ttl } = await cache.increment('k', 1, { ttl: 100, entry: true })
    equal([value, ttl > 30 && ttl <= 40], [2, true], `${ttl} s left`)
    await advance(40_000)
    equal(await cache.increment('k', 1, { ttl: 100 }), 1)
  },

  'increment keeps the TTL and tags of a value that was set': async (cache) => {
    await cache.set('k', 1, { ttl: Number.POSITIVE_INFINITY, tags: ['t'] })
    equal(await cache.increment('k', 1, { ttl: 10, entry: true }), { value: 2, ttl: Number.POSITIVE_INFINITY })
    await cache.deleteByTag('t')
    equal(await cache.has('k'), false)
  },

  'only finite numbers can be incremented, by finite numbers and to such': async (cache) => {
    for (const value of ['1', null, true, [1], Number.NaN, Number.NEGATIVE_INFINITY]) {
      await cache.set('k', value)
      await rejects(() => cache.increment('k'), CacheValueError, { key: 'k' })
      equal(await cache.get('k'), value)
    }
    await cache.set('k', Number.MAX_VALUE)
    await rejects(() => cache.increment('k', Number.MAX_VALUE), CacheValueError, { key: 'k' })
    await refuses(CacheValueError, [Number.NaN, Number.POSITIVE_INFINITY, '1', null], (by) => cache.increment('-', by))
    await refuses(CacheConfigError, [{ ttl: 0 }, { tll: 1 }], (options) => cache.increment('-', 1, options))
    equal(await cache.has('-'), false)
  },
}

const KEYS = [
  ...['a', 'A', ' ', ' a', 'a ', '0', '-1', 'NaN', 'undefined', 'null', 'true', '[object Object]', '\u0000', '\uffff'],
  ...['__proto__', 'constructor', 'prototype', 'toString', 'hasOwnProperty', 'valueOf', 'then', 'length'],
  ...['a:b', 'a/b', ':', '/', '*', '?', '[a]', '{t}a', '{t}', '{}a', '!cleared:a', '!tag:a:b', 'a\nb', 'a\r\nb'],
  ...['ключ', '鍵', '😀', '👩‍👩‍👧', 'é', 'e\u0301', 'x'.repeat(1_000), 'y'.repeat(65_536), 'é'.repeat(32_768)],
]
const BAD_KEYS = ['', 0, null, undefined, true, {}, ['a'], Symbol('a'), 'x'.repeat(65_537), 'é'.repeat(32_769)]

const byKey: Readonly<Record<string, (cache: Cache, key: any) => Promise<unknown>>> = {
  get: (cache, key) => cache.get(key),
  'get with a fallback': (cache, key) => cache.get(key, 'none'),
  getOrThrow: (cache, key) => cache.getOrThrow(key),
  getEntry: (cache, key) => cache.getEntry(key),
  has: (cache, key) => cache.has(key),
  peek: (cache, key) => cache.peek(key),
  ttl: (cache, key) => cache.ttl(key),
  set: (cache, key) => cache.set(key, 1),
  add: (cache, key) => cache.add(key, 1),
  increment: (cache, key) => cache.increment(key),
  touch: (cache, key) => cache.touch(key),
  delete: (cache, key) => cache.delete(key),
  getOrSet: (cache, key) => cache.getOrSet(key, () => 1),
  getMany: (cache, key) => cache.getMany(['good', key]),
  setMany: (cache, key) =>
    cache.setMany([
      ['good', 1],
      [key, 1],
    ]),
  deleteMany: (cache, key) => cache.deleteMany(['good', key]),
  'transaction.get': (cache, key) => cache.transaction((txn) => txn.get(key)),
  'transaction.set': (cache, key) => cache.transaction((txn) => txn.set(key, 1)),
  'transaction.delete': (cache, key) => cache.transaction((txn) => txn.delete(key)),
  'transaction.touch': (cache, key) => cache.transaction((txn) => txn.touch(key)),
}

export const keysAndValues: Checks = {
  'keys are any text of up to 64 KiB, and no two are the same': async (cache) => {
    await cache.setMany(KEYS.map((key, index) => [key, index] as const))
    equal(
      await valuesOf(cache, ...KEYS),
      KEYS.map((_, index) => index),
    )
    for (const [index, key] of KEYS.entries())
      equal([await cache.get(key), await cache.delete(key)], [index, true], key)
  },

  'other keys are refused by every call, and change nothing': async (cache) => {
    await cache.set('good', 'kept')
    await refuses(CacheKeyError, BAD_KEYS, ...Object.values(byKey).map((call) => (key: unknown) => call(cache, key)))
    equal(await cache.get('good'), 'kept')
  },

  'values are anything but undefined': async (cache) => {
    const nested = { list: [1, 'two', null, [true, { deep: { er: -1.5 } }]], empty: {}, none: [], text: 'ü\u0000😀' }
    for (const value of [
      ...FALSY,
      -1,
      0.1,
      2 ** 53 - 1,
      'text',
      true,
      Number.POSITIVE_INFINITY,
      [],
      {},
      nested,
      'y'.repeat(100_000),
    ]) {
      await cache.set('k', value)
      equal(await cache.get('k'), value)
    }
    const calls = [
      () => cache.set('k', undefined),
      () => cache.add('k', undefined),
      () => cache.setMany({ other: 1, k: undefined }),
      () => cache.transaction((txn) => txn.set('k', undefined)),
      () => cache.delete('k').then(() => cache.getOrSet('k', () => undefined)),
    ]
    for (const call of calls) await rejects(call, CacheValueError, { key: 'k' })
    equal(await valuesOf(cache, 'k', 'other'), [undefined, undefined])
  },
}

export const richValues: Checks = {
  'dates, maps, sets, bigints and bytes come back as such': async (cache) => {
    const map = new Map<unknown, unknown>([
      ['a', 1],
      [2, { b: 'c' }],
    ])
    const values = [
      new Date(1e12),
      map,
      new Set([1, 'a', null]),
      12_345_678_901_234_567_890n,
      new Uint8Array([0, 1, 255]),
    ]
    for (const value of [...values, { inside: [new Date(0), new Map(), 1n] }]) {
      await cache.set('k', value)
      equal(await cache.get('k'), value)
    }
  },
}
