import { TTLCache } from '@mtaio/core'
import { NestThrottlerStorage, RateLimitStore } from '@mtaio/core/rate-limit'
import { CacheClosedError, CacheConfigError } from '@mtaio/exceptions'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'

const NOW = 1_800_000_000_000

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'], now: NOW }))
afterEach(() => void vi.useRealTimers())

describe('RateLimitStore', () => {
  const open = (cache = new TTLCache(), prefix = 'api:') => {
    const store = new RateLimitStore(cache, { prefix })
    store.init({ windowMs: 1500 })
    return store
  }

  it('requires a prefix, because two limiters without one would share their counts', () => {
    for (const options of [undefined, {}, { prefix: undefined }]) {
      const create = () => new RateLimitStore(new TTLCache(), options as never)
      expect(create).toThrow(CacheConfigError)
      expect(create).toThrow("{ prefix: 'login:' }")
    }
  })

  it('counts in windows that begin with the first request', async () => {
    const store = open()
    const resetTime = new Date(NOW + 1500)
    expect(await store.increment('a')).toEqual({ totalHits: 1, resetTime })
    vi.advanceTimersByTime(1000)
    expect(await store.increment('a')).toEqual({ totalHits: 2, resetTime })
    expect(await store.get('a')).toEqual({ totalHits: 2, resetTime })
    vi.advanceTimersByTime(501)
    expect(await store.get('a')).toBeUndefined()
    expect(await store.increment('a')).toEqual({ totalHits: 1, resetTime: new Date(NOW + 3001) })
  })

  it('accepts an empty client key and a windowMs of 0', async () => {
    const store = open()
    expect(await store.increment('')).toMatchObject({ totalHits: 1 })
    store.init({ windowMs: 0 })
    expect(await store.increment('a')).toMatchObject({ totalHits: 1 })
    vi.advanceTimersByTime(2)
    expect(await store.increment('a')).toMatchObject({ totalHits: 1 })
  })

  it("decrements the current window's count without carrying over into the next window", async () => {
    const store = open()
    await store.increment('a')
    await store.increment('a')
    await store.decrement('a')
    expect(await store.get('a')).toMatchObject({ totalHits: 1 })
    vi.advanceTimersByTime(1501)
    await store.decrement('a')
    expect(await store.increment('a')).toMatchObject({ totalHits: 1 })
  })

  it('counts and resets limiters with different prefixes independently', async () => {
    const cache = new TTLCache()
    await cache.set('mine', 1)
    const [login, search] = [open(cache, 'login:'), open(cache, 'search:')]
    for (const store of [login, login, search]) await store.increment('a')
    await login.increment('b')
    await login.resetKey('b')
    expect([await login.get('a'), await login.get('b')]).toMatchObject([{ totalHits: 2 }, undefined])
    await login.resetAll()
    expect([await login.get('a'), await search.get('a')]).toMatchObject([undefined, { totalHits: 1 }])
    await open(cache, '').resetAll()
    expect([await search.get('a'), await cache.get('mine')]).toEqual([undefined, 1])
  })
})

describe('NestThrottlerStorage', () => {
  const request = (storage: NestThrottlerStorage, blockDuration: number, name = 'default') =>
    storage.increment('a', 1500, 2, blockDuration, name)

  it('blocks above the limit for the configured time, then counts from 1', async () => {
    const storage = new NestThrottlerStorage(new TTLCache())
    const free = { isBlocked: false, timeToBlockExpire: 0 }
    expect(await request(storage, 10_000)).toEqual({ totalHits: 1, timeToExpire: 2, ...free })
    vi.advanceTimersByTime(600)
    expect(await request(storage, 10_000)).toEqual({ totalHits: 2, timeToExpire: 1, ...free })
    expect(await request(storage, 10_000)).toMatchObject({ totalHits: 3, isBlocked: true, timeToBlockExpire: 10 })
    vi.advanceTimersByTime(9000)
    expect(await request(storage, 10_000)).toMatchObject({ isBlocked: true, timeToBlockExpire: 1 })
    expect(await request(storage, 10_000, 'other')).toMatchObject({ totalHits: 1, isBlocked: false })
    vi.advanceTimersByTime(1001)
    expect(await request(storage, 10_000)).toEqual({ totalHits: 1, timeToExpire: 2, ...free })
  })

  it("doesn't write for a blocked client, but notices when the block is deleted", async () => {
    const cache = new TTLCache()
    const counts = cache.namespace('throttler')
    const storage = new NestThrottlerStorage(cache)
    for (let time = 0; time < 3; time++) await request(storage, 10_000)
    const { sets } = counts.getStats()
    expect(await request(storage, 10_000)).toMatchObject({ isBlocked: true, timeToBlockExpire: 10 })
    expect(counts.getStats().sets).toBe(sets)
    await counts.clear()
    await request(new NestThrottlerStorage(cache), 10_000)
    expect(await request(storage, 10_000)).toMatchObject({ totalHits: 2, isBlocked: false })
  })

  it('blocks until the window ends when blockDuration is 0', async () => {
    const storage = new NestThrottlerStorage(new TTLCache())
    for (let time = 0; time < 2; time++) await request(storage, 0)
    expect(await request(storage, 0)).toMatchObject({ isBlocked: true, timeToBlockExpire: 2 })
    vi.advanceTimersByTime(1501)
    expect(await request(storage, 0)).toMatchObject({ totalHits: 1, isBlocked: false })
  })

  it.each([0, 10_000])(
    'gives the same answers in an outage as before, with blockDuration %d',
    async (blockDuration) => {
      const closed = new TTLCache()
      const [healthy, failing] = [new NestThrottlerStorage(new TTLCache()), new NestThrottlerStorage(closed)]
      await closed.close()
      for (let time = 0; time < 60; time++) {
        expect(await request(failing, blockDuration)).toEqual(await request(healthy, blockDuration))
        vi.advanceTimersByTime(430)
      }
    },
  )

  it.each([0, 10_000])(
    'keeps a block in an outage unless it was lifted, with blockDuration %d',
    async (blockDuration) => {
      const cache = new TTLCache()
      const [kept, lifted] = [new NestThrottlerStorage(cache), new NestThrottlerStorage(cache)]
      for (const storage of [kept, kept, kept, lifted]) await request(storage, blockDuration)
      await cache.namespace('throttler').clear()
      await request(lifted, blockDuration)
      await cache.close()
      expect(await request(kept, blockDuration)).toMatchObject({ isBlocked: true })
      expect(await request(lifted, blockDuration)).toMatchObject({ isBlocked: false })
    },
  )

  it('forgets the least recent clients in an outage once their keys exceed its memory limit', async () => {
    const cache = new TTLCache()
    const storage = new NestThrottlerStorage(cache)
    await cache.close()
    const hitsOf = async (client: number) =>
      (await storage.increment(`${client}`.padEnd(20_000), 1500, 2, 0, 'default')).totalHits
    for (let client = 0; client < 1000; client++) await hitsOf(client)
    expect([await hitsOf(999), await hitsOf(0)]).toEqual([2, 1])
  })

  it('counts in the process while the cache fails, unless `onError` throws', async () => {
    const cache = new TTLCache()
    const errors: unknown[] = []
    const storage = new NestThrottlerStorage(cache, { onError: (error) => errors.push(error) })
    const strict = new NestThrottlerStorage(cache, {
      async onError(error) {
        throw error
      },
    })
    await cache.close()
    for (const isBlocked of [false, false, true, true]) expect(await request(storage, 0)).toMatchObject({ isBlocked })
    expect(errors).toHaveLength(4)
    await expect(request(strict, 0)).rejects.toThrow(CacheClosedError)
  })
})
