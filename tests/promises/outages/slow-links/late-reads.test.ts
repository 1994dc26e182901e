/** During congestion, `getOrSet` keeps a slow read in flight instead of repeating it. */
import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

const STORE_DOWN = new CacheConnectionError('the store is down')
const SOURCE_DOWN = new Error('the source is down')

describe('once congestion has made a call read twice, getOrSet', () => {
  const cause = new CacheTimeoutError('late', { code: 'CONGESTED' })
  const CONGESTED = new CacheTimeoutError('late', { cause, node: 'redis:6379' })
  const whileCongested: typeof onOneServer = (options, run) =>
    onOneServer(options, async (scenario) => {
      const { cache, other, store, slowLoad } = scenario
      await other.set('key', 'cached')
      store.fail(/read/, CONGESTED)
      await cache.getOrSet('first', slowLoad(200, 1))
      store.take()
      return run(scenario)
    })

  it.each([
    ['is slow', 5000, 'loaded'],
    ['fails', 10, SOURCE_DOWN],
  ])('returns the late reply to its only read if the loader %s', (_, ms, result) =>
    whileCongested({}, async ({ cache, store, slowLoad }) => {
      store.delay(/read/, 1500)
      expect([await cache.getOrSet('key', slowLoad(ms, result)), store.take()]).toEqual(['cached', ['read key']])
      expect(cache.getStats()).toMatchObject({ degraded: 2 })
    }),
  )

  it('still starts the loader after a quarter of operationTimeout', () =>
    whileCongested({}, async ({ testbed, cache, store }) => {
      store.delay(/read/, 1500)
      expect(await testbed.durationOf(cache.getOrSet('key', () => 1))).toBeLessThan(501)
    }))

  it('keeps a late reply in the near cache', () =>
    whileCongested({ nearCache: true }, async ({ cache, store, slowLoad }) => {
      store.delay(/read/, 700)
      await cache.getOrSet('key', slowLoad(5000, 'loaded'))
      expect([await cache.get('key'), store.take()]).toEqual(['cached', ['read key']])
    }))

  it("doesn't keep a late reply whose key was changed in the meantime", () =>
    whileCongested({ nearCache: true }, async ({ cache, other, store, sleep }) => {
      store.delayResponse(/read/, 1000)
      await cache.getOrSet('key', () => 'loaded')
      await other.set('key', 'new')
      await sleep(600)
      expect(await cache.get('key')).toBe('new')
    }))

  it("doesn't mistake a slow schema for a slow store", () =>
    whileCongested({}, async ({ cache, sleep }) => {
      const validate = (value: unknown) => sleep(700).then(() => ({ value }))
      const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
      expect(await cache.getOrSet('key', () => 'loaded', { schema })).toBe('cached')
    }))

  it('reads again if the loader fails after a late miss', () =>
    whileCongested({}, async ({ cache, other, store, slowLoad, sleep }) => {
      store.delay(/read/, 700)
      const result = cache.getOrSet('new', slowLoad(3000, SOURCE_DOWN))
      await sleep(1500)
      await other.set('new', 'cached')
      expect(await result).toBe('cached')
    }))

  it('keeps reading twice if the error came from several replicas', () =>
    onOneServer({}, async ({ cache, store, slowLoad }) => {
      store.fail(/read/, new CacheTimeoutError('late', { cause }))
      await cache.getOrSet('first', slowLoad(200, 1))
      store.take()
      store.delay(/read/, 700)
      await cache.getOrSet('key', slowLoad(1000, 'loaded'))
      expect(store.take()).toEqual(['read key', 'read key'])
    }))

  it("doesn't read a third time if that call's loader fails too", () =>
    onOneServer({}, async ({ cache, store, slowLoad }) => {
      store.fail(/read/, CONGESTED, 2)
      await expect(cache.getOrSet('key', slowLoad(1000, SOURCE_DOWN), { staleIfError: '1h' })).rejects.toThrow()
      expect(store.take()).toEqual(['read key', 'read key'])
    }))

  it.each([
    ['fails', {}],
    ['times out with staleIfError', { timeout: '4s', staleIfError: '1h' }],
  ] as const)('reads again for every call whose loader %s after the congestion has ended', (_, options) =>
    onOneServer({}, async ({ cache, other, store, slowLoad, sleep }) => {
      await other.setMany({ a: 'cached', b: 'cached', c: 'cached' })
      // The first call finds the server silent. Its last read must not make the client assume congestion again.
      const silence = new CacheTimeoutError('late', { cause: new CacheTimeoutError('silent'), node: 'redis:6379' })
      store.fail(/read a/, silence, 2)
      store.fail(/read/, CONGESTED, 4)
      const call = (key: string) => cache.getOrSet(key, slowLoad(5000, SOURCE_DOWN), options)
      const results = ['a', 'b', 'c'].map((key, i) => sleep(40 * i).then(() => call(key)))
      expect(await Promise.all(results)).toEqual(['cached', 'cached', 'cached'])
    }),
  )

  it('still reads again if its read fails early', () =>
    whileCongested({}, async ({ cache, store, slowLoad }) => {
      store.fail(/read/, STORE_DOWN)
      expect(await cache.getOrSet('key', slowLoad(5000, 'loaded'))).toBe('cached')
    }))

  it('reports CONGESTED as the cause of a late read', () =>
    whileCongested({}, async ({ cache, store, errors }) => {
      store.delay(/read/, 1500)
      await cache.getOrSet('key', () => 1)
      expect(errors.slice(1)).toMatchObject([{ code: 'TIMEOUT', cause: { code: 'CONGESTED' } }])
    }))

  it("doesn't read again for staleIfError if the late read is a hit", () =>
    whileCongested({}, async ({ cache, store, slowLoad }) => {
      store.delay(/read/, 700)
      const result = await cache.getOrSet('key', slowLoad(10, SOURCE_DOWN), { staleIfError: '1h' })
      expect([result, store.take()]).toEqual(['cached', ['read key']])
    }))

  it('still serves a stale value with staleIfError', () =>
    whileCongested({ loading: { staleIfError: '1h' } }, async ({ cache, other, store, slowLoad, sleep }) => {
      await other.getOrSet('brief', () => 'stale', { ttl: '100ms' })
      await sleep(200)
      store.delay(/read/, 700)
      expect(await cache.getOrSet('brief', slowLoad(10, SOURCE_DOWN))).toBe('stale')
    }))

  it('still rejects when its signal aborts', () =>
    whileCongested({}, async ({ cache, store, slowLoad, sleep }) => {
      const controller = new AbortController()
      const load = slowLoad(10, 'loaded')
      store.delay(/read/, 1500)
      void sleep(100).then(() => controller.abort('left'))
      await expect(cache.with({ signal: controller.signal }).getOrSet('key', load)).rejects.toBe('left')
      expect(load).not.toHaveBeenCalled()
    }))

  it('goes back to short reads once the server has caught up', () =>
    whileCongested({}, async ({ cache, store, slowLoad, sleep }) => {
      await sleep(3000)
      store.delay(/read/, 700)
      await cache.getOrSet('key', slowLoad(1000, 'loaded'))
      expect(store.take()).toEqual(['read key', 'read key'])
    }))
})
