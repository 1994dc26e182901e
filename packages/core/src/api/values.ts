/** The keys, values, and durations that all caches accept and return. */
import type { TemporalDuration } from './temporal.js'

/** A cache key: a non-empty string of up to 64 KiB. */
export type CacheKey = string

/** A value that a cache can hold: anything but `undefined`. */
export type CacheValue = NonNullable<unknown> | null

/**
 * A length of time, in **seconds** (`300`, `'300'`) or as a string with units (`'250ms'`, `'30s'`, `'5m'`, `'2h'`,
 * `'1d'`, `'2w'`, `'1y'`, `'5 minutes'`, `'1h30m'`). `Infinity` means no limit. It can also be a
 * `Temporal.Duration` without months or years.
 */
export type Duration = number | string | TemporalDuration

/** A cached value and its metadata, as returned by `getEntry`. */
export interface CacheEntry<T> {
  /** The cached value. */
  readonly value: T
  /** The remaining TTL in seconds, or `Infinity` if the entry never expires. */
  readonly ttl: number
  /** The entry's tags. */
  readonly tags: readonly string[]
}
