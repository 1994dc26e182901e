/** Runs the recipes in docs/hooks.md as they're printed, and checks the behavior that the page warns about. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { TTLCache, type TTLCacheOptions } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { expect, it, vi } from 'vitest'
import { blockWith, evaluate } from './printed.js'

const recipe = (text: string): string => blockWith('hooks.md', text).replace(/^import .*/gm, '')

const { JsonCache, decode } = await evaluate<{
  JsonCache: new (options?: TTLCacheOptions) => TTLCache
  decode(value: unknown): unknown
}>(`${recipe('class JsonCache')}; return { JsonCache, decode }`, { TTLCache })

it('the encoding recipe copies values and supports counters', async () => {
  const cache = new JsonCache()
  const loaded = await cache.getOrSet('k', () => [1])
  loaded.push(2)
  expect([await cache.get('k'), await cache.increment('n'), await cache.increment('n')]).toEqual([[1], 1, 2])
})

it('the encoding recipe returns unstored results unchanged', async () => {
  const cache = new JsonCache()
  const date = new Date(0)
  expect(await withCache(cache, { key: () => 'k', unless: () => true })(async () => date)()).toBe(date)
  const unstored = await cache.getOrSet('k', (context) => {
    context.noStore()
    return '1'
  })
  expect([unstored, cache.size]).toEqual(['1', 0])
})

it('the encoding recipe lets a loader return its stale value', async () => {
  const cache = new JsonCache()
  await cache.getOrSet('k', () => [1], { staleIfError: 60 })
  await cache.expire('k')
  expect([await cache.getOrSet('k', ({ stale }) => stale), await cache.get('k')]).toEqual([[1], [1]])
})

it('events, loaders, and onEvicted get the stored form', async () => {
  const seen: unknown[] = []
  const cache = new JsonCache({
    maxSize: 1,
    evictionReasons: ['capacity'],
    onEvicted: (_key, value) => seen.push(value),
  })
  const stopListening = cache.on('set', (_key, value) => seen.push(value))
  await cache.getOrSet('k', () => 1, { staleIfError: 60 })
  stopListening()
  await cache.expire('k')
  await cache.getOrSet('k', ({ stale }) => {
    seen.push(stale)
    return 2
  })
  await cache.set('other', 3)
  expect(seen).toEqual([{ json: '1' }, { json: '1' }, { json: '2' }])
  expect(seen.map(decode)).toEqual([1, 1, 2])
})

it('nothing loads if postGet answers a miss', async () => {
  const cache: TTLCache = Object.assign<TTLCache, object>(new TTLCache(), { postGet: () => null })
  const load = vi.fn(() => 1)
  expect(await cache.getOrSet('k', load)).toBeNull()
  expect(load).not.toHaveBeenCalled()
})

it('a set with an async hook can undo a later delete', async () => {
  const cache: TTLCache = Object.assign<TTLCache, object>(new TTLCache(), { preSet: () => nextTurn() })
  await Promise.all([cache.set('k', 1), cache.delete('k')])
  expect(await cache.get('k')).toBe(1)
})

it.each([
  ['new', 'with', recipe('getDraft')],
  ['old', 'without', recipe('getDraft').replace('await drafts.flush()', '')],
])('the write-back recipe loads the %s row %s flush()', async (expected, _name, code) => {
  const rows = new Map([['k', 'old']])
  const db = {
    save: (id: string, text: string) => nextTurn().then(() => rows.set(id, text)),
    find: async (id: string) => rows.get(id),
  }
  const { drafts, getDraft } = await evaluate<{ drafts: TTLCache; getDraft(id: string): Promise<string> }>(
    `${code}; return { drafts, getDraft }`,
    { TTLCache, db },
  )
  await drafts.set('k', 'new')
  for (let id = 0; id < 1000; id++) await drafts.set(`${id}`, 'other')
  expect(await getDraft('k')).toBe(expected)
  await drafts.close()
  expect(rows.size).toBe(1001)
})
