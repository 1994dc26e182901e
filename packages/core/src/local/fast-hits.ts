/** The first step of a local cache's `getOrSet`, for `withCache`, which prepares a load only if that step finds nothing. */
import type { Cache } from '../cache.js'

/** A fast hit is one on which nothing is due but the read: no load, no hook, no schema and no check by `verifyHits`. */
export interface FastHits {
  /** Whether the caller's hits are fast now, if its options are for a miss only. In a database transaction they are not. */
  hasFastHits(): boolean
  /** Returns and counts a hit, by the exact clock. A miss leaves no trace, because the caller goes on to read as usual. */
  fastHit(key: string, fingerprint?: string): unknown
}

const FAST_HITS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/fast-hits')

interface Offering {
  readonly [FAST_HITS]?: { readonly getOrSet: unknown }
  readonly sync: FastHits
}

/**
 * Returns where this caller may look for a hit in this turn, or `undefined` if it must call `getOrSet`. A subclass, a proxy or a
 * spy that replaces that method sees every call.
 */
export function fastHitsOf(cache: Cache): FastHits | undefined {
  const local = cache as Cache & Offering
  return local[FAST_HITS]?.getOrSet === cache.getOrSet && local.sync.hasFastHits() ? local.sync : undefined
}
