/** Storage for the metadata that adapters use to track invalidations. */
import type { Cache } from '../cache.js'
import { isLocal } from '../interop/description.js'
import { TTLCache } from '../local/ttl-cache.js'
import { claimed } from './namespace.js'

const MAX_LOCAL_RECORDS = 10_000

/**
 * The metadata cache for each local cache. It's keyed by `cache.sync`, so that all adapters that use a cache share the
 * same records.
 */
const companions = new WeakMap<object, Cache>()

/**
 * Returns a namespace for metadata that every user of `cache` must see. A local cache's metadata goes in a separate
 * cache. Otherwise, it would displace entries, and most eviction policies would drop a new record immediately.
 */
export function bookkeepingFor<T>(cache: Cache, name: string): Cache<T> {
  if (!isLocal(cache)) return claimed(cache.namespace<T>(name))
  const companion = companions.get(cache.sync) ?? new TTLCache({ maxSize: MAX_LOCAL_RECORDS })
  companions.set(cache.sync, companion)
  return companion.namespace<T>(name)
}
