/**
 * Pure functions that compute an entry's expiration fields from the options of an operation. Times are in milliseconds.
 */
import { type CheckedSetOptions, FOREVER } from '@mtaio/core/engine'
import type { EncodedValue, StoredEntry } from '../store/cache-store.js'

/** The `set` options, plus the metadata that stale values and `refreshAhead` need. */
export interface EntryOptions extends CheckedSetOptions {
  readonly staleFor?: number | undefined
  readonly loadedTtl?: number | undefined
}

/** The largest timestamp that stores can represent, which is in the year 10889. */
const MAX_TIME = 2 ** 48 - 1
/** A sliding entry is renewed once this fraction of its window has passed, so that not every read is a write. */
const RENEWAL_FRACTION = 0.1
/**
 * `expire` backdates the expiration by this many milliseconds, so that clients with slightly slow clocks also see the
 * entry as expired.
 */
const CLOCK_MARGIN = 250
const NO_TAGS: readonly string[] = []

/** Returns the expiration time for an entry stored at `now` with the given TTL. */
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

/** Returns a copy of the entry with a new fixed TTL, which replaces any sliding expiration. */
export function withNewTtl(entry: StoredEntry, ttl: number, now: number): StoredEntry {
  return { ...entry, expiresAt: expiryAfter(ttl, now), sliding: undefined }
}

/**
 * Returns an expired copy of the entry. It stays available as a stale value until the entry would otherwise have been
 * removed.
 */
export function asExpired(entry: StoredEntry, staleSince: number | undefined, now: number): StoredEntry {
  const expiresAt = Math.floor(Math.min(staleSince ?? FOREVER, now - CLOCK_MARGIN))
  return { ...entry, expiresAt, staleFor: entry.expiresAt + entry.staleFor - expiresAt, sliding: undefined }
}

/**
 * Returns the earliest time at which a read renews a sliding entry, or the expiration time if the entry can't be
 * renewed.
 */
export function renewalTime({ expiresAt, sliding }: Pick<StoredEntry, 'expiresAt' | 'sliding'>): number {
  if (sliding === undefined || expiresAt >= sliding.limit) return expiresAt
  return expiresAt - sliding.window * (1 - RENEWAL_FRACTION)
}

/** Returns a copy of a sliding entry with its expiration extended by a read at `now`. */
export function withRenewedTtl(entry: StoredEntry, now: number): StoredEntry {
  const { window, limit } = entry.sliding!
  return { ...entry, expiresAt: Math.min(limit, expiryAfter(window, now)) }
}
