import { ManualClock } from '@mtaio/core/testing'
import { expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it.each([
  [{}, 30_000],
  [{ timeout: '5s' }, 5000],
] as const)(
  'with %j, close() waits %i ms before aborting a hung refresh that was passed to waitUntil',
  async (limit, ms) => {
    const clock = new ManualClock()
    const cache = openCache(await startNodes(1), { clock })
    const refreshes: Promise<unknown>[] = []
    const options = {
      ...limit,
      staleWhileRevalidate: '1h',
      waitUntil: (refresh: Promise<unknown>) => void refreshes.push(refresh),
    } as const
    await cache.getOrSet('k', () => 'old', options)
    await cache.expire('k')
    const aborted = vi.fn()
    const hang = ({ signal }: { signal: AbortSignal }) => new Promise(() => signal.addEventListener('abort', aborted))
    expect(await cache.getOrSet('k', hang, options)).toBe('old')
    const closed = cache.close()
    clock.advance(ms - 1)
    await new Promise(setImmediate)
    expect(aborted).not.toHaveBeenCalled()
    clock.advance(1)
    await Promise.all([closed, ...refreshes])
    expect(aborted).toHaveBeenCalledOnce()
  },
)

it("doesn't wait for other refreshes, whose loader may return a fallback because its database has closed", async () => {
  const nodes = await startNodes(1)
  // This clock never advances, so a close() that waited would hang, as it would under fake timers.
  const cache = openCache(nodes, { clock: new ManualClock() })
  const options = { staleWhileRevalidate: '1h' } as const
  await cache.getOrSet('users', () => ['Ada'], options)
  await cache.getOrSet('posts', () => ['Hello'], options)
  await Promise.all([cache.expire('users'), cache.expire('posts')])
  let closeDatabase!: () => void
  const query = new Promise((_, reject) => {
    closeDatabase = reject
  })
  await cache.getOrSet('users', () => query.catch(() => []), options)
  await cache.getOrSet('posts', () => new Promise(() => {}), options)

  closeDatabase()
  await cache.close()
  expect(await openCache(nodes).getOrSet('users', () => ['reloaded'], options)).toEqual(['Ada'])
})

it("doesn't start a refresh for a read that finishes while the cache is closing", async () => {
  const clock = new ManualClock()
  const cache = openCache(await startNodes(1), { clock })
  await cache.set('k', 'old', 60)
  clock.advance(50_000)
  const load = vi.fn(() => 'new')
  // The connection stays open for this write, so the read gets its response.
  const written = cache.set('other', 1)
  const read = cache.getOrSet('k', load, { refreshAhead: 20 })
  await Promise.all([cache.close(), written])
  expect(await read).toBe('old')
  expect(load).not.toHaveBeenCalled()
})
