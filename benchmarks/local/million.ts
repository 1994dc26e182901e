/** Measures memory per entry, and the longest pauses while a million entries are added and expire. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as delay } from 'node:timers/promises'
import { bytesHeld } from '../measure/bytes-held.js'
import type { Library } from './contenders.js'
import { DEFAULT_WORKLOAD, preparedKeys } from './workload.js'

const ENTRIES = 1_000_000
const VALUE = { id: 1 }
const TTL_SECONDS = 5
/** How long the cache has to remove its entries after the last one expires. */
const GRACE_MS = 10_000
/** How often the event loop is checked. */
const RESOLUTION_MS = 1

/**
 * Measures the bytes per entry, excluding keys and values, and the slowest `set`. The first includes the constructor.
 */
export async function growth({ sync }: Library): Promise<{ bytes: number; growthMs: number }> {
  const keys = preparedKeys('short', 0, ENTRIES)
  const before = await bytesHeld()
  let last = performance.now()
  let longest = 0
  const cache = sync!(ENTRIES, DEFAULT_WORKLOAD.ttlSeconds)
  for (const key of keys) {
    cache.set(key, VALUE)
    const now = performance.now()
    if (now - last > longest) longest = now - last
    last = now
  }
  const bytes = ((await bytesHeld()) - before) / ENTRIES
  if (cache.get(keys[ENTRIES - 1]) !== VALUE) throw new Error('lost an entry')
  return { bytes, growthMs: longest }
}

/**
 * Fills a cache with entries that have the same TTL, and lets them expire without reading them. Returns the longest
 * event loop pause during expiry, and the bytes per entry that the empty cache retains.
 */
export async function expiry({ expiring }: Library): Promise<{ expiryMs?: number; keptBytes: number }> {
  const keys = preparedKeys('short', 0, ENTRIES)
  const before = await bytesHeld()
  const cache = expiring!(ENTRIES, TTL_SECONDS)
  for (const key of keys) cache.set(key, VALUE)
  // On a busy machine, some entries may already have expired. In that case, the pause isn't reported.
  const isFull = cache.entries() === ENTRIES
  const end = performance.now() + TTL_SECONDS * 1000 + GRACE_MS
  const loop = monitorEventLoopDelay({ resolution: RESOLUTION_MS })
  loop.enable()
  while (cache.entries() > 0 && performance.now() < end) await delay(100)
  loop.disable()
  if (cache.entries() > 0) throw new Error('holds expired entries')
  const keptBytes = ((await bytesHeld()) - before) / keys.length
  return { ...(isFull && { expiryMs: loop.max / 1e6 - RESOLUTION_MS }), keptBytes }
}
