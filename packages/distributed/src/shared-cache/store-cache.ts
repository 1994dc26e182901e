/** The public cache class for custom storage backends. */
import { checkKnownOptions } from '@mtaio/core/engine'
import type { CacheStore } from '../store/cache-store.js'
import { type CheckedSharedOptions, checkSharedOptions, SHARED_OPTIONS, type SharedCacheOptions } from './options.js'
import { createRootDependencies, SharedCacheImpl } from './shared-cache-impl.js'
import { checkStore, guardStore } from './stores/guarded-store.js'
import type { SharedCache } from './types.js'

/**
 * Options for `StoreCache`. There's no `namespace` option, because isolating applications is the store's
 * responsibility.
 */
export interface StoreCacheOptions<T = any> extends Omit<SharedCacheOptions<T>, 'namespace'> {
  /** The store that holds the entries. Closing the cache also closes the store. */
  store: CacheStore
}

const KNOWN = ['store', ...SHARED_OPTIONS.filter((name) => name !== 'namespace')] as const

// `SharedCacheImpl` implements the cache methods. Cast it to the public interface, so that the published types show
// that interface's overloads and no internals.
export const SharedCacheBase = SharedCacheImpl as new <T>(root: object) => SharedCache<T>

/**
 * A cache backed by your own `CacheStore`. It adds the backend-independent features of `DistributedCache`: loading,
 * namespaces, transactions, serialization, encryption, statistics, and a near cache if the store implements `watch`.
 */
export class StoreCache<T = any> extends SharedCacheBase<T> {
  /**
   * Creates a cache backed by a custom store. Numeric durations are in **seconds**.
   *
   * @throws `CacheConfigError` if an option is invalid or the store is missing a required method.
   * @example
   * function openCache(store: CacheStore) {
   *   return new StoreCache({ store, defaultTtl: '5m' })
   * }
   */
  constructor(options: StoreCacheOptions<T>) {
    checkKnownOptions(options, KNOWN, 'StoreCache')
    checkStore(options.store)
    const checked = checkSharedOptions(options) as CheckedSharedOptions<unknown>
    super(
      createRootDependencies<T>({
        kind: 'StoreCache',
        store: guardStore(options.store, checked.operationTimeout),
        options: checked,
      }),
    )
  }
}
