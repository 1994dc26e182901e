import { type Cache, TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { describeConventions } from '../../test-support/compile.js'
import * as decorators from '../index.js'

const { cacheEvict, cachePut, memoize } = decorators

const PRODUCTS = `class Products {
  tenant = 'acme'
  locale = 'en'
  @withCache(cache, { namespace: 'find', keyThis: ofReader }) async find(id) { return id }
  @cacheEvict(cache, { namespace: 'find', keyThis: ofWriter }) async save(id) { write() }
}
class Local extends Products {
  @withCache(cache, { namespace: 'find', keyThis: (self) => self.locale }) async find(id) { return id }
}
return { Products, Local }`

const MINIFIED = `class t {
  version = 1
  @withCache(cache, options) async find(id) { return this.version }
  @cacheEvict(cache, { namespace: 'Users.find' }) async save(id) { this.version++ }
}
return new t()`

describeConventions(({ run }) => {
  it("refuses a writer whose keyThis has another value than its instance's reader's, before it writes", async () => {
    const write = vi.fn()
    const classesWith = (ofReader: unknown, ofWriter: unknown) =>
      run<any>(PRODUCTS, { ...decorators, cache: new TTLCache(), ofReader, ofWriter, write })
    const { Products } = classesWith(
      (self: any) => [self.tenant, self.locale],
      (self: any) => self.tenant,
    )
    await expect(new Products().save(7)).rejects.toThrow(/`keyThis` values differ/)
    const singletons = classesWith(null, null)
    await expect(new singletons.Local().save(7)).rejects.toThrow(/`keyThis` values differ/)
    expect(write).not.toHaveBeenCalled()
    await new singletons.Products().save(7)
    expect(write).toHaveBeenCalledOnce()
  })

  it('refuses a writer that relies on the default name of a minified class', async () => {
    const usersWith = (options: object) => run<any>(MINIFIED, { ...decorators, cache: new TTLCache(), options })
    await expect(usersWith({}).save(7)).rejects.toThrow(/minified.*namespace: 'Users.find'/)
    const users = usersWith({ namespace: 'Users.find' })
    await users.find(7)
    await users.save(7)
    expect(await users.find(7)).toBe(2)
  })
})

it("cachePut never gives a result the tags of another tenant's closure", async () => {
  const cache = new TTLCache()
  const tenants = Array.from({ length: 20 }, (_, index) => {
    const [tenant, namespace] = [`tenant ${index}`, 'find']
    const keyThis = (): string => tenant
    const find = memoize(cache, async (_id: number) => 'loaded', { namespace, keyThis, tags: [tenant] })
    const save = cachePut(cache, { namespace, keyThis, key: (id: number) => id })(async (_id: number) => 'saved')
    return { tenant, find, save }
  })
  const last = tenants.at(-1)!
  await last.save(7)
  expect(await cache.getEntry(last.find.keyOf(7))).toMatchObject({ value: 'saved', tags: [last.tenant] })
  for (const { tenant, find, save } of tenants) {
    await save(7)
    await cache.deleteByTag(tenant)
    expect(await find(7)).toBe('loaded')
  }
})

it('refuses a writer that needs a `key` in a process that has only had hits', async () => {
  const cache: Cache = asShared(new TTLCache())
  const find = memoize(cache, async (_id: string) => 'loaded', { namespace: 'find' })
  await cache.set('find:7', 'loaded elsewhere')
  expect(await find('7')).toBe('loaded elsewhere')
  const save = cacheEvict(cache, { namespace: 'find' })(async (_user: { id: string }) => undefined)
  await expect(save({ id: '7' })).rejects.toThrow(/pass a `key`/)
})

it('keeps the results of a `key` that returns a value, a list of it, or a longer list apart', async () => {
  const echo = memoize(new TTLCache(), async (value: unknown) => value, { key: (value) => value })
  const values = ['a', ['a'], ['a', undefined], ['a', {}], ['a', 'b'], [['a', 'b']], [['a', 'b'], undefined], [], {}]
  for (const value of [...values, ...values]) expect(await echo(value)).toStrictEqual(value)
})
