/** Checks how the caches that different recipes open affect each other on Redis and in SQLite. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { closeAfterTest, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { blockWith, evaluate } from '../printed.js'

const PAGES = ['adapters.md', 'frameworks.md', 'getting-started.md', 'pools.md', 'sessions.md', 'web-apps.md']

const calls = PAGES.flatMap((page) => {
  const markdown = readFileSync(new URL(`../../../../docs/${page}`, import.meta.url), 'utf8')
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

it.each([
  ['another', 'sessions.db'],
  ['its own', 'cache.db'],
])('a full adapter for any library keeps the sessions in %s SQLite file', async (_name, sessionFile) => {
  const folder = temporaryFolder()
  const run = (code: string, file: string) =>
    evaluate<any>(code.replace(/^import .*|^export /gm, ''), {
      createCache,
      process: { env: { CACHE_URL: join(folder, file) } },
    })
  const auth = await run(
    `${blockWith('sessions.md', 'secondaryStorage')}return { cache, secondaryStorage }`,
    sessionFile,
  )
  const adapter = await run(`${blockWith('adapters.md', 'createAdapter')}return createAdapter('library')`, 'cache.db')
  closeAfterTest(() => Promise.all([auth.cache.close(), adapter.close()]))

  await auth.secondaryStorage.set('token', 'Ada', 3600)
  for (let page = 0; page < 70; page++) await adapter.set(`page:${page}`, 'x'.repeat(2 ** 20))
  expect(await adapter.get('page:0')).toBeNull()
  expect(await auth.secondaryStorage.get('token')).toBe('Ada')
})
