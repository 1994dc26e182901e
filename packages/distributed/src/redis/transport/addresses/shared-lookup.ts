/**
 * Shares in-flight DNS lookups between connection attempts, without caching their results. Node.js runs only two
 * lookups at a time and can't cancel one, so each abandoned attempt would otherwise delay all later lookups, including
 * the application's.
 */
import type { LookupOptions } from 'node:dns'
import type { LookupFunction } from 'node:net'
import { builtin } from '../../../builtins.js'
import { IS_WORKERD } from '../../../shared-cache/process/workerd.js'

type Callback = Parameters<LookupFunction>[2]

interface PendingLookup {
  readonly callbacks: Set<Callback>
  attempts: number
  repeatAt: number
}

/**
 * How long to wait before a new caller repeats a pending lookup, in ms. The first repeat is early, because a lost DNS
 * packet takes 5 seconds to time out. The others are for lookups that never end, and back off so that they don't pile
 * up while DNS is down.
 */
const REPEAT_DELAYS = [900, 10_000, 30_000]
const MAX_REPEAT_DELAY = 60_000

const pendingLookups = new Map<string, PendingLookup>()

/** Works like `dns.lookup`. Returns a function that unsubscribes `callback`, so that a hung lookup doesn't retain it. */
export function sharedLookup(host: string, options: LookupOptions, callback: Callback): () => void {
  // Callers with different `hints` can share a lookup, because ours only omit addresses that this machine can't reach.
  const key = JSON.stringify([host, options.family, options.all])
  const now = performance.now()
  const lookup = pendingLookups.get(key) ?? { callbacks: new Set(), attempts: 0, repeatAt: now }
  // In workerd, one request can't wait for another's lookup.
  if (!IS_WORKERD) pendingLookups.set(key, lookup)
  lookup.callbacks.add(callback)
  if (now >= lookup.repeatAt) {
    lookup.repeatAt = now + (REPEAT_DELAYS[lookup.attempts++] ?? MAX_REPEAT_DELAY)
    builtin('node:dns').lookup(host, options, (...result) => {
      // If another attempt has already answered, the key may belong to a newer lookup.
      if (pendingLookups.get(key) === lookup) pendingLookups.delete(key)
      for (const each of lookup.callbacks) each(...result)
      lookup.callbacks.clear()
    })
  }
  return () => void lookup.callbacks.delete(callback)
}
