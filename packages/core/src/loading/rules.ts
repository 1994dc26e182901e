/** Pure functions that apply `getOrSet` options to cached entries and classify load errors. */
import { CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import { quoted } from '../input/checks.js'
import type { CheckedLoading } from './options.js'

/**
 * Precedes the origin, the part of a `withCache` fingerprint that identifies the function. Entries written by
 * `cachePut` or by mtaio 1.0 have no origin.
 */
export const ORIGIN_MARK = '\x1f'

/**
 * Whether a call can use an entry with the `stored` fingerprint. A call without a fingerprint accepts any entry. A call
 * whose fingerprint has an origin (see `ORIGIN_MARK`) also accepts the same fingerprint without one.
 */
export function matchesFingerprint(
  { fingerprint }: Pick<CheckedLoading, 'fingerprint'>,
  stored: string | undefined,
): boolean {
  return fingerprint === undefined || fingerprint === stored || fingerprint.startsWith((stored ?? '') + ORIGIN_MARK)
}

/**
 * Whether a hit should trigger a background refresh. If `refreshAhead` is at least the TTL, every hit would trigger
 * one, so half the TTL is used instead.
 *
 * @param timeLeft - Milliseconds until the entry expires, or until a sliding entry reaches its absolute limit.
 * @param ttl - The TTL that the entry was loaded with, in milliseconds, or this call's TTL if that's unknown.
 */
export function isRefreshDue({ refreshAhead }: CheckedLoading, timeLeft: number, ttl: number): boolean {
  return timeLeft < (refreshAhead < ttl ? refreshAhead : ttl / 2)
}

/** A loader returned `undefined`. */
export class NoValueError extends CacheValueError {
  constructor(key: string) {
    super(`loading ${quoted(key)} returned undefined: return null, or pass { allowUndefined: true }`, { key })
  }
}

/** Whether the error means that `loadMany` omitted this key from its result. */
export function isNotFound(error: unknown, key: string): boolean {
  return error instanceof CacheKeyError && error.code === 'KEY_NOT_FOUND' && error.key === key
}

/**
 * Whether the error means that the key doesn't exist in the data source. That's a definitive result, so `staleIfError`
 * doesn't apply.
 */
export function isAbsence(error: unknown, key: string): boolean {
  return isNotFound(error, key) || (error instanceof NoValueError && error.key === key)
}
