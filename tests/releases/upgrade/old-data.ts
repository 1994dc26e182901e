/**
 * One of each kind of entry and invalidation, which any release can write, and the results that reads must then return.
 */
import { expect } from 'vitest'

export const KEY = Buffer.alloc(32, 7)

export const VALUES: Record<string, unknown> = {
  ascii: 'text',
  unicode: 'grüße 🌍',
  'half a pair': 'a\ud800',
  number: -1.5,
  bytes: Uint8Array.of(1, 2, 3),
  object: { id: 7, list: [1, 'two', null, true, 2 ** 40], at: new Date(86_400_000), old: new Date(-1) },
  map: new Map([['Set', [1]]]),
  rich: { set: new Set([1, 2]), big: 2n ** 70n, numbers: Float32Array.of(0.5), map: new Map([[1, { a: 1 }]]) },
  long: { rows: Array.from({ length: 500 }, (_, id) => ({ id, name: `row ${id}` })) },
  large: Array.from({ length: 20_000 }, (_, i) => Math.imul(i, 0x9e3779b1).toString(36)).join(''),
}

const failing = () => Promise.reject(new Error('the source is down'))
const STALE = { ttl: '1h', staleIfError: '1h' }

export async function writeOldData(old: any): Promise<void> {
  const [users, admins, gone] = spacesOf(old)
  await old.set('before clear', 1)
  await users.set('before clear', 1)
  await old.clear()
  await gone.set('a', 1)
  await gone.namespace('inner').set('a', 1)
  await gone.clear()
  await gone.set('after', 2)
  for (const [key, value] of Object.entries(VALUES)) await old.set(key, value)
  await old.set('forever', 1, { ttl: Number.POSITIVE_INFINITY, tags: ['kept'] })
  await old.set('minutes', 1, '10m')
  for (const cache of [old, users, admins]) {
    await cache.set('deleted', 1)
    await cache.delete('deleted')
    await cache.set('tagged', 1, { tags: ['kept', 'dropped'] })
    await cache.getOrSet('loaded', async () => 'loaded', { tags: ['kept'] })
    await cache.getOrSet('stale', async () => 'stale', { ...STALE, tags: ['expired'] })
    await cache.set('p:1', 1)
    await cache.set('q:1', 1)
  }
  await users.deleteByTag('dropped')
  await users.set('tagged again', 2, { tags: ['dropped'] })
  await users.expireByTag('expired')
  await users.deleteByPrefix('p:')
  await users.set('p:2', 2)
}

/** Checks the data without modifying it. */
export async function expectOldData(cache: any): Promise<void> {
  const [users, admins, gone] = spacesOf(cache)
  for (const [key, value] of Object.entries(VALUES)) expect([key, await cache.get(key)]).toStrictEqual([key, value])
  expect(await cache.ttl('forever')).toBe(Number.POSITIVE_INFINITY)
  expect(await cache.ttl('minutes')).toBeGreaterThan(400)
  expect(await cache.ttl('minutes')).toBeLessThanOrEqual(601)
  const untouched = { tagged: 1, loaded: 'loaded', stale: 'stale', 'p:1': 1, 'q:1': 1 }
  expect(await contentOf(admins)).toEqual(untouched)
  expect(await contentOf(users)).toEqual({ loaded: 'loaded', 'q:1': 1, 'tagged again': 2, 'p:2': 2 })
  expect(await contentOf(gone)).toEqual({ after: 2 })
  expect(await contentOf(gone.namespace('inner'))).toEqual({})
  expect(await cache.has('before clear')).toBe(false)
  expect(await cache.has('deleted')).toBe(false)
  expect(await users.getOrSet('stale', failing, STALE)).toBe('stale')
  await expect(users.getOrSet('tagged', failing, STALE)).rejects.toThrow('the source is down')
}

export async function contentOf(cache: any): Promise<Record<string, unknown>> {
  const entries: [string, unknown][] = []
  for await (const entry of cache.entries()) entries.push(entry)
  return Object.fromEntries(entries)
}

function spacesOf(cache: any): any[] {
  const users = cache.namespace('users')
  return [users, users.namespace('admins'), cache.namespace('gone')]
}
