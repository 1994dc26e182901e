/** With `serveStaleOnOutage`, the near cache answers while the server is unreachable. */
import type { SharedCache } from '@mtaio/distributed'
import { CacheConnectionError, CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { keep } from '#kit/clients/near-hits.js'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'

const SERVE_STALE = { nearCache: { serveStaleOnOutage: '10m' } }
const fail = () => Promise.reject(new Error('the source is down'))

async function setAndRead(cache: SharedCache, key: string, value: string): Promise<void> {
  await cache.set(key, value)
  // The notification about the write must arrive first, or it would drop the entry again.
  await cache.start()
  await cache.get(key)
}

describe('during an outage, a near cache with serveStaleOnOutage', () => {
  it("serves the values that it read earlier for that long, even beyond the near cache's own ttl", () =>
    onOneServer({ nearCache: { ttl: 1, serveStaleOnOutage: 15 } }, async ({ cache, disconnect, sleep }) => {
      await setAndRead(cache, 'key', 'kept')
      await disconnect()
      expect([await cache.getOrSet('key', fail), await cache.get('key')]).toEqual(['kept', 'kept'])
      await sleep(12_000)
      await expect(cache.get('key')).rejects.toThrow(CacheConnectionError)
    }))

  it('serves tagged and loaded values that never expire, even if its own ttl is unlimited too', () =>
    onOneServer(
      { defaultTtl: 'Infinity', nearCache: { ttl: 'Infinity', serveStaleOnOutage: '10m' } },
      async ({ cache, disconnect }) => {
        await cache.set('tagged', 'kept', { tags: ['tag'] })
        await keep(cache, 'tagged')
        await disconnect()
        await cache.getOrSet('loaded', () => 'kept')
        expect([await cache.getOrSet('tagged', fail), await cache.getOrSet('loaded', fail)]).toEqual(['kept', 'kept'])
      },
    ))

  it('keeps a copy of each loaded value until its TTL expires', () =>
    onOneServer(SERVE_STALE, async ({ cache, disconnect, sleep }) => {
      await disconnect()
      const row = { name: 'first' }
      const load = vi.fn(() => row)
      await cache.getOrSet('key', load, { ttl: 5 })
      row.name = 'changed'
      expect(await cache.getOrSet('key', load)).toEqual({ name: 'first' })
      expect(load).toHaveBeenCalledOnce()
      await sleep(5000)
      expect(await cache.getOrSet('key', load)).toEqual({ name: 'changed' })
    }))

  it.each<[string, (cache: SharedCache) => Promise<unknown>]>([
    ['delete', (cache) => cache.delete('key')],
    ['set', (cache) => cache.set('key', 'unsent')],
    ['setMany', (cache) => cache.setMany({ key: 'unsent' })],
    ['take', (cache) => cache.take('key')],
    ['expire', (cache) => cache.expire('key')],
    ['deleteByTag', (cache) => cache.deleteByTag('tag')],
    ['deleteByPrefix', (cache) => cache.deleteByPrefix('k')],
    ['clear', (cache) => cache.clear()],
  ])("drops an entry after this client's failed %s, even while its load is in flight", (_, change) =>
    onOneServer({ ...SERVE_STALE, loading: { tags: ['tag'] } }, async ({ cache, disconnect }) => {
      await disconnect()
      await cache.getOrSet('key', () => 'old')
      await errorOf(change(cache))
      expect(await cache.getOrSet('key', () => errorOf(change(cache)).then(() => 'overtaken'))).toBe('overtaken')
      expect(await cache.getOrSet('key', () => 'new')).toBe('new')
    }),
  )

  it.each(['before', 'during'])('honors staleIfError for a value that was loaded %s the outage', (when) =>
    onOneServer(SERVE_STALE, async ({ cache, disconnect, sleep }) => {
      const options = { ttl: 5, staleIfError: 15 }
      if (when === 'during') await disconnect()
      await cache.getOrSet('key', () => 'stale', options)
      await sleep(10)
      await cache.getOrSet('key', fail, options)
      if (when === 'before') await disconnect()
      await sleep(5000)
      expect(await cache.getOrSet('key', fail, options)).toBe('stale')
      await expect(cache.getOrSet('key', fail)).rejects.toThrow('the source is down')
      await expect(cache.get('key')).rejects.toThrow(CacheConnectionError)
      await sleep(15_000)
      await expect(cache.getOrSet('key', fail, options)).rejects.toThrow('the source is down')
    }),
  )

  it('drops a stale value if the loader returns undefined', () =>
    onOneServer(SERVE_STALE, async ({ cache, disconnect, sleep }) => {
      const options = { ttl: 1, staleIfError: 60, allowUndefined: true }
      await disconnect()
      await cache.getOrSet('key', () => 'old', options)
      await sleep(2000)
      expect(await cache.getOrSet('key', () => undefined, options)).toBeUndefined()
      await expect(cache.getOrSet('key', fail, options)).rejects.toThrow('the source is down')
    }))

  it.each([0, 70])('keeps loaded values only until the server recovers, after %i seconds without reads', (seconds) =>
    onOneServer(SERVE_STALE, async ({ cache, other, disconnect, recover, sleep }) => {
      await disconnect()
      for (const key of ['a', 'b']) await cache.getOrSet(key, () => 'first outage')
      await other.set('a', 'stored')
      await sleep(seconds * 1000)
      await recover()
      expect([await cache.get('a'), await other.get('b')]).toEqual(['stored', undefined])
      await disconnect()
      expect(await cache.getOrSet('b', () => 'second outage')).toBe('second outage')
    }),
  )

  it("doesn't keep a value whose load outlasts the outage", () =>
    onOneServer(SERVE_STALE, async ({ cache, disconnect, recover }) => {
      await disconnect()
      await cache.getOrSet('key', () => recover().then(() => 'first outage'))
      await disconnect()
      expect(await cache.getOrSet('key', () => 'second outage')).toBe('second outage')
    }))

  it("doesn't resurrect a value after an earlier read found it deleted on the server", () =>
    onOneServer(SERVE_STALE, async ({ cache, other, disconnect, recover }) => {
      await setAndRead(cache, 'key', 'old')
      await disconnect()
      await other.delete('key')
      await recover()
      expect(await cache.get('key')).toBeUndefined()
      await disconnect()
      await expect(cache.get('key')).rejects.toThrow(CacheConnectionError)
    }))

  it("doesn't let a loader cache a parent entry that it built from a possibly stale value", () =>
    onOneServer(SERVE_STALE, async ({ cache, other, store }) => {
      await setAndRead(cache, 'user', 'old')
      store.fail(/read user/, new CacheConnectionError('down'))
      expect([await cache.getOrSet('page', () => cache.get('user')), await other.has('page')]).toEqual(['old', false])
    }))

  it("doesn't hide an error that has nothing to do with the connection", () =>
    onOneServer({ nearCache: { ttl: 1, serveStaleOnOutage: '10m' } }, async ({ cache, store, sleep }) => {
      await setAndRead(cache, 'key', 'old')
      await sleep(1500)
      store.fail(/read/, new CacheSerializationError('damaged'))
      await expect(cache.get('key')).rejects.toThrow('damaged')
    }))
})

it.each([undefined, false, 'false'] as const)(
  'with serveStaleOnOutage: %j, a near cache serves nothing during an outage',
  (serveStaleOnOutage) =>
    onOneServer({ nearCache: { serveStaleOnOutage } }, async ({ cache, disconnect }) => {
      await setAndRead(cache, 'read', 'old')
      await disconnect()
      await expect(cache.get('read')).rejects.toThrow(CacheConnectionError)
      expect([await cache.getOrSet('key', () => 1), await cache.getOrSet('key', () => 2)]).toEqual([1, 2])
      expect(cache.getStats().near!.items).toBe(1)
    }),
)
