/** Compares the hit fast path with the general path, where every call builds its options and snapshots its arguments. */

import { inspect } from 'node:util'
import { aroundTransaction, TTLCache, verifyHits } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { cachedMethod, withCache } from '../../../../packages/decorators/src/index.js'

/** Disables both fast paths: `withCache` sees an overridden `getOrSet`, which gets options that aren't an object literal. */
class PreparingCache extends TTLCache {
  override getOrSet(key: string, load?: any, options: any = {}): Promise<any> {
    return super.getOrSet(key, load, Object.assign(Object.create(null), options))
  }
}

class Page {
  constructor(readonly number: number) {}
}
class P extends Page {}

const ARGUMENTS: (() => unknown[])[] = [
  () => ['7'],
  () => [7],
  () => ['(7)'],
  () => ['7', undefined],
  () => ['7', { signal: new AbortController().signal }],
  () => [{ b: 1, a: '{' }],
  () => [{ a: '{', b: 1 }],
  () => [{ where: { id: 7 }, order: ['name', 'id'] }],
  () => [Object.assign(['name'], { further: 1 })],
  () => [new Page(1)],
  () => [new P(1)],
  () => [() => 'no key'],
]

const SINGLE_ARGUMENTS = ['7', 7, '(7)', 0, -0, 'seven'].map((only) => () => [only])

const OPTIONS: unknown[] = [
  undefined,
  { ttl: 2 },
  { ttl: '3s', tags: ['a', 'a', 'b'] },
  { ttl: undefined, tags: new Set(['b']) },
  { sliding: 1, ttl: 3 },
  { ttl: 1, staleWhileRevalidate: 2 },
  { ttl: 3, refreshAhead: 2 },
  { force: true },
  { fingerprint: 'other' },
  { ttl: 0 },
  { ttl: 2, jitter: 1 },
  { tags: ['a', ''] },
  { tags: new Array(1) },
  { tags: 'a' },
  { ttl: 2, tll: 2 },
]

function decorate(prototype: object, decorator: any) {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, 'find')!
  decorator(prototype, 'find', descriptor)
  Object.defineProperty(prototype, 'find', descriptor)
}

/** Creates an application that logs everything it can observe. */
function application(
  Cache: typeof TTLCache,
  inheritTags: boolean,
  refreshAhead: number,
  argumentLists: typeof ARGUMENTS,
) {
  const clock = new ManualClock()
  const cache = new Cache({ clock, inheritTags, maxSize: 12, defaultTtl: 4, loading: { refreshAhead } })
  // Passing the cache through a function turns off the fast path for one string or number.
  const source = Cache === PreparingCache ? () => cache : cache
  const log: unknown[] = []
  for (const event of ['hit', 'miss', 'set', 'delete'] as const) cache.on(event, (...[key]) => log.push([event, key]))
  let loads = 0
  const load = async (...args: unknown[]) => `${++loads} ${JSON.stringify(args[0])}`

  class Users {
    constructor(readonly tenant = 'acme') {}
    find(...args: unknown[]) {
      return load(...args)
    }
  }
  class Admins extends Users {}
  class Guests extends Users {
    override find(...args: unknown[]) {
      return super.find(...args)
    }
  }
  class Tenants extends Users {
    override find(...args: unknown[]) {
      return load(...args)
    }
  }
  decorate(Users.prototype, withCache(source, { ttl: 2, tags: () => ['a'] }))
  decorate(Guests.prototype, withCache(source))
  decorate(Tenants.prototype, withCache(source, { keyThis: (self: Users) => self.tenant }))
  const instances = [new Users(), new Admins(), new Guests(), new Tenants('one'), new Tenants('two')]
  const minified = Object.defineProperty((...args: unknown[]) => load(...args), 'name', { value: 'f' })
  const functions: any[] = [
    withCache(source, { namespace: 'plain', tags: (first: unknown) => ['b', typeof first] })(load),
    withCache(source, { namespace: 'stale', ttl: 1, staleWhileRevalidate: 2 })(load),
    withCache(source, { namespace: 'ahead', ttl: 3, refreshAhead: 2 })(load),
    withCache(source, { namespace: 'keyed', key: (first: unknown) => typeof first, when: (first) => first !== 7 })(
      load,
    ),
    withCache(source)(minified),
    ...instances.map((each) => Object.assign((...args: unknown[]) => each.find(...args), cachedMethod(each, 'find'))),
  ]

  async function step({ action, target, variant }: Step): Promise<unknown> {
    const find = functions[target % functions.length]
    const args: any[] = argumentLists[variant % argumentLists.length]!()
    const getOrSet = (options: any) => cache.getOrSet(`key${target % 2}`, () => load(), options)
    const call = () => (target % 3 === 0 ? getOrSet(OPTIONS[variant % OPTIONS.length]) : find(...args))
    if (action === 'wait') return clock.advance(500)
    if (action === 'deleteByTag') return cache.deleteByTag(variant % 2 === 0 ? 'a' : 'b')
    if (action === 'invalidate') return find.invalidate(...args)
    if (action === 'refresh') return find.refresh(...args)
    if (action === 'replace') return cache.set(find.keyOf(...args), 'without a fingerprint')
    // Warm the key, so that the remaining actions usually hit.
    await (target % 3 === 0 ? getOrSet(undefined) : call())
    if (action === 'transaction') return aroundTransaction(cache, call)
    if (action === 'page') return cache.getOrSet(`page${variant % 3}`, call)
    const pending = call()
    if (action === 'change' && typeof args[0] === 'object') args[0].changed = true
    return pending
  }

  return async (steps: readonly Step[]) => {
    for (const each of steps) {
      log.push(await step(each).catch((error) => `${error}`))
      // Let background refreshes finish.
      await new Promise(setImmediate)
    }
    const entries = [...cache.sync.keys()].map((key) => [key, cache.sync.getEntry(key)])
    const { hits, misses, staleHits, loads: stored } = cache.getStats()
    await cache.close()
    return { log, entries, hits, misses, staleHits, stored }
  }
}

const ACTIONS = ['call', 'change', 'transaction', 'page', 'wait', 'deleteByTag', 'invalidate', 'refresh', 'replace']
interface Step {
  action: string
  target: number
  variant: number
}

/** The first three, which the quick tests run, include one with `refreshAhead` and one with single arguments. */
const SEEDS = [1, 7, 9, 2, 3, 4, 5, 6, 8, 10]

it.each(SEEDS.slice(0, Math.max(3, cases(SEEDS.length))))(
  'the hit fast path matches the general path over 500 random operations (seed %i)',
  async (seed) => {
    const number = (max: number) => fc.noBias(fc.nat(max))
    const step = fc.record({ action: fc.noBias(fc.constantFrom(...ACTIONS)), target: number(29), variant: number(59) })
    const steps = await fc.sample(step, { seed, numRuns: 500 })
    const argumentLists = seed > 8 ? SINGLE_ARGUMENTS : ARGUMENTS
    const refreshAhead = seed === 7 || seed === 8 ? 1 : 0
    const outcomeOf = (Cache: typeof TTLCache) => application(Cache, seed % 2 === 0, refreshAhead, argumentLists)(steps)
    const outcome = await outcomeOf(TTLCache)
    // Each run's functions and instances have their own marks, which appear in the keys of conflicting calls.
    const withoutMarks = (each: object): string =>
      inspect(each, { depth: null, maxArrayLength: null, compact: false }).replace(/@\w+\.\d+;/g, '@')
    expect(withoutMarks(outcome)).toEqual(withoutMarks(await outcomeOf(PreparingCache)))
    expect(outcome.hits).toBeGreaterThan(100)
  },
)

describe('a withCache hit', () => {
  async function warm(cache: TTLCache) {
    const tags = vi.fn(() => ['users'])
    const source = vi.fn(async (_query: object) => 'Ada')
    const find = withCache(cache, { namespace: 'user', ttl: 1, tags })(source)
    await find({ id: 7 })
    return { find: () => find({ id: 7 }), tags, source }
  }

  it('skips the `tags` callback until the entry expires', async () => {
    const clock = new ManualClock()
    const { find, tags } = await warm(new TTLCache({ clock }))
    clock.advance(999)
    await find()
    expect(tags).toHaveBeenCalledTimes(1)
    clock.advance(1)
    await find()
    expect(tags).toHaveBeenCalledTimes(2)
  })

  it('calls a getOrSet spy that was installed after the function was wrapped', async () => {
    const cache = new TTLCache()
    const { find } = await warm(cache)
    const spy = vi.spyOn(cache, 'getOrSet')
    await find()
    expect(spy).toHaveBeenCalledTimes(1)
  })

  it("calls getOrSet through a Proxy that wraps the cache's methods", async () => {
    let calls = 0
    const get = (cache: any, name: PropertyKey) => {
      if (typeof cache[name] !== 'function') return cache[name]
      return (...args: unknown[]) => {
        if (name === 'getOrSet') calls++
        return cache[name](...args)
      }
    }
    await (await warm(new Proxy(new TTLCache(), { get }))).find()
    expect(calls).toBe(2)
  })

  it('is transformed by the postGet hook', async () => {
    class Shouting extends TTLCache {
      override postGet(_key: string, value: string | undefined) {
        return value?.toUpperCase()
      }
    }
    expect(await (await warm(new Shouting())).find()).toBe('ADA')
  })

  it('is checked against the source by verifyHits', async () => {
    const cache = new TTLCache()
    const { find, source } = await warm(cache)
    const stop = verifyHits(cache, { share: 1 })
    await find()
    await stop.flush()
    stop()
    expect(source).toHaveBeenCalledTimes(2)
  })

  it('rejects after its namespace is closed', async () => {
    const users = new TTLCache().namespace('users')
    const { find } = await warm(users as TTLCache)
    await users.close()
    await expect(find()).rejects.toThrow('closed')
  })
})
