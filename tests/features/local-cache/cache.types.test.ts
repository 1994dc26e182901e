/** Tests the types that a cache infers, and the calls that must not compile. */
import { describe, expectTypeOf, it } from 'vitest'
import type { Cache } from '../../../packages/core/src/api/cache.js'
import type { StandardSchema } from '../../../packages/core/src/api/schema.js'
import type { SyncCache } from '../../../packages/core/src/api/sync-cache.js'
import type { CacheEntry } from '../../../packages/core/src/api/values.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'

interface User {
  name: string
}
interface Admin extends User {
  rights: string[]
}

/** Type-checks the callback without running it. */
const compiled = (_calls: () => unknown) => undefined

describe('cache types', () => {
  const anything = new TTLCache()
  const users = new TTLCache<User>()

  it('infers the same types for an originals namespace as for a regular one', () => {
    const schema = {} as StandardSchema<string, User>
    compiled(async () => {
      expectTypeOf(await users.namespace('n', { originals: true }).getOrThrow('k')).toEqualTypeOf<User>()
      expectTypeOf(users.sync.namespace<Admin>('n', { originals: true })).toEqualTypeOf<SyncCache<Admin>>()
      expectTypeOf(await anything.namespace('n', { originals: true, schema }).getOrThrow('k')).toEqualTypeOf<User>()
      // @ts-expect-error: the schema gives no number
      new TTLCache<number>().namespace('n', { originals: true, schema })
    })
  })

  it("accepts a custom cache whose namespace method doesn't declare the originals option", () => {
    interface WithOverloads<T> {
      namespace<I, O extends T>(name: string, options: { schema: StandardSchema<I, O> }): Cache<O, I>
      namespace(name: string): Cache<T>
      namespace<V extends T>(name: string): Cache<V>
    }
    interface WithOneSignature {
      namespace(name: string, options?: { schema: StandardSchema }): Cache
    }
    expectTypeOf<WithOverloads<User>>().toExtend<Pick<Cache<User>, 'namespace'>>()
    expectTypeOf<WithOneSignature>().toExtend<Pick<Cache<User>, 'namespace'>>()
  })

  it('lets an untyped TTLCache store any value and take a type argument on reads', () => {
    expectTypeOf(anything).toExtend<Cache>()
    compiled(async () => {
      expectTypeOf(await anything.get<User>('k')).toEqualTypeOf<User | undefined>()
      expectTypeOf(await anything.get<User>('k', null)).toEqualTypeOf<User | null>()
      expectTypeOf(await anything.getOrThrow<User>('k')).toEqualTypeOf<User>()
      expectTypeOf(await anything.peek<User>('k')).toEqualTypeOf<User | undefined>()
      expectTypeOf(await anything.getEntry<User>('k')).toEqualTypeOf<CacheEntry<User> | undefined>()
      expectTypeOf(await anything.getMany<User>(['k'])).toEqualTypeOf<Map<string, User | undefined>>()
      expectTypeOf(anything.namespace<User>('users')).toExtend<Cache<User>>()
      await anything.set('k', 1)
      await anything.set('k', { any: 'thing' })
    })
  })

  it("infers getOrSet's result from the loader if the cache is untyped, and otherwise from the cache", () => {
    compiled(async () => {
      expectTypeOf(await anything.getOrSet('k', async () => ({ name: 'Ada' }))).toEqualTypeOf<User>()
      expectTypeOf(await anything.getOrSet('k', () => 5)).toEqualTypeOf<number>()
      expectTypeOf(await users.getOrSet('k', (): Admin => ({ name: 'Ada', rights: [] }))).toEqualTypeOf<User>()
      expectTypeOf(anything.sync.getOrSet('k', () => 5)).toEqualTypeOf<number>()
      // @ts-expect-error: a loader of something else
      await users.getOrSet('k', () => 5)
    })
  })

  it("preserves a loader's literal types, and lets it return undefined only with allowUndefined", () => {
    compiled(async () => {
      const states = new TTLCache<'on' | 'off'>()
      await states.getOrSet('k', () => 'on', { ttl: 5 })
      await states.getOrSetMany(['k'], async () => ({ k: 'on' }), { ttl: 5 })
      await states.getOrSetMany(['k'], async () => ['k'].map((key) => [key, 'on']), { ttl: 5 })
      states.sync.getOrSet('k', () => 'on', { ttl: 5 })
      const find = async (): Promise<User | undefined> => undefined
      expectTypeOf(await users.getOrSet('k', find, { allowUndefined: true })).toEqualTypeOf<User | undefined>()
      expectTypeOf(await anything.getOrSet('k', find, { allowUndefined: true })).toEqualTypeOf<User | undefined>()
      expectTypeOf(await users.getOrSet('k', { allowUndefined: true })).toEqualTypeOf<User | undefined>()
      expectTypeOf(await users.take('k')).toEqualTypeOf<User | undefined>()
      // @ts-expect-error: it may return undefined
      await users.getOrSet('k', find)
    })
  })

  it("types reads as the cache's value type, or as a narrower explicit type argument", () => {
    compiled(async () => {
      expectTypeOf(await users.get('k')).toEqualTypeOf<User | undefined>()
      expectTypeOf(await users.get('k', { name: 'nobody' })).toEqualTypeOf<User>()
      expectTypeOf(await users.get('k', null)).toEqualTypeOf<User | null>()
      expectTypeOf(await users.get('k', 'none')).toEqualTypeOf<User | string>()
      expectTypeOf(await new TTLCache<string[]>().get('k', [])).toEqualTypeOf<string[]>()
      expectTypeOf(await users.get<Admin>('k')).toEqualTypeOf<Admin | undefined>()
      expectTypeOf(await users.getMany(['k'], null)).toEqualTypeOf<Map<string, User | null>>()
      expectTypeOf(await users.increment('n')).toEqualTypeOf<number>()
      expectTypeOf(await users.increment('n', 1, { entry: true })).toEqualTypeOf<{ value: number; ttl: number }>()
      expectTypeOf(await users.deleteMany(['k'])).toEqualTypeOf<number>()
      expectTypeOf(await users.deleteMany(['k'], { each: true })).toEqualTypeOf<Map<string, boolean>>()
    })
  })

  it("doesn't narrow a read's result to the type of the variable it's assigned to", () => {
    compiled(async () => {
      // @ts-expect-error: the cache holds users
      const one: Admin | undefined = await users.get('k')
      // @ts-expect-error: the cache holds users
      const two: Admin = await users.getOrThrow('k')
      // @ts-expect-error: the cache holds users
      const three: Admin | undefined = await users.peek('k')
      // @ts-expect-error: the cache holds users
      const four: CacheEntry<Admin> | undefined = await users.getEntry('k')
      // @ts-expect-error: the cache holds users
      const five: Map<string, Admin | undefined> = await users.getMany(['k'])
      // @ts-expect-error: the namespace holds users
      const six: Cache<Admin> = users.namespace('admins')
      // @ts-expect-error: the cache holds users
      const seven: Admin = users.sync.getOrThrow('k')
      // @ts-expect-error: a number is no user
      await users.get<number>('k')
      return [one, two, three, four, five, six, seven]
    })
  })

  it("requires the cache's value type on writes, and accepts a TTL or options per entry", () => {
    compiled(async () => {
      const ada: Admin = { name: 'Ada', rights: [] }
      await users.set('k', ada, '5m')
      await users.setMany({ a: ada, b: ada }, 10)
      await users.setMany([
        ['a', ada],
        ['b', ada, 10],
        ['c', ada, { expiresAt: new Date(), tags: ['t'] }],
      ])
      await users.setMany(new Map([['a', ada]]))
      // Pairs need no `as const`.
      await users.setMany([ada].map((user) => [user.name, user, { tags: ['t'] }]))
      await users.getOrSetMany(['a'], async () => [ada].map((user) => [user.name, user]))
      // @ts-expect-error: no user
      await users.set('k', 5)
      // @ts-expect-error: a misspelt option
      await users.set('k', ada, { tll: 5 })
      // @ts-expect-error: no user among them
      await users.setMany({ a: 5 })
    })
  })

  it('makes TTLCache<T> assignable to Cache<T>, and its sync property to SyncCache<T>', () => {
    expectTypeOf(users.sync).toExtend<SyncCache<User>>()
    expectTypeOf(users).toExtend<Cache<User>>()
    expectTypeOf(users).toExtend<Cache>()
    expectTypeOf(anything).toExtend<Cache<User>>()
    expectTypeOf(users).not.toExtend<Cache<number>>()
  })

  it('infers the value type when a cache is passed to a generic function', () => {
    const elementOf = <T>(_cache: Cache<T>): T => undefined as T
    expectTypeOf(elementOf(anything)).toBeAny()
    expectTypeOf(elementOf(users)).toEqualTypeOf<User>()
    expectTypeOf(elementOf(users.namespace<Admin>('admins'))).toEqualTypeOf<Admin>()
    const syncElementOf = <T>(_cache: SyncCache<T>): T => undefined as T
    expectTypeOf(syncElementOf(anything.sync)).toBeAny()
    expectTypeOf(syncElementOf(users.sync)).toEqualTypeOf<User>()
  })

  it("accepts a custom cache whose methods aren't generic", () => {
    compiled(() => {
      const own = {} as Pick<Cache<User>, 'get' | 'getOrThrow' | 'peek' | 'namespace'>
      const plain = {
        get: async (_key: string, _fallback?: unknown): Promise<any> => undefined,
        getOrThrow: async (_key: string): Promise<User> => ({ name: 'Ada' }),
        peek: async (_key: string): Promise<User | undefined> => undefined,
        namespace: (_name: string): any => undefined,
      }
      expectTypeOf(plain).toExtend<typeof own>()
    })
  })
})
