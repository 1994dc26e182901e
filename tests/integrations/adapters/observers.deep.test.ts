/** Observing a cache doesn't change its statistics. One seeded workload runs with and without each observer. */
import { advise, type Cache, dump, inspect, TTLCache, verifyHits } from '@mtaio/core'
import { meterCaches, traceCaches } from '@mtaio/core/otel'
import { collectCaches } from '@mtaio/core/prometheus'
import { ManualClock } from '@mtaio/core/testing'
import { withCache } from '@mtaio/decorators'
import { CacheNode, type DistributedCache, explain } from '@mtaio/distributed'
import { Registry } from 'prom-client'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

/** Starts observing a cache, and optionally returns a function that inspects it between calls. */
type Observer<C> = (cache: C) => Look | undefined
type Look = (key: string) => unknown

const EVENTS = ['hit', 'miss', 'set', 'delete', 'load'] as const
const KEYS = 30
const CALLS_PER_LOOK = 10

const OF_ANY_CACHE: Record<string, Observer<Cache>> = {
  getStats: (cache) => () => cache.getStats(),
  meterCaches: (cache) => void onTestFinished(meterCaches({ cache })),
  traceCaches: (cache) => void onTestFinished(traceCaches({ cache })),
  collectCaches(cache) {
    const registry = new Registry()
    onTestFinished(collectCaches({ cache }, { registry }))
    return () => registry.metrics()
  },
  verifyHits(cache) {
    const stop = verifyHits(cache, { share: 1 })
    onTestFinished(stop)
    return () => stop.flush()
  },
}

async function runWorkload(cache: Cache, length: number, look?: Look): Promise<unknown[]> {
  const random = seededRandom(1)
  const calls: ((key: string) => Promise<unknown>)[] = [
    (key) => cache.get(key),
    (key) => cache.getMany([key, 'absent']),
    (key) => cache.getOrSet(key, () => key),
    (key) => cache.getOrSet(key, () => key, { ttl: 600, tags: ['all'] }),
    (key) => cache.getOrSet(`page:${key}`, () => cache.getOrSet(key, () => key)),
    withCache(cache, { namespace: 'find' })(async (key: string) => key),
    (key) => cache.set(key, key),
    (key) => cache.take(key),
  ]
  const results: unknown[] = []
  for (let made = 1; made <= length; made++) {
    const key = `key:${random(KEYS)}`
    results.push(await calls[random(calls.length)]!(key))
    if (made % CALLS_PER_LOOK === 0) await look?.(key)
  }
  return results
}

async function figuresOf<C extends Cache>(cache: C, length: number, observer?: Observer<C>, listens = true) {
  const events: string[] = []
  if (listens) for (const event of EVENTS) cache.on(event, (...[key]) => void events.push(`${event} ${key}`))
  const results = await runWorkload(cache, length, observer?.(cache))
  const { hits, misses, sets, deletes, loads, evictions } = cache.getStats()
  expect(Math.min(hits, misses)).toBeGreaterThan(0)
  return { counts: { hits, misses, sets, deletes, loads, evictions }, results, events }
}

describe('a full local cache', () => {
  const CALLS = 300
  const open = (): TTLCache => new TTLCache({ maxSize: KEYS })
  const observers: Record<string, Observer<TTLCache>> = {
    ...OF_ANY_CACHE,
    advise: (cache) => () => advise(cache),
    inspect: (cache) => (key) => inspect(cache, key),
    dump: (cache) => () => dump(cache),
  }

  it.for(Object.entries(observers))('has the same statistics and events with and without %s', async ([, observer]) => {
    expect(await figuresOf(open(), CALLS, observer)).toEqual(await figuresOf(open(), CALLS))
  })

  it('has the same statistics and results with and without event listeners', async () => {
    expect({ ...(await figuresOf(open(), CALLS)), events: [] }).toEqual(
      await figuresOf(open(), CALLS, undefined, false),
    )
  })

  it.for(['getOrSet', 'withCache'])('advise() reports the actual hit ratio of %s calls', async (call) => {
    const cache = new TTLCache({ maxSize: 100, clock: new ManualClock() })
    const load = async (key: string) => key
    const find =
      call === 'withCache'
        ? withCache(cache, { namespace: 'load' })(load)
        : (key: string) => cache.getOrSet(key, () => load(key))
    const random = seededRandom(2)
    advise(cache)
    for (let made = 0; made < 900; made++) await find(`key:${random(500)}`)
    const { requests, rows } = advise(cache)
    expect(requests).toBe(900)
    expect(rows[1]!.hitRatio).toBeCloseTo(cache.getStats().hits / 900)
  })
})

describe('a shared cache', () => {
  const CALLS = 60
  const observers: Record<string, Observer<DistributedCache>> = {
    ...OF_ANY_CACHE,
    explain: (cache) => (key) => explain(cache, key),
  }

  it.for(Object.entries(observers))('has the same statistics and events with and without %s', async ([, observer]) => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    onTestFinished(() => node.stop())
    const open = (namespace: string) => openCache([node], { namespace, operationTimeout: 30 })
    expect(await figuresOf(open('watched'), CALLS, observer)).toEqual(await figuresOf(open('alone'), CALLS))
  })
})
