import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { describeConventions } from '../../test-support/compile.js'
import { cachedMethod, invalidateAll, memoize, withCache } from '../index.js'

describeConventions(({ run }) => {
  it('needs cachedMethod for a method, and keeps its other methods', async () => {
    const cache = new TTLCache()
    const users = run<Record<'find' | 'findAll', () => Promise<number>>>(
      `class Users {
      @withCache(cache) async find() { return 1 }
      @withCache(cache) async findAll() { return 2 }
    }
    return new Users()`,
      { cache, withCache },
    )
    await Promise.all([users.find(), users.findAll()])
    // @ts-expect-error The compiler rejects it too.
    await expect(invalidateAll(users.find)).rejects.toThrow("cachedMethod(instance, 'find')")
    await invalidateAll(cachedMethod(users, 'find'))
    expect([...cache.sync.values()]).toEqual([2])
  })
})

it('only affects the cache that a cache callback currently returns', async () => {
  const cache = new TTLCache()
  let tenant = 'a'
  const find = memoize(
    () => cache.namespace(tenant),
    async () => tenant,
    { namespace: 'find' },
  )
  await find()
  tenant = 'b'
  await find()
  await invalidateAll(find)
  expect([cache.namespace('a').size, cache.namespace('b').size]).toEqual([1, 0])
})

it('a handwritten mock of a memoized function compiles without an invalidateAll property', async () => {
  const original = async (id: number) => id
  const findUser = memoize(new TTLCache(), original)
  const controls = {
    invalidate: async () => undefined,
    refresh: original,
    keyOf: () => 'key',
    getStats: findUser.getStats,
    original,
  }
  const mock: typeof findUser = Object.assign(async (id: number) => id, controls)
  expect(findUser).not.toHaveProperty('invalidateAll')
  await expect(invalidateAll(mock)).rejects.toThrow('mock invalidateAll too')
})

it("spares another tenant's results", async () => {
  const cache = new TTLCache()
  async function tenantOf(this: { tenant: string }) {
    return this.tenant
  }
  const find = memoize(cache, tenantOf, { namespace: 'find', keyThis: (self) => self.tenant })
  const [one, other] = [
    { tenant: 'a', find },
    { tenant: 'ab', find },
  ]
  await Promise.all([one.find(), other.find()])
  await invalidateAll(cachedMethod(one, 'find'))
  expect([...cache.sync.values()]).toEqual(['ab'])
})

it("rejects a function that isn't memoized", async () => {
  // @ts-expect-error The compiler rejects it too.
  await expect(invalidateAll(async () => 1)).rejects.toThrow('needs a memoized function')
})
