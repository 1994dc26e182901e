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
    await expect(shopWith(options, options).user(7)).rejects.toThrow(/give each method its own/)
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
    await expect(orders.find(2)).rejects.toThrow(/two classes named 'Repository'/)
    const advised = repositories((self) => [self.table, self.tenant])
    expect(await Promise.all(advised.map((each) => each.find(7)))).toEqual(['users', 'orders'])
  })
})
