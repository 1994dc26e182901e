/** The first step of a local cache's `getOrSet`, for `withCache`, which prepares a load only if that step finds nothing. */
import type { Cache } from '../cache.js'

/** A plain hit is one on which nothing is due but the read: no load, no hook, no schema and no check by `verifyHits`. */
export interface PlainHits {
  /** Whether the caller's hits are plain now, if its options are for a miss only. In a database transaction they are not. */
  hasPlainHits(): boolean
  /** Returns and counts a hit, by the exact clock. A miss leaves no trace, because the caller goes on to read as usual. */
  plainHit(key: string, fingerprint?: string): unknown
}

const PLAIN_HITS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/plain-hits')

interface Offering {
  readonly [PLAIN_HITS]?: { readonly getOrSet: unknown }
  readonly sync: PlainHits
}

/**
 * Returns where this caller may look for a hit in this turn, or `undefined` if it must call `getOrSet`. A subclass, a proxy or a
 * spy that replaces that method sees every call.
 */
export function plainHitsOf(cache: Cache): PlainHits | undefined {
  const local = cache as Cache & Offering
  return local[PLAIN_HITS]?.getOrSet === cache.getOrSet && local.sync.hasPlainHits() ? local.sync : undefined
}
