/** How long entries live: from the options of a call to what a store keeps. Pure. Times in ms. */
import { type CheckedSetOptions, FOREVER } from '@mtaio/core/engine'
import type { EncodedValue, StoredEntry } from '../store/cache-store.js'

/** How a value is stored. */
export interface EntryOptions extends CheckedSetOptions {
  readonly staleFor?: number | undefined
  readonly loadedTtl?: number | undefined
}

/** The latest instant that stores can hold, in the year 10889. */
const MAX_TIME = 2 ** 48 - 1
/** A sliding entry is renewed once this fraction of its window has passed, so that not every read is a write. */
const RENEWAL_FRACTION = 0.1
/** `expire` puts the expiry this far into the past, so that it has also passed for clients whose clocks are a little behind. */
const CLOCK_MARGIN = 250
const NO_TAGS: readonly string[] = []

/** Returns when an entry expires that is stored now with this TTL. */
export function expiryAfter(ttl: number, now: number): number {
  return ttl === FOREVER ? FOREVER : Math.min(MAX_TIME, Math.max(Math.floor(now) + 1, Math.floor(now + ttl)))
}

export function entryOf({ codec, compressed, payload }: EncodedValue, options: EntryOptions, now: number): StoredEntry {
  const { ttlMs, slidingMs, tags = NO_TAGS, fingerprint, staleFor = 0, loadedTtl } = options
  const limit = expiryAfter(ttlMs, now)
  const slides = slidingMs !== undefined && slidingMs < ttlMs
  const sliding = slides ? { window: Math.min(MAX_TIME, Math.ceil(slidingMs)), limit } : undefined
  return {
    codec,
    compressed,
    payload,
    expiresAt: slides ? expiryAfter(slidingMs, now) : limit,
    staleFor,
    sliding,
    seal: undefined,
    tags,
    fingerprint,
    loadedTtl: loadedTtl !== undefined && loadedTtl < MAX_TIME ? Math.ceil(loadedTtl) : undefined,
  }
}

/** Returns the entry with a fixed TTL. */
export function touched(entry: StoredEntry, ttl: number, now: number): StoredEntry {
  return { ...entry, expiresAt: expiryAfter(ttl, now), sliding: undefined }
}

/** Returns the entry as a stale value, which is kept for as long as the live entry would have been. */
export function expired(entry: StoredEntry, staleSince: number | undefined, now: number): StoredEntry {
  const expiresAt = Math.floor(Math.min(staleSince ?? FOREVER, now - CLOCK_MARGIN))
  return { ...entry, expiresAt, staleFor: entry.expiresAt + entry.staleFor - expiresAt, sliding: undefined }
}

/** Returns the time from which a read renews the entry, or the entry's expiry if no read will. */
export function renewalTime({ expiresAt, sliding }: Pick<StoredEntry, 'expiresAt' | 'sliding'>): number {
  if (sliding === undefined || expiresAt >= sliding.limit) return expiresAt
  return expiresAt - sliding.window * (1 - RENEWAL_FRACTION)
}

/** Returns a sliding entry as it is after a read. */
export function renewed(entry: StoredEntry, now: number): StoredEntry {
  const { window, limit } = entry.sliding!
  return { ...entry, expiresAt: Math.min(limit, expiryAfter(window, now)) }
}
