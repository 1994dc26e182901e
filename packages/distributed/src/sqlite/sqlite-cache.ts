/** The cache that users make: options checked, and the front put over a file. */
import type { Clock } from '@mtaio/core'
import { type FrontDependencies, rootOf } from '../front/front.js'
import type { CheckedSharedOptions } from '../front/options.js'
import { SharedCacheBase } from '../front/store-cache.js'
import { loadDriver } from './file/driver.js'
import { checkSqliteOptions, type SqliteCacheOptions } from './options.js'
import { SqliteStore } from './sqlite-store.js'

/**
 * A cache in an SQLite file. It survives restarts, and the processes of one machine share it.
 *
 * It has the calls of `TTLCache`. Values are copied; times are seconds. The file is opened by the first call, or by `start()`, and
 * keeps no process alive. When it cannot be used, `getOrSet` returns the loader's value, and other calls reject with a
 * `CacheConnectionError` that names it.
 *
 * @example
 * const cache = new SqliteCache({ path: '.cache/app.db', maxBytes: '256mb' })
 * await cache.set('key', 'value', '5m')
 * await cache.get('key') // 'value'
 *
 * @throws CacheConfigError that names an invalid option, or says what to install where Node has no `node:sqlite`
 */
export class SqliteCache<T = any> extends SharedCacheBase<T> {
  /** The file, as an absolute path. */
  readonly path: string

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
    const root: FrontDependencies<T> = rootOf<T>({
      kind: 'SqliteCache',
      store,
      storeName: () => `the cache file ${path}`,
      options: checked as CheckedSharedOptions<unknown>,
    })
    super(root)
    this.path = path
  }
}

/** When each test clock stood at 0. Caches that share a clock share their time, also one that is opened after it was moved. */
const origins = new WeakMap<Clock, number>()

function epochTimeOf(clock: Clock | undefined): () => number {
  if (clock === undefined) return () => Date.now()
  const origin = origins.get(clock) ?? Date.now() - clock.now()
  origins.set(clock, origin)
  return () => Math.floor(origin + clock.now())
}
