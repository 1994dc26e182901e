/** Probe adapters for mtaio: `TTLCache`, `withCache` on a `TTLCache`, and `DistributedCache` on one embedded node. */
import { type Cache, TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { CacheNode, DistributedCache } from '@mtaio/distributed'
import type { FakeTime } from '../fake-time.js'
import type { Library, Memoized, OpenOptions, Subject, TaggedEntry } from '../library.js'

const local: Library = {
  name: 'TTLCache',
  packages: ['@mtaio/core'],
  unit: 's',
  ttl: 'set',
  removals: true,
  open: (options, time) => subjectOf(localCache(options, time)),
  tagged: (tag, load) => taggedEntryIn(new TTLCache<unknown>(), tag, load),
  withTimeout: (ms, time) => subjectOf(localCache({}, time, ms)),
  listening(listener) {
    const cache = new TTLCache<unknown>()
    cache.on('set', listener)
    // A listener's exception is emitted as an `error` event.
    cache.on('error', () => {})
    return subjectOf(cache)
  },
}

const decorated: Library = {
  name: 'withCache',
  packages: ['@mtaio/decorators'],
  unit: 's',
  ttl: 'cache',
  open: (options, time) => memoizedSubjectOf(localCache(options, time)),
  withTimeout: (ms, time) => memoizedSubjectOf(localCache({}, time, ms)),
  memoize: (fn) => withCache(new TTLCache<unknown>(), { namespace: 'fn' })(async (...args) => fn(...args)) as Memoized,
  memoizeBoth(one, other) {
    const cache = new TTLCache<unknown>()
    const both = [one, other].map((fn) => withCache(cache)(async (...args: unknown[]) => fn(...args)) as Memoized)
    return [both[0]!, both[1]!]
  },
  onRedis: (url) => memoizedSubjectOf(new DistributedCache({ nodes: url.href })),
}

const distributed: Library = {
  name: 'DistributedCache',
  packages: ['@mtaio/distributed'],
  unit: 's',
  ttl: 'set',
  note: 'over one embedded CacheNode; for outages, over Redis',
  open: async (options, time) => closableSubjectOf(await cluster(options, time)),
  tagged: async (tag, load) => taggedEntryIn((await cluster({})).cache, tag, load),
  withTimeout: async (ms, time) => closableSubjectOf(await cluster({}, time, ms)),
  onRedis: (url) => subjectOf(new DistributedCache({ nodes: url.href })),
  async listening(listener) {
    const { cache } = await cluster({})
    cache.on('set', listener)
    cache.on('error', () => {})
    return subjectOf(cache)
  },
}

export const libraries: Library[] = [local, decorated, distributed]

function localCache(
  { max, ttl, onRemoved }: OpenOptions,
  time: FakeTime | undefined,
  timeoutMs?: number,
): TTLCache<unknown> {
  return new TTLCache<unknown>({
    maxSize: max,
    defaultTtl: ttl,
    onEvicted: onRemoved === undefined ? undefined : (key, _value, reason) => onRemoved(key, reason),
    clock: time?.clock,
    loading: loadingOf(timeoutMs),
  })
}

async function cluster({ max, ttl }: OpenOptions, time?: FakeTime, timeoutMs?: number) {
  const node = new CacheNode({ port: 0, maxSize: max })
  await node.start()
  const cache = new DistributedCache<unknown>({
    nodes: [node.address],
    defaultTtl: ttl,
    clock: time?.clock,
    operationTimeout: '1s',
    loading: loadingOf(timeoutMs),
  })
  await cache.start()
  return { node, cache }
}

function loadingOf(timeoutMs: number | undefined): { timeout: number } | undefined {
  return timeoutMs === undefined ? undefined : { timeout: timeoutMs / 1000 }
}

function closableSubjectOf({ cache, node }: { cache: DistributedCache<unknown>; node: CacheNode }): Subject {
  return { ...subjectOf(cache), close: () => cache.stop().then(() => node.stop()) }
}

function subjectOf(cache: TTLCache<unknown> | DistributedCache<unknown>): Subject {
  return {
    get: (key) => cache.get(key),
    set: (key, value, ttl) => cache.set(key, value, ttl),
    delete: (key) => cache.delete(key),
    clear: () => cache.clear(),
    has: (key) => cache.has(key),
    ...(cache instanceof TTLCache && { size: () => cache.getStats().items }),
    keys: () => cache.keys(),
    getOrSet: (key, load) => cache.getOrSet(key, async () => load()),
  }
}

function taggedEntryIn(cache: Cache<unknown>, tag: string, load: () => Promise<unknown>): TaggedEntry {
  return { read: () => cache.getOrSet('k', load, { tags: [tag] }), invalidate: () => cache.deleteByTag(tag) }
}

function memoizedSubjectOf(cache: Cache<unknown>): Subject {
  const loads = new Map<string, () => unknown>()
  const cached = withCache(cache, { namespace: 'load' })(async (key: string) => loads.get(key)!())
  return {
    getOrSet(key, load) {
      loads.set(key, load)
      return cached(key)
    },
    delete: (key) => cached.invalidate(key),
    clear: () => cache.clear(),
  }
}
