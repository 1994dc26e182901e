/**
 * The in-process caches to compare, used as published and through their documented APIs. Every entry has a TTL if the
 * library supports TTLs. Each library is imported only by the process that measures it.
 */
import type { Keyv } from 'keyv'
import { DEFAULT_WORKLOAD } from './workload.js'

export interface Value {
  readonly id: number
}

/** A cache whose `get` and `set` match this interface is called directly, without the overhead of an adapter. */
export interface SyncCache {
  get(key: string): Value | undefined | null
  set(key: string, value: Value): unknown
}

export interface AsyncCache {
  get(key: string): Promise<Value | undefined | null>
  set(key: string, value: Value): Promise<unknown>
}

export interface ExpiringCache extends SyncCache {
  entries(): number
}

export type Load = (key: string) => Promise<Value>

/** The features that a library supports. Cells that need a missing feature are skipped. */
export interface Library {
  sync?(maxSize: number, ttlSeconds: number): SyncCache
  async?(maxSize: number, ttlSeconds: number): AsyncCache
  /** A function that returns the cached value, or loads and caches it. */
  loading?(maxSize: number, load: Load): Load
  /** Opens a cache that removes expired entries automatically, once a second if the interval is configurable. */
  expiring?(maxSize: number, ttlSeconds: number): ExpiringCache
}

export interface Contender {
  readonly package: string
  /** The eviction policy, or `none` if the cache grows without bound or rejects new keys when it's full. */
  readonly eviction: string
  readonly note?: string
  load(): Promise<Library>
}

/** The baseline for all speed ratios. */
export const REFERENCE = 'lru-cache'
export const EXACT_REFERENCE = 'lru-cache exact'

const TTL_SECONDS = DEFAULT_WORKLOAD.ttlSeconds
const TTL_MS = TTL_SECONDS * 1000

export const CONTENDERS: Readonly<Record<string, Contender>> = {
  mtaio: mtaio('LRU'),
  'mtaio LFU': mtaio('LFU'),
  'mtaio FIFO': mtaio('FIFO'),
  [REFERENCE]: lruCache(
    'asynchronous `get` by an `async` function around it, `getOrSet` by `fetch`, expiry by `ttlAutopurge`',
  ),
  [EXACT_REFERENCE]: lruCache('`ttlResolution: 0`: each hit reads the clock, as in mtaio', {
    ttlResolution: 0,
  }),
  '@isaacs/ttlcache': {
    package: '@isaacs/ttlcache',
    eviction: 'soonest to expire',
    async load() {
      const { TTLCache } = await import('@isaacs/ttlcache')
      return {
        sync: (max, seconds) => new TTLCache<string, Value>({ max, ttl: seconds * 1000 }),
        expiring(max, seconds) {
          const cache = new TTLCache<string, Value>({ max, ttl: seconds * 1000 })
          return withEntries(cache, () => cache.size)
        },
      }
    },
  },
  'node-cache': {
    package: 'node-cache',
    eviction: 'none',
    note: '`useClones: false`',
    async load() {
      const { default: NodeCache } = await import('node-cache')
      return {
        sync: (_, seconds) => new NodeCache({ stdTTL: seconds, useClones: false }) as SyncCache,
        expiring(_, stdTTL) {
          const cache = new NodeCache({ stdTTL, useClones: false, checkperiod: 1 })
          return withEntries(cache as SyncCache, () => cache.getStats().keys)
        },
      }
    },
  },
  '@cacheable/memory': {
    package: '@cacheable/memory',
    eviction: 'LRU',
    note: '`useClone: false`',
    async load() {
      const { CacheableMemory } = await import('@cacheable/memory')
      return {
        sync: (lruSize, seconds) => new CacheableMemory({ ttl: seconds * 1000, lruSize, useClone: false }) as SyncCache,
        expiring(lruSize, seconds) {
          const cache = new CacheableMemory({ ttl: seconds * 1000, lruSize, useClone: false, checkInterval: 1000 })
          return withEntries(cache as SyncCache, () => cache.size)
        },
      }
    },
  },
  'tiny-lru': {
    package: 'tiny-lru',
    eviction: 'LRU',
    async load() {
      const { lru } = await import('tiny-lru')
      // Without the third argument, an update keeps the old deadline.
      return { sync: (max, seconds) => lru<Value>(max, seconds * 1000, true) }
    },
  },
  'quick-lru': {
    package: 'quick-lru',
    eviction: 'LRU, approximate',
    note: 'holds up to twice its size, so it misses less in `mixed`',
    async load() {
      const { default: QuickLRU } = await import('quick-lru')
      return { sync: (maxSize, seconds) => new QuickLRU<string, Value>({ maxSize, maxAge: seconds * 1000 }) }
    },
  },
  mnemonist: {
    package: 'mnemonist',
    eviction: 'LRU',
    note: 'no TTL: what a cache without expiry costs',
    async load() {
      const { LRUMap } = await import('mnemonist')
      return { sync: (max) => new LRUMap<string, Value>(max) }
    },
  },
  bentocache: {
    package: 'bentocache',
    eviction: 'LRU',
    note: 'memory layer only, `serialize: false`',
    async load() {
      const { BentoCache, bentostore } = await import('bentocache')
      const { memoryDriver } = await import('bentocache/drivers/memory')
      const open = (maxItems: number) => {
        const memory = bentostore().useL1Layer(memoryDriver({ maxItems, serialize: false }))
        return new BentoCache({ default: 'memory', ttl: TTL_MS, stores: { memory } })
      }
      return {
        async(max) {
          const cache = open(max)
          return { get: (key) => cache.get<Value>({ key }), set: (key, value) => cache.set({ key, value }) }
        },
        loading(max, load) {
          const cache = open(max)
          return (key) => cache.getOrSet({ key, factory: () => load(key) })
        },
      }
    },
  },
  'async-cache-dedupe': {
    package: 'async-cache-dedupe',
    eviction: 'LRU',
    note: '`getOrSet` by `define`, without `invalidation`, which slows down evictions',
    async load() {
      const { createCache } = await import('async-cache-dedupe')
      const open = (size: number, load: Load) =>
        createCache({ ttl: TTL_SECONDS, storage: { type: 'memory', options: { size } } }).define('find', load)
      return {
        async(size) {
          // `get` and `set` need the name of a defined function, but never call it.
          const cache = open(size, (key) => Promise.reject(new Error(`unexpectedly loaded ${key}`)))
          return {
            get: (key) => cache.get('find', key),
            set: (key, value) => cache.set('find', key, value, TTL_SECONDS),
          }
        },
        loading: (size, load) => open(size, load).find,
      }
    },
  },
  'cache-manager': {
    package: 'cache-manager',
    eviction: 'LRU, approximate',
    note: 'over Keyv over quick-lru, no serialization',
    async load() {
      const { createCache } = await import('cache-manager')
      const openKeyv = await loadKeyv()
      const open = (maxSize: number) => createCache({ stores: [openKeyv(maxSize)], ttl: TTL_MS })
      return {
        async: (maxSize) => open(maxSize) as AsyncCache,
        loading(maxSize, load) {
          const cache = open(maxSize)
          return (key) => cache.wrap(key, () => load(key))
        },
      }
    },
  },
  cacheable: {
    package: 'cacheable',
    eviction: 'LRU, approximate',
    note: 'over Keyv over quick-lru, no serialization, without `tags`',
    async load() {
      const { Cacheable } = await import('cacheable')
      const openKeyv = await loadKeyv()
      const open = (maxSize: number) => new Cacheable({ primary: openKeyv(maxSize), ttl: TTL_MS })
      return {
        async: open,
        loading(maxSize, load) {
          const cache = open(maxSize)
          return (key) => cache.getOrSet(key, () => load(key)) as Promise<Value>
        },
      }
    },
  },
}

/** Returns a function that opens a size-limited Keyv store, which skips serialization for speed. */
export async function loadKeyv(): Promise<(maxSize: number) => Keyv> {
  const { Keyv } = await import('keyv')
  const { default: QuickLRU } = await import('quick-lru')
  return (maxSize) => new Keyv({ store: new QuickLRU({ maxSize }), ttl: TTL_MS, serialization: false })
}

/** Uses mtaio's built package, with all of its validation, hooks, and counters. */
function mtaio(eviction: 'LRU' | 'LFU' | 'FIFO'): Contender {
  return {
    package: '@mtaio/core',
    eviction,
    async load() {
      const { EvictionPolicy, TTLCache } = await import('@mtaio/core')
      const evictionPolicy = EvictionPolicy[eviction]
      const open = (maxSize: number) => new TTLCache<Value>({ maxSize, defaultTtl: TTL_SECONDS, evictionPolicy })
      return {
        sync: (maxSize, defaultTtl) => new TTLCache<Value>({ maxSize, defaultTtl, evictionPolicy }).sync,
        async: open,
        loading(maxSize, load) {
          const cache = open(maxSize)
          const loader = ({ key }: { key: string }) => load(key)
          return (key) => cache.getOrSet(key, loader)
        },
        expiring(maxSize, defaultTtl) {
          const { sync } = new TTLCache<Value>({ maxSize, defaultTtl, evictionPolicy, cleanupInterval: 1 })
          return withEntries(sync, () => sync.getStats().items)
        },
      }
    },
  }
}

function lruCache(note: string, options: { ttlResolution?: number } = {}): Contender {
  return {
    package: 'lru-cache',
    eviction: 'LRU',
    note,
    async load() {
      const { LRUCache } = await import('lru-cache')
      return {
        sync: (max, seconds) => new LRUCache<string, Value>({ ...options, max, ttl: seconds * 1000 }),
        async(max) {
          const cache = new LRUCache<string, Value>({ ...options, max, ttl: TTL_MS })
          return { get: async (key) => cache.get(key), set: async (key, value) => cache.set(key, value) }
        },
        loading(max, load) {
          const cache = new LRUCache<string, Value>({ ...options, max, ttl: TTL_MS, fetchMethod: load })
          return (key) => cache.fetch(key) as Promise<Value>
        },
        expiring(max, seconds) {
          const cache = new LRUCache<string, Value>({ ...options, max, ttl: seconds * 1000, ttlAutopurge: true })
          return withEntries(cache, () => cache.size)
        },
      }
    },
  }
}

function withEntries(cache: SyncCache, entries: () => number): ExpiringCache {
  return { get: (key) => cache.get(key), set: (key, value) => cache.set(key, value), entries }
}
