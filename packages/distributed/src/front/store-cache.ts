/** The front over a store that the user has written. */
import { checkKnownOptions } from '@mtaio/core/engine'
import type { CacheStore } from '../store/cache-store.js'
import { Front, rootOf } from './front.js'
import { checkStore, guardStore } from './guarded-store.js'
import { type CheckedSharedOptions, checkSharedOptions, SHARED_OPTIONS, type SharedCacheOptions } from './options.js'
import type { SharedCache } from './types.js'

/** Options of `StoreCache`. There is no `namespace`: keeping applications apart is up to the store. */
export interface StoreCacheOptions<T = any> extends Omit<SharedCacheOptions<T>, 'namespace'> {
  /** Where the entries are. Closing the cache closes it. */
  store: CacheStore
}

const KNOWN = ['store', ...SHARED_OPTIONS.filter((name) => name !== 'namespace')] as const

// Typed by the contract alone, so that the published declarations have its overloads and nothing internal.
export const SharedCacheBase = Front as new <T>(root: object) => SharedCache<T>

/**
 * A cache over a `CacheStore` of your own, with all that `DistributedCache` does above its servers: loading, namespaces, transactions,
 * codecs, encryption, statistics, and the near cache if the store has `watch`.
 *
 * @example
 * const cache = new StoreCache({ store: new PostgresStore(pool), defaultTtl: '5m' })
 *
 * @throws CacheConfigError that names an invalid option, or the methods that the store lacks
 */
export class StoreCache<T = any> extends SharedCacheBase<T> {
  constructor(options: StoreCacheOptions<T>) {
    checkKnownOptions(options, KNOWN, 'StoreCache')
    checkStore(options.store)
    const checked = checkSharedOptions(options) as CheckedSharedOptions<unknown>
    super(
      rootOf<T>({ kind: 'StoreCache', store: guardStore(options.store, checked.operationTimeout), options: checked }),
    )
  }
}
