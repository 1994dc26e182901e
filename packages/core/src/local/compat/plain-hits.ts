/** The fast hits of a local cache under the names that `@mtaio/core/engine` has released. */
import type { Cache } from '../../cache.js'
import { type FastHits, fastHitsOf } from '../fast-hits.js'

interface PlainHits {
  readonly hasPlainHits: FastHits['hasFastHits']
  readonly plainHit: FastHits['fastHit']
}

/** @deprecated Use `fastHitsOf`. */
export function plainHitsOf(cache: Cache): PlainHits | undefined {
  const hits = fastHitsOf(cache)
  return hits && { hasPlainHits: hits.hasFastHits.bind(hits), plainHit: hits.fastHit.bind(hits) }
}
