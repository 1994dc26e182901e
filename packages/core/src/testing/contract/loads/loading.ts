/**
 * Contract: `getOrSet` and `getOrSetMany` coalesce concurrent loads, don't cache a result if the key changed during the
 * load, and let callers abort.
 */
import { CacheClosedError, CacheConfigError, CacheKeyError, CacheLoadError, CacheValueError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import type { LoadContext, LoadMany } from '../../../api/options.js'
import { deferred, equal, missed, refuses, rejects, until, valuesOf } from '../assert.js'
import type { Checks } from '../checks.js'
import { BAD_DURATIONS } from '../entries/expiry.js'
import { arrive } from './loads-and-tags.js'

const down = new Error('down')
const fails = () => Promise.reject(down)
const hangs = () => new Promise<never>(() => undefined)

export const loading: Checks = {
  'getOrSet returns the value, else loads and stores it': async (cache) => {
    const never = deferred()
    equal(
      [await cache.getOrSet('k', async () => 'loaded'), await cache.getOrSet('k', never.load)],
      ['loaded', 'loaded'],
    )
    equal([await cache.get('k'), never.calls], ['loaded', 0])
    equal([await cache.getOrSet('null', () => null), await cache.get('null', 'none')], [null, null])
  },

  'concurrent calls for one key share a load; other keys load beside it': async (cache) => {
    const source = deferred()
    const callers = [1, 2, 3].map(() => cache.getOrSet('k', source.load))
    await source.started
    await missed(cache, 3)
    callers.push(cache.getOrSet('k', source.load))
    equal(await cache.getOrSet('other', ({ key }) => key), 'other')
    await missed(cache, 5)
    source.resolve({ loaded: true })
    equal([await Promise.all(callers), source.calls], [Array(4).fill({ loaded: true }), 1])
  },

  'a failure goes to all who wait, and is not stored': async (cache) => {
    const source = deferred()
    const callers = [1, 2, 3].map(() => rejects(() => cache.getOrSet('k', source.load), down))
    await source.started
    await missed(cache, 3)
    source.reject(down)
    await Promise.all(callers)
    const throwing = () => {
      throw down
    }
    await rejects(() => cache.getOrSet('k', throwing), down)
    equal([source.calls, await cache.has('k'), await cache.getOrSet('k', () => 'next')], [1, false, 'next'])
  },

  'errorTtl remembers a failure until the key changes': async (cache, { advance }) => {
    const next = deferred()
    await rejects(() => cache.getOrSet('k', fails, { errorTtl: 10 }), down)
    await rejects(() => cache.getOrSet('k', next.load), down)
    await cache.set('k', 'set')
    equal([await cache.getOrSet('k', next.load), next.calls], ['set', 0])
    await cache.delete('k')
    await rejects(() => cache.getOrSet('k', fails, { errorTtl: 10 }), down)
    await cache.delete('k')
    equal(await cache.getOrSet('k', () => 'loaded'), 'loaded')
    await rejects(() => cache.getOrSet('other', fails, { errorTtl: 10 }), down)
    await advance(10_000)
    equal(await cache.getOrSet('other', () => 'up'), 'up')
  },

  'the loader may set the TTL, and add tags to those of the call': async (cache, { advance }) => {
    const load = ({ setTtl, setTags }: LoadContext<unknown>) => {
      setTtl(10)
      setTags(['own'])
      return 1
    }
    await cache.getOrSet('k', load, { ttl: '1000s', tags: ['shared'] })
    await cache.getOrSet('tagged', load)
    await cache.getOrSet('call', () => 1, { ttl: '10s', tags: ['shared'] })
    for (const key of 'abcdefghij') {
      await cache.getOrSet(key, () => 1, { ttl: 100, jitter: 0.1 })
      const ttl = (await cache.ttl(key))!
      equal([ttl > 89, ttl <= 100], [true, true], `${ttl}`)
    }
    await cache.deleteByTag('shared')
    equal(await valuesOf(cache, 'k', 'call', 'tagged'), [undefined, undefined, 1])
    await cache.set('k', 1)
    await cache.deleteByTag('own')
    equal(await valuesOf(cache, 'k', 'tagged'), [1, undefined])
    await cache.getOrSet('again', load)
    await advance(10_000)
    equal(await cache.has('again'), false)
  },

  'noStore and a TTL of 0 or less return the value without storing it, and remove an old one': async (cache) => {
    const calls = [
      (context: LoadContext<any>) => context.noStore(),
      (context: LoadContext<any>) => context.setTtl(0),
      // A negative TTL can result from subtracting a safety margin from a token's lifetime, as in
      // `setTtl(expires_in - 60)`.
      (context: LoadContext<any>) => context.setTtl(-30),
    ]
    for (const call of calls) {
      const load = (context: LoadContext<any>) => {
        call(context)
        return 'once'
      }
      equal([await cache.getOrSet('k', load, { ttl: 10 }), await cache.has('k')], ['once', false])
      await cache.set('k', 'old')
      equal([await cache.getOrSet('k', load, { force: true }), await cache.get('k')], ['once', undefined])
    }
  },

  'force loads in any case, and the answer of an older load is then not stored': async (cache) => {
    await cache.set('k', 'cached')
    equal([await cache.getOrSet('k', () => 'forced', { force: true }), await cache.get('k')], ['forced', 'forced'])
    equal(await cache.getOrSet('k', () => 'not run', { force: false }), 'forced')
    await cache.delete('k')
    const older = deferred()
    const caller = cache.getOrSet('k', older.load)
    await older.started
    equal(await cache.getOrSet('k', () => 'newer', { force: true }), 'newer')
    older.resolve('older')
    await caller
    equal(await cache.get('k'), 'newer')
    const loadMany = (keys: readonly string[]) => keys.map((key) => [key, 'many'] as const)
    equal(
      [...(await cache.getOrSetMany(['k', 'l'], loadMany, { force: true })).values(), await cache.get('k')],
      ['many', 'many', 'many'],
    )
  },

  'a timeout ends the wait; a load that hangs does not block the next caller': async (cache, { advance }) => {
    const caller = rejects(() => cache.getOrSet('k', hangs, { timeout: '20ms' }), CacheLoadError, {
      code: 'TIMEOUT',
      key: 'k',
    })
    await missed(cache, 1)
    await advance(20)
    await caller
    equal(await cache.getOrSet('k', () => 'second', { timeout: 10 }), 'second')
    equal(await cache.get('k'), 'second')
  },

  'a load that outlives the timeout still fills the cache': async (cache, { advance }) => {
    const slow = deferred()
    const caller = rejects(() => cache.getOrSet('k', slow.load, { timeout: '20ms' }), CacheLoadError, {
      code: 'TIMEOUT',
    })
    await slow.started
    await advance(20)
    await caller
    const next = cache.getOrSet('k', hangs)
    await missed(cache, 2)
    slow.resolve('slow')
    equal([await next, await cache.get('k')], ['slow', 'slow'])
  },

  'refreshAhead returns the value and loads a new one in the background before the old one expires': async (
    cache,
    { advance },
  ) => {
    const source = deferred()
    const options = { ttl: 100, refreshAhead: 20 }
    equal(await cache.getOrSet('k', () => 'old', options), 'old')
    await advance(70_000)
    equal([await cache.getOrSet('k', source.load, options), source.calls], ['old', 0])
    await advance(20_000)
    equal(
      [await cache.getOrSet('k', source.load, options), await cache.getOrSet('k', source.load, options)],
      ['old', 'old'],
    )
    equal((await source.started).stale, 'old')
    source.resolve('new')
    await until(cache, async () => (await cache.get('k')) === 'new')
    equal([await cache.get('k'), source.calls], ['new', 1])
  },

  'a refreshAhead that is not shorter than the TTL counts as half of it': async (cache, { advance }) => {
    const ttls = {
      call: { options: { ttl: 30, refreshAhead: 60 } },
      equal: { options: { ttl: 30, refreshAhead: 30 } },
      loader: { options: { ttl: 600, refreshAhead: 60 }, own: 30 },
    }
    for (const [key, { options, ...rest }] of Object.entries(ttls)) {
      let loads = 0
      const load = ({ setTtl }: LoadContext<number>): number => {
        if ('own' in rest) setTtl(rest.own)
        return ++loads
      }
      for (let read = 0; read < 5; read++) {
        equal(await cache.getOrSet(key, load, options), 1, key)
        await advance(2_000)
      }
      equal(loads, 1, key)
      await advance(6_000)
      equal(await cache.getOrSet(key, load, options), 1, key)
      await until(cache, async () => (await cache.get(key)) === 2)
    }
  },

  '0 turns off each option whose default it is': async (cache, { advance }) => {
    const on = { ttl: 10, staleWhileRevalidate: 60, staleIfError: 60, refreshAhead: 9, errorTtl: 60, jitter: 0.5 }
    for (const zero of [0, '0', '0s']) {
      const off = {
        ...on,
        staleWhileRevalidate: zero,
        staleIfError: zero,
        refreshAhead: zero,
        errorTtl: zero,
        jitter: 0,
      }
      await cache.getOrSet('k', () => 'old', { ...on, jitter: 0, force: true })
      await advance(5_000)
      equal(await cache.getOrSet('k', () => 'refreshed', off), 'old')
      await advance(5_000)
      await rejects(() => cache.getOrSet('k', fails, off), down)
      equal(await cache.getOrSet('k', () => 'new', off), 'new')
    }
  },

  'allowUndefined returns undefined without storing it': async (cache) => {
    const options = { allowUndefined: true } as const
    equal([await cache.getOrSet('k', () => undefined, options), await cache.has('k')], [undefined, false])
    equal([await cache.getOrSet('k', () => 'created', options), await cache.get('k')], ['created', 'created'])
    equal(await cache.getOrSet('k', async () => undefined, { ...options, force: true }), undefined)
    await until(cache, async () => !(await cache.has('k')))
    equal(cache.getStats().loadFailures, 0)
  },

  'of the callers that share a load, only those with allowUndefined get its undefined': async (cache) => {
    for (const order of [
      [true, false],
      [false, true],
    ]) {
      const source = deferred()
      const callers = []
      for (const allowUndefined of order) callers.push(await arrive(cache, source.load, { allowUndefined }))
      source.resolve(undefined)
      const outcomes = await Promise.all(callers.map(({ value }) => value.catch(({ name }) => name)))
      equal([outcomes, source.calls], [order.map((allows) => (allows ? undefined : 'CacheValueError')), 1])
    }
  },

  'invalid options, loaders and values are refused': async (cache) => {
    const source = deferred()
    const options = [
      { tll: 5 },
      { ttl: 0 },
      { tags: 't' },
      { tags: [''] },
      { signal: {} },
      { jitter: 1 },
      { timeout: 0 },
      { staleIfError: -1 },
      { allowUndefined: 'perhaps' },
      null,
      5,
    ]
    await refuses(CacheConfigError, options, (bad) => cache.getOrSet('k', source.load, bad))
    await refuses(CacheConfigError, [null, 'value', undefined], (load) => cache.getOrSet('k', load))
    const set = (call: 'setTtl' | 'setTags') => (bad: any) =>
      cache.getOrSet('k', (context) => {
        context[call](bad)
        return 1
      })
    await refuses(
      CacheConfigError,
      BAD_DURATIONS.filter((ttl) => ttl !== '0s' && (typeof ttl !== 'number' || !(ttl <= 0))),
      set('setTtl'),
    )
    await refuses(CacheConfigError, ['t', [''], [1], null], set('setTags'))
    for (const load of [() => undefined, async () => undefined]) {
      await rejects(() => cache.getOrSet('k', load), CacheValueError, { key: 'k' })
    }
    equal([source.calls, await cache.has('k')], [0, false])
  },
}

export const defaultLoaders: Checks = {
  'calls without a loader use that of the constructor, which its namespaces do not have': async (_, { open }) => {
    const requested: unknown[] = []
    const cache = await open({
      load: ({ key }) => `one ${key}`,
      loadMany: (keys) => {
        requested.push(keys)
        return keys.map((key) => [key, `many ${key}`])
      },
      loading: { ttl: 10 },
    })
    equal(
      [await cache.getOrSet('a'), await cache.getOrSet('a', { force: true }), await cache.get('a')],
      ['one a', 'one a', 'one a'],
    )
    equal(
      [...(await cache.getOrSetMany(['a', 'b', 'c'])).values(), requested],
      ['one a', 'many b', 'many c', [['b', 'c']]],
    )
    equal([(await cache.ttl('a'))! <= 10, await cache.getOrSet('d', () => 'own')], [true, 'own'])
    await cache.namespace('n').getOrSet('k', () => 1)
    equal((await cache.namespace('n').ttl('k'))! <= 10, true)
    await rejects(() => cache.namespace('n').getOrSet('x'), CacheConfigError)
    await rejects(() => cache.namespace('n').getOrSetMany(['x']), CacheConfigError)
  },

  'a call turns a default of the constructor off with 0': async (_, { advance, open }) => {
    const cache = await open({ loading: { ttl: 10, staleIfError: 60 } })
    await cache.getOrSet('k', () => 'old')
    await advance(20_000)
    equal(await cache.getOrSet('k', fails), 'old')
    await rejects(() => cache.getOrSet('k', fails, { staleIfError: 0 }), down)
  },

  'with allowUndefined, what the loaders of the constructor do not find is undefined, or left out': async (
    _,
    { open },
  ) => {
    const loading = { allowUndefined: true }
    const one = await open({ load: ({ key }) => (key === 'a' ? 1 : undefined), loading })
    const many = await open({ loadMany: () => new Map([['a', 1]]), loading })
    for (const cache of [one, many]) {
      equal([await cache.getOrSet('-'), [...(await cache.getOrSetMany(['a', '-']))]], [undefined, [['a', 1]]])
    }
  },

  'a call with options and no loader uses the loader of the constructor, except in a namespace': async (
    _,
    { open },
  ) => {
    const cache = await open({ load: ({ key }) => key })
    equal(
      [await cache.getOrSet('a', { ttl: 10 }), [...(await cache.getOrSetMany(['a', 'b'])).values()]],
      ['a', ['a', 'b']],
    )
    equal((await cache.ttl('a'))! <= 10, true)
    await rejects(() => cache.namespace('n').getOrSet('a'), CacheConfigError)
  },

  'maxBatchSize splits the keys among calls of loadMany': async (_, { open }) => {
    const sizes: number[] = []
    const loadMany: LoadMany<string> = (keys) => {
      sizes.push(keys.length)
      return keys.map((key) => [key, key])
    }
    const cache = await open({ loadMany, maxBatchSize: 2 })
    equal([[...(await cache.getOrSetMany('abcde'.split(''))).values()].join(''), sizes], ['abcde', [2, 2, 1]])
    await refuses(CacheConfigError, [0, 1.5, ''], (maxBatchSize) => open({ loadMany, maxBatchSize }))
    await rejects(() => open({ maxBatchSize: 2 }), CacheConfigError)
  },

  'either loader serves both calls': async (_, { open }) => {
    const one = await open({ load: ({ key }) => key })
    equal(
      [...(await one.getOrSetMany(['a', 'b']))],
      [
        ['a', 'a'],
        ['b', 'b'],
      ],
    )
    const many = await open({ loadMany: (keys) => keys.filter((key) => key !== '-').map((key) => [key, key]) })
    equal(await many.getOrSet('a'), 'a')
    await rejects(() => many.getOrSet('-'), CacheKeyError, { code: 'KEY_NOT_FOUND', key: '-' })
  },
}

export const loadingMany: Checks = {
  'a loader of many keys reaches the context of each': async (cache) => {
    const load: LoadMany<number> = (_keys, { of }) => {
      of('a').setTags(['t'])
      of('b').noStore()
      return { a: 1, b: 2, c: 3 }
    }
    equal([...(await cache.getOrSetMany(['a', 'b', 'c'], load)).values()], [1, 2, 3])
    await cache.deleteByTag('t')
    equal(await valuesOf(cache, 'a', 'b', 'c'), [undefined, undefined, 3])
  },

  'getOrSetMany loads all missing keys in one call, and leaves out those that do not exist': async (cache) => {
    await cache.set('b', 'cached')
    const requested: unknown[] = []
    const load = async (keys: readonly string[]) => {
      requested.push(keys)
      return { a: 'loaded', c: null }
    }
    equal(
      [...(await cache.getOrSetMany(['a', 'b', 'c', '-', 'a'], load, { ttl: 100 }))],
      [
        ['a', 'loaded'],
        ['b', 'cached'],
        ['c', null],
      ],
    )
    equal([await valuesOf(cache, 'a', 'c', '-'), requested], [['loaded', null, undefined], [['a', 'c', '-']]])
    equal([(await cache.getOrSetMany([], load)).size, requested.length], [0, 1])
  },

  'a loaded entry may carry a TTL and tags of its own': async (cache) => {
    const load = () =>
      [
        ['a', 1, 10],
        ['b', 2, { tags: ['t'] }],
        ['c', 3, { expiresAt: new Date(0) }],
        ['d', 4],
        ['e', 5, Number.POSITIVE_INFINITY],
      ] as const
    equal([...(await cache.getOrSetMany(['a', 'b', 'c', 'd', 'e'], load)).values()], [1, 2, 3, 4, 5])
    equal([(await cache.ttl('a'))! <= 10, (await cache.ttl('d'))! > 10], [true, true])
    equal(await cache.ttl('e'), Number.POSITIVE_INFINITY)
    await cache.deleteByTag('t')
    equal(await valuesOf(cache, 'a', 'b', 'c', 'd'), [1, undefined, undefined, 4])
  },

  'refreshAhead loads the values that expire soon in the same call, in the background': async (cache, { advance }) => {
    await cache.setMany([
      ['soon', 'old', 100],
      ['later', 'old', 500],
    ])
    await advance(60_000)
    const requested: unknown[] = []
    const load = async (keys: readonly string[]) => {
      requested.push([...keys].sort())
      return keys.map((key) => [key, 'new'] as const)
    }
    const values = await cache.getOrSetMany(['soon', 'later', 'missing'], load, { refreshAhead: 60 })
    equal([...values.values()], ['old', 'old', 'new'])
    await until(cache, async () => (await cache.get('soon')) === 'new')
    equal([await valuesOf(cache, 'soon', 'later'), requested], [['new', 'old'], [['missing', 'soon']]])
  },

  'calls that overlap share the loads of their common keys': async (cache) => {
    const [single, rest] = [deferred(), deferred()]
    const first = cache.getOrSet('b', single.load)
    await single.started
    const requested: string[] = []
    const load = async (keys: readonly string[]) => {
      requested.push(...keys)
      await rest.load({} as never)
      return new Map(keys.map((key) => [key, `many ${key}`]))
    }
    const calls = [cache.getOrSetMany(['a', 'b'], load), cache.getOrSetMany(['b', 'a', 'c'], load)]
    await missed(cache, 6)
    rest.resolve(undefined)
    single.resolve('single b')
    equal(await first, 'single b')
    equal(
      (await Promise.all(calls)).map((values) => [...values.values()]),
      [
        ['many a', 'single b'],
        ['single b', 'many a', 'many c'],
      ],
    )
    equal(requested.sort(), ['a', 'c'])
  },

  'failures and invalid input reject, and store nothing': async (cache) => {
    await rejects(() => cache.getOrSetMany(['a', 'b'], fails), down)
    await refuses(CacheConfigError, [null, 5, undefined], (load) => cache.getOrSetMany(['a'], load))
    await rejects(() => cache.getOrSetMany(['a', ''], () => ({})), CacheKeyError)
    for (const ttl of [0, Number.NaN, '', null, { ttl: 0 }]) {
      await rejects(() => cache.getOrSetMany(['a'], () => [['a', 1, ttl as never]]), CacheConfigError)
    }
    equal(await valuesOf(cache, 'a', 'b'), [undefined, undefined])
  },

  'what changed while it was loaded is not stored': async (cache) => {
    const source = deferred()
    const caller = cache.getOrSetMany(['a', 'b'], () => source.load({} as never))
    await source.started
    await cache.delete('a')
    source.resolve({ a: 'old a', b: 'b' })
    equal([...(await caller).values(), ...(await valuesOf(cache, 'a', 'b'))], ['old a', 'b', undefined, 'b'])
  },
}

export const staleValues: Checks = {
  'staleIfError also returns a value before its TTL ends, when a forced load fails': async (cache) => {
    await cache.set('k', 'old')
    equal(await cache.getOrSet('k', fails, { staleIfError: 60, force: true }), 'old')
    await rejects(() => cache.getOrSet('k', fails, { force: true }), down)
  },

  'staleIfError returns the expired value when loading fails, for so long': async (cache, { advance }) => {
    const options = { ttl: 10, staleIfError: 60 }
    await cache.getOrSet('k', () => 'old', options)
    await advance(30_000)
    equal([await cache.getOrSet('k', fails, options), await cache.get('k')], ['old', undefined])
    await rejects(() => cache.getOrSet('k', fails), down)
    await advance(41_000)
    await rejects(() => cache.getOrSet('k', fails, options), down)
  },

  'touch renews also for how long the value is kept beyond its TTL': async (cache, { advance }) => {
    const options = { ttl: 10, staleIfError: 10 }
    await cache.getOrSet('k', () => 'old', options)
    await advance(9_000)
    equal(await cache.touch('k', 20), true)
    await advance(25_000)
    equal(await cache.getOrSet('k', fails, options), 'old')
  },

  'softTimeout returns it when loading takes too long, and the load goes on': async (cache, { advance }) => {
    const slow = deferred()
    await cache.getOrSet('k', () => 'old', { ttl: 10, staleIfError: 60 })
    await advance(30_000)
    const caller = cache.getOrSet('k', slow.load, { staleIfError: 60, softTimeout: '20ms' })
    await slow.started
    await advance(20)
    equal(await caller, 'old')
    slow.resolve('new')
    await until(cache, async () => (await cache.get('k')) === 'new')
    equal(await cache.getOrSet('k', () => 'not run'), 'new')
  },

  'staleWhileRevalidate returns the expired value and loads in the background': async (cache, { advance }) => {
    const source = deferred()
    await cache.getOrSet('k', () => 'old', { ttl: 10, staleWhileRevalidate: 60 })
    await advance(30_000)
    equal(await cache.getOrSet('k', source.load, { staleWhileRevalidate: 60 }), 'old')
    equal((await source.started).stale, 'old')
    const waiting = cache.getOrSet('k', source.load)
    await missed(cache, 3)
    source.resolve('new')
    equal([await waiting, await cache.get('k'), source.calls], ['new', 'new', 1])
  },

  'a value that the source no longer has is none': async (cache, { advance }) => {
    for (const option of ['staleIfError', 'staleWhileRevalidate'] as const) {
      const options = { ttl: 10, [option]: 60 }
      const read = async (load: LoadMany<string>) => (await cache.getOrSetMany(['k'], load, options)).get('k')
      await read(() => ({ k: 'old' }))
      await advance(30_000)
      equal(await read(() => ({})), option === 'staleIfError' ? undefined : 'old')
      await until(cache, async () => (await read(() => ({}))) === undefined)
      await rejects(() => read(fails), down)
    }
    await cache.set('k', 'live')
    equal((await cache.getOrSetMany(['k'], () => ({}), { force: true })).size, 0)
    await until(cache, async () => !(await cache.has('k')))
  },

  'a loader that returns undefined removes the old value, whatever staleIfError says': async (cache, { advance }) => {
    for (const allowUndefined of [false, true]) {
      const options = { ttl: 10, staleIfError: '1h', allowUndefined }
      await cache.getOrSet('k', () => 'deleted row', options)
      await advance(30_000)
      const outcome = await cache.getOrSet('k', () => undefined, options).catch(({ name }) => name)
      equal(outcome, allowUndefined ? undefined : 'CacheValueError')
      await rejects(() => cache.getOrSet('k', fails, options), down)
    }
  },

  'so does one that runs in the background': async (cache, { advance }) => {
    cache.on('error', () => undefined)
    const options = { ttl: 10, staleWhileRevalidate: '1h' }
    await cache.getOrSet('k', () => 'deleted row', options)
    await advance(30_000)
    const read = (): Promise<unknown> => cache.getOrSet('k', () => undefined, options).catch(({ name }) => name)
    equal(await read(), 'deleted row')
    await until(cache, async () => (await read()) === 'CacheValueError')
  },

  'expireByTag does not make an expired value younger': async (cache, { advance }) => {
    const options = { ttl: 600, tags: ['t'], staleWhileRevalidate: 10, staleIfError: 10 }
    for (const end of [() => cache.expireByTag('t'), () => advance(600_000)]) {
      await cache.getOrSet('k', () => 'old', { ...options, staleIfError: 600, force: true })
      await end()
      await advance(20_000)
      await cache.expireByTag('t')
      await rejects(() => cache.getOrSet('k', fails, options), down)
      equal(await cache.getOrSet('k', () => 'new', options), 'new')
    }
  },

  'what expireByTag ended is a stale value from then on': async (cache, { advance }) => {
    await cache.set('k', 'old', { tags: ['t'], ttl: 600 })
    await advance(100_000)
    await cache.expireByTag('t')
    await advance(30_000)
    equal(await cache.getOrSet('k', fails, { staleIfError: 60 }), 'old')
    await advance(31_000)
    await rejects(() => cache.getOrSet('k', fails, { staleIfError: 60 }), down)
  },

  'what was removed is no stale value': async (cache) => {
    for (const call of removals) {
      for (const expiredBefore of [false, true]) {
        await cache.set('k', 'old', { tags: ['t'], ttl: 600 })
        if (expiredBefore) await cache.expireByTag('t')
        await call(cache)
        await rejects(() => cache.getOrSet('k', fails, { staleIfError: 60 }), down, {}, `${call}`)
      }
    }
  },
}

const removals: readonly ((cache: Cache) => Promise<unknown>)[] = [
  (cache) => cache.delete('k'),
  (cache) => cache.deleteMany(['k']),
  (cache) => cache.take('k'),
  (cache) => cache.clear(),
  (cache) => cache.deleteByTag(['u', 't']),
  (cache) => cache.deleteByPrefix('k'),
  (cache) => cache.transaction((txn) => txn.delete('k')),
]
const invalidations = [...removals, (cache: Cache) => cache.expireByTag('t'), (cache: Cache) => cache.expire('k')]
const writes: readonly ((cache: Cache) => Promise<unknown>)[] = [
  (cache) => cache.set('k', 7),
  (cache) => cache.setMany({ k: 7 }),
  (cache) => cache.add('k', 7),
  (cache) => cache.increment('k', 7),
  (cache) => cache.transaction((txn) => txn.set('k', 7)),
]

export const fencedLoads: Checks = {
  'a value that was invalidated or written while it was loaded is returned and not stored': async (cache) => {
    for (const [calls, left] of [
      [invalidations, undefined],
      [writes, 7],
    ] as const) {
      for (const call of calls) {
        await cache.clear()
        const source = deferred()
        const caller = cache.getOrSet('k', source.load, { tags: ['t'] })
        await source.started
        await call(cache)
        source.resolve('old')
        equal([await caller, await cache.get('k')], ['old', left], `${call}`)
      }
    }
  },

  'a load that stores nothing removes no value that was written meanwhile': async (cache) => {
    for (const call of writes.filter((write) => !/add/.test(`${write}`))) {
      await cache.set('k', 1)
      const source = deferred()
      const load = async (context: LoadContext<any>) => {
        context.noStore()
        return source.load(context)
      }
      const caller = cache.getOrSet('k', load, { force: true })
      await source.started
      await call(cache)
      const written = await cache.get('k')
      source.resolve('old')
      await caller
      await cache.set('other', 1)
      equal(await cache.get('k'), written, `${call}`)
    }
  },

  'callers after an invalidation do not get what was loaded before it': async (cache) => {
    for (const call of invalidations) {
      await cache.clear()
      const [old, fresh] = [deferred(), deferred()]
      const before = cache.getOrSet('k', old.load, { tags: ['t'] })
      await old.started
      await call(cache)
      const after = cache.getOrSet('k', fresh.load, { tags: ['t'] })
      await fresh.started
      fresh.resolve('new')
      equal(await after, 'new', `${call}`)
      old.resolve('old')
      equal([await before, await cache.get('k')], ['old', 'new'], `${call}`)
    }
  },

  'tags that the loader sets at its end count from its beginning': async (cache) => {
    for (const call of ['deleteByTag', 'expireByTag'] as const) {
      const source = deferred()
      const caller = cache.getOrSet('k', async (context) => {
        const value = await source.load(context)
        context.setTags(['late'])
        return value
      })
      await source.started
      await cache[call]('late')
      source.resolve('old')
      equal([await caller, await cache.get('k')], ['old', undefined], call)
    }
  },

  'tags of the entry that a load replaces count, too': async (cache) => {
    for (const call of ['deleteByTag', 'expireByTag'] as const) {
      await cache.set('k', 'before', { tags: ['t'] })
      const source = deferred()
      const caller = cache.getOrSet('k', source.load, { force: true })
      await source.started
      await cache[call]('t')
      source.resolve('old')
      equal([await caller, await cache.get('k')], ['old', undefined], call)
    }
  },

  'clearing the parent counts for a namespace; changes of other keys, tags and namespaces do not': async (cache) => {
    const view = cache.namespace('a')
    const sources = [deferred(), deferred()]
    const callers = [view.getOrSet('k', sources[0]!.load), cache.getOrSet('k', sources[1]!.load, { tags: ['t'] })]
    await Promise.all(sources.map(({ started }) => started))
    await cache.set('other', 1)
    await cache.delete('other')
    await cache.deleteByTag(['u', 'v'])
    await cache.expireByTag('u')
    await cache.namespace('b').set('k', 1)
    await cache.namespace('b').deleteByPrefix('k')
    await cache.namespace('b').clear()
    for (const source of sources) source.resolve('loaded')
    await Promise.all(callers)
    equal([await view.get('k'), await cache.get('k')], ['loaded', 'loaded'])
    await view.delete('k')
    const source = deferred()
    const caller = view.getOrSet('k', source.load)
    await source.started
    await cache.clear()
    source.resolve('old')
    equal([await caller, await view.get('k')], ['old', undefined])
  },
}

export const abortedLoads: Checks = {
  'a caller with an aborted signal loads nothing': async (cache) => {
    const source = deferred()
    await rejects(() => cache.getOrSet('k', source.load, { signal: AbortSignal.abort(down) }), down)
    equal(source.calls, 0)
  },

  'a caller that leaves gets its reason at once, and the others their value': async (cache) => {
    const [source, leaver] = [deferred(), new AbortController()]
    const leaving = rejects(() => cache.getOrSet('k', source.load, { signal: leaver.signal }), down)
    const staying = cache.getOrSet('k', source.load)
    const { signal } = await source.started
    await missed(cache, 2)
    leaver.abort(down)
    await leaving
    equal(signal.aborted, false)
    source.resolve('value')
    equal([await staying, await cache.get('k'), source.calls], ['value', 'value', 1])
  },

  'when all have left, the load is aborted and its answer not stored': async (cache) => {
    const [source, leavers] = [deferred(), [new AbortController(), new AbortController()]]
    const left = leavers.map(({ signal }) => rejects(() => cache.getOrSet('k', source.load, { signal }), down))
    const { signal } = await source.started
    await missed(cache, 2)
    for (const leaver of leavers) leaver.abort(down)
    await Promise.all(left)
    equal(signal.aborted, true)
    source.resolve('late')
    for (let read = 0; read < 5; read++) equal(await cache.get('k'), undefined)
    equal(await cache.getOrSet('k', () => 'next'), 'next')
  },

  'a load that hangs is replaced once a signal has timed out, also while other callers wait': async (
    cache,
    { advance },
  ) => {
    // Test two cases: an immediate abort with the reason that `AbortSignal.timeout` uses, and an abort for any other
    // reason after a second.
    const timedOut = Object.assign(new Error('timed out'), { name: 'TimeoutError' })
    for (const [reason, waited] of [
      [timedOut, 0],
      [down, 1_000],
    ] as const) {
      await cache.delete('k')
      const leaver = new AbortController()
      const [first, second] = [await arrive(cache, hangs, { signal: leaver.signal }), await arrive(cache, hangs)]
      await advance(waited)
      leaver.abort(reason)
      await rejects(() => first.value, reason)
      equal([await cache.getOrSet('k', () => 'second load'), await second.value], ['second load', 'second load'])
    }
  },

  'closing the cache ends its loads': async (cache) => {
    const source = deferred()
    const caller = rejects(() => cache.getOrSet('k', source.load), CacheClosedError)
    const { signal } = await source.started
    await cache.close()
    await caller
    equal(signal.aborted, true)
  },
}
