/** Code that must compile and code that must not. `tsc` checks this file, and the test runner runs it. */
import { type Cache, type StandardSchema, TTLCache } from '@mtaio/core'
import { describe, expect, expectTypeOf, it } from 'vitest'
import { type Cached, cacheEvict, cachePut, memoize, type WithCacheOptions, withCache } from './index.js'

interface User {
  id: number
  name: string
}
interface Token {
  expires_in: number
}

const anything = new TTLCache()
const unknowns = new TTLCache<unknown>()
const users = new TTLCache<User>()

async function findUser(id: number, _options?: { deep: boolean }): Promise<User> {
  return { id, name: `user ${id}` }
}

describe('loadMany', () => {
  it("takes the function's IDs and other arguments, and must return its results", async () => {
    const find = memoize(new TTLCache(), findUser, {
      loadMany: async (ids, options) => {
        expectTypeOf(ids).toEqualTypeOf<number[]>()
        expectTypeOf(options).toEqualTypeOf<{ deep: boolean } | undefined>()
        return (await Promise.all(ids.map((id) => findUser(id)))).map((user) => [user.id, user])
      },
    })
    expectTypeOf(await find(7)).toEqualTypeOf<User>()
    memoize(new TTLCache(), findUser, { loadMany: () => new Map<string, User>() })
    // @ts-expect-error: a name isn't a user
    memoize(new TTLCache(), findUser, { loadMany: async (ids) => ids.map((id) => [id, 'Ada']) })
    // @ts-expect-error: rows aren't pairs
    memoize(new TTLCache(), findUser, { loadMany: (ids) => Promise.all(ids.map((id) => findUser(id))) })
  })
})

describe('the type of a wrapped function', () => {
  it('is inferred from an arrow function', async () => {
    const echo = withCache(new TTLCache())(async (id: string) => id)
    expectTypeOf(echo).toEqualTypeOf<Cached<(id: string) => Promise<string>>>()
    expect(await echo('a')).toBe('a')
  })

  it('matches the original, with the same parameters for invalidate, refresh, and keyOf', async () => {
    const cached = withCache(anything)(findUser)
    expectTypeOf(cached).toExtend<typeof findUser>()
    expectTypeOf(cached.original).toEqualTypeOf<typeof findUser>()
    expectTypeOf(cached.invalidate).toEqualTypeOf<(id: number, options?: { deep: boolean }) => Promise<void>>()
    expectTypeOf(cached.refresh).toEqualTypeOf<typeof findUser>()
    // @ts-expect-error: an id is a number
    void cached('7')
    // @ts-expect-error: an id is needed
    void cached()
    // @ts-expect-error: an id is a number
    cached.keyOf('7')
  })

  it('returns a promise when the original is synchronous', () => {
    const area = withCache(anything)((width: number, height: number) => width * height)
    expectTypeOf(area).toEqualTypeOf<Cached<(width: number, height: number) => Promise<number>>>()
    const first = withCache(anything)(<V>(values: V[]) => values[0])
    expectTypeOf(first(['a'])).toEqualTypeOf<Promise<string>>()
    const pick = cachePut(anything, { namespace: 'n', key: () => 1 })(
      <V, K extends keyof V>(value: V, key: K) => value[key],
    )
    expectTypeOf(pick({ a: 1 }, 'a')).toEqualTypeOf<Promise<number>>()
    const evict = cacheEvict(anything, { namespace: 'all', all: true })((id: string) => id.length)
    expectTypeOf(evict).toEqualTypeOf<(id: string) => Promise<number>>()
  })

  it('infers parameter types from their default values', () => {
    const list = withCache(anything)(async (tenant: string, page = 1, { size = 20 } = {}) => [tenant, page, size])
    type Options = { size?: number | undefined }
    expectTypeOf(list).parameters.toEqualTypeOf<
      [tenant: string, page?: number | undefined, options?: Options | undefined]
    >()
    const sum = withCache(anything)((first = 1, ...others: number[]) => others.reduce((a, b) => a + b, first))
    expectTypeOf(sum).toEqualTypeOf<Cached<(first?: number, ...others: number[]) => Promise<number>>>()
  })

  it('keeps type parameters, overloads and `this`', async () => {
    const same = withCache(anything)(async <V extends string>(value: V) => value)
    expectTypeOf(await same('a')).toEqualTypeOf<'a'>()
    function read(id: number): Promise<User>
    function read(name: string): Promise<string>
    async function read(given: number | string): Promise<User | string> {
      return typeof given === 'number' ? { id: given, name: '' } : given
    }
    const cached = withCache(anything)(read)
    expectTypeOf(await cached(1)).toEqualTypeOf<User>()
    expectTypeOf(await cached('a')).toEqualTypeOf<string>()
    const own = withCache(anything)(async function own(this: User) {
      return this?.name
    })
    expectTypeOf<ThisParameterType<typeof own>>().toEqualTypeOf<User>()
    const name = withCache(anything)(function name(this: User) {
      return this?.name
    })
    expectTypeOf(name).toEqualTypeOf<Cached<(this: User) => Promise<string>>>()
  })

  it('takes its parameters from the variable that it is assigned to', () => {
    const find: (id: number) => Promise<string> = withCache(anything)(async (id) => id.toFixed())
    expectTypeOf(find).parameter(0).toBeNumber()
  })

  it("must have a result that's assignable to the cache's value type", () => {
    withCache(users)(findUser)
    withCache(users)(async (_id: number): Promise<User | undefined> => undefined)
    // @ts-expect-error: a cache of users holds no strings
    withCache(users)(async () => '')
    // @ts-expect-error: a cache of users holds no strings
    withCache(users)(() => '')
  })
})

describe('the result type of a cached function with a schema', () => {
  function schemaOf<I, O>(parse: (input: I) => O): StandardSchema<I, O> {
    return { '~standard': { version: 1, validate: (value) => ({ value: parse(value as I) }) } }
  }
  const schema = schemaOf((text: string) => new Date(text))
  const joined = async (_id: number): Promise<string> => '2020-01-01'

  it("is the schema's output, even for refresh, synchronous functions, and namespace schemas", async () => {
    const cached = withCache(anything, { schema })(joined)
    const results = [
      await cached(1),
      await cached.refresh(1),
      await withCache(anything, { schema })(() => '2020-01-01')(),
      await withCache(anything.namespace('dates', { schema }))(joined)(1),
    ] as const
    expectTypeOf(results).toEqualTypeOf<readonly [Date, Date, Date, Date]>()
    expect(results).toEqual(Array(4).fill(new Date('2020-01-01')))
    expectTypeOf(cached.original).toEqualTypeOf<typeof joined>()
    const maybe = withCache(anything, { schema })(async (text?: string) => text)
    expectTypeOf(await maybe()).toEqualTypeOf<Date | undefined>()
  })

  it('omits the nested fields that the schema strips', () => {
    const idsOnly = schemaOf(({ team }: { team: User[] }) => ({ team: team.map(({ id }) => ({ id })) }))
    const cached = withCache(anything, { schema: idsOnly })(async () => ({ team: [await findUser(1)] }))
    expectTypeOf(cached).returns.resolves.toEqualTypeOf<{ team: { id: number }[] }>()
  })

  it('is unchanged when the schema validates without transforming', () => {
    const checking = <O>() => schemaOf((value: O) => value)
    type Kept = Cached<typeof findUser>
    const wider = checking<{ id: number | string; name: string }>()
    expectTypeOf(withCache(anything, { schema: wider })(findUser)).toEqualTypeOf<Kept>()
    const open = checking<{ id: number; [name: string]: unknown }>()
    expectTypeOf(withCache(anything, { schema: open })(findUser)).toEqualTypeOf<Kept>()
    expectTypeOf(withCache(anything, { schema: checking<unknown>() })(findUser)).toEqualTypeOf<Kept>()
    const generic = <V>(cache: Cache<V>, load: () => Promise<V>): (() => Promise<V>) =>
      withCache(cache, { schema: checking<V>() })(load)
    expectTypeOf(generic(users, () => findUser(1))).returns.resolves.toEqualTypeOf<User>()
  })
})

describe('decorator option types', () => {
  it("infer a callback's parameter types from another callback's annotations", () => {
    withCache(users, { tags: (id) => [`${expectTypeOf(id).toBeNumber()}`], key: (id: number) => id })(findUser)
  })

  it("require key, tags, and when callbacks to be compatible with the function's parameters", () => {
    withCache(users, { key: (id) => id, when: () => true })(findUser)
    withCache(users, { key: (id: number) => id, tags: (id: number | string) => [`${id}`] })(findUser)
    withCache(users, { key: (id: number, options?: { deep: boolean }) => [id, options?.deep] })(findUser)
    // @ts-expect-error: an id is a number
    withCache(users, { key: (id: string) => id })(findUser)
    // @ts-expect-error: an id is a number
    withCache(users, { when: (id: string) => id !== '' })(findUser)
    // @ts-expect-error: the second argument is no number
    withCache(users, { tags: (id: number, page: number) => [`${id}${page}`] })(findUser)
    // @ts-expect-error: tags are strings
    withCache(users, { tags: (id: number) => [id] })(findUser)
  })

  it("require ttl and unless callbacks to accept the function's result", () => {
    withCache(users, { unless: (user) => user.name === '' })(findUser)
    const token = async () => ({ expires_in: 60 })
    withCache(anything, { ttl: (given: Token) => given.expires_in })(token)
    withCache(unknowns, { ttl: (given: Token) => given.expires_in })(token)
    // @ts-expect-error: a user has no age
    withCache(users, { unless: (user) => user.age === 0 })(findUser)
    // @ts-expect-error: a user is no token
    withCache(anything, { ttl: (given: Token) => given.expires_in })(findUser)
  })

  it("require resultTags to accept the function's result and return strings, and only on readers", () => {
    withCache(users, { resultTags: (user) => [user.name] })(findUser)
    withCache(anything, { resultTags: async (user: User) => [user.name] as const })(findUser)
    // @ts-expect-error: a user is no token
    withCache(anything, { resultTags: (given: Token) => [`${given.expires_in}`] })(findUser)
    // @ts-expect-error: tags are strings
    withCache(users, { resultTags: (user) => [user.name.length] })(findUser)
    // @ts-expect-error: the tags must be in an array
    withCache(users, { resultTags: (user) => user.name })(findUser)
    // @ts-expect-error: only a load can store result tags
    expect(() => cachePut(users, { namespace: 'find', resultTags: () => [] })).toThrow('resultTags')
    // @ts-expect-error: only a load can store result tags
    expect(() => cacheEvict(users, { namespace: 'find', resultTags: () => [] })).toThrow('resultTags')
  })

  it('accept a WithCacheOptions variable, and reject misspelled options', () => {
    const options: WithCacheOptions<User> = { ttl: '5m' }
    withCache(users, options)(findUser)
    // @ts-expect-error: the option is `ttl`
    expect(() => withCache(users, { ttl: 5, tll: 5 })).toThrow()
  })

  it("require cachePut and cacheEvict callbacks to match the function's parameters", () => {
    const save = async (user: User) => user
    cachePut(users, { namespace: 'user', key: (user: User) => user.id })(save)
    cacheEvict(users, { namespace: 'user', key: (user: User) => user.id, tags: (user: User) => [user.name] })(save)
    // @ts-expect-error: the result does not come first
    cacheEvict(users, { namespace: 'user', key: (_result: User, user: User) => user.id })(save)
    // @ts-expect-error: a user is no number
    cachePut(users, { namespace: 'user', key: (id: number) => id })(save)
    // @ts-expect-error: the key is needed
    expect(() => cachePut(users, { namespace: 'user' })).toThrow()
  })
})
