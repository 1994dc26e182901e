/** `cache.with({ timeout, signal })` behaves the same on every backend, so that a program's tests can run in memory. */
import { type Cache, type CallOptions, TTLCache, withLock } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { CacheClosedError, CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, expectTypeOf, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'

const hang = () => new Promise<never>(() => {})
const reason = new Error('the visitor has left')

describe.each(BACKENDS.filter((backend) => backend !== 'two Redis servers'))('a view on %s', (backend) => {
  async function open(options?: CreateCacheOptions): Promise<Cache> {
    const cache = (await startBackend(backend, options))()
    cache.on('error', () => {})
    await cache.start()
    return cache
  }

  it("shares its cache's entries and statistics, and passes a load's options on", async () => {
    const cache = await open({ load: ({ key }) => `of ${key}` })
    const view = cache.with({ timeout: '20s', signal: new AbortController().signal })
    class Options {
      get tags() {
        return ['tag']
      }
    }
    await view.set('a', 1)
    const loaded = [view.getOrSet('b'), view.getOrSet('c', new Options()), view.getOrSet('d', () => 4, '1h')]
    expect(await Promise.all(loaded)).toEqual(['of b', 'of c', 4])
    expect([await cache.get('a'), (await cache.getEntry('c'))?.tags]).toEqual([1, ['tag']])
    expect(await cache.ttl('d')).toBeGreaterThan(3000)
    expect((await Array.fromAsync(view.keys())).sort()).toEqual(['a', 'b', 'c', 'd'])
    expect(view.getStats().loads).toBe(3)
    await expect(view.getOrSet('e', () => 5, { tll: 1 } as never)).rejects.toThrow(CacheConfigError)
  })

  it('applies its timeout to loaders, in its namespaces and views too', async () => {
    const cache = await open({ load: hang })
    const view = cache.with({ timeout: '50ms' })
    const calls = [
      view.getOrSet('a', hang),
      view.getOrSet('b'),
      view.getOrSet('c', { timeout: '1h' }),
      view.getOrSetMany(['d'], hang),
      view.namespace('users').getOrSet('e', hang),
      view.with({ consistency: 'one' }).getOrSet('f', hang),
      memoize(view, hang, { namespace: 'hang' })(),
      cache.with({ timeout: '1h' }).getOrSet('g', hang, { timeout: '50ms' }),
    ]
    const errors = await Promise.all(calls.map((call) => call.catch(({ name, code }) => `${name} ${code}`)))
    expect(errors).toEqual(calls.map(() => 'CacheLoadError TIMEOUT'))
  })

  it("doesn't extend the cache's default timeout for loads", async () => {
    const cache = await open({ loading: { timeout: '50ms' } })
    await expect(cache.with({ timeout: '1h' }).getOrSet('a', hang)).rejects.toMatchObject({ code: 'TIMEOUT' })
  })

  it('stops waiting for a loader when its signal aborts', async () => {
    const controller = new AbortController()
    const view = (await open()).with({ signal: controller.signal })
    const load = () =>
      Promise.resolve()
        .then(() => controller.abort(reason))
        .then(hang)
    await expect(view.getOrSet('a', load)).rejects.toBe(reason)
  })

  it('stops waiting for a lock when its signal aborts', async () => {
    const cache = await open()
    const controller = new AbortController()
    await withLock(cache, 'job', async () => {
      const waiting = withLock(cache.with({ signal: controller.signal }), 'job', () => {}, { timeout: '1h' })
      controller.abort(reason)
      await expect(waiting).rejects.toBe(reason)
    })
  })

  it('rejects every call and changes nothing once its signal has aborted', async () => {
    const cache = await open()
    const controller = new AbortController()
    const view = cache.with({ signal: controller.signal })
    const find = memoize(view, async (id: number) => id, { namespace: 'find' })
    await Promise.all([cache.set('a', 1), find(7)])
    await find(7)
    controller.abort(reason)
    const calls = [
      view.get('a'),
      view.getOrSet('a', () => 2),
      view.getOrSetMany(['a'], () => ({ a: 2 })),
      view.set('a', 2),
      view.increment('a'),
      view.delete('a'),
      view.clear(),
      view.namespace('users').get('a'),
      view.transaction((transaction) => transaction.set('a', 2)),
      Array.fromAsync(view),
      find(7),
    ]
    expect(await Promise.all(calls.map((call) => call.catch((error) => error)))).toEqual(calls.map(() => reason))
    const { signal } = new AbortController()
    expect([await view.with({ signal }).get('a'), await view.getOrSet('a', () => 2, { signal })]).toEqual([1, 1])
  })

  it('leaves its cache or namespace open when `await using` disposes of it', async () => {
    const cache = await open()
    for (const handle of [cache, cache.namespace('users')]) {
      for (const options of [{ timeout: '20s' }, { consistency: 'one' }] as const) {
        await using view = handle.with(options)
        await view.increment('n')
      }
      expect(await handle.get('n')).toBe(2)
    }
  })

  it('opens namespaces that `await using` closes, and closes its cache in `close`', async () => {
    const cache = await open()
    const view = cache.with({ timeout: '20s' })
    const users = view.namespace('users')
    await users[Symbol.asyncDispose]()
    await expect(users.get('a')).rejects.toThrow(CacheClosedError)
    expect(await view.get('a')).toBeUndefined()
    await view.close()
    await expect(cache.get('a')).rejects.toThrow(CacheClosedError)
  })

  it('rejects invalid options', async () => {
    const cache = await open()
    for (const options of [{ timeout: Infinity }, { timeout: 0 }, { signal: {} }, { ttl: 1 }, undefined]) {
      expect(() => cache.with(options as CallOptions)).toThrow(CacheConfigError)
    }
  })
})

it("a view of a TTLCache calls its subclass's overrides", async () => {
  class TenantCache extends TTLCache {
    readonly #tenant = 'acme'
    override set(key: string, value: unknown): Promise<void> {
      return super.set(`${this.#tenant}:${key}`, value)
    }
  }
  const cache = new TenantCache()
  await cache.with({ timeout: 1 }).set('plan', 'free')
  expect(await cache.get('acme:plan')).toBe('free')
})

it("createCache in memory accepts listeners for Redis's events", async () => {
  await using cache = createCache()
  const listener = vi.fn()
  cache.on('node-down', (node) => listener(expectTypeOf(node).toBeString()))
  cache.with({ timeout: 1 }).namespace('users').on('node-up', listener)
  await cache.set('a', 1)
  expect(listener).not.toHaveBeenCalled()
})
