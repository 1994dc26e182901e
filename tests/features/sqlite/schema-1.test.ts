/**
 * Every later release must open a schema 1 file. `schema-1.db` was written by a process whose clock read 2026-01-01,
 * and which left behind an unfinished invalidation and a lease. Never regenerate it: a later schema gets its own file.
 */
import { copyFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'

it('reads every kind of entry in a SQLite file from schema 1, and can write to the file', async () => {
  const path = tempPath()
  copyFileSync(new URL('../../../packages/distributed/test-support/schema-1.db', import.meta.url), path)
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.UTC(2026, 0, 1, 0, 30))
  onTestFinished(() => now.mockRestore())
  const cache = openFile(path)
  const down = () => Promise.reject(new Error('down'))

  expect(await cache.ttl('sliding')).toBe(1800)
  const entries: Record<string, unknown> = {}
  for await (const [key, value] of cache) entries[key] = value
  expect(entries).toEqual({
    text: 'plain ü😀',
    object: { at: new Date(0), ids: new Set([1n]) },
    bytes: Uint8Array.of(0, 255),
    long: 'long '.repeat(5000),
    'odd\0😀': null,
    counter: 41,
    hour: 1,
    sliding: 1,
    loaded: 'old',
  })
  expect([await cache.get('sliding'), await cache.ttl('sliding'), await cache.ttl('hour')]).toEqual([1, 3600, 1800])
  expect(await cache.increment('counter')).toBe(42)
  expect(await cache.getOrSet('expired', down, { staleIfError: '1h' })).toBe('stale')
  expect(await cache.getOrSet('leased', () => 'free', { singleFlight: 'cluster' })).toBe('free')
  expect(await openFile(path, { namespace: 'secret', encryption: new Uint8Array(32).fill(7) }).get('k')).toBe('hidden')

  const inner = cache.namespace('a').namespace('b')
  expect(await inner.getEntry('tagged')).toEqual({ value: 1, ttl: Number.POSITIVE_INFINITY, tags: ['t', '😀'] })
  await inner.deleteByTag('😀')
  expect(await inner.has('tagged')).toBe(false)

  now.mockReturnValue(Date.UTC(2026, 0, 1, 1, 30))
  expect(await cache.getOrSet('loaded', down, { staleIfError: '1h', fingerprint: 'v1' })).toBe('old')
})
