/** The public `SqliteCache` class, which connects the shared cache API (`../shared-cache`) to an `SqliteStore`. */
import type { Clock } from '@mtaio/core'
import type { CheckedSharedOptions } from '../shared-cache/options.js'
import { createRootDependencies, type SharedCacheDependencies } from '../shared-cache/shared-cache-impl.js'
import { SharedCacheBase } from '../shared-cache/store-cache.js'
import { loadDriver } from './file/driver.js'
import { isLockedOrFull } from './file/errors.js'
import { checkSqliteOptions, type SqliteCacheOptions } from './options.js'
import { SqliteStore } from './sqlite-store.js'

/**
 * A cache stored in an SQLite file. Entries survive restarts, and processes on the same machine can share them without
 * a server.
 *
 * It implements the same `Cache` interface as `TTLCache`, but stores serialized copies of values. Numeric durations are
 * in **seconds**. The file is opened on first use or by `start()`, and doesn't keep the process alive.
 *
 * If the file is unavailable, `getOrSet` falls back to the loader. Other operations reject with a
 * `CacheConnectionError` that includes the path.
 *
 * @example
 * const cache = new SqliteCache({ path: '.cache/app.db', maxBytes: '256mb' })
 * await cache.set('key', 'value', '5m')
 * await cache.get('key') // 'value'
 */
export class SqliteCache<T = any> extends SharedCacheBase<T> {
  /** The absolute path to the cache file. */
  readonly path: string

  /**
   * Creates a cache stored in the SQLite file at `path`, limited to about 1 GiB unless you set `maxBytes`. The file
   * isn't opened or created until the first operation or `start()`.
   *
   * @throws `CacheConfigError` if an option is invalid, or with the code `NO_SQLITE` if the runtime doesn't have
   *   `node:sqlite`.
   * @example
   * const cache = new SqliteCache({ path: '.cache/app.db', defaultTtl: '1d' })
   * const user = await cache.getOrSet('user:7', () => db.findUser(7))
   * await cache.close()
   */
  constructor(options: SqliteCacheOptions<T>) {
    const checked = checkSqliteOptions(options)
    const { path, mustExist, limits, clock, namespace } = checked
    if (checked.isEnabled) loadDriver()
    const now = epochTimeOf(options.clock)
    const onError = (error: unknown): void => root.state.reporter.reportError(error)
    const onEvicted = (count: number): void => {
      root.state.reporter.counts.evictions += count
    }
    const store = new SqliteStore({ path, mustExist, limits, clock, now, onError, onEvicted, root: namespace })
    const root: SharedCacheDependencies<T> = createRootDependencies<T>({
      kind: 'SqliteCache',
      store,
      storeName: () => `the cache file ${path}`,
      isQueuedByOutage: isLockedOrFull,
      options: checked as CheckedSharedOptions<unknown>,
    })
    super(root)
    this.path = path
  }
}

/**
 * The epoch time at which each test clock read 0. This lets caches that share a clock agree on the time, even if one is
 * created after the clock has advanced.
 */
const origins = new WeakMap<Clock, number>()

function epochTimeOf(clock: Clock | undefined): () => number {
  if (clock === undefined) return () => Date.now()
  const origin = origins.getOrInsertComputed(clock, () => Date.now() - clock.now())
  return () => Math.floor(origin + clock.now())
}
