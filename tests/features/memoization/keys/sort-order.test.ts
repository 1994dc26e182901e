import { TTLCache } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/index.js'

function setUp() {
  const run = vi.fn(async (sort: object) => Object.keys(sort).join())
  return { run, list: memoize(new TTLCache(), (sort: object) => run(sort), { namespace: 'list' }) }
}

const reversed = (fields: object) => Object.fromEntries(Object.entries(fields).reverse())

it.each([
  { name: 1, age: -1 },
  { name: 1, age: 1 },
  { name: '1', age: '-1' },
  { name: 1, age: 'desc' },
  { name: 'ASC', age: 'descending' },
  { order: 'asc', age: 'DESC NULLS LAST' },
  { order: -1, age: 1 },
  { name: 1, city: undefined, age: -1 },
  { score: { $meta: 'textScore' }, age: 1 },
  { profile: { name: 'ASC' }, age: { nulls: 'LAST', direction: 'DESC' } },
])('keeps the two orders of %j apart', async (sort) => {
  const { list } = setUp()
  const expected = [Object.keys(sort).join(), Object.keys(sort).reverse().join()]
  expect(await Promise.all([list(sort), list(reversed(sort))])).toEqual(expected)
  expect([await list(sort), await list(reversed(sort))]).toEqual(expected)
})

it('invalidates a result in the other order', async () => {
  const { run, list } = setUp()
  expect(list.keyOf({ y: -1, x: 1 })).toBe('list:({}{"x"="1","y"="-1"})')
  await list({ x: 1, y: -1 })
  await list.invalidate({ y: -1, x: 1 })
  await list({ x: 1, y: -1 })
  expect(run).toHaveBeenCalledTimes(2)
})

it('uses the original order if the caller reorders its sort object during the lookup', async () => {
  const list = memoize(new TTLCache(), async (sort: object) => Object.keys(sort).join(), { when: async () => true })
  const sort: Record<string, number> = { name: 1, age: -1 }
  const pending = list(sort)
  delete sort.name
  sort.name = 1
  expect([await pending, await list({ name: 1, age: -1 })]).toEqual(['name,age', 'name,age'])
})

it('caches IDs that look like directions, and invalidates them in any order', async () => {
  const { run, list } = setUp()
  await list({ tenant: 1, id: 1 })
  await list({ tenant: 1, id: 1 })
  expect(run).toHaveBeenCalledOnce()
  await list.invalidate({ id: 1, tenant: 1 })
  await list({ tenant: 1, id: 1 })
  expect(run).toHaveBeenCalledTimes(2)
})

it.each([
  { page: 1, order: 'asc' },
  { page: '1', inStock: '1' },
  { page: 1, orderBy: { name: 'asc' } },
  { where: { id: 1 }, take: 1 },
  { tenant: 1, id: 2 },
])('loads %o once for each order', async (query) => {
  let loads = 0
  const find = memoize(new TTLCache(), async (_query: object) => ++loads)
  expect([await find(query), await find(reversed(query)), await find(query)]).toEqual([1, 2, 1])
})
