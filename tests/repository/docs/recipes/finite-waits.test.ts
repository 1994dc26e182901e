/** An option that rejects `Infinity` doesn't recommend it. */
import { createRequire } from 'node:module'
import { type Duration, TTLCache } from '@mtaio/core'
import { cachedDriver } from '@mtaio/core/pg'
import { followPostgres } from '@mtaio/core/postgres'
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'

const pg = createRequire(import.meta.url)('pg')

function openRedis(options: object): DistributedCache {
  const cache = new DistributedCache({ nodes: '127.0.0.1:1', ...options })
  onTestFinished(() => cache.close())
  return cache
}
const follow = (options: object) =>
  followPostgres(new TTLCache(), { tables: { users: ['id'] }, query: async () => [], ...options })
const openDriver = (options: object) =>
  cachedDriver(pg, { connectionString: 'postgres://127.0.0.1:1/app', tables: ['users'], ...options })

describe.each<[string, string, (value: Duration) => unknown]>([
  ['a shared cache', 'operationTimeout', (operationTimeout) => openRedis({ operationTimeout })],
  ['with()', 'timeout', (timeout) => openRedis({}).with({ timeout })],
  ['a follower', 'interval', (interval) => follow({ interval })],
  ['a follower', 'maxLag', (maxLag) => follow({ maxLag })],
  ['a query cache', 'interval', (interval) => openDriver({ interval })],
  ['a query cache', 'timeout', (timeout) => openDriver({ timeout })],
])('in %s, %s', (_, name, use) => {
  it.each([0, -1, 'soon', Infinity])('rejects %o, and asks for a finite time', async (value) => {
    await expect(async () => use(value)).rejects.toThrow(new RegExp(`^${name} must be above 0 and finite[^I]*, not `))
  })
})
