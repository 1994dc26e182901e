import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, expectTypeOf, it } from 'vitest'
import { cacheEvict, cachePut, type MemoizeOptions, memoize, withCache } from '../index.js'

const echo = async (id: number) => id

it('readers and writers accept an array of tags', async () => {
  const cache = new TTLCache()
  const find = memoize(cache, echo, { namespace: 'find', tags: ['users'] })
  await find(1)
  await withCache(cache, { namespace: 'other', tags: ['users'] as const })(echo)(1)
  await cachePut(cache, { namespace: 'find', key: (id: number) => id, tags: ['saved'] })(echo)(2)
  expect(await cache.getEntry(find.keyOf(2))).toMatchObject({ tags: ['saved', 'users'] })
  await cacheEvict(cache, { tags: ['users'] })(echo)(3)
  expect(cache.size).toBe(0)
})

it('the types accept an empty array, a choice of forms, and options in a variable', async () => {
  const cache = new TTLCache()
  const inferred = { namespace: 'inferred', tags: ['users'] }
  const annotated: MemoizeOptions<number, [number], unknown, unknown, true> = {
    namespace: 'annotated',
    tags: ['users'],
  }
  await memoize(cache, echo, inferred)(1)
  await memoize(cache, echo, annotated)(1)
  await memoize(cache, echo, { namespace: 'either', tags: cache.size > 0 ? ['users'] : (id) => [id.toFixed()] })(1)
  await memoize(cache, echo, { namespace: 'empty', tags: [] })(1)
  await cache.deleteByTag('users')
  expect([...cache.sync.keys()]).toEqual(['empty:1'])
})

it('invalid tags throw before any call', () => {
  expect(() => memoize(new TTLCache(), echo, { tags: [''] })).toThrow('non-empty')
  expect(() => memoize(new TTLCache(), echo, { tags: 'users' } as object)).toThrow('an array or a function')
})

it('a wrapper can still call the `tags` of the options that it receives', () => {
  const read = (options: MemoizeOptions | Parameters<typeof withCache>[1]) => options?.tags?.(1)
  expect(read({ tags: () => ['a'] })).toEqual(['a'])
  const readTyped = (options: Parameters<typeof memoize<typeof echo>>[2] | Parameters<typeof withCache<number>>[1]) =>
    options?.tags?.(1)
  expect(readTyped({ tags: () => ['a'] })).toEqual(['a'])
  const readWriters = (
    options: Parameters<typeof cachePut<number, [number]>>[1] | Parameters<typeof cacheEvict<[number]>>[1],
  ) => options.tags?.(1)
  expect(readWriters({ tags: () => ['a'] })).toEqual(['a'])
  const tagged: typeof memoize = (cache, fn, options) =>
    memoize(cache, fn, {
      ...options,
      tags(...args) {
        return [...(options?.tags?.apply(this, args) ?? []), 'all']
      },
    })
  expect(tagged(new TTLCache(), echo).keyOf(1)).toBe('echo:1')
})

describe('`resultTags`', () => {
  const findByEmail = async (email: string) => (email === 'nobody' ? null : { id: email.length })
  const unguarded = { namespace: 'find', resultTags: (user: any) => [`user:${user.id}`] }

  it('adds to `tags`, receives `null`, and may be async', async () => {
    const cache = new TTLCache()
    const find = memoize(cache, findByEmail, {
      tags: (email) => [`email:${email}`],
      async resultTags(user) {
        expectTypeOf(user).toEqualTypeOf<{ id: number } | null>()
        return [user ? `user:${user.id}` : 'missing']
      },
    })
    await Promise.all([find('a'), find('nobody')])
    expect(await cache.getEntry(find.keyOf('a'))).toMatchObject({ tags: ['email:a', 'user:1'] })
    expect(await cache.getEntry(find.keyOf('nobody'))).toMatchObject({ tags: ['email:nobody', 'missing'] })
  })

  it("doesn't cache a result whose tag was invalidated during the load", async () => {
    const cache = new TTLCache()
    await memoize(cache, () => cache.deleteByTag('user:1').then(() => ({ id: 1 })), unguarded)()
    expect(cache.size).toBe(0)
  })

  it('rejects the call if it throws', async () => {
    const cache = new TTLCache()
    await expect(memoize(cache, findByEmail, unguarded)('nobody')).rejects.toThrow(TypeError)
    expect(cache.size).toBe(0)
  })

  it.each([[undefined], [null], ['user:1'], [[1]], [['']], [[['user:1']]], [[Promise.resolve('user:1')]]])(
    'rejects the call, names the option, and stores nothing if it returns %o',
    async (tags) => {
      const cache = new TTLCache()
      const call = memoize(cache, findByEmail, { resultTags: () => tags as never })('a')
      await expect(call).rejects.toThrow(CacheConfigError)
      await expect(call).rejects.toThrow('from resultTags must be')
      expect(cache.size).toBe(0)
    },
  )

  it('reloads only the lists that contain a changed row', async () => {
    const cache = new TTLCache()
    const loaded: number[] = []
    const idsOn = async (page: number) => {
      loaded.push(page)
      return [2 * page, 2 * page + 1]
    }
    const list = memoize(cache, idsOn, { tags: ['pages'], resultTags: (ids) => ids.map((id) => `row:${id}`) })
    for (const tag of ['row:3', 'pages', 'row:9']) {
      for (const page of [0, 1, 2]) await list(page)
      await cache.deleteByTag(tag)
    }
    expect(loaded).toEqual([0, 1, 2, 1, 0, 1, 2])
  })

  it.each([
    ['when', { when: () => false }],
    ['unless', { unless: () => true }],
  ])('tags the parent of a result that `%s` excludes, but never fails that call', async (_, options) => {
    const cache = new TTLCache({ inheritTags: true })
    const find = memoize(cache, findByEmail, { ...unguarded, ...options })
    await cache.getOrSet('page of a', () => find('a'))
    await cache.getOrSet('page of nobody', () => find('nobody'))
    await cache.deleteByTag('user:1')
    expect([...cache.sync.keys()]).toEqual(['page of nobody'])
  })

  it('reloads an entry that was stored without it', async () => {
    const cache = new TTLCache()
    const key = () => 'same'
    const earlier = memoize(cache, async () => ({ id: 1 }), { namespace: 'find', key })
    await earlier()
    expect(await memoize(cache, async () => ({ id: 2 }), { ...unguarded, keyThis: null, key })()).toEqual({ id: 2 })
  })

  it.each(['references', 'providesTags'])("is suggested for another library's `%s` option", (name) => {
    const options: object = { [name]: () => [] }
    expect(() => memoize(new TTLCache(), echo, options)).toThrow("and 'resultTags' for the result")
  })

  it("splits a `providesTags` callback with `tags`, so that either a row's or an argument's tag invalidates", async () => {
    const cache = new TTLCache()
    const findPosts = memoize(cache, async (author: string) => [{ id: 1, author }], {
      namespace: 'findPosts',
      tags: (author) => [`author:${author}`],
      resultTags: (posts) => posts.map(({ id }) => `post:${id}`),
    })
    for (const tag of ['author:ada', 'post:1']) {
      await findPosts('ada')
      expect(cache.size).toBe(1)
      await cache.deleteByTag(tag)
      expect(cache.size).toBe(0)
    }
  })

  it('makes `cachePut` remove the result', async () => {
    const cache = new TTLCache()
    await memoize(cache, findByEmail, unguarded)('a')
    await cachePut(cache, { namespace: 'find', key: (email: string) => email })(findByEmail)('a')
    expect(cache.size).toBe(0)
  })
})
