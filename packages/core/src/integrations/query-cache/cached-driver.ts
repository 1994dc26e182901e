/**
 * `cachedDriver`: query caching on the application's main pool, with a built-in follower that polls when reads arrive
 * (`on-demand/`). See `README.md` for the query lifecycle.
 */
import { emitWarning } from '#runtime'
import type { Cache } from '../../api/cache.js'
import { memoryLimit } from '../../input/memory/memory-limit.js'
import { internalsOf } from '../../interop/internals.js'
import { TTLCache } from '../../local/ttl-cache.js'
import { CacheabilityAnalyzer } from './analysis/cacheability-analyzer.js'
import { type ClientClass, type Connection, checkDriver, clientClassOf, type Handler, type PgModule } from './driver.js'
import { OnDemandFollower } from './on-demand/follower.js'
import { OwnConnection } from './on-demand/own-connection.js'
import { type CachedDriverOptions, checkDriverOptions } from './options.js'
import { Problems } from './problems.js'
import type { QueryCacheState } from './read.js'
import { QueryResultCache } from './results.js'
import { ReadHandler } from './routing/read-handler.js'
import { ScopedHandler } from './routing/scoped-handler.js'
import { refusingPlainPools, scopedModuleOf } from './routing/scoped-module.js'
import { Scopes } from './scopes.js'
import { Shapes } from './sql/shape.js'
import { type QueryStats, Stats } from './stats.js'

/** The result of {@link cachedDriver}. You can destructure it, because its functions don't use `this`. */
export interface CachedDriver<Pg extends PgModule> {
  /**
   * A replacement for the `pg` module. Create your pool with `driver.Pool`, or pass `driver` to an ORM that creates its
   * own. `driver.Client` refuses to connect for pg's own `Pool`, which can run a query in another request's scope.
   */
  readonly driver: Pg
  /**
   * Runs `work` in a scope where SELECTs can be served from the cache, and resolves to its result. Caching stops when
   * `work` finishes or sends a statement that might write. Queries in transactions aren't cached.
   *
   * Results can be up to 150 ms stale by default, so don't use `cached` for read-modify-write operations or access
   * control.
   *
   * @example
   * import pg from 'pg'
   * const { driver, cached } = cachedDriver(pg, { connectionString: url })
   * const pool = new driver.Pool({ connectionString: url })
   * pool.on('error', console.error).on('connect', (client) => client.on('error', console.error))
   * const { rows } = await cached(() => pool.query('select * from products'))
   */
  cached<T>(work: () => T): Promise<Awaited<T>>
  /**
   * Runs `work` without the query cache, even inside `cached`, and resolves to its result. Use it for reads that must
   * be current, such as a login check. Calling `cached` inside `work` enables caching again, unless an enclosing
   * `cached` scope has sent a statement that might write.
   */
  uncached<T>(work: () => T): Promise<Awaited<T>>
  /**
   * A client class that caches SELECTs without a `cached` scope, and rejects statements that start with INSERT, UPDATE,
   * DELETE, or MERGE. Pass it as the `Client` option of a second pool.
   *
   * Create that pool with `driver.Pool`. On pg's own `Pool`, queries reject with a `CacheConfigError`, because that pool
   * loses the async context that keeps a cache loader from reading a stale result.
   */
  readonly ReadClient: Pg['Client']
  /**
   * Ensures that later cache hits in this process reflect every write that committed before the call. With a shared
   * cache, it also waits up to three seconds for a poll, which invalidates stale results for other processes. It never
   * rejects.
   */
  sync(): Promise<void>
  /**
   * Returns the hit, miss, and bypass counts for SELECTs sent inside `cached` or through `ReadClient`. Check `reasons`
   * to see why queries aren't cached.
   */
  getStats(): QueryStats
  /**
   * Closes the polling connection, and the default cache if you didn't pass your own. Your pool keeps working without
   * caching.
   */
  close(): Promise<void>
}

/**
 * Returns a replacement for the `pg` module that caches SELECTs inside `cached(…)`, without keys or tags. It uses
 * triggers and polling to invalidate results when their tables change.
 *
 * - Results can be up to 150 ms stale by default, so don't use `cached` for read-modify-write operations or access
 *   control.
 * - Install the triggers with a migration from `postgresSetup` or `npx mtaio postgres sql`. Until the database is
 *   reachable and set up, queries bypass the cache and the cause is reported once.
 * - The polling connection opens on the first SELECT inside `cached`, and doesn't keep the process alive.
 *
 * @experimental
 * @param pg - The `pg` module, version 8.16 or later. `pg.native` isn't supported.
 * @param options - Must include either `connectionString` or `connection`. Numeric durations are in **seconds**.
 * @throws `CacheConfigError` if `pg` is unsupported or an option is invalid.
 * @example
 * import pg from 'pg'
 * const { driver, cached } = cachedDriver(pg, { connectionString: url })
 * const pool = new driver.Pool({ connectionString: url })
 * pool.on('error', console.error).on('connect', (client) => client.on('error', console.error))
 * await cached(() => pool.query('select * from products')) // can be a cache hit
 * await pool.query('select * from products') // always queries the database
 */
export function cachedDriver<Pg extends PgModule>(pg: Pg, options: CachedDriverOptions): CachedDriver<Pg> {
  const driver = checkDriver(pg)
  const checked = checkDriverOptions(options)
  const { connectionString, connection: config, cache = defaultCache() } = checked

  const problems = new Problems(internalsOf(cache, 'cachedDriver').namespace)
  // Copied from the pool's clients, because `ssl` is often set outside the connection string. The polling connection
  // needs TLS too, since it sends query values for analysis.
  let ssl: unknown
  const connection = new OwnConnection(() => new driver.Client(config ?? { connectionString, ssl }))
  const follower = new OnDemandFollower(connection, cache, checked, problems)
  const queryCache: QueryCacheState = {
    problems,
    follower,
    analyzer: new CacheabilityAnalyzer(follower.queries, follower, problems),
    results: new QueryResultCache(cache, checked, problems),
    shapes: new Shapes(),
    stats: new Stats(),
  }
  const scopes = new Scopes()
  const classOf = (handlerOf: (each: Connection) => Handler): ClientClass => {
    const Base = clientClassOf(driver, (each) => {
      if (ssl === undefined && each.ssl !== undefined) {
        ssl = each.ssl
        // Reconnect with TLS, because `sync()` may have opened the polling connection before the pool's `ssl` setting
        // was known.
        connection.renew()
      }
      return handlerOf(each)
    })
    return refusingPlainPools(Base)
  }
  const Client = classOf((each) => new ScopedHandler(each, queryCache, scopes, follower.ownWrites))
  const ReadClient = classOf((each) => new ReadHandler(each, queryCache, scopes.callerOfReadClient))
  return {
    driver: scopedModuleOf(driver, Client, scopes) as PgModule as Pg,
    cached: (work) => scopes.cached(work),
    uncached: (work) => scopes.uncached(work),
    ReadClient: ReadClient as Pg['Client'],
    sync: () => follower.sync(),
    getStats: () => queryCache.stats.snapshot(),
    async close() {
      await follower.close()
      if (cache !== checked.cache) await cache.close()
    },
  }
}

/**
 * Creates the default cache and emits its errors as warnings. Users can't attach a listener to this cache, and without
 * one, only the first error in the process would be reported.
 */
function defaultCache(): Cache {
  const cache = new TTLCache({ ...memoryLimit('64mb'), defaultTtl: '1h' })
  cache.on('error', (error) => emitWarning(`cachedDriver: ${Object(error).message}`, 'MTAIO_ADAPTER_ERROR'))
  return cache
}
