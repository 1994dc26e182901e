/** Checks that the caches that different recipes open stay separate when they share a Redis server. */
import { readFileSync } from 'node:fs'
import type { Cache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { evaluate } from './printed.js'

const PAGES = ['adapters.md', 'frameworks.md', 'pools.md', 'sessions.md']

const calls = PAGES.flatMap((page) => {
  const markdown = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8')
  return markdown.match(/createCache\(process\.env\.CACHE_URL[^)]*\)/g) ?? []
})

it.runIf(requireRedis())("one recipe's cache doesn't overwrite or clear the entries of another's", async () => {
  const { port } = await startRedisServer()
  const names = {
    createCache: (url: string, options?: object) => createCache(url, { ...options, operationTimeout: '20s' }),
    process: { env: { CACHE_URL: `redis://127.0.0.1:${port}` } },
    namespace: 'library',
    UserDto: class {},
  }
  const caches = await Promise.all(calls.map((call) => evaluate<Cache>(`return ${call}`, names)))
  expect(caches.length).toBeGreaterThan(5)
  for (const [index, cache] of caches.entries()) {
    closeAfterTest(() => cache.close())
    await cache.set('7', index)
  }
  for (const [index, cache] of caches.entries()) {
    expect(await cache.get('7'), calls[index]).toBe(index)
    await cache.clear()
  }
})
