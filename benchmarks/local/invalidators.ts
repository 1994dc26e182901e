/** The libraries that `local/pauses` compares, and the invalidations that it times. */
import { setImmediate as nextIteration } from 'node:timers/promises'
import { loadKeyv, type Value } from './contenders.js'
import { preparedKeys } from './workload.js'

const VALUE: Value = { id: 1 }
const TTL_MS = 3_600_000
const TAG = 'users'
/** The key and the tag of an entry that must survive the invalidation. */
const UNRELATED = 'unrelated'
/** How many more times a tag is expired after the first call. */
const REPEATS = 3

/** A cache with tags. Its methods may return promises. */
export interface TaggedCache {
  set(key: string, tag: string): unknown
  /** Returns a truthy value if the key has an unexpired entry. */
  has(key: string): unknown
  deleteByTag(tag: string): unknown
  expireByTag?(tag: string): unknown
}

export type Open = (maxSize: number) => TaggedCache

export interface Invalidator {
  /** Whether it only records the invalidation, and checks each entry's tags when the entry is read. */
  readonly isLazy?: boolean
  load(): Promise<Open>
}

/** Milliseconds for each call that the library supports. */
export interface Pauses {
  readonly delete: number
  readonly expire?: number
  readonly expireAgain?: number
}

export const INVALIDATORS: Readonly<Record<string, Invalidator>> = {
  mtaio: {
    async load() {
      const { TTLCache } = await import('@mtaio/core')
      return (maxSize) => {
        const cache = new TTLCache<Value>({ maxSize, defaultTtl: '1h' })
        return {
          // Without a stale window, the background cleanup could remove the entries between calls of `expireByTag`.
          set: (key, tag) => cache.getOrSet(key, () => VALUE, { tags: [tag], staleIfError: '1h' }),
          has: (key) => cache.sync.has(key),
          deleteByTag: (tag) => cache.deleteByTag(tag),
          expireByTag: (tag) => cache.expireByTag(tag),
        }
      }
    },
  },
  'bare `Map`': {
    load: async () => () => {
      const values = new Map<string, Value>()
      const keysByTag: Record<string, string[]> = {}
      return {
        set(key, tag) {
          values.set(key, VALUE)
          keysByTag[tag] ??= []
          keysByTag[tag].push(key)
        },
        has: (key) => values.has(key),
        deleteByTag(tag) {
          for (const key of keysByTag[tag]) values.delete(key)
          keysByTag[tag] = []
        },
      }
    },
  },
  'lru-cache with a tag index': {
    async load() {
      const { LRUCache } = await import('lru-cache')
      return (max) => {
        const keysByTag: Record<string, Set<string>> = {}
        const cache = new LRUCache<string, { value: Value; tag: string }>({
          max,
          ttl: TTL_MS,
          dispose: ({ tag }, key) => keysByTag[tag].delete(key),
        })
        return {
          set(key, tag) {
            cache.set(key, { value: VALUE, tag })
            keysByTag[tag] ??= new Set()
            keysByTag[tag].add(key)
          },
          has: (key) => cache.has(key),
          deleteByTag(tag) {
            for (const key of keysByTag[tag]) cache.delete(key)
          },
          expireByTag(tag) {
            for (const key of keysByTag[tag]) {
              const entry = cache.peek(key)
              // lru-cache has no method for this, so backdate the TTL. It treats a `ttl` or `start` of 0 as no expiry.
              if (entry) cache.set(key, entry, { ttl: 1, start: 1 })
            }
          },
        }
      }
    },
  },
  BentoCache: {
    isLazy: true,
    async load() {
      const { BentoCache, bentostore } = await import('bentocache')
      const { memoryDriver } = await import('bentocache/drivers/memory')
      return (maxSize) => {
        // BentoCache keeps an entry for each tag, too.
        const memory = bentostore().useL1Layer(memoryDriver({ maxItems: 2 * maxSize, serialize: false }))
        const cache = new BentoCache({ default: 'memory', stores: { memory } })
        return {
          set: (key, tag) => cache.set({ key, value: VALUE, ttl: TTL_MS, tags: [tag] }),
          has: (key) => cache.get({ key }),
          deleteByTag: (tag) => cache.deleteByTag({ tags: [tag] }),
        }
      }
    },
  },
  cacheable: {
    isLazy: true,
    async load() {
      const { Cacheable } = await import('cacheable')
      const openKeyv = await loadKeyv()
      return (maxSize) => {
        // cacheable stores each key's tags as another entry.
        const cache = new Cacheable({ primary: openKeyv(3 * maxSize), tags: true })
        return {
          set: (key, tag) => cache.set(key, VALUE, { ttl: TTL_MS, tags: [tag] }),
          has: (key) => cache.get(key),
          deleteByTag: (tag) => cache.tags.invalidateTag(tag),
        }
      }
    },
  },
}

/**
 * Times the invalidation of a tag that matches `entries` entries. Throws unless it invalidates exactly those.
 *
 * @param prepare - Runs after a cache has been filled, right before it's timed.
 */
export async function pausesOf(open: Open, entries: number, prepare?: () => Promise<void>): Promise<Pauses> {
  const keys = preparedKeys('short', 0, entries)
  const filled = async (cache: TaggedCache): Promise<void> => {
    for (const key of keys) await cache.set(key, TAG)
    await cache.set(UNRELATED, UNRELATED)
    // The oldest entry is the first that a full cache would evict.
    if (!(await cache.has(keys[0]))) throw new Error('lost an entry before the invalidation')
    await prepare?.()
  }
  const verify = async (cache: TaggedCache): Promise<void> => {
    for (const key of keys) if (await cache.has(key)) throw new Error('kept an invalidated entry')
    if (!(await cache.has(UNRELATED))) throw new Error('lost an unrelated entry')
  }

  let cache = open(entries + 1)
  await filled(cache)
  const deletion = await msOf(() => cache.deleteByTag(TAG))
  await verify(cache)
  if (!cache.expireByTag) return { delete: deletion }

  cache = open(entries + 1)
  await filled(cache)
  const expireOnce = (): Promise<number> => msOf(() => cache.expireByTag!(TAG))
  const expire = await expireOnce()
  await verify(cache)
  let expireAgain = 0
  for (let call = 0; call < REPEATS; call++) expireAgain = Math.max(expireAgain, await expireOnce())
  return { delete: deletion, expire, expireAgain }
}

/** None of the calls waits for I/O or a timer, so each blocks the event loop until it resolves. */
async function msOf(call: () => unknown): Promise<number> {
  await nextIteration()
  const start = performance.now()
  await call()
  return performance.now() - start
}
