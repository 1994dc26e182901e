import { setImmediate } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { describeConventions } from '../../test-support/compile.js'
import * as decorators from '../index.js'

const TWO_METHODS = `class Shop {
  @withCache(cache, ofUser) async user(id) { return 'user' }
  @withCache(cache, ofOrders) async orders(id) { return 'orders' }
}
return new Shop()`

const NAMESAKES = `class Base {
  tenant = 'acme'
  @withCache(cache, { namespace: 'rows', keyThis }) async find(id) { return this.table }
}
return ['users', 'orders'].map((table) => new (class Repository extends Base { table = table })())`

describeConventions(({ run }) => {
  const shopWith = (ofUser: object, ofOrders: object) =>
    run<any>(TWO_METHODS, { ...decorators, cache: new TTLCache(), ofUser, ofOrders })
  const shared = { namespace: 'shop', keyThis: null }

  it.each([null, () => 'acme'])('refuses two methods of a class with one namespace and keyThis %s', async (keyThis) => {
    const options = { ...shared, keyThis }
    const shop = shopWith(options, options)
    await shop.user(7)
    await expect(shop.orders(7)).rejects.toThrow(/give each method its own/)
  })

  it.each([{ namespace: 'orders' }, { key: (id: number) => ['orders', id] }, { keyThis: () => 'orders' }])(
    'accepts two methods that %j tells apart',
    async (difference) => {
      const shop = shopWith(shared, { ...shared, ...difference })
      expect([await shop.user(7), await shop.orders(7)]).toEqual(['user', 'orders'])
    },
  )

  it('refuses two subclasses with one name, unless their keyThis values differ', async () => {
    const repositories = (keyThis: (self: any) => unknown) =>
      run<any[]>(NAMESAKES, { ...decorators, cache: asShared(new TTLCache()), keyThis })
    const [users, orders] = repositories((self) => self.tenant)
    await users.find(1)
    expect(await orders.find(1)).toBe('orders')
    await expect(users.find(1)).rejects.toThrow(/two classes named 'Repository'/)
    const advised = repositories((self) => [self.table, self.tenant])
    expect(await Promise.all(advised.map((each) => each.find(7)))).toEqual(['users', 'orders'])
  })

  /** Declares a service whose decorator was pasted from another's. Its query takes a turn, so that parallel calls overlap. */
  const service = (name: string, cache: unknown, options: object = shared) =>
    run<any>(
      `class ${name} { @withCache(cache, options) async find(id) { return setImmediate('${name}') } }
      return new ${name}()`,
      { ...decorators, cache, options, setImmediate },
    )

  it.each([
    ['keyThis: null', shared],
    ['a tenant', { ...shared, keyThis: () => 'acme' }],
    ['a key', { ...shared, key: (id: number) => id }],
  ])('refuses a second service whose decorator was copied, with %s', async (_name, options) => {
    for (const source of [
      new TTLCache(),
      (
        (cache) => () =>
          cache
      )(new TTLCache()),
    ]) {
      const [users, products] = ['Users', 'Products'].map((name) => service(name, source, options))
      expect([await users.find(1), await users.find(1)]).toEqual(['Users', 'Users'])
      await expect(products.find(1)).rejects.toThrow(/Products.find\(\) and Users.find\(\) both have/)
      expect(await users.find(1)).toBe('Users')
    }
  })

  it('gives a service that is loaded later its own results, and a write reaches both', async () => {
    const cache = new TTLCache()
    const users = service('Users', cache)
    await users.find(1)
    const products = service('Products', cache)
    const calls = () => Promise.all([products, products, products, users].map((each) => each.find(1)))
    expect([await calls(), await calls()]).toEqual(Array(2).fill(['Products', 'Products', 'Products', 'Users']))
    expect(products.find.getStats()).toMatchObject({ loads: 1, misses: 3, hits: 3 })
    await decorators.cachedMethod(users, 'find').invalidate(1)
    expect(cache.getStats().items).toBe(0)
  })

  it('refuses a service that is loaded later in originals, whose results have no label', async () => {
    const cache = new TTLCache().namespace('tokens', { originals: true })
    await service('Users', cache).find('1')
    await expect(service('Products', cache).find('1')).rejects.toThrow(/both have the namespace/)
  })

  it.each([
    async function findUser(_id: number) {
      return 'user'
    },
    [async (_id: number) => 'user'][0]!,
  ])('refuses a method that has the namespace of an earlier function', async (fn) => {
    const cache = new TTLCache()
    const find = decorators.memoize(cache, fn, { namespace: 'shop' })
    await find(1)
    await expect(service('Products', cache).find(1)).rejects.toThrow(/both have the namespace 'shop'/)
    expect(await find(1)).toBe('user')
  })

  it('tells apart two overrides of one method that were given the same namespace', async () => {
    const [users, products] = run<any[]>(
      `class Repo { @withCache(cache, { namespace: 'repo', keyThis: null }) async find(id) {} }
       class Users extends Repo { @withCache(cache, shared) async find(id) { return 'user' } }
       class Products extends Repo { @withCache(cache, shared) async find(id) { return 'product' } }
       return [new Users(), new Products()]`,
      { ...decorators, cache: new TTLCache(), shared },
    )
    await users.find(1)
    await expect(products.find(1)).rejects.toThrow(/both have the namespace/)
  })

  it.each([
    ['only the second has', { namespace: 'shop' }],
    ['both have', shared],
  ])('refuses functions whose names differ only in a number, if %s keyThis', async (_name, first) => {
    for (const cache of [new TTLCache(), new TTLCache().namespace('tokens', { originals: true })]) {
      const top10 = async () => 10
      const top100 = async () => 100
      const [ten, hundred] = [decorators.memoize(cache, top10, first), decorators.memoize(cache, top100, shared)]
      expect(await ten()).toBe(10)
      await expect(hundred()).rejects.toThrow(/top100\(\) and top10\(\) both have/)
    }
  })

  it("refuses a numbered function that would get an earlier one's unlabeled result", async () => {
    const cache = new TTLCache()
    const top3 = async () => 3
    const top5 = async () => 5
    await decorators.memoize(cache, top3, { namespace: 'shop' })()
    await expect(decorators.memoize(cache, top5, shared)()).rejects.toThrow(/both have the namespace/)
  })

  it.each([
    ['Top3', 'Top5'],
    ['Top_10', 'Top_100'],
  ])('refuses %s beside %s in originals, whose results have no label', async (...names) => {
    const cache = new TTLCache().namespace('tokens', { originals: true })
    const [first, second] = names.map((name) => service(name, cache))
    await first.find('1')
    await expect(second.find('1')).rejects.toThrow(/both have the namespace/)
  })

  it.each([
    ['Users2', 'Users'],
    ['_Users', '_Users2'],
    ['_Users', 'Users2'],
    ['Users$1', 'Users$2'],
  ])("shares an original between %s and %s, which are a bundler's copies", async (...names) => {
    const cache = new TTLCache().namespace('tokens', { originals: true })
    const [first, second] = names.map((name) => service(name, cache))
    expect([await first.find('1'), await second.find('1')]).toEqual([names[0], names[0]])
  })

  it.each([
    ['Users', 'Users2'],
    ['Users2', 'Users3'],
    ['Users', 'Users$1'],
    ['Top10', 'Top102'],
    ['Top10', '_Top10'],
  ])("accepts %s beside %s, which is a bundler's name for its copy", async (...names) => {
    const cache = new TTLCache()
    const copies = names.map((name) => service(name, cache))
    for (const [at, copy] of copies.entries()) expect(await copy.find(1)).toBe(names[at])
  })

  it('lets a reloaded class use its results', async () => {
    const cache = asShared(new TTLCache())
    await service('Users', cache).find(1)
    const reloaded = service('Users', cache)
    await reloaded.find(1)
    expect(reloaded.find.getStats()).toMatchObject({ hits: 1, loads: 0 })
  })

  it.each(['their own caches', 'one cache'])('accepts a subclass that is declared again, with %s', async (caches) => {
    const declare = run<any>(
      `class Repo { @withCache((self) => self.cache, shared) async find(id) { return this.row } }
       return (cache, row) => new (class Stub extends Repo { cache = cache; row = row })()`,
      { ...decorators, shared },
    )
    const common = asShared(new TTLCache())
    for (const row of ['first', 'second', 'third']) {
      const stub = declare(caches === 'one cache' ? common : asShared(new TTLCache()), row)
      expect([await stub.find(1), await stub.find(1)]).toEqual([row, row])
    }
  })
})
