/** The printed wrapper for nuxt-multi-cache, with the TTLs that the library passes. */
import { cacheDriver } from '@mtaio/core/unstorage'
import { createStorage } from 'unstorage'
import { afterEach, expect, it, vi } from 'vitest'
import { blockWith } from '../printed.js'
import { runRecipe } from '../run-recipe.js'

afterEach(() => void vi.useRealTimers())

it.each(['setItem', 'setItemRaw'] as const)("%s keeps an item for the driver's TTL, not the library's", async (set) => {
  const printed = blockWith('tools.md', 'driverFor').replace('export function', 'const driverFor = function')
  const { driverFor } = await runRecipe(printed, { cacheDriver })
  vi.useFakeTimers({ toFake: ['Date', 'performance'] })
  const [pages, data] = ['pages', 'data'].map((base): any => createStorage({ driver: driverFor(base) }))
  await pages[set]('permanent', 'page', { ttl: -1 })
  await pages[set]('stale', 'page', { ttl: 1 })
  await data.clear()
  vi.advanceTimersByTime(60_000)
  expect((await pages.getKeys()).sort()).toEqual(['permanent', 'stale'])
  vi.advanceTimersByTime(86_400_000)
  expect(await pages.getKeys()).toEqual([])
})
