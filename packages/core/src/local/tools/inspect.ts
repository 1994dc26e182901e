/** Implements `inspect`, which shows the state of one key in a local cache. */

import { CacheConfigError } from '@mtaio/exceptions'
import type { Inspection } from '../../api/sync-cache.js'
import { findInternals } from '../../interop/internals.js'
import { coreOf, type LocalCacheLike } from './core-of.js'

/**
 * Returns a key's state (live, stale, or absent), remaining TTL in seconds, tags, and weight, without affecting
 * statistics or eviction order. For a shared cache, use `explain` from `@mtaio/distributed`.
 *
 * @throws `CacheConfigError` if `cache` isn't a `TTLCache` or one of its namespaces.
 * @example
 * const { state, ttl, tags } = inspect(cache, 'user:7')
 */
export function inspect(cache: LocalCacheLike, key: string): Inspection {
  if (findInternals(cache)?.kind === 'shared') {
    throw new CacheConfigError("inspect is for local caches: use `await explain(cache, key)` from '@mtaio/distributed'")
  }
  const core = coreOf(cache)
  core.check(key)
  const { store, space, clock } = core
  const slot = space.find(key)
  const now = clock.now()
  if (slot === 0 || store.staleUntil(slot) <= now) {
    return { state: 'absent', ttl: undefined, tags: [], weight: undefined }
  }
  const left = store.deadlines[slot]! - now
  return {
    state: left > 0 ? 'live' : 'stale',
    ttl: left / 1000,
    tags: [...store.tagsOf(slot)],
    weight: store.weightOf(slot),
  }
}
