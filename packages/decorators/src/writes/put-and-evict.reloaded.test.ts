import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConfigError, CacheConnectionError, CacheKeyError } from '@mtaio/exceptions'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { cacheEvict, cachePut, withCache } from '../index.js'

interface User {
  id: string
  name: string
}

let clock: ManualClock
let cache: TTLCache<User>
let stored: Map<string, User>
let reads: number

beforeEach(() => {
  clock = new ManualClock()
  cache = new TTLCache<User>({ clock })
  stored = new Map([['7', { id: '7', name: 'Ada' }]])
  reads = 0
})

const reader = () =>
  withCache(cache, { namespace: 'user', tags: () => ['users'] })(async (id: string): Promise<User | undefined> => {
    reads++
    return stored.get(id)
  })
const user = (id: string, name = 'n'): User => ({ id, name })
const keys = () => [...cache.sync.keys()].sort()

describe('cachePut', () => {
  const options = { namespace: 'user', key: (given: User) => given.id }
  const writer = (further = {}) =>
    cachePut(cache, { ...options, ...further })(async function save(given: User): Promise<User | undefined> {
      stored.set(given.id, given)
      return given.name === '' ? undefined : given
    })

  it('runs the function on every call, and stores the result for withCache to read', async () => {
    const [find, save] = [reader(), writer()]
    expect((await find('7'))?.name).toBe('Ada')
    for (const name of ['Grace', 'Barbara']) expect((await save(user('7', name)))?.name).toBe(name)
    expect((await find('7'))?.name).toBe('Barbara')
    expect(reads).toBe(1)
  })

  it('applies the tags option and a ttl computed from the result', async () => {
    await writer({ ttl: (result: User) => result.name.length, tags: (given: User) => [given.name] })(user('7', 'abc'))
    expect(await cache.ttl('user:7')).toBe(3)
    await cache.deleteByTag('abc')
    expect(keys()).toEqual([])
  })

  it("deletes the cached value when the new result isn't cacheable", async () => {
    const find = reader()
    for (const further of [{}, { unless: () => true }, { ttl: () => 0 }]) {
      await find('7')
      expect(keys()).toEqual(['user:7'])
      // The writer returns undefined for an empty name.
      await writer(further)(user('7', 'unless' in further || 'ttl' in further ? 'n' : ''))
      expect(keys()).toEqual([])
    }
  })

  it('derives the key from an ID that the function assigns to its argument', async () => {
    reader()
    const create = cachePut(cache, options)(async (given: User) => Object.assign(given, { id: '8' }))
    await create({ name: 'n' } as User)
    expect(keys()).toEqual(['user:8'])
  })

  it('leaves the cache unchanged when `when` returns false', async () => {
    await reader()('7')
    await writer({ when: () => false })(user('7', 'Grace'))
    expect((await cache.get('user:7'))?.name).toBe('Ada')
  })

  it('keeps name, length and `this`, and makes a synchronous function return a promise', async () => {
    const put = cachePut(
      cache,
      options,
    )(function make(this: { name: string }, given: User) {
      return user(given.id, this.name)
    })
    expect([put.name, put.length]).toEqual(['make', 1])
    expect(await put.call({ name: 'own' }, user('1'))).toEqual(user('1', 'own'))
  })

  it('rejects when the cache update fails', async () => {
    const down = { delete: () => Promise.reject(new CacheConnectionError('down')) }
    const save = cachePut(asShared(new TTLCache<User>(), down), options)(async (given: User) => given)
    await expect(save(user('1'))).rejects.toThrow(CacheConnectionError)
  })

  const fail = (): never => {
    throw new Error('no')
  }
  it.each(['ttl', 'unless', 'tags'])('removes the old result if `%s` throws', async (name) => {
    await reader()('7')
    await expect(writer({ [name]: fail })(user('7', 'Grace'))).rejects.toThrow('no')
    expect(keys()).toEqual([])
  })

  it('deletes the cached value if the commit fails', async () => {
    await reader()('7')
    const txn = cache.transaction()
    vi.spyOn(txn, 'commit').mockImplementation(fail)
    vi.spyOn(cache, 'transaction').mockReturnValue(txn as never)
    await expect(writer()(user('7', 'Grace'))).rejects.toThrow('no')
    expect(keys()).toEqual([])
  })

  it("rejects and deletes the cached value if the function unsets its argument's key field", async () => {
    await reader()('7')
    const save = cachePut(cache, options)(async (given: User) => Object.assign(given, { id: undefined as never }))
    await expect(save(user('7'))).rejects.toThrow(CacheKeyError)
    expect(keys()).toEqual([])
  })

  it('rejects invalid options', () => {
    const put = (given?: object) => () => cachePut(cache, given as typeof options)
    expect(put()).toThrow(/needs the `namespace` and the `key`/)
    expect(put({ namespace: 'n' })).toThrow(/needs the `namespace` and the `key`/)
    expect(put({ ...options, tttl: 5 })).toThrow(/no option 'tttl'/)
    expect(put({ ...options, ttl: -1 })).toThrow(CacheConfigError)
    expect(put(null as never)).toThrow(CacheConfigError)
    expect(() => cachePut({} as never, options)).toThrow(/cachePut needs a cache/)
  })
})

describe('cachePut in the namespace of a withCache function', () => {
  const key = (given: User) => given.id
  const save = (further = {}) => cachePut(cache, { namespace: 'user', key, ...further })(async (given: User) => given)
  const entry = async () => {
    const found = await cache.getEntry('user:7')
    return found && { name: found.value.name, ttl: found.ttl, tags: [...found.tags].sort() }
  }

  it.each([true, false])("uses that function's tags and TTL (key already cached: %s)", async (hasRead) => {
    const options = { namespace: 'user', ttl: 10, tags: (id: string) => [`user:${id}`, 'users'] }
    const find = withCache(cache, options)(async (id: string) => user(id, 'loaded'))
    if (hasRead) await find('7')
    clock.advance(4000)
    await save()(user('7', 'Grace'))
    expect(await entry()).toEqual({ name: 'Grace', ttl: 10, tags: ['user:7', 'users'] })
    await cache.deleteByTag('user:7')
    expect((await find('7')).name).toBe('loaded')
  })

  it("overrides that function's TTL with its own, and merges their tags", async () => {
    withCache(cache, { namespace: 'user', ttl: 10, tags: () => ['users'] })(async (id: string) => user(id))
    await save({ ttl: 20, tags: () => ['saved'] })(user('7'))
    expect(await entry()).toEqual({ name: 'n', ttl: 20, tags: ['saved', 'users'] })
  })

  it("applies that function's ttl and unless callbacks to the new result", async () => {
    const options = { ttl: ({ name }: User) => name.length, unless: ({ name }: User) => name === 'draft' }
    withCache(cache, { namespace: 'user', ...options })(async (id: string) => user(id))
    await save()(user('7', 'Ada'))
    expect((await entry())?.ttl).toBe(3)
    await save()(user('7', 'draft'))
    expect(await entry()).toBeUndefined()
  })

  it("computes that function's tags when its key is an array of its arguments", async () => {
    const options = { namespace: 'user', key: (tenant: string, id: string) => [tenant, id] }
    const find = withCache(cache, { ...options, tags: (tenant: string) => [tenant] })(
      async (_tenant: string, id: string) => user(id),
    )
    await save({ key: (given: User) => ['north', given.id] })(user('7'))
    expect((await cache.getEntry(find.keyOf('north', '7')))?.tags).toEqual(['north'])
  })

  it("reuses the entry's tags when the key can't supply them, and stores nothing without an entry", async () => {
    const options = { namespace: 'user', ttl: 10, key: (id: string) => id, tags: (_id: string, team: string) => [team] }
    const find = withCache(cache, options)(async (id: string, _team: string) => user(id))
    await save()(user('7', 'Ada'))
    expect(await entry()).toBeUndefined()
    await find('7', 'red')
    await save()(user('7', 'Grace'))
    expect(await entry()).toEqual({ name: 'Grace', ttl: 10, tags: ['red'] })
  })

  it('with inheritTags, stores a new entry only if it has its own tags', async () => {
    cache = new TTLCache<User>({ clock, inheritTags: true })
    withCache(cache, { namespace: 'user', ttl: 10, tags: ['users'] })(async (id: string) => user(id))
    await save()(user('7', 'Ada'))
    expect(await entry()).toBeUndefined()
    await save({ tags: ['team'] })(user('7', 'Grace'))
    expect(await entry()).toEqual({ name: 'Grace', ttl: 10, tags: ['team', 'users'] })
  })

  it('accumulates at most 64 tags over repeated writes', async () => {
    const put = save({ tags: (given: User) => [given.name] })
    for (let i = 0; i < 100; i++) {
      await put(user('7', `name ${i}`))
      expect((await entry())?.tags.length ?? 0).toBeLessThanOrEqual(64)
    }
  })

  it("ignores that function's tags and TTL when it uses a different cache", async () => {
    withCache(new TTLCache(), { namespace: 'user', ttl: 10, tags: () => ['other'] })(async (id: string) => id)
    await save()(user('7'))
    expect(keys()).toEqual([])
  })
})

describe.each(['staleWhileRevalidate', 'staleIfError'])('cachePut preserves the %s window', (name) => {
  const window = { [name]: 60 }
  const down = (_id: unknown): Promise<User> => Promise.reject(new Error('down'))

  it.each(['reader', 'cache'])('configured on the %s', async (owner) => {
    cache = new TTLCache<User>({ clock, loading: owner === 'cache' ? window : {} })
    cache.on('error', () => undefined)
    withCache(cache, { namespace: 'user', ttl: 10, ...(owner === 'reader' && window) })(down)
    await cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (id: string) => user(id, 'saved'))('7')
    clock.advance(69_000)
    expect((await cache.getOrSet('user:7', down, { [name]: '1h' })).name).toBe('saved')
    clock.advance(2000)
    await expect(cache.getOrSet('user:7', down, { [name]: '1h' })).rejects.toThrow('down')
  })
})

it("cachePut deletes both keys and stores nothing if the caller changes the argument's ID mid-call", async () => {
  await cache.setMany({ 'user:1': user('1', 'old'), 'user:2': user('2', 'old') })
  const save = cachePut(cache, { namespace: 'user', key: (given: User) => given.id })(async (given: User) => ({
    ...given,
  }))
  const reused = user('1', 'Ada')
  const saving = save(reused)
  reused.id = '2'
  await saving
  expect(keys()).toEqual([])
})

describe("cachePut with the cache's loading defaults", () => {
  async function put(loading: object, ofReader = {}, ofWriter = {}) {
    const names = new TTLCache<string>({ clock, loading })
    withCache(names, { namespace: 'name', ...ofReader })(async (id: string) => id)
    await cachePut(names, { namespace: 'name', key: (id: string) => id, ...ofWriter })(async (id: string) => id)('7')
    return names
  }

  it.each([
    [{ ttl: 10, tags: ['db'] }, {}, {}, { ttl: 10, tags: ['db'] }],
    [{ ttl: 10, tags: ['db'] }, { ttl: 20, tags: ['own'] }, {}, { ttl: 20, tags: ['own'] }],
    [{ ttl: 10, tags: ['db'] }, {}, { ttl: 30, tags: ['put'] }, { ttl: 30, tags: ['put', 'db'] }],
    [{ ttl: 10 }, { ttl: () => undefined }, {}, { ttl: 10 }],
    [{ ttl: '2y' }, {}, {}, { ttl: expect.closeTo(63_100_000, -6) }],
    [{ sliding: 10 }, {}, {}, { ttl: 10 }],
  ])('applies %j to a reader with %j and a writer with %j', async (loading, ofReader, ofWriter, entry) => {
    const names = await put(loading, ofReader, ofWriter)
    expect(await names.getEntry('name:7')).toMatchObject(entry)
  })

  it("takes the defaults from the reader's namespace handle", async () => {
    const root = new TTLCache<string>({ clock, loading: { ttl: '1d' } })
    const [short, plain] = [root.namespace<string>('n', { defaultTtl: 10 }), root.namespace<string>('n')]
    withCache(short, { namespace: 'name' })(async (id: string) => id)
    await cachePut(plain, { namespace: 'name', key: (id: string) => id })(async (id: string) => id)('7')
    expect(await short.ttl('name:7')).toBe(10)
  })

  it("takes the defaults from the handle that the reader's cache callback returns", async () => {
    const root = new TTLCache<string>({ clock, loading: { ttl: '1d' } })
    const plain = root.namespace<string>('n')
    const read = withCache(() => root.namespace<string>('n', { defaultTtl: 10 }), { namespace: 'name' })(
      async (id: string) => id,
    )
    await read('1')
    await cachePut(plain, { namespace: 'name', key: (id: string) => id })(async (id: string) => id)('7')
    expect(await plain.ttl('name:7')).toBe(10)
  })

  it("limits a sliding reader's entry to the default ttl", async () => {
    const names = await put({ ttl: 10 }, { sliding: 8 })
    clock.advance(6000)
    expect(await names.get('name:7')).toBe('7')
    clock.advance(6000)
    expect(await names.get('name:7')).toBeUndefined()
  })
})

describe('cacheEvict', () => {
  it('deletes the entry cached for the same arguments after the function returns', async () => {
    const find = reader()
    await find('7')
    const remove = cacheEvict(cache, { namespace: 'user' })(async (id: string) => {
      expect(keys()).toEqual(['user:7'])
      return stored.delete(id)
    })
    expect(await remove('7')).toBe(true)
    expect(await find('7')).toBeUndefined()
    expect(reads).toBe(2)
  })

  it("deletes by the key and tags computed from the function's original arguments", async () => {
    for (const id of ['a', 'b', 'c']) await cache.set(`user:${id}`, user(id), { tags: [`t:${id}`] })
    const evict = cacheEvict(cache, {
      namespace: 'user',
      key: (given: User) => given.id,
      tags: (_given: User, tag: string) => [`t:${tag}`, 't:none'],
    })(async (given: User, _tag: string) => {
      // Some ORMs clear the ID when they delete a record.
      given.id = ''
    })
    await evict(user('a'), 'b')
    expect(keys()).toEqual(['user:c'])
    await cacheEvict(cache, { tags: () => ['t:c'] })(async () => undefined)()
    expect(keys()).toEqual([])
  })

  it('clears the namespace with all: true', async () => {
    const fill = () => cache.setMany({ 'user:a': user('a'), 'user:b': user('b'), 'users:c': user('c') })
    await fill()
    await cacheEvict(cache, { namespace: 'user', all: true })(async (_unkeyable: () => void) => 1)(() => undefined)
    expect(keys()).toEqual(['users:c'])
  })

  it('leaves the cache unchanged when `when` returns false', async () => {
    await cache.set('user:a', user('a'))
    await cacheEvict(cache, { namespace: 'user', all: true, when: () => false })(async () => undefined)()
    expect(keys()).toEqual(['user:a'])
  })

  it.each([
    ['delete', { namespace: 'user' }, ['user:7']],
    ['deleteByPrefix', { namespace: 'user', all: true }, ['user:7']],
    ['deleteByTag', { namespace: 'user' }, ['list']],
  ] as const)('completes its other deletions before rejecting when %s fails', async (name, options, left) => {
    await cache.set('user:7', user('7'))
    await cache.set('list', user('7'), { tags: ['users'] })
    vi.spyOn(cache, name).mockRejectedValue(new CacheConnectionError('down'))
    const evict = cacheEvict(cache, { ...options, tags: () => ['users'] })(async (id: string) => id)
    await expect(evict('7')).rejects.toThrow(CacheConnectionError)
    expect(keys()).toEqual(left)
  })

  it('does not run the function if one of its tags is invalid', async () => {
    const run = vi.fn(async () => undefined)
    await expect(cacheEvict(cache, { tags: () => ['users', ''] })(run)()).rejects.toThrow(CacheConfigError)
    expect(run).not.toHaveBeenCalled()
  })

  it('does not run the function if its key is invalid', async () => {
    let runs = 0
    const evict = cacheEvict(cache, { namespace: 'user', key: () => undefined })(async () => runs++)
    await expect(evict()).rejects.toThrow(CacheKeyError)
    expect(runs).toBe(0)
  })

  it('prevents an in-flight load of the same key from being cached', async () => {
    let resolve!: (value: User) => void
    const slow = withCache(cache, { namespace: 'user' })(
      (_id: string) =>
        new Promise<User>((settle) => {
          resolve = settle
        }),
    )
    const old = slow('7')
    await new Promise((settled) => setImmediate(settled))
    await cacheEvict(cache, { namespace: 'user' })(async (id: string) => stored.delete(id))('7')
    resolve(user('7', 'old'))
    expect((await old).name).toBe('old')
    expect(keys()).toEqual([])
  })

  it('rejects options that are invalid or select nothing to delete', () => {
    const evict = (options?: object) => () => cacheEvict(cache, options as object)
    for (const options of [undefined, {}, { all: false }, { key: () => 'k' }, { key: () => 'k', tags: () => [] }]) {
      expect(evict(options)).toThrow(/needs the `namespace` of the function whose results it removes/)
    }
    expect(evict({ all: true, tags: 'a' })).toThrow(`tags must be an array or a function, not 'a'`)
    expect(evict({ all: 'yes' })).toThrow(`all must be a boolean, not 'yes'`)
    expect(evict({ all: true, ttl: 5 })).toThrow(/no option 'ttl'/)
    expect(evict(null as never)).toThrow(CacheConfigError)
  })
})

it.each([true, false])('cachePut and cacheEvict await an asynchronous `when` (result: %s)', async (isUsed) => {
  await cache.setMany({ 'user:7': user('7', 'old'), 'user:8': user('8', 'old') })
  const options = { namespace: 'user', key: (given: User) => given.id, when: async () => isUsed }
  await cachePut(cache, { ...options, ttl: 60, tags: [] })(async (given: User) => given)(user('7', 'new'))
  await cacheEvict(cache, options)(async (given: User) => given)(user('8'))
  expect([...cache.sync.values()].map(({ name }) => name)).toEqual(isUsed ? ['new'] : ['old', 'old'])
})
