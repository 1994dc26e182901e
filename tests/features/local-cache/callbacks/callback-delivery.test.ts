/** Callbacks during `close()` and during a load. */
import { afterEach, expect, it, vi } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'

afterEach(() => void vi.useRealTimers())

it('close() emits a TIMEOUT error when onEvicted callbacks hang', async () => {
  vi.useFakeTimers()
  const errors: unknown[] = []
  const cache = new TTLCache({ evictionReasons: ['cleared'], onEvicted: () => new Promise(() => undefined) })
  cache.on('error', (error) => errors.push(error))
  await cache.setMany({ a: 1, b: 2 })
  await Promise.all([cache.close(), vi.advanceTimersByTimeAsync(10_000)])
  expect(errors).toMatchObject([{ code: 'TIMEOUT', message: expect.stringContaining('2 onEvicted') }])
})

it('overlapping flush() calls each wait for all earlier callbacks, but not for later ones', async () => {
  const finish = new Map<string, () => void>()
  const cache = new TTLCache({
    evictionReasons: ['deleted'],
    onEvicted: (key) => new Promise<void>((resolve) => finish.set(key, resolve)),
  })
  const flushed: string[] = []
  for (const key of ['a', 'b', 'c']) {
    await cache.set(key, 1)
    await cache.delete(key)
    void cache.flush().then(() => flushed.push(key))
  }
  async function flushedAfter(key: string) {
    finish.get(key)!()
    await new Promise(setImmediate)
    return flushed
  }
  expect(await flushedAfter('b')).toEqual([])
  expect(await flushedAfter('a')).toEqual(['a', 'b'])
  expect(await flushedAfter('c')).toEqual(['a', 'b', 'c'])
})

it("a loop that awaits flush() after each write doesn't accumulate timers", async () => {
  vi.useFakeTimers()
  const cache = new TTLCache({ maxSize: 1, onEvicted: async () => undefined })
  await cache.setMany({ a: 1, b: 2 })
  const timers = vi.getTimerCount()
  for (let index = 0; index < 100; index++) {
    await cache.set(`k${index}`, index)
    await cache.flush()
  }
  expect(vi.getTimerCount()).toBe(timers)
})

it.each(['onEvicted', 'a listener'])('%s can request the key whose loader caused the eviction', async (kind) => {
  vi.useFakeTimers()
  let requested: Promise<unknown> | undefined
  const request = (): void => {
    requested ??= cache.getOrSet('parent', () => 'second load').catch((error: unknown) => error)
  }
  const cache = new TTLCache<string>({ maxSize: 1, onEvicted: kind === 'onEvicted' ? request : undefined })
  if (kind === 'a listener') cache.on('evict', request)
  await cache.set('old', 'value')
  const loading = cache.getOrSet('parent', async () => {
    await cache.set('child', 'value')
    await new Promise((resolve) => setTimeout(resolve, 2000))
    return 'first load'
  })
  await vi.advanceTimersByTimeAsync(2000)
  expect([await loading, await requested]).toEqual(['first load', 'first load'])
})
