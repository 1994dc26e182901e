/** A writer that names many calls, each with an `undefined` argument, and reads once per row. */
import { TTLCache } from '@mtaio/core'
import { cacheEvict, entryOf, memoize } from '@mtaio/decorators'
import { expect, it, vi } from 'vitest'

function open() {
  const cache = new TTLCache()
  const db = { name: 'old' }
  const find = memoize(cache, async (_id: number | undefined, _locale?: string) => db.name, { namespace: 'find' })
  const rate = memoize(cache, async (_currency: string) => db.name, { namespace: 'rate' })
  return { db, find, rate }
}

it.each([
  { reads: 'another function', rows: 2, result: 'old' },
  { reads: 'another function', rows: 1000, result: 'old' },
  { reads: 'its own row', rows: 1000, result: 'new' },
])('names $rows calls only before and after the write, if each row reads $reads', async ({ reads, rows, result }) => {
  const { db, find, rate } = open()
  const ids = Array.from({ length: rows }, (_, id) => id)
  const read = (id: number) => (reads === 'its own row' ? find(id, undefined) : rate('EUR'))
  await Promise.all(ids.map((id) => read(id)))
  const select = vi.fn(() => ids.map((id) => entryOf(find, id, undefined)))
  const seen = await cacheEvict(select)(async () => {
    db.name = 'new'
    return new Set(await Promise.all(ids.map((id) => read(id))))
  })()
  expect([[...seen], select.mock.calls.length]).toEqual([[result], 2])
})

it('bypasses the cache for a row whose ID it has assigned, but not for a row that it never names', async () => {
  const { db, find } = open()
  await Promise.all([find(7, 'en'), find(99, 'en')])
  const rows: { id?: number }[] = Array.from({ length: 50 }, () => ({}))
  const insert = cacheEvict(() => rows.map(({ id }) => entryOf(find, id, 'en')))(async () => {
    db.name = 'new'
    for (const [id, row] of rows.entries()) row.id = id
    return [await find(7, 'en'), await find(99, 'en')]
  })
  expect(await insert()).toEqual(['new', 'old'])
})
