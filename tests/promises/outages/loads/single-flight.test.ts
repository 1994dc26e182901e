/** With `singleFlight: 'cluster'`, one client at a time loads a key, even when loads fail or their client dies. */
import type { LoadContext } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'

const CLUSTER = { loading: { singleFlight: 'cluster' } } as const
const hang = () => new Promise<never>(() => undefined)

it('waiting clients take over one at a time when loads keep failing, and share the first value', () =>
  onOneServer(CLUSTER, async ({ newClient, sleep }) => {
    const loads = { started: 0, running: 0, mostAtOnce: 0 }
    const load = async () => {
      const attempt = ++loads.started
      loads.mostAtOnce = Math.max(loads.mostAtOnce, ++loads.running)
      await sleep(600)
      loads.running--
      if (attempt <= 3) throw new Error('the source is overloaded')
      return 'loaded'
    }
    const results = await Promise.all(
      Array.from({ length: 6 }, () =>
        newClient()
          .getOrSet('key', load)
          .catch(() => 'failed'),
      ),
    )
    expect(loads).toEqual({ started: 4, running: 0, mostAtOnce: 1 })
    expect(results.sort()).toEqual(['failed', 'failed', 'failed', 'loaded', 'loaded', 'loaded'])
  }))

it("a waiting client polls with backoff, and returns the holder's value without storing it again", () =>
  onOneServer(CLUSTER, async ({ cache, other, store, slowLoad, sleep }) => {
    void other.getOrSet('key', slowLoad(1000, 'theirs'))
    await sleep(50)
    expect(await Promise.all([cache.getOrSet('key', hang), cache.getOrSet('key', hang)])).toEqual(['theirs', 'theirs'])
    const calls = store.take()
    expect(new Set(calls)).toEqual(new Set(['read key', 'lease key']))
    expect(calls.filter((call) => call === 'lease key').length).toBeLessThan(10)
  }))

it("a waiting client's parent entry inherits the tags of the holder's value", () =>
  onOneServer({ ...CLUSTER, inheritTags: true }, async ({ cache, other, sleep }) => {
    void other.getOrSet('user', async ({ setTags }: LoadContext<unknown>) => {
      await sleep(200)
      setTags(['users'])
      return 'Ada'
    })
    await sleep(50)
    await cache.getOrSet('page', () => cache.getOrSet('user', hang))
    expect(await other.getEntry('page')).toMatchObject({ value: 'Ada', tags: ['users'] })
  }))

it.each([
  [{}, 10_000],
  [{ timeout: 3 }, 3000],
])('another client takes over from a dead holder with the options %j after %i ms', (options, ms) =>
  onOneServer(CLUSTER, async ({ testbed, cache, client, other, sleep }) => {
    void cache.getOrSet('key', hang, options)
    await sleep(50)
    client.process.die()
    expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded'))).toBeCloseTo(ms, -3)
    expect(await other.get('key')).toBe('loaded')
  }),
)

it('a holder releases its lease when it closes', () =>
  onOneServer(CLUSTER, async ({ testbed, cache, client, other, sleep }) => {
    const closed = errorOf(cache.getOrSet('key', hang))
    await sleep(50)
    await client.cache.close()
    expect(await closed).toMatchObject({ code: 'CLOSED' })
    expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded'))).toBeLessThan(100)
  }))

it('a waiting client stops polling when its call is aborted', () =>
  onOneServer(CLUSTER, async ({ cache, other, store, slowLoad, sleep }) => {
    void other.getOrSet('key', slowLoad(5000, 'theirs'))
    await sleep(50)
    const controller = new AbortController()
    void sleep(50).then(() => controller.abort('left'))
    await expect(cache.getOrSet('key', hang, { signal: controller.signal })).rejects.toBe('left')
    await sleep(500)
    store.take()
    await sleep(1000)
    expect(store.take()).toEqual([])
  }))

it.each([false, true])('a client stores its value although the key was deleted while it waited (force: %s)', (force) =>
  onOneServer(CLUSTER, async ({ cache, other, slowLoad, sleep }) => {
    void other.getOrSet('key', slowLoad(500, 'outdated'))
    await sleep(50)
    await Promise.all([cache.getOrSet('key', () => 'new', { force }), sleep(100).then(() => other.delete('key'))])
    expect(await other.get('key')).toBe('new')
  }),
)

it("a refresh runs its loader instead of mistaking the cached value for another client's result", () =>
  onOneServer(CLUSTER, async ({ cache, other, sleep }) => {
    await cache.set('key', 'old', 60)
    await cache.getOrSet('key', () => 'new', { ttl: '1h', refreshAhead: '10m' })
    await sleep(100)
    expect(await other.get('key')).toBe('new')
  }))

it('a holder keeps its lease until the value is stored, even with waitForWrite: false', () =>
  onOneServer({ ...CLUSTER, waitForWrite: false }, async ({ cache, other, store, sleep }) => {
    store.delay(/fill/, 300)
    void cache.getOrSet('key', () => 'first')
    await sleep(50)
    expect(await other.getOrSet('key', () => 'second')).toBe('first')
  }))

it.each([
  ['read', ['read key']],
  ['lease', ['read key', 'lease key', 'read key', 'fill key']],
])('a client loads without a lease if its %s fails', (method, calls) =>
  onOneServer(CLUSTER, async ({ cache, store }) => {
    store.fail(new RegExp(method), new CacheConnectionError('down'))
    expect([await cache.getOrSet('key', () => 'loaded'), store.take()]).toEqual(['loaded', calls])
  }),
)

it('a waiting client loads and reports the failure if the store becomes unreachable', () =>
  onOneServer(CLUSTER, async ({ cache, other, errors, slowLoad, sleep, disconnect }) => {
    void other.getOrSet('key', slowLoad(9000, 'theirs'))
    await sleep(50)
    const [value] = await Promise.all([cache.getOrSet('key', () => 'own'), sleep(100).then(disconnect)])
    expect([value, errors]).toEqual(['own', [expect.any(CacheConnectionError)]])
  }))
