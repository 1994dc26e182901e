/** `getOrSet` returns a value whatever happens to the store, and reports the failure instead of throwing it. */
import { systemClock } from '@mtaio/core/engine'
import { CacheConnectionError, CacheLoadError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { recordEvents } from '#kit/simulated/events.js'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'
import { failOnlyAtDeadlines, manyEntries } from '#kit/simulated/standalone.js'

const STORE_DOWN = new CacheConnectionError('the store is down')
const SOURCE_DOWN = new Error('the source is down')

it("emits 'node-down' and uses the loader during an outage, then emits 'node-up' and caches again", () =>
  onOneServer({}, async ({ cache, client, other, errors, disconnect, recover }) => {
    const events = recordEvents(client.cache)
    await disconnect()
    expect(await cache.getOrSet('key', () => 'uncached')).toBe('uncached')
    expect(cache.getStats()).toMatchObject({ degraded: 1, loads: 1, hits: 0, misses: 0, sets: 0 })
    expect([events.nodes, errors]).toEqual([['n1:1 down'], [expect.any(CacheConnectionError)]])

    await recover()
    cache.resetStats()
    expect([await cache.getOrSet('key', () => 'cached'), await other.get('key')]).toEqual(['cached', 'cached'])
    expect(cache.getStats()).toMatchObject({ degraded: 0, loads: 1, misses: 1, sets: 1 })
    expect(events.nodes).toEqual(['n1:1 down', 'n1:1 up'])
  }))

describe('if its read fails, getOrSet', () => {
  it('starts the loader after a quarter of operationTimeout', () =>
    onOneServer({}, async ({ testbed, cache, node }) => {
      node.process.stop()
      expect(await testbed.durationOf(cache.getOrSet('key', () => 1))).toBeLessThan(501)
    }))

  it.each([
    ['is slow', 5000, 'loaded'],
    ['fails', 10, SOURCE_DOWN],
  ])('reads again and returns the cached value if the loader %s', (_, ms, result) =>
    onOneServer({}, async ({ cache, store, slowLoad }) => {
      await cache.set('key', 'cached')
      store.fail(/read/, STORE_DOWN)
      expect(await cache.getOrSet('key', slowLoad(ms, result))).toBe('cached')
    }),
  )

  it("waits for a slow loader if the second read finds only another fingerprint's value", () =>
    onOneServer({}, async ({ cache, store, slowLoad }) => {
      await cache.set('key', 'cached', { fingerprint: 'v1' })
      store.fail(/read/, STORE_DOWN)
      expect(await cache.getOrSet('key', slowLoad(500, 'loaded'), { fingerprint: 'v2' })).toBe('loaded')
    }))

  it("doesn't read again if the loader is fast or times out", () =>
    onOneServer({}, async ({ cache, store, slowLoad, sleep }) => {
      store.fail(/read/, STORE_DOWN, 2)
      await cache.getOrSet('fast', () => 1)
      const error = await errorOf(cache.getOrSet('late', slowLoad(500, 1), { timeout: '50ms' }))
      await sleep(1000)
      expect([error.code, store.take()]).toEqual(['TIMEOUT', ['read fast', 'read late']])
    }))

  it("doesn't read a third time if the loader fails after the second read has answered the call", () =>
    onOneServer({}, async ({ cache, other, store, slowLoad, sleep }) => {
      await other.set('key', 'cached')
      store.fail(/read/, STORE_DOWN)
      await cache.getOrSet('key', slowLoad(500, SOURCE_DOWN))
      await sleep(1000)
      expect(store.take()).toEqual(['read key', 'read key'])
    }))

  it('shares the load with other calls during the outage, but not with a call that reaches the store', () =>
    onOneServer({}, async ({ cache, other, store, slowLoad }) => {
      store.fail(/read/, STORE_DOWN, 2)
      const calls = ['first', 'second', 'third'].map((value) => cache.getOrSet('key', slowLoad(50, value)))
      expect([await Promise.all(calls), await other.get('key')]).toEqual([['first', 'first', 'third'], 'third'])
    }))
})

it('a large getOrSetMany returns the loaded values within its timeout while the server hangs', () =>
  onOneServer({}, async ({ testbed, cache, node }) => {
    const rows = manyEntries(1000)
    failOnlyAtDeadlines(testbed)
    node.process.stop()
    const loading = cache.getOrSetMany([...rows.keys()], () => rows, { timeout: 1 })
    expect(await testbed.durationOf(loading)).toBeLessThan(1000)
    expect([...(await loading)]).toEqual([...rows])
  }))

it('staleIfError serves the value that was read before the load, if both the source and the store then fail', () =>
  onOneServer({ loading: { ttl: 1, staleIfError: 60 } }, async ({ cache, sleep, disconnect }) => {
    await cache.getOrSet('key', () => 'stale')
    await sleep(2000)
    expect(await cache.getOrSet('key', () => disconnect().then(() => Promise.reject(SOURCE_DOWN)))).toBe('stale')
    expect(cache.getStats()).toMatchObject({ staleHits: 1, loadFailures: 1 })
  }))

it('getOrSet stops waiting for its writes after one fails to reach the store, until one succeeds', () =>
  onOneServer({}, async ({ testbed, cache, other, store, errors, sleep }) => {
    store.fail(/fill a/, STORE_DOWN)
    store.delay(/fill/, 200, 2)
    expect([await cache.getOrSet('a', () => 1), errors]).toEqual([1, [STORE_DOWN]])
    expect(await testbed.durationOf(cache.getOrSet('b', () => 2))).toBeLessThan(200)
    await sleep(300)
    expect(await testbed.durationOf(cache.getOrSet('c', () => 3))).toBeGreaterThan(200)
    expect([...(await other.getMany(['a', 'b', 'c'])).values()]).toEqual([undefined, 2, 3])
  }))

it("a failed load is an 'error' event only if it ran in the background, where no caller sees it", () =>
  onOneServer({ loading: { ttl: 1, staleWhileRevalidate: 60 } }, async ({ cache, errors, slowLoad, sleep }) => {
    await errorOf(cache.getOrSet('key', slowLoad(1, SOURCE_DOWN)))
    expect(errors).toEqual([])
    await cache.getOrSet('key', () => 'stale')
    await sleep(2000)
    expect(await cache.getOrSet('key', slowLoad(1, SOURCE_DOWN))).toBe('stale')
    await sleep(50)
    expect(errors).toEqual([expect.any(CacheLoadError)])
    expect(errors[0]).toMatchObject({ key: 'key', cause: SOURCE_DOWN })
  }))

it('a read succeeds if renewing its sliding TTL fails, and later reads share one renewal', () =>
  onOneServer({}, async ({ cache, other, store, errors, sleep }) => {
    await cache.set('key', 1, { sliding: 10, ttl: 600 })
    await sleep(5000)
    store.fail(/touch/, STORE_DOWN)
    expect([await cache.get('key'), errors]).toEqual([1, [STORE_DOWN]])
    store.take()
    await Promise.all([cache.get('key'), cache.get('key')])
    await cache.get('key')
    expect(store.take()).toEqual(['read key', 'read key', 'touch key', 'read key'])
    expect(await other.ttl('key')).toBeCloseTo(10, 0)
  }))

it("counts every failure, but emits identical 'error' events only once in 100 ms", () =>
  onOneServer({}, async ({ cache, store, errors }) => {
    const now = vi.spyOn(systemClock, 'now')
    onTestFinished(() => now.mockRestore())
    const failAt = (time: number, message: string) => {
      now.mockReturnValue(time)
      store.fail(/read/, new CacheConnectionError(message))
      return cache.getOrSet('key', () => 1)
    }
    for (const time of [1000, 1099, 1100]) await failAt(time, 'down')
    await failAt(1101, 'reset')
    expect([errors.map(({ message }) => message), cache.getStats().degraded]).toEqual([['down', 'down', 'reset'], 4])
  }))

it("a namespace's own 'error' listener keeps its errors from the root cache", () =>
  onOneServer({}, async ({ cache, store, errors }) => {
    const onError = vi.fn()
    cache.on('error', onError)
    store.fail(/read/, STORE_DOWN)
    await cache.getOrSet('key', () => 1)
    expect([onError.mock.calls, errors]).toEqual([[[STORE_DOWN]], []])
  }))

it("a read that close() interrupts isn't reported as a failure", () =>
  onOneServer({}, async ({ cache, client, store, errors }) => {
    store.delay(/read/, 100)
    const [error] = await Promise.all([errorOf(cache.getOrSet('key', () => 1)), client.cache.close()])
    expect([error.code, errors]).toEqual(['CLOSED', []])
  }))
