/** Functions that share a cache, or a key, without being the same function. */
import { TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/index.js'

it("a write to an unnamed function leaves another's results", async () => {
  const cache = new TTLCache()
  const [user, order] = [
    memoize(cache, async (id: number) => `user ${id}`),
    memoize(cache, async (id: number) => `order ${id}`),
  ]
  await Promise.all([user(1), order(1)])
  await user.invalidate(1)
  await Promise.all([user(1), order(1)])
  expect([user.getStats().loads, order.getStats().loads]).toEqual([2, 1])
})

it("a write to an unnamed function reaches its factory's other copies", async () => {
  const cache = new TTLCache()
  let row = 'old'
  const [one, other] = ['a', 'b'].map((name) => memoize(cache, async (_id: number) => `${name} ${row}`))
  await Promise.all([one!(1), other!(1)])
  row = 'new'
  await one!.invalidate(1)
  expect(await other!(1)).toBe('b new')
})

it('two copies of the package give each spelling its row', async () => {
  vi.resetModules()
  const copy = await import('../../../../packages/decorators/src/index.js')
  const cache = new TTLCache()
  const findRow = async (id: unknown) => typeof id
  const [one, other] = [memoize, copy.memoize].map((wrap) => wrap(cache, findRow, { namespace: 'find', keyThis: null }))
  await one!('7')
  expect(await Promise.all([one!(7), other!(7)])).toEqual(['number', 'number'])
})
