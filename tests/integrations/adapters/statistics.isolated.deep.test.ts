/** Compares statistics, events, and both kinds of metrics with counts that callers, loaders, and servers make. */
import { join } from 'node:path'
import { type Cache, TTLCache, verifyHits } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { createCache, type SharedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, temporaryFolder } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import {
  exportToOpenTelemetry,
  exportToPrometheus,
  type Series,
} from '../../../packages/core/test-support/exported-metrics.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

/** Where each statistic also appears: in an event, and in series that are named as in Prometheus. */
const REPORTS = {
  hits: { event: 'hit', series: ['cache_requests hit'] },
  misses: { event: 'miss', series: ['cache_requests miss'] },
  sets: { event: 'set', series: ['cache_writes'] },
  deletes: { event: 'delete', series: ['cache_removals deleted'] },
  evictions: { event: 'evict', series: ['cache_removals capacity'] },
  expirations: { event: 'expire', series: ['cache_removals expired'] },
  loads: { event: 'load', series: ['cache_loads success', 'cache_load_duration success'] },
  loadFailures: { event: 'loadError', series: ['cache_loads failure', 'cache_load_duration failure'] },
  staleHits: { event: undefined, series: ['cache_stale_hits'] },
  mismatches: { event: undefined, series: ['cache_mismatches'] },
  degraded: { event: undefined, series: ['cache_degraded'] },
  items: { event: undefined, series: ['cache_entries'] },
  weight: { event: undefined, series: ['cache_weight'] },
} as const
type Statistic = keyof typeof REPORTS
type Counts = Partial<Record<Statistic, number>>

const PATIENTLY = { timeout: 5000, interval: 5 }

/** Watches everything that reports on a cache. */
function observe(cache: Cache) {
  const exporters = [exportToPrometheus(cache), exportToOpenTelemetry(cache)]
  const events: string[] = []
  for (const { event } of Object.values(REPORTS)) {
    if (event) cache.on(event, () => events.push(event))
  }
  const scrape = (): Promise<Series[]> => Promise.all(exporters.map((read) => read()))

  /** Waits for a load's write, which may finish after its call. */
  const expectStats = (counts: Counts, label = '') =>
    vi.waitFor(() => expect(cache.getStats(), label).toMatchObject(counts), PATIENTLY)

  async function expectEverywhere(counts: Counts, { hasEvents = true } = {}): Promise<void> {
    await expectStats(counts)
    const scrapes = await scrape()
    for (const [statistic, count] of Object.entries(counts)) {
      const { event, series } = REPORTS[statistic as Statistic]
      if (event && hasEvents) expect(events.filter((each) => each === event).length, `'${event}' events`).toBe(count)
      for (const name of series) for (const scraped of scrapes) expect(scraped[name] ?? 0, name).toBe(count)
    }
  }
  return { scrape, expectStats, expectEverywhere }
}

/** Returns calls of every kind, which update `counts` from a model of the keys and from what their loaders see. */
function countedCalls(cache: Cache) {
  const counts = { hits: 0, misses: 0, sets: 0, deletes: 0, loads: 0, loadFailures: 0, staleHits: 0 }
  const stored = new Set<string>()
  const read = (key: string) => void counts[stored.has(key) ? 'hits' : 'misses']++
  const remove = (key: string) => void (stored.delete(key) && counts.deletes++)
  const write = (key: string): void => {
    stored.add(key)
    counts.sets++
  }
  const load = (key: string): number => {
    counts.loads++
    write(key)
    return 1
  }
  const fail = (): never => {
    counts.loadFailures++
    throw new Error('the query failed')
  }
  const ignore = (): void => undefined

  const calls: Record<string, (key: string, other: string) => Promise<unknown>> = {
    async get(key) {
      read(key)
      await cache.get(key)
    },
    async getOrThrow(key) {
      read(key)
      await cache.getOrThrow(key).catch(ignore)
    },
    async getMany(...keys) {
      keys.forEach(read)
      await cache.getMany(keys)
    },
    inspections: (key) => Promise.all([cache.peek(key), cache.has(key), cache.ttl(key), cache.getEntry(key)]),
    touch: (key) => cache.touch(key, '1h'),
    async set(key) {
      write(key)
      await cache.set(key, 1)
    },
    async setMany(...keys) {
      keys.forEach(write)
      await cache.setMany(keys.map((key) => [key, 1] as const))
    },
    async add(key) {
      if (await cache.add(key, 1)) write(key)
    },
    async increment(key) {
      write(key)
      await cache.increment(key)
    },
    async take(key) {
      read(key)
      remove(key)
      await cache.take(key)
    },
    async delete(key) {
      remove(key)
      await cache.delete(key)
    },
    async deleteMany(...keys) {
      keys.forEach(remove)
      await cache.deleteMany(keys)
    },
    async deleteByPrefix(key) {
      remove(key)
      await cache.deleteByPrefix(key)
    },
    async transaction(key, other) {
      write(key)
      remove(other)
      await cache.transaction(async (transaction) => {
        await transaction.set(key, 1)
        await transaction.delete(other)
      })
    },
    async 'concurrent getOrSet'(key) {
      const callers = [key, key, key]
      callers.forEach(read)
      await Promise.all(callers.map(() => cache.getOrSet(key, async () => load(key))))
    },
    async 'failing getOrSet'(key) {
      read(key)
      await cache.getOrSet(key, fail).catch(ignore)
    },
    async getOrSetMany(...keys) {
      keys.forEach(read)
      await cache.getOrSetMany(keys, (missing) => new Map(missing.map((key) => [key, load(key)])))
    },
    async 'failing getOrSetMany'(...keys) {
      keys.forEach(read)
      const failEach = (missing: readonly string[]): never => {
        counts.loadFailures += missing.length - 1
        return fail()
      }
      await cache.getOrSetMany(keys, failEach).catch(ignore)
    },
  }
  return { calls, counts, load, fail }
}

const SETUPS = BACKENDS.flatMap((backend) => [
  { backend, near: false },
  ...(backend === 'memory' ? [] : [{ backend, near: true }]),
])

describe.each(SETUPS)('on $backend (near cache: $near)', ({ backend, near }) => {
  const open = async (): Promise<Cache> => (await startBackend(backend, near ? { nearCache: true } : {}))()

  it('the figures match the calls of a random workload', async () => {
    const cache = await open()
    const { expectStats, expectEverywhere } = observe(cache)
    const { calls, counts } = countedCalls(cache)
    const [random, names] = [seededRandom(1), Object.keys(calls)]
    for (let step = 0; step < 200; step++) {
      const name = names[random(names.length)]!
      const first = random(8)
      // A transaction's keys must share a hash tag.
      await calls[name]!(`{key}${first}`, `{key}${(first + 1 + random(7)) % 8}`)
      await expectStats(counts, `after ${name} in step ${step}`)
    }
    await expectEverywhere({ ...counts, evictions: 0, expirations: 0 })
    expect(cache.getStats().hitRate).toBe(counts.hits / (counts.hits + counts.misses))
  })

  it('a stale value counts as a miss and a stale hit, and its failed refresh as a failure', async () => {
    const cache = await open()
    const { expectEverywhere } = observe(cache)
    const { counts, load, fail } = countedCalls(cache)
    cache.on('error', () => undefined)
    for (const [key, options] of Object.entries({ a: { staleIfError: 600 }, b: { staleWhileRevalidate: 600 } })) {
      await cache.getOrSet(key, () => load(key), options)
      await cache.expire(key)
      expect(await cache.getOrSet(key, fail, options)).toBe(1)
    }
    await expectEverywhere({ ...counts, misses: 4, staleHits: 2, loadFailures: 2 })
  })

  it('a load that fails after its caller timed out and another started counts once', async () => {
    const cache = await open()
    const { expectEverywhere } = observe(cache)
    const rejections: ((error: Error) => void)[] = []
    const hang = () => new Promise((_, reject) => rejections.push(reject))
    while (rejections.length < 2) await cache.getOrSet('key', hang, { timeout: '50ms' }).catch(() => undefined)
    for (const reject of rejections) reject(new Error('the query timed out'))
    await expectEverywhere({ loads: 0, loadFailures: rejections.length })
  })

  it('verifyHits counts each stale entry, but not its own loads', async () => {
    const cache = await open()
    const { expectEverywhere } = observe(cache)
    await cache.setMany(Object.entries({ stale: 'old', fresh: 'new' }))
    const onMismatch = vi.fn()
    const stop = verifyHits(cache, { share: 1, onMismatch })
    onTestFinished(stop)
    for (const key of ['stale', 'fresh']) {
      await cache.getOrSet(key, () => 'new')
      await stop.flush()
    }
    await expectEverywhere({ hits: 2, misses: 0, loads: 0, mismatches: 1 })
    expect(onMismatch).toHaveBeenCalledOnce()
  })
})

it.each(BACKENDS.filter((backend) => backend !== 'memory'))(
  'on %s, a load counts only as a failure if its stored form fails the schema',
  async (backend) => {
    const cache = (await startBackend(backend, { codec: 'json' }))()
    const { expectEverywhere } = observe(cache)
    const validate = (value: unknown) => (value instanceof Date ? { value } : { issues: [{ message: 'not a date' }] })
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
    await expect(cache.getOrSet('key', () => new Date(), { schema })).rejects.toThrow('the schema would reject it')
    await expectEverywhere({ loads: 0, loadFailures: 1 })
  },
)

it("a TTLCache's entries, weight, evictions, and expirations match what remains in it", async () => {
  const clock = new ManualClock()
  const cache = new TTLCache<number>({ clock, maxWeight: 100, weigher: (weight) => weight })
  const { expectEverywhere } = observe(cache)
  for (let index = 0; index < 60; index++) await cache.set(`key:${index}`, 1 + (index % 7), index % 2 ? 10 : 1000)
  const keys = [...cache.sync.keys()]
  await clock.advance(20_000)
  const weights = keys.flatMap((key) => cache.sync.get(key) ?? [])
  expect(weights.length).toBeLessThan(keys.length)
  await expectEverywhere({
    evictions: 60 - keys.length,
    expirations: keys.length - weights.length,
    items: weights.length,
    weight: weights.reduce((sum, weight) => sum + weight),
  })
})

it("a full SQLite cache's evictions match the entries that are gone", async () => {
  const cache = createCache(join(temporaryFolder(), 'cache.db'), { maxBytes: '1mb' })
  closeAfterTest(() => cache.close())
  const { expectEverywhere } = observe(cache)
  const keys = Array.from({ length: 200 }, (_, index) => `key:${index}`)
  for (const key of keys) await cache.set(key, 'x'.repeat(20_000))
  const gone = (await Promise.all(keys.map((key) => cache.has(key)))).filter((isStored) => !isStored)
  expect(gone.length).toBeGreaterThan(0)
  await expectEverywhere({ evictions: gone.length }, { hasEvents: false })
})

it("a near cache's figures match the reads that the server didn't see", async () => {
  const [node] = await startNodes(1)
  const cache: SharedCache = openCache([node!], { nearCache: true })
  const near = () => cache.getStats().near!
  await cache.set('key', 1)
  await vi.waitFor(async () => expect([await cache.get('key'), near().hits > 0]).toEqual([1, true]), PATIENTLY)
  cache.resetStats()
  const serverHits = node!.getStats().hits
  for (let read = 0; read < 5; read++) await cache.get('key')
  expect(node!.getStats().hits).toBe(serverHits)
  expect(near()).toEqual({ hits: 5, misses: 0, invalidations: 0, items: 1 })
  await openCache([node!]).delete('key')
  await vi.waitFor(() => expect(near()).toMatchObject({ invalidations: 1, items: 0 }), PATIENTLY)
  await cache.get('key')
  expect(near()).toMatchObject({ hits: 5, misses: 1 })
})

it("during an outage, the figures match the calls that went on and the server's state", async () => {
  const [node] = await startNodes(1)
  const proxy = await FaultProxy.open(node!.port)
  const cache = openCache([proxy], { operationTimeout: '1s' })
  const { scrape, expectEverywhere } = observe(cache)
  cache.on('error', () => undefined)
  await cache.set('key', 1)
  const server = `127.0.0.1:${proxy.port}`
  for (const scraped of await scrape()) {
    expect(scraped).toMatchObject({ [`cache_node_up ${server}`]: 1, [`cache_node_errors ${server}`]: 0 })
  }

  await proxy.close()
  for (let call = 0; call < 3; call++) await cache.getOrSet(`key:${call}`, () => 1)
  await Promise.allSettled([cache.delete('a'), cache.delete('b')])
  await expectEverywhere({ degraded: 3, loads: 3, hits: 0, misses: 0, sets: 1, deletes: 0 })
  for (const scraped of await scrape()) {
    expect(scraped).toMatchObject({ [`cache_node_up ${server}`]: 0, [`cache_node_hints ${server}`]: 2 })
    expect(scraped[`cache_node_errors ${server}`]).toBeGreaterThan(0)
  }
})
