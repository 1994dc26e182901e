/** Exposes the fast path of a local cache's `getOrSet`, so that `withCache` can skip preparing a load on a hit. */
import type { Cache } from '../cache.js'

/** A fast hit is a cache hit that needs only the read: no refresh, hook, schema, or `verifyHits` check. */
export interface FastHits {
  /**
   * Whether `fastHit` can be used right now, assuming that the caller's options affect only misses. It's `false` inside
   * a database transaction.
   */
  hasFastHits(): boolean
  /**
   * Returns a cached value and counts the hit. A miss isn't counted, because the caller follows it with a normal read.
   */
  fastHit(key: string, fingerprint?: string): unknown
}

const FAST_HITS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/fast-hits')

interface Offering {
  readonly [FAST_HITS]?: { readonly getOrSet: unknown }
  readonly sync: FastHits
}

/**
 * Returns the cache's fast path, which is valid for the current tick, or `undefined` if the caller must use `getOrSet`.
 * There's no fast path if a subclass, proxy, or spy replaces `getOrSet`, because the replacement must see every call.
 */
export function fastHitsOf(cache: Cache): FastHits | undefined {
  const local = cache as Cache & Offering
  return local[FAST_HITS]?.getOrSet === cache.getOrSet && local.sync.hasFastHits() ? local.sync : undefined
}
