/** Storage for the metadata that adapters use to track invalidations. */

import type { Cache } from '../../api/cache.js'
import { internalsOf } from '../../interop/internals.js'
import { TTLCache } from '../../local/ttl-cache.js'
import { claimed } from './namespace.js'

const MAX_LOCAL_RECORDS = 10_000

/**
 * The metadata cache for each local cache or namespace. It's keyed by the state that a namespace's handles share, so
 * that all adapters that use the namespace see the same records.
 */
const companions = new WeakMap<object, Cache>()

/**
 * Returns a namespace for metadata that every user of `cache` must see. A local cache's metadata goes in a separate
 * cache. Otherwise, it would displace entries, and most eviction policies would drop a new record immediately.
 */
export function bookkeepingFor<T>(cache: Cache, name: string): Cache<T> {
  const { kind, namespace } = internalsOf(cache)
  if (kind === 'shared') return claimed(cache.namespace<T>(name))
  const companion = companions.getOrInsertComputed(namespace, () => new TTLCache({ maxSize: MAX_LOCAL_RECORDS }))
  return companion.namespace<T>(name)
}
