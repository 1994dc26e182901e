/** Runs the recipes in docs/hooks.md as they're printed, and checks the behavior that the page warns about. */
import { randomUUID } from 'node:crypto'
import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { dump, restore, TTLCache, type TTLCacheOptions } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { expect, it, vi } from 'vitest'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import { blockWith, evaluate } from '../printed.js'
import { spanWith } from '../run-recipe.js'

const recipe = (text: string): string => blockWith('hooks.md', text).replace(/^import .*/gm, '')

/** Stores each value in an array, so that tests can tell its stored form from the one that callers get. */
class WrappingCache extends TTLCache {
  protected override preSet(_key: string, value: unknown) {
    return [value]
  }

  protected override postGet(_key: string, value: unknown) {
    return Array.isArray(value) ? value[0] : value
  }
}

it('the hooks example returns the same value on a miss and on a hit, and logs only the miss', async () => {
  const log = vi.fn()
  const emails = await evaluate<TTLCache>(`${recipe('preSet')}; return emails`, { TTLCache, console: { log } })
  const read = () => emails.getOrSet('user:8', () => 'Grace@Example.com')
  expect([await read(), await read()]).toEqual(['grace@example.com', 'grace@example.com'])
  expect(log.mock.calls).toEqual([['ada@example.com'], ["user:8 isn't cached"]])
})

it('the in-memory cache from createCache gives each caller its own copy, with the same types', async () => {
  const cache = await evaluate<TTLCache>(`return ${spanWith('hooks.md', 'createCache(')}`, { createCache })
  const loaded = await cache.getOrSet('k', () => new Map([['created', new Date(0)]]))
  loaded.clear()
  expect(await cache.get('k')).toEqual(new Map([['created', new Date(0)]]))
})

it('the in-memory cache from createCache has a memory limit', async () => {
  const cache = await evaluate<TTLCache>(`return ${spanWith('hooks.md', 'createCache(')}`, { createCache })
  const page = 'x'.repeat(2 ** 20)
  for (let id = 0; id < 60; id++) await cache.set(`page:${id}`, page)
  expect([await cache.has('page:0'), await cache.has('page:59')]).toEqual([false, true])
})

it("a result that isn't stored skips preSet, but goes through postGet", async () => {
  const result = await new WrappingCache().getOrSet('k', (context) => {
    context.noStore()
    return ['unwrapped']
  })
  expect(result).toBe('unwrapped')
})

it("set events, a loader's stale value, onEvicted, and dump get the stored form, which restore keeps", async () => {
  const seen: unknown[] = []
  const options: TTLCacheOptions = { maxSize: 1, onEvicted: (_key, value) => seen.push(value) }
  const cache = new WrappingCache({ ...options, evictionReasons: ['capacity'] })
  const stopListening = cache.on('set', (_key, value) => seen.push(value))
  await cache.getOrSet('k', () => 1, { staleIfError: 60 })
  stopListening()
  await cache.expire('k')
  await cache.getOrSet('k', ({ stale }) => stale)
  await cache.set('other', 3)
  expect(seen).toEqual([[1], [[1]]])

  const restored = new WrappingCache()
  restore(restored, dump(cache))
  expect([dump(cache).entries[0]!.value, await restored.get('other')]).toEqual([[3], 3])
})

it("increment decodes a counter with postGet only if its stored form isn't a number", async () => {
  const wrapping = new WrappingCache()
  expect([await wrapping.increment('n'), await wrapping.increment('n')]).toEqual([1, 2])
  const cents: TTLCache = Object.assign<TTLCache, object>(new TTLCache(), {
    preSet: (_key: string, dollars: number) => dollars * 100,
    postGet: (_key: string, stored?: number) => stored && stored / 100,
  })
  await cents.set('n', 1)
  await cents.increment('n')
  expect(await cents.get('n')).toBe(101)
})

it('getOrSet skips the loader if postGet returns a value for a miss', async () => {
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

it.each(['delete', 'close'] as const)("onEvicted doesn't get a load that %s() discards", async (method) => {
  const onEvicted = vi.fn()
  const cache = new TTLCache({ onEvicted, evictionReasons: ['capacity', 'expired', 'deleted', 'replaced', 'cleared'] })
  const load = vi.fn(() => nextTurn('loaded'))
  await Promise.allSettled([cache.getOrSet('k', load), cache[method]('k')])
  await nextTurn()
  await cache.close()
  expect(load).toHaveResolvedWith('loaded')
  expect(onEvicted).not.toHaveBeenCalled()
})

it('the onEvicted example deletes the files of evicted, replaced, deleted, and cleared entries', async () => {
  const folder = temporaryFolder()
  const files = await evaluate<TTLCache<string>>(`${recipe('onEvicted')}; return files`, { TTLCache, rm })
  async function saveReport(id: string, text: string): Promise<void> {
    const path = join(folder, randomUUID())
    await writeFile(path, text)
    await files.set(id, path)
  }
  for (let id = 0; id <= 100; id++) await saveReport(`${id}`, 'old')
  await saveReport('100', 'new')
  await files.delete('99')
  await files.flush()
  expect(await readdir(folder)).toHaveLength(99)
  expect(await readFile((await files.get('100'))!, 'utf8')).toBe('new')
  await files.close()
  expect(await readdir(folder)).toEqual([])
})
