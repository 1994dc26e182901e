/** Measures memory per entry, and the longest pauses while a million entries are added and expire. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as delay } from 'node:timers/promises'
import { bytesHeld } from '../measure/bytes-held.js'
import type { Library } from './contenders.js'
import { DEFAULT_WORKLOAD, preparedKeys } from './workload.js'

const ENTRIES = 1_000_000
const VALUE = { id: 1 }
const TTL_SECONDS = 5
/** How long after the last deadline an entry may still be held. */
const GRACE_MS = 10_000
/** How often the event loop is checked. */
const RESOLUTION_MS = 1

/** Bytes beside keys and values, and the longest single `set`, the constructor included. */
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
 * Entries of one TTL, stored one after another, expire in the same order without being read. The event loop's longest pause
 * meanwhile, and the bytes that the empty cache keeps for each.
 */
export async function expiry({ expiring }: Library): Promise<{ expiryMs?: number; keptBytes: number }> {
  const keys = preparedKeys('short', 0, ENTRIES)
  const before = await bytesHeld()
  const cache = expiring!(ENTRIES, TTL_SECONDS)
  for (const key of keys) cache.set(key, VALUE)
  // On a machine that is too busy, some have expired by now: then there is nothing to say.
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
