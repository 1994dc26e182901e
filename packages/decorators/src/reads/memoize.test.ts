/** Includes code that must compile and code that must not. `tsc` checks this file, and the test runner runs it. */
import { type Cache, type StandardSchema, TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, expectTypeOf, it, vi } from 'vitest'
import { type Cached, cacheEvict, memoize, type WithCacheOptions, withCache } from '../index.js'

interface User {
  id: number
  name: string
}

const anything = new TTLCache()
const users = new TTLCache<User>()

async function findUser(id: number, _options?: { deep: boolean }): Promise<User> {
  return { id, name: `user ${id}` }
}

describe('memoize', () => {
  it('shares results with withCache and cacheEvict', async () => {
    const [cache, load] = [new TTLCache(), vi.fn(findUser)]
    const options = { namespace: 'user', keyThis: null, key: (id: number) => id }
    const [memoized, wrapped] = [memoize(cache, load, options), withCache(cache, options)(load)]
    await wrapped(7)
    await memoized(7)
    expect(load).toHaveBeenCalledTimes(1)
    await cacheEvict(cache, options)(async (_id: number) => {})(7)
    await memoized(7)
    expect(load).toHaveBeenCalledTimes(2)
  })

  it("uses the function's name as the key prefix by default", () => {
    expect(memoize(new TTLCache(), findUser).keyOf(7)).toBe('findUser:7')
  })

  it.each([
    ['memoize(fn)', [findUser]],
    ['memoize(fn, options)', [findUser, { ttl: 5 }]],
    ['memoize(fn, cache)', [findUser, anything]],
    ['memoize(cache)', [anything]],
    ['memoize(cache, options, fn)', [anything, { ttl: 5 }, findUser]],
    ['memoize(cache, fn, resolver)', [anything, findUser, String]],
  ])('rejects %s with the correct form', (_, args) => {
    const call = () => Reflect.apply(memoize, undefined, args)
    expect(call).toThrow(CacheConfigError)
    expect(call).toThrow('memoize(cache, fn, ')
  })

  it('is named in its errors, and suggested for withCache(cache, fn)', () => {
    // @ts-expect-error: the option is `ttl`
    expect(() => memoize(anything, findUser, { ttl: 5, tll: 5 })).toThrow(/memoize/)
    expect(() => withCache(anything, findUser as never)).toThrow('memoize(cache, fn)')
  })
})

describe('the option callbacks of memoize', () => {
  it("receive the function's arguments", () => {
    memoize(anything, findUser, { key: (id, options) => [id.toFixed(), options?.deep] })
    // @ts-expect-error: the field is `deep`
    memoize(anything, findUser, { key: (id, options) => [id, options?.depth] })
    // @ts-expect-error: the options may be missing
    memoize(anything, findUser, { when: (_id, options) => options.deep })
    // @ts-expect-error: tags are strings
    memoize(anything, findUser, { tags: (id) => [id] })
    // @ts-expect-error: there is no third argument
    memoize(anything, findUser, { key: (id, _options, tenant) => [id, tenant] })
    // @ts-expect-error: a user has no age
    memoize(anything, (...all: User[]) => all, { key: (...all) => all.map((user) => user.age) })
  })

  it('receive its result, which may be null but never undefined', () => {
    memoize(users, async (id: number): Promise<User | undefined> => findUser(id), { ttl: (user) => user.id })
    // @ts-expect-error: the result may be null
    memoize(anything, async (id: number): Promise<User | null> => findUser(id), { ttl: (user) => user.id })
    // @ts-expect-error: a user has no age
    memoize(anything, findUser, { unless: (user) => user.age === 0 })
  })

  it('receive its `this`', () => {
    async function greet(this: User) {
      return this.name
    }
    memoize(anything, greet, { keyThis: (self) => self.id })
    memoize(anything, findUser, { keyThis: (self: User) => self.id })
    // @ts-expect-error: a user has no tenant
    memoize(anything, greet, { keyThis: (self) => self.tenant })
  })

  it('can be annotated, or come from a WithCacheOptions variable', () => {
    memoize(users, async (id = 1) => findUser(id), { key: (id?: number) => id, ttl: (user: User) => user.id })
    const options: WithCacheOptions<User> = { ttl: '5m' }
    memoize(users, findUser, options)
  })
})

describe('the type of a memoized function', () => {
  it('matches the original, and always returns a promise', () => {
    expectTypeOf(memoize(new TTLCache(), findUser)).toEqualTypeOf<Cached<typeof findUser>>()
    expectTypeOf(memoize(anything, (side: number) => side ** 2)).toEqualTypeOf<
      Cached<(side: number) => Promise<number>>
    >()
  })

  it('infers parameter types from default values, or from the variable that it is assigned to', () => {
    const list = memoize(users, async (id: number, page = 1, { size = 20 } = {}) => findUser(id + page + size))
    expectTypeOf(list).parameter(1).toEqualTypeOf<number | undefined>()
    expectTypeOf<NonNullable<Parameters<typeof list>[2]>['size']>().toEqualTypeOf<number | undefined>()
    const find: (id: number) => Promise<string> = memoize(anything, async (id) => id.toFixed())
    expectTypeOf(find).parameter(0).toBeNumber()
    // @ts-expect-error: `id` is implicitly `any`
    memoize(anything, async (id) => id)
  })

  it('keeps the type parameters and overloads of an async function', async () => {
    const same = memoize(anything, async <V extends string>(value: V) => value, { unless: (text) => !text.length })
    expectTypeOf(await same('a')).toEqualTypeOf<'a'>()
    type Read = { (id: number): Promise<User>; (name: string): Promise<string> }
    expectTypeOf(memoize(anything, findUser as Read)).toEqualTypeOf<Cached<Read>>()
  })

  it('is usable in generic code', async () => {
    const cached = <A extends unknown[], R>(load: (...args: A) => Promise<R>): Cached<typeof load> =>
      memoize(anything, load)
    expectTypeOf(await cached(findUser).refresh(7)).toEqualTypeOf<User>()
    const typed = <V>(cache: Cache<V>, load: () => Promise<V>): (() => Promise<V>) => memoize(cache, load)
    expectTypeOf(typed(users, () => findUser(1))).returns.resolves.toEqualTypeOf<User>()
  })

  it("must have a result that's assignable to the cache's value type", () => {
    // @ts-expect-error: a cache of users holds no strings
    memoize(users, async () => '')
    // @ts-expect-error: a cache of users holds no strings
    memoize(users, (page = 1) => `${page}`)
  })

  it("resolves to the output of a schema, while the callbacks receive the schema's input", async () => {
    const schema: StandardSchema<string, Date> = {
      '~standard': { version: 1, validate: (text) => ({ value: new Date(text as string) }) },
    }
    const joined = async () => '2020-01-01'
    const results = [
      await memoize(anything, joined, { schema, unless: (text) => text.startsWith('1') })(),
      await memoize(anything.namespace('dates', { schema }), joined).refresh(),
    ] as const
    expectTypeOf(results).toEqualTypeOf<readonly [Date, Date]>()
    expect(results).toEqual(Array(2).fill(new Date('2020-01-01')))
  })
})

it('the error for `ttl: 0` names a remedy that shares concurrent calls without caching', async () => {
  const cache = new TTLCache()
  let runs = 0
  const count = async () => ++runs
  for (const ttl of [0, '0', '0s'] as const) expect(() => memoize(cache, count, { ttl })).toThrow('() => 0')
  const shared = memoize(cache, count, { ttl: () => 0 })
  expect([await Promise.all([shared(), shared()]), await shared()]).toEqual([[1, 1], 2])
})

it("invalidate removes a result that was set by hand under a second spelling's key", async () => {
  const cache = new TTLCache()
  const find = memoize(cache, async (id: string | number) => typeof id, { namespace: 'warmed' })
  await find(7)
  await find('7')
  await cache.set(find.keyOf('7'), 'warmed')
  expect(await find('7')).toBe('warmed')
  await find.invalidate('7')
  expect(await find('7')).toBe('string')
})
