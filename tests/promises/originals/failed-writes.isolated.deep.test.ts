/** A failed write deletes the old value, except in an `originals` namespace. */
import { KeyvStore } from '@mtaio/core/keyv'
import { cacheDriver } from '@mtaio/core/unstorage'
import { CacheError, type SharedCache } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startRedisCluster } from '#kit/servers/redis-topologies.js'

interface Access {
  write(value: unknown): Promise<unknown>
  read(): Promise<unknown>
}

/** Returns each way to write through a handle, each with a key of its own. */
function waysInto(cache: SharedCache): Access[] {
  const [keyv, driver, inner] = [new KeyvStore(cache), cacheDriver(cache), cache.namespace('inner')]
  return [
    { write: (value) => cache.set('set', value), read: () => cache.get('set') },
    { write: (value) => cache.setMany({ many: value }), read: () => cache.get('many') },
    { write: (value) => cache.with({}).set('view', value), read: () => cache.get('view') },
    { write: (value) => inner.set('key', value, { tags: ['tag'] }), read: () => inner.get('key') },
    { write: (value) => cache.getOrSet('forced', () => value, { force: true }), read: () => cache.get('forced') },
    {
      write: (value) => inner.getOrSet('forced', () => value, { force: true, tags: ['tag'] }),
      read: () => inner.get('forced'),
    },
    { write: (value) => keyv.set('key', value), read: () => keyv.get('key') },
    { write: (value) => driver.setItem('key', value), read: () => driver.getItem('key') },
  ]
}

/** @param trouble - Starts the failure, and returns a function that ends it. */
async function expectOnlyCopiesToGo(
  cache: SharedCache,
  value: unknown,
  trouble?: () => Promise<() => unknown>,
): Promise<void> {
  cache.on('error', () => undefined)
  const originals = waysInto(cache.namespace('auth', { originals: true }))
  const copies = waysInto(cache.namespace('pages'))
  for (const { write } of [...originals, ...copies]) await write('old')
  await cache.set('bystander', 'old')
  const end = await trouble?.()
  const [first] = await Promise.allSettled([...originals, ...copies].map(({ write }) => write(value)))
  expect(first).toMatchObject({ reason: expect.any(CacheError) })
  await end?.()
  await expect.poll(() => Promise.all(copies.map(({ read }) => read())), { timeout: 20_000 }).not.toContain('old')
  expect(await Promise.all(originals.map(({ read }) => read()))).toEqual(originals.map(() => 'old'))
  expect(await cache.get('bystander')).toBe('old')
}

describe('a failed write keeps the old value in an originals namespace, but deletes it elsewhere', () => {
  it.runIf(requireRedis()).each([
    ['one full Redis server', async () => [await startRedisServer()], 1],
    ['two full Redis servers', () => Promise.all([startRedisServer(), startRedisServer()]), 2],
    ['a full Redis Cluster', async () => (await startRedisCluster({ replicas: false })).masters, 1],
  ])('on %s', async (_, start, listed) => {
    const servers = await start()
    const cache = openCache(servers.slice(0, listed), { operationTimeout: 10 })
    await expectOnlyCopiesToGo(cache, 'longer'.repeat(100), async () => {
      const ends = await Promise.all(servers.map(fillMemory))
      return () => Promise.all(ends.map((end) => end()))
    })
  })

  it('when another program has locked the SQLite file', async () => {
    const path = tempPath()
    await expectOnlyCopiesToGo(openFile(path, { operationTimeout: '500ms' }), 'new', async () => {
      const other = openRaw(path)
      other.exec('BEGIN IMMEDIATE')
      return () => other.exec('ROLLBACK')
    })
  })

  it('for a value that cannot be encoded', async () => {
    await expectOnlyCopiesToGo(openFile(tempPath()), { method: () => 1 })
  })
})
