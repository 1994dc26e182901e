/** Measures the real memory that a holder of data keeps, and builds the entries that the retention tests give it. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { randomUUID } from 'node:crypto'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Cache, CancelTimer, Clock, GetOrSetOptions } from '@mtaio/core'
import { systemClock } from '@mtaio/core/engine'
import { ManualClock } from '@mtaio/core/testing'
import { expect } from 'vitest'

setFlagsFromString('--expose-gc')
const gc: () => void = runInNewContext('gc')

export const LIMIT = 2 ** 19
/** What an empty holder may use for each server, mostly for its connections. */
const FIXED_COST = 2 ** 18
export const NEAR = { nearCache: { maxMemory: LIMIT, ttl: '1h' } }
export const SLOW = { timeout: 120_000 }

type Closable = AsyncDisposable & { start?(): Promise<unknown> }
export type Open<Holder = Cache> = () => (Holder & Closable) | Promise<Holder & Closable>
export type Add<Holder = Cache> = (holder: Holder, key: string) => unknown
export type Row = [name: string, entries: number, open: Open, add: Add]

/** A new string, as from a socket. `repeat` alone would share its parts. */
export const received = (length: number) => Buffer.alloc(length, randomUUID()).toString()
export const pooled = (length: number) => Buffer.from(received(length))
export const user = () => ({ id: received(36), bio: received(200) })

export const set = (create: () => unknown) => (cache: Cache, key: string) => cache.set(key, create(), '1h')
export const read = (create: () => unknown) => (cache: Cache, key: string) =>
  set(create)(cache, key).then(() => cache.get(key))
export const tagged: Add = (cache) => cache.set(received(36), 1, { ttl: '1h', tags: [received(36)] })

/** Caches an error whose loader refers to a large request. */
export const fail =
  (create: (text: string) => unknown, options?: GetOrSetOptions) =>
  (cache: Cache, key: string, request = received(20_000)) =>
    cache
      .getOrSet(key, () => Promise.reject(create(`${request.length}`)), { errorTtl: '1h', ...options })
      .catch(() => {})

/**
 * Reads a large value in the same tick as `add`, so that a server's replies to both arrive in one chunk. The braces put
 * both keys in the same Redis Cluster slot.
 */
export const besideLargeRead =
  (add: Add): Add =>
  async (cache, key) => {
    if (!(await cache.has(`{${key}}`))) await cache.set(`{${key}}`, received(40_000), '1h')
    await Promise.all([add(cache, key), cache.peek(`{${key}}`)])
  }

/** Caches an error for a key that has a stale value. */
export const failWhenStale: Add = async (cache, key) => {
  const options = { ttl: '1h', staleIfError: '1h' }
  await cache.getOrSet(key, () => received(100), options)
  await cache.expire(key)
  await besideLargeRead(fail(RangeError, options))(cache, key)
}

/** A cached error's timer outlives its cache, so these rows use a clock that's freed along with the cache. */
export const manual = (kind: (options: { clock: Clock }) => Open) => () => kind({ clock: new ManualClock() })()

/** Like `manual`, but with the system's timers, which it cancels when the cache is closed. */
export const timed = (kind: (options: { clock: Clock }) => Open) => async () => {
  const timers: CancelTimer[] = []
  const setTimer = (fire: () => void, delay: number) => {
    const cancel = systemClock.setTimer(fire, delay)
    if (delay >= 3_600_000) timers.push(cancel)
    return cancel
  }
  const cache = await kind({ clock: { now: systemClock.now, setTimer } })()
  cache.on('error', () => {})
  const close = cache[Symbol.asyncDispose].bind(cache)
  return Object.assign(cache, {
    async [Symbol.asyncDispose]() {
      await close()
      for (const cancel of timers) cancel()
    },
  })
}

const requests = new AsyncLocalStorage<string>()
export const inRequest =
  (add: Add): Add =>
  (cache, key) =>
    requests.run(received(20_000), add, cache, key)

/** Wraps a cache whose store is unavailable, so that it isn't started. */
export const failing = (cache: Cache) => {
  cache.on('error', () => {})
  return { cache, [Symbol.asyncDispose]: () => cache.close() }
}
const failedWrite = inRequest((cache) => cache.set(received(100), received(5000), '1h'))
export const failedWrites =
  (count: number): Add<{ cache: Cache }> =>
  async ({ cache }, key) => {
    const results = await Promise.allSettled(Array.from({ length: count }, () => failedWrite(cache, key)))
    expect(results.filter(({ status }) => status === 'rejected').length).toBe(count)
  }

async function usedBytes(): Promise<number> {
  // Buffers and weakly held objects are only freed after the current task.
  for (let i = 0; i < 2; i++) {
    await new Promise(setImmediate)
    gc()
  }
  const data = getHeapSpaceStatistics().filter((space) => !/code|trusted/.test(space.space_name))
  return data.reduce((total, space) => total + space.space_used_size, process.memoryUsage().arrayBuffers)
}

async function usedWhenFull<Holder>(entries: number, open: Open<Holder>, add: Add<Holder>): Promise<number> {
  await using holder = await open()
  await holder.start?.()
  for (let i = 0; i < entries; i++) {
    await add(holder, `key${i}`)
    // Other requests use up the buffer pool's current block.
    const { buffer } = Buffer.allocUnsafe(1)
    while (Buffer.allocUnsafe(3000).buffer === buffer);
  }
  return await usedBytes()
}

/** Fills a holder, closes it, and checks how much memory that frees. */
export async function expectWithinTwice<Holder>(
  limit: number,
  entries: number,
  open: Open<Holder>,
  add: Add<Holder>,
  servers = 1,
): Promise<void> {
  const full = await usedWhenFull(entries, open, add)
  const freed = async () => full - (await usedBytes())
  // Wait until the closed holder has been freed. If that frees nothing, the row tests nothing.
  await expect.poll(freed, { timeout: 30_000 }).toBeGreaterThan(limit / 4)
  expect(((await freed()) - servers * FIXED_COST) / limit).toBeLessThan(2)
}
