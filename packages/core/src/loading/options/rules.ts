/** Pure functions that apply `getOrSet` options to cached entries. */
import type { CheckedLoading } from './options.js'

/**
 * A `fingerprint` option that stores none, and accepts only entries without one. A memoized call uses it if its key says
 * everything about it, so that it can't get the result of a call that shares the key.
 */
export const UNMARKED = '\0unmarked'

/**
 * A property of a load's context: the fingerprint of the entry that the call couldn't use, or `UNMARKED` if it
 * has none. It's `undefined` if there's no such entry, or the load is forced.
 */
export const PASSED_OVER: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/passed-over')

/**
 * Whether a call's `fingerprint` option allows it to use an entry with the `stored` fingerprint. A call without the
 * option accepts any entry.
 */
export function matchesFingerprint(
  { fingerprint }: Pick<CheckedLoading, 'fingerprint'>,
  stored: string | undefined,
): boolean {
  return fingerprint === undefined || fingerprint === (stored ?? UNMARKED)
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
