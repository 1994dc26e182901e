/**
 * Determines whether an entry is fresh, stale, or expired from its tags' revalidations. Times are in milliseconds since
 * the epoch.
 */

/** The revalidations of one or more tags. */
export interface History {
  /** Entries created before this time have expired. */
  readonly expiredAt: number
  /** Entries created before this time are stale: they're served once more and regenerated in the background. */
  readonly staleAt: number
  /** The time at which stale entries expire. */
  readonly staleUntil: number
}

export type PageStatus = 'fresh' | 'stale' | 'expired'

/**
 * The revalidation profile that Next.js passes. `expire` is the number of seconds until stale entries expire. Without a
 * profile, entries expire immediately.
 */
export type Durations = { expire?: number | undefined } | undefined

/** A time that's never reached. It's finite because some codecs can't store `Infinity`. */
export const NEVER: number = Number.MAX_SAFE_INTEGER

export const NO_HISTORY: History = { expiredAt: 0, staleAt: 0, staleUntil: NEVER }

/** Returns the current time from the `performance` clock, which Next.js uses to compare cache timestamps. */
export function now(): number {
  return performance.timeOrigin + performance.now()
}

export function expiryAt(time: number): History {
  return { ...NO_HISTORY, expiredAt: time }
}

/** Returns the seconds until the entries of a revalidation expire. */
export function expireOf(durations: Durations): number {
  return durations ? (durations.expire ?? Number.POSITIVE_INFINITY) : 0
}

export function revalidationAt(time: number, durations: Durations): History {
  const expire = expireOf(durations)
  if (expire <= 0) return expiryAt(time)
  return { expiredAt: 0, staleAt: time, staleUntil: Math.min(time + expire * 1000, NEVER) }
}

/**
 * Combines histories into one that's at least as strict as each of them, so a later revalidation never undoes an
 * earlier one.
 */
export function merge(histories: Iterable<History>, time: number): History {
  let { expiredAt, staleAt, staleUntil } = NO_HISTORY
  for (const history of histories) {
    expiredAt = Math.max(expiredAt, history.expiredAt)
    if (history.staleUntil <= time) expiredAt = Math.max(expiredAt, history.staleAt)
    else {
      staleAt = Math.max(staleAt, history.staleAt)
      staleUntil = Math.min(staleUntil, history.staleUntil)
    }
  }
  return { expiredAt, staleAt, staleUntil }
}

/** Returns the status, at `time`, of an entry that started rendering at `timestamp`. */
export function verdictOf(histories: Iterable<History>, timestamp: number, time: number): PageStatus {
  const { expiredAt, staleAt } = merge(histories, time)
  if (expiredAt > timestamp) return 'expired'
  return staleAt > timestamp ? 'stale' : 'fresh'
}

/** Hashes a tag with 32-bit FNV-1a. Tags that collide are revalidated together, which only causes an extra miss. */
export function hashOfTag(tag: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < tag.length; at++) hash = Math.imul(hash ^ tag.charCodeAt(at), 0x01000193)
  return hash >>> 0
}
