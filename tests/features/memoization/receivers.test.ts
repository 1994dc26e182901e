import { inspect, TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import * as decorators from '../../../packages/decorators/src/index.js'
import { describeConventions } from '../../../packages/decorators/test-support/compile.js'

const { cachedMethod, memoize } = decorators

const USERS = `class Users {
  loads = 0
  constructor(name) { this.name = name }
  @withCache(cache, options) async me() { this.loads++; return this.name }
}
return Users`

describeConventions(({ run }) => {
  const usersIn = (cache: unknown, options: object) => run<any>(USERS, { ...decorators, cache, options })

  it('gives each instance its own results, and invalidates them all', async () => {
    const Users = usersIn(new TTLCache(), {})
    const users = Array.from({ length: 1200 }, (_, index) => new Users(`user ${index}`))
    for (const user of [...users, ...users]) expect(await user.me()).toBe(user.name)
    // The first instance had the plain key, so it loads again once the function assumes that its calls conflict.
    expect(users.slice(1).every(({ loads }) => loads === 1)).toBe(true)
    await cachedMethod<any, 'me'>(users[5], 'me').invalidate()
    for (const user of users) await user.me()
    expect(users.slice(1).every(({ loads }) => loads === 2)).toBe(true)
  })

  it('refuses a method without keyThis or namespace on a shared cache, when its class is defined', () => {
    expect(() => usersIn(asShared(new TTLCache()), { namespace: 'me', key: () => 1 })).toThrow(/needs `keyThis`/)
    expect(() => usersIn(asShared(new TTLCache()), { keyThis: null })).toThrow(/needs a `namespace`/)
  })

  it('finds a method while a test spies on it', async () => {
    const cache = new TTLCache()
    const user = new (usersIn(cache, {}))('Ada')
    vi.spyOn(user, 'me')
    for (const member of ['me', user.me]) {
      await user.me()
      expect(cache.size).toBe(1)
      await cachedMethod(user, member as () => Promise<string>).invalidate()
      expect(cache.size).toBe(0)
    }
  })
})

it('gives functions with one default name their own results, and invalidates them all', async () => {
  const cache = new TTLCache()
  let version = 1
  const [north, south] = ['north', 'south'].map((name) => memoize(cache, async (_id: number) => name + version))
  expect([await north!(7), await south!(7)]).toEqual(['north1', 'south1'])
  version++
  await north!.invalidate(7)
  expect([await north!(7), await south!(7)]).toEqual(['north2', 'south2'])
})

it('refuses a second function in a namespace, and shares results with a declared copy', async () => {
  const cache = new TTLCache()
  const load = vi.fn(async (id: string) => id)
  const first = memoize(cache, load, { namespace: 'find' })
  expect(() => memoize(cache, load, { namespace: 'find' })).toThrow(CacheConfigError)
  await expect(memoize(() => cache, load, { namespace: 'find' })('7')).rejects.toThrow(CacheConfigError)
  const copy = memoize(cache, load, { namespace: 'find', keyThis: null })
  for (let call = 0; call < 100; call++) await (call % 2 ? first : copy)('7')
  expect(load).toHaveBeenCalledOnce()
})

it('refuses a wrapped function only if it reads `this`, even if it catches the error', async () => {
  const cache = new TTLCache()
  async function guarded(this: { tenant: string }): Promise<string> {
    try {
      return this.tenant
    } catch {
      return 'fallback'
    }
  }
  const api = {
    tenant: 'acme',
    guarded: memoize(cache, guarded),
    find: memoize(
      cache,
      vi.fn(async () => 'row'),
    ),
  }
  await expect(api.guarded()).rejects.toThrow(/needs `keyThis`/)
  expect(await api.find()).toBe('row')
})

it('refuses a wrapped function that uses `this instanceof`, unless the answer is the same for all callers', async () => {
  class Admins {}
  async function roleOf(this: unknown): Promise<string> {
    return this instanceof Admins ? 'admin' : 'user'
  }
  await expect(memoize(new TTLCache(), roleOf).call(new Admins())).rejects.toThrow(/needs `keyThis`/)
  expect(await memoize(new TTLCache(), roleOf).call({})).toBe('user')

  // Jest's mocks do this to detect `new`.
  function mock(this: unknown): Promise<string> {
    return Promise.resolve(this instanceof mock ? 'constructed' : 'called')
  }
  Object.assign(mock, { _isMockFunction: true })
  expect(await memoize(new TTLCache(), mock).call(new Admins())).toBe('called')
})

it('separates the callers of a wrapped function that uses `this` as the key of a WeakMap by keyThis', async () => {
  const tenants = new WeakMap<object, string>()
  async function tenantOf(this: object): Promise<string> {
    return tenants.get(this) ?? 'public'
  }
  const [north, south] = [{}, {}]
  tenants.set(north, 'north').set(south, 'south')
  const keyed = memoize(new TTLCache(), tenantOf, { keyThis: (self: object) => tenants.get(self) })
  expect([await keyed.call(north), await keyed.call(south)]).toEqual(['north', 'south'])
})

it('lets a test inspect the `this` that a spy recorded, as Sinon does to describe a call', async () => {
  const spy = vi.fn(async () => 'row')
  const api = { find: memoize(new TTLCache(), spy) }
  await api.find()
  expect(Object.keys(spy.mock.contexts[0] as object)).toEqual([])
})

it('keeps one untagged key per result until spellings conflict, and then both get hits', async () => {
  const cache = new TTLCache()
  const load = vi.fn(async (query: object) => Object.keys(query).join())
  const find = memoize(cache, load, { namespace: 'find' })
  await find({ tenant: 'acme', id: 7 })
  expect([...cache.sync.keys()].map((key) => inspect(cache, key).tags)).toEqual([[]])
  for (let call = 0; call < 50; call++) {
    expect([await find({ tenant: 'acme', id: 7 }), await find({ id: 7, tenant: 'acme' })]).toEqual([
      'tenant,id',
      'id,tenant',
    ])
  }
  expect(load).toHaveBeenCalledTimes(2)
})

it("doesn't let a miss replace the stale result of another spelling", async () => {
  const load = vi.fn(async (id: string | number) => typeof id)
  const cache = new TTLCache()
  const find = memoize(cache, load, { namespace: 'find', staleIfError: '1h' })
  await find(7)
  await cache.expire(find.keyOf(7))
  await find('7')
  load.mockRejectedValue(new Error('down'))
  expect(await find(7)).toBe('number')
})

it('tells how to invalidate a wrapped function whose `keyThis` needs an instance', async () => {
  const keyThis = (self: { tenant: string }): string => self.tenant
  const find = memoize(new TTLCache(), async (id: number) => id, { namespace: 'find', keyThis })
  const service = { tenant: 'acme', find }
  await service.find(7)
  await expect(service.find.invalidate(7)).rejects.toThrow(/cachedMethod/)
  await cachedMethod(service, 'find').invalidate(7)
  await service.find(7)
  expect(find.getStats().loads).toBe(2)
})

it('gives subclasses their own results of nameless functions that are installed as methods', async () => {
  const cache = new TTLCache()
  const options = { namespace: 'find', keyThis: null }
  class Products {
    declare find: (id: number) => Promise<string>
    declare save: (id: number) => Promise<string>
  }
  class Admin extends Products {}
  Products.prototype.find = memoize(
    cache,
    async function (this: object, _id: number) {
      return this.constructor.name
    },
    options,
  )
  const put = decorators.cachePut(cache, { ...options, key: (id: number) => id })
  Products.prototype.save = put(async (_id: number) => 'saved')
  expect([await new Admin().find(7), await new Products().find(7)]).toEqual(['Admin', 'Products'])
  await new Admin().save(7)
  expect([await new Admin().find(7), await new Products().find(7)]).toEqual(['saved', 'Products'])
})
