import { TTLCache } from '@mtaio/core'
import { cacheDriver } from '@mtaio/core/unstorage'
import { createStorage, type Driver, prefixStorage } from 'unstorage'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'] }))
afterEach(() => void vi.useRealTimers())

const open = (cache = new TTLCache<any>()) => {
  const driver: Driver = cacheDriver(cache)
  return { cache, driver, storage: createStorage({ driver }) }
}

it('stores values of every kind that unstorage serializes', async () => {
  const { storage } = open()
  const values = { string: 'a', number: 1, boolean: false, nothing: null, object: { a: [1] }, date: '2026-01-01' }
  for (const [key, value] of Object.entries(values)) await storage.setItem(key, value)
  for (const [key, value] of Object.entries(values)) expect(await storage.getItem(key)).toEqual(value)
})

it('returns null from reads and false from hasItem for a missing key', async () => {
  const { storage } = open()
  expect(await storage.getItem('none')).toBeNull()
  expect(await storage.getItemRaw('none')).toBeNull()
  expect(await storage.hasItem('none')).toBe(false)
  await storage.removeItem('none')
})

it('keeps raw values as they are', async () => {
  const { storage } = open()
  const bytes = new Uint8Array([1, 2, 255])
  await storage.setItemRaw('raw', bytes)
  expect(await storage.getItemRaw('raw')).toEqual(bytes)
})

it('sets and gets multiple items with a separate TTL for each', async () => {
  const { storage } = open()
  await storage.setItems<any>([
    { key: 'a', value: 1, options: { ttl: 10 } },
    { key: 'b', value: { c: 2 } },
  ])
  const items = () => storage.getItems(['a', 'none', { key: 'b' }])
  expect(await items()).toEqual([
    { key: 'a', value: 1 },
    { key: 'none', value: null },
    { key: 'b', value: { c: 2 } },
  ])
  vi.advanceTimersByTime(10_001)
  expect((await items()).map(({ value }) => value)).toEqual([null, null, { c: 2 }])
})

it('interprets ttl as seconds, and never expires an item without one', async () => {
  const { storage } = open(new TTLCache({ defaultTtl: 1 }))
  await storage.setItem('short', 1, { ttl: 1.5 })
  await storage.setItem('long', 2, { ttl: 3 * 31_536_000 })
  await storage.setItem('forever', 3)
  await storage.setItem('zero', 4, { ttl: 0 })
  vi.advanceTimersByTime(1499)
  expect(await storage.getItem('short')).toBe(1)
  vi.advanceTimersByTime(2)
  expect(await storage.getItem('short')).toBeNull()
  vi.advanceTimersByTime(2 * 31_536_000_000)
  expect((await storage.getItems(['long', 'forever', 'zero'])).map(({ value }) => value)).toEqual([2, 3, 4])
  await storage.setItem('forever', 3, { ttl: -1 })
  expect(await storage.hasItem('forever')).toBe(false)
})

it('lists and clears the keys under a base without affecting other cache entries', async () => {
  const { cache, driver, storage } = open()
  await cache.set('mine', 1)
  for (const key of ['users:1', 'users:2', 'posts:1', 'usersettings']) await storage.setItem(key, 1)
  expect((await storage.getKeys()).sort()).toEqual(['posts:1', 'users:1', 'users:2', 'usersettings'])
  expect((await storage.getKeys('users')).sort()).toEqual(['users:1', 'users:2'])
  await driver.clear!('users:', {})
  expect((await storage.getKeys()).sort()).toEqual(['posts:1', 'usersettings'])
  await storage.clear()
  expect(await storage.getKeys()).toEqual([])
  expect(await cache.get('mine')).toBe(1)
})

it('works under a mount point, and leaves the cache open when disposed', async () => {
  const { cache } = open()
  const storage = createStorage()
  storage.mount('cache', cacheDriver(cache))
  await prefixStorage(storage, 'cache').setItem('a:b', 1)
  expect(await storage.getItem('cache:a:b')).toBe(1)
  expect(await storage.getKeys('cache:a')).toEqual(['cache:a:b'])
  await storage.unmount('cache')
  await storage.dispose()
  expect(await open(cache).storage.getItem('a:b')).toBe(1)
})

it('keeps mounts with different bases apart, and accepts a ttl with a unit', async () => {
  const cache = new TTLCache<any>()
  const mount = (base: string) => createStorage({ driver: cacheDriver(cache, { base, ttl: '1h' }) })
  const [app, admin] = [mount('app'), mount('admin')]
  await app.setItem('a', 1)
  await admin.setItem('a', 2)
  await admin.clear()
  expect([await app.getItem('a'), await admin.getItem('a')]).toEqual([1, null])
  expect(await cache.namespace('unstorage-app').ttl('a')).toBe(3600)
})
