/** Each accepted duration has its effect on real servers, even beyond a timer's 24 days, or without a limit. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, type Duration, withLock } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { cachePairs } from '#kit/clients/cache-pairs.js'
import { keep } from '#kit/clients/near-hits.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

const DURATIONS = ['30d', '100y', Number.POSITIVE_INFINITY]
const tags = ['tag']
const fail = () => Promise.reject(new Error('the source is down'))
const slowly = (value: unknown) => () => sleep(100, value)
const isLong = async (cache: Cache) => (await cache.ttl('key'))! > 29 * 86_400
const loadBriefly = (cache: Cache, options: object) =>
  cache.getOrSet('key', () => true, { ttl: '1ms', tags, ...options }).then(() => sleep(20))

/** Each function resolves to `true` if the option took effect. */
const EFFECTS: Record<string, (long: Duration, a: Cache<any>, b: Cache<any>) => Promise<unknown>> = {
  ttl: (ttl, a, b) => a.set('key', 1, { ttl, tags }).then(() => isLong(b)),
  sliding: (sliding, a, b) => a.set('key', 1, { sliding, tags }).then(() => isLong(b)),
  touch: (ttl, a, b) => a.set('key', 1, { tags }).then(async () => (await a.touch('key', ttl)) && isLong(b)),
  increment: (ttl, a, b) => a.increment('key', 1, { ttl }).then(() => isLong(b)),
  'ttl with jitter and refreshAhead': (ttl, a, b) =>
    a.getOrSet('key', () => 1, { ttl, refreshAhead: ttl, jitter: 0.01, tags }).then(() => isLong(b)),
  timeout: (timeout, a) => a.getOrSet('key', slowly(true), { timeout }),
  softTimeout: (softTimeout, a, b) =>
    loadBriefly(a, { staleIfError: '1h' }).then(
      async () => (await b.getOrSet('key', slowly('new'), { staleIfError: '1h', softTimeout })) === 'new',
    ),
  staleIfError: (staleIfError, a, b) =>
    loadBriefly(a, { staleIfError }).then(() => b.getOrSet('key', fail, { staleIfError })),
  staleWhileRevalidate: (staleWhileRevalidate, a, b) =>
    loadBriefly(a, { staleWhileRevalidate }).then(() => b.getOrSet('key', () => false, { staleWhileRevalidate })),
  async errorTtl(errorTtl, a) {
    await a.getOrSet('key', fail, { errorTtl }).catch(() => sleep(20))
    return a.getOrSet('key', () => false, { errorTtl }).catch(() => true)
  },
  async lease(lease, a, b) {
    const load = vi.fn(slowly(1))
    await Promise.all([a.start(), b.start()])
    await Promise.all([a, b].map((cache) => cache.getOrSet('key', load, { singleFlight: 'cluster', lease })))
    return load.mock.calls.length === 1
  },
  "a lock's timeout": async (timeout, a, b) =>
    (await Promise.all([a, b].map((cache) => withLock(cache, 'key', slowly(true), { timeout })))).every(Boolean),
}

describe.each(cachePairs())('%s', (_, open) => {
  // The options share a pair of clients, because a cluster takes two seconds to start.
  it.each(DURATIONS)('every option takes effect with a duration of %s', async (duration) => {
    const [a, b] = await open()
    using emitWarning = vi.spyOn(process, 'emitWarning')
    for (const [index, [option, takesEffect]] of Object.entries(EFFECTS).entries()) {
      const name = `option${index}`
      const outcome = await takesEffect(duration, a.namespace(name), b.namespace(name)).catch((error) => error)
      expect.soft([outcome, emitWarning.mock.calls.splice(0)], option).toEqual([true, []])
    }
  })
})

it.each(DURATIONS)('a near cache serves an entry during an outage if every duration is %s', async (ttl) => {
  const nodes = await startNodes(1)
  const cache = openCache(nodes, { defaultTtl: ttl, nearCache: { ttl, serveStaleOnOutage: ttl } })
  cache.on('error', () => undefined)
  await cache.set('key', 'kept', { tags })
  await keep(cache, 'key')
  await nodes[0]!.stop()
  await expect(cache.get('other')).rejects.toThrow()
  expect(await cache.getOrSet('key', fail)).toBe('kept')
})
