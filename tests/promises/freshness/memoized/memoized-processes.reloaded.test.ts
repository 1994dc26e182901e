/** What one process stores for a memoized function must stay usable by another, whatever each has seen before. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import { cachePut, memoize, withCache } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

let folder: string
let api: Cache
let worker: Cache
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'mtaio-processes-'))
  api = createCache(`sqlite:${join(folder, 'cache.db')}`)
  worker = createCache(`sqlite:${join(folder, 'cache.db')}`)
})
afterEach(async () => {
  await Promise.all([api.close(), worker.close()])
  rmSync(folder, { recursive: true })
})

it.each([{}, { key: (tenant: string, id: number) => [tenant, id] }])(
  "a worker's cachePut with a list as its key saves the reader's load: %o",
  async (options) => {
    const find = memoize(api, async (_tenant: string, _id: number) => 'loaded', { namespace: 'find', ...options })
    const key = (tenant: string, id: number): unknown[] => [tenant, id]
    const save = cachePut(worker, { namespace: 'find', key, ttl: '1m', tags: [] })
    await save(async (_tenant: string, _id: number) => 'saved')('acme', 7)
    expect(await find('acme', 7)).toBe('saved')
  },
)

it("a reader that has had a conflict finds another process's original", async () => {
  const [reading, writing] = [api, worker].map((cache) => cache.namespace('codes', { originals: true }))
  const find = memoize(reading!, async (_id: string | number): Promise<string | null> => null, { namespace: 'code' })
  await find(7)
  await find('7')
  const save = cachePut(writing!, { namespace: 'code', key: (id: string) => id, ttl: '1m', tags: [] })
  await save(async (_id: string) => 'secret')('7')
  expect([await find(7), await find('7')]).toEqual([null, 'secret'])
})

it("a miss doesn't replace the stale result of another spelling", async () => {
  const load = vi.fn(async (id: string | number) => typeof id)
  const [one, other] = [api, worker].map((cache) => memoize(cache, load, { namespace: 'find', staleIfError: '1h' }))
  await one!(7)
  await api.expire(one!.keyOf(7))
  await other!('7')
  load.mockRejectedValue(new Error('down'))
  expect(await one!(7)).toBe('number')
})

it('minified subclasses with the same text have their own results, in whichever order processes call them', async () => {
  const file = join(folder, 'build.cjs')
  writeFileSync(
    file,
    `module.exports=(withCache,cache)=>{var t=class{static async find(){return this.table}};
    t.find=withCache(cache,{namespace:"rows"})(t.find);
    var a=class extends t{},b=class extends t{};a.table="users";b.table="orders";return[a,b]}`,
  )
  const start: (wrap: unknown, cache: Cache) => { find(): Promise<string> }[] = createRequire(file)(file)
  const [[users], [otherUsers, otherOrders]] = [start(withCache, api), start(withCache, worker)]
  expect([await users!.find(), await otherOrders!.find(), await otherUsers!.find()]).toEqual([
    'users',
    'orders',
    'users',
  ])
})

it.each<[string, (cache: Cache) => Promise<unknown>, string]>([
  ['deleteByTag', (cache) => cache.deleteByTag('users'), 'loaded'],
  ['expireByTag', (cache) => cache.expireByTag('users'), 'loaded'],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('find:'), 'loaded'],
  ['clear', (cache) => cache.clear(), 'loaded'],
  ['deleteByTag of another tag', (cache) => cache.deleteByTag('orders'), 'saved'],
  ['deleteByPrefix of another prefix', (cache) => cache.deleteByPrefix('order:'), 'saved'],
])("a cachePut of an uncached key overlaps another process's %s", async (_name, invalidate, expected) => {
  const find = memoize(api, async (_id: string) => 'loaded', { namespace: 'find', tags: ['users'] })
  const save = cachePut(api, { namespace: 'find', key: (id: string) => id })(async (_id: string) => {
    await invalidate(worker)
    return 'saved'
  })
  await save('7')
  expect(await find('7')).toBe(expected)
})
