/** Deprecated aliases for the API in `fast-hits.ts`, kept because `@mtaio/core/engine` exports them. */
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
