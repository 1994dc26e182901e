/** Gives standalone functions such as `dump` access to a local cache's internals. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { SyncCache } from '../../api/sync-cache.js'
import { quoted } from '../../input/display.js'
import type { SyncTTLCache } from '../sync-cache.js'

/** An in-memory cache: a `TTLCache`, a subclass, or one of their namespaces. */
export interface LocalCacheLike<T = any> {
  readonly sync: SyncCache<T, any>
}

/** Returns the internals of a local cache. */
export function coreOf<T>(cache: LocalCacheLike<T>): SyncTTLCache<T> {
  const sync = cache?.sync as unknown as Partial<SyncTTLCache<T>> | undefined
  // Check the shape instead of using `instanceof`, because an application may load this package as both ESM and
  // CommonJS.
  if (sync?.store !== undefined) return sync as SyncTTLCache<T>
  throw new CacheConfigError(`expected a TTLCache, not its \`sync\` or a shared cache; got ${quoted(cache)}`)
}
