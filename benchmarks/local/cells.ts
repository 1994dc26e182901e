/**
 * The timed operations, called cells. Each prepares a cache with `entries` entries and returns a pass, a function that
 * makes `CALLS` calls. A pass throws on a wrong result, so that a cache can't win by losing entries.
 */
import type { AsyncCache, Library, Load, SyncCache, Value } from './contenders.js'
import { buildKey, preparedKeys, uniform, type Workload, zipf } from './workload.js'

export const CALLS = 1000
/** Few values, so that reading them costs every contender the same. */
const VALUES: readonly Value[] = Array.from({ length: 1024 }, (_, id) => ({ id }))

export interface Setting extends Workload {
  readonly library: Library
  readonly seed: number
}

/** Makes `CALLS` calls, starting at index `at` in the request sequence. */
export type Pass = (at: number) => void | Promise<void>

/**
 * The length of the request sequence. It's shorter for small caches, so that it doesn't crowd them out of CPU caches.
 */
export const requestsFor = (entries: number): number => Math.min(200_000, 50 * entries)

/** Every value read is added up here, or the compiler could leave out the reads. */
export let checksum = 0

/** Cells for the synchronous API. Each has its own loop, which V8 optimizes for one cache, as in a real application. */
export const SYNC_CELLS: Readonly<Record<string, (setting: Setting) => Pass>> = {
  'hit Zipf'(setting) {
    const cache = filled(setting)
    const requests = requested(setting, zipf)
    return (at) => {
      let sum = 0
      for (let call = at; call < at + CALLS; call++) sum += cache.get(requests[call])!.id
      checksum += sum
    }
  },
  'hit fresh'(setting) {
    const cache = filled(setting)
    const numbers = zipf(setting.entries, requestsFor(setting.entries), setting.seed)
    const build = buildKey[setting.keys]
    return (at) => {
      let sum = 0
      for (let call = at; call < at + CALLS; call++) sum += cache.get(build(numbers[call]))!.id
      checksum += sum
    }
  },
  miss(setting) {
    const cache = filled(setting)
    const requests = requested(setting, uniform, setting.entries)
    return (at) => {
      let misses = 0
      for (let call = at; call < at + CALLS; call++) if (cache.get(requests[call]) == null) misses++
      if (misses !== CALLS) throw new Error('found a key that was never stored')
    }
  },
  update(setting) {
    const cache = filled(setting)
    const requests = requested(setting, uniform)
    return (at) => {
      for (let call = at; call < at + CALLS; call++) cache.set(requests[call], VALUES[call & 1023])
      if (cache.get(requests[at + CALLS - 1]) !== VALUES[(at + CALLS - 1) & 1023]) throw new Error('lost an update')
    }
  },
  evict(setting) {
    const cache = filled(setting)
    // With three times as many keys as entries, each key is evicted long before it's reused.
    const keys = preparedKeys(setting.keys, 0, 3 * setting.entries)
    let next = setting.entries
    return () => {
      for (let call = 0; call < CALLS; call++) cache.set(keys[next + call], VALUES[call & 1023])
      next = (next + CALLS) % keys.length
    }
  },
  /** Reads Zipf-distributed keys, and stores a value after each miss. The cache holds a tenth of the keys. */
  mixed(setting) {
    const cache = setting.library.sync!(setting.entries, setting.ttlSeconds)
    const requests = mixedRequests(setting)
    let next = 0
    return () => {
      let sum = 0
      for (let call = next; call < next + CALLS; call++) {
        const value = cache.get(requests[call])
        if (value == null) cache.set(requests[call], VALUES[call & 1023])
        else sum += value.id
      }
      checksum += sum
      next = (next + CALLS) % requests.length
    }
  },
}

/** Cells that need a cache which evicts. */
export const EVICTING: ReadonlySet<string> = new Set(['evict', 'mixed'])

export const ASYNC_CELLS: Readonly<Record<string, (setting: Setting) => Promise<Pass>>> = {
  async 'async get'(setting) {
    const cache: AsyncCache = setting.library.async!(setting.entries, setting.ttlSeconds)
    for (const key of preparedKeys(setting.keys, 0, setting.entries)) await cache.set(key, VALUES[1])
    const requests = requested(setting, zipf)
    return async (at) => {
      let sum = 0
      for (let call = at; call < at + CALLS; call++) sum += (await cache.get(requests[call]))!.id
      checksum += sum
    }
  },
  async 'getOrSet warm'(setting) {
    let loads = 0
    const getOrSet: Load = setting.library.loading!(setting.entries, async () => VALUES[++loads && 1])
    for (const key of preparedKeys(setting.keys, 0, setting.entries)) await getOrSet(key)
    const requests = requested(setting, zipf)
    return async (at) => {
      let sum = 0
      for (let call = at; call < at + CALLS; call++) sum += (await getOrSet(requests[call])).id
      checksum += sum
      if (loads > 1.01 * setting.entries) throw new Error('reloaded a cached value')
    }
  },
  async 'getOrSet cold'(setting) {
    let loads = 0
    const getOrSet: Load = setting.library.loading!(setting.entries, async () => VALUES[++loads && 1])
    const keys = preparedKeys(setting.keys, 0, 3 * setting.entries)
    for (const key of keys.slice(0, setting.entries)) await getOrSet(key)
    let next = setting.entries
    return async () => {
      const before = loads
      for (let call = 0; call < CALLS; call++) await getOrSet(keys[next + call])
      if (loads - before < 0.99 * CALLS) throw new Error('found a key that should have been evicted')
      next = (next + CALLS) % keys.length
    }
  },
  /** Uses the same Zipf-distributed requests as `mixed`. About three in four calls are hits. */
  async 'getOrSet mixed'(setting) {
    let loads = 0
    const getOrSet: Load = setting.library.loading!(setting.entries, async () => VALUES[++loads && 1])
    const requests = mixedRequests(setting)
    let next = 0
    return async () => {
      const before = loads
      let sum = 0
      for (let call = next; call < next + CALLS; call++) sum += (await getOrSet(requests[call])).id
      checksum += sum
      if (loads - before === CALLS) throw new Error('reloaded a cached value')
      next = (next + CALLS) % requests.length
    }
  },
}

/** The name of the cell that measures the first misses in a new process. */
export const FIRST_MISSES = 'getOrSet first'

/** Returns a function that fills an empty cache by misses. It is timed once, without a warm-up. */
export function firstMisses({ library, entries, keys }: Setting): () => Promise<void> {
  let loads = 0
  const getOrSet: Load = library.loading!(entries, async () => VALUES[++loads && 1])
  const requests = preparedKeys(keys, 0, entries)
  return async () => {
    for (const key of requests) await getOrSet(key)
    if (loads !== entries) throw new Error('found a key that was never stored')
  }
}

export const CELL_NAMES = [...Object.keys(SYNC_CELLS), ...Object.keys(ASYNC_CELLS), FIRST_MISSES]

function filled({ library, entries, keys, ttlSeconds }: Setting): SyncCache {
  const cache = library.sync!(entries, ttlSeconds)
  for (const [index, key] of preparedKeys(keys, 0, entries).entries()) cache.set(key, VALUES[index & 1023])
  return cache
}

/** Returns Zipf-distributed requests for ten times as many keys as the cache holds. */
function mixedRequests(setting: Setting): string[] {
  return requested({ ...setting, entries: 10 * setting.entries }, zipf)
}

/** Prepared keys in the order of the requests, so that a loop reads them one after another. */
function requested({ entries, keys, seed }: Setting, order: typeof zipf, from = 0): string[] {
  const prepared = preparedKeys(keys, from, from + entries)
  return Array.from(order(entries, requestsFor(entries), seed), (number) => prepared[number])
}
