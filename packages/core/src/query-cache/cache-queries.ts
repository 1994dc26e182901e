/**
 * `cacheQueries`: a caching client for a second pool, invalidated by a `followPostgres` follower. See `README.md` for
 * the query lifecycle.
 */

import { CacheConfigError } from '@mtaio/exceptions'
import type { Follower } from '../cdc/follow.js'
import type { FollowedTables } from '../cdc/tables.js'
import { checkOptions } from '../input/option-checks.js'
import { internalsOf } from '../interop/internals.js'
import { accessOf, type FollowerAccess } from '../postgres/access.js'
import { CacheabilityAnalyzer } from './cacheability-analyzer.js'
import { checkDriver, clientClassOf, type PgModule } from './driver.js'
import { type CacheQueriesOptions, RESULT_CHECKS, RESULT_DEFAULTS } from './options.js'
import { Problems } from './problems.js'
import type { Caller, QueryCacheState } from './read.js'
import { ReadHandler } from './read-handler.js'
import { QueryResultCache } from './results.js'
import type { DatabaseState } from './session.js'
import { Shapes } from './shape.js'
import { type QueryStats, Stats } from './stats.js'
import { TimedFollower } from './timed-follower.js'

/** The result of {@link cacheQueries}. You can destructure it. */
export interface CachedQueries<Client> {
  /**
   * A subclass of pg's `Client` that caches SELECTs, and rejects statements that start with INSERT, UPDATE, DELETE, or
   * MERGE. Pass it as a pool's `Client` option.
   */
  readonly Client: Client
  /** Returns the hit, miss, and bypass counts across all connections that use this `Client`. */
  getStats(): QueryStats
}

/** `cacheQueries` doesn't track callers, so anyone who uses its pool can get a cache hit. */
const ANY_CALLER: Caller = { whyNoHit: () => undefined, noteWrite() {} }

/** Clients that use the same follower share their catalog checks and query analyses. */
const databaseByFollower = new WeakMap<FollowerAccess, DatabaseState>()

/**
 * Returns a `pg` client class for a second, read-only pool that caches SELECTs automatically, without keys or tags.
 *
 * Writes become visible after the follower's next poll, or after `follower.sync()`. Because results can be stale until
 * then, don't use this pool for read-modify-write operations or access control.
 *
 * Statements that start with INSERT, UPDATE, DELETE, or MERGE are rejected with a `CacheConfigError`. No other query
 * fails because of the cache. Problems that disable caching are emitted as `'error'` events on the follower's cache.
 *
 * @experimental
 * @param db - The follower that `followPostgres` resolves to. A query is only cached if all of its tables are followed.
 * @param pg - The `pg` module, version 8.16 or later.
 * @throws `CacheConfigError` if `db` isn't a PostgreSQL follower, `pg` is unsupported, or an option is invalid.
 * @example
 * import pg from 'pg'
 * declare const follower: Awaited<ReturnType<typeof followPostgres>>
 * const { Client } = cacheQueries(follower, pg)
 * const readPool = new pg.Pool({ connectionString: url, Client })
 * readPool.on('error', console.error).on('connect', (client) => client.on('error', console.error))
 * await readPool.query('select * from products')
 */
export function cacheQueries<Tables extends FollowedTables, Pg extends PgModule>(
  db: Follower<Tables>,
  pg: Pg,
  options: CacheQueriesOptions = {},
): CachedQueries<Pg['Client']> {
  const follower = accessOf(db)
  if (follower === undefined) {
    const text = 'the first argument of cacheQueries must be the awaited result of followPostgres'
    throw new CacheConfigError(`${text}, from the same release of @mtaio/core`)
  }
  const driver = checkDriver(pg, 'the second argument of cacheQueries')
  const checked = checkOptions(options, RESULT_DEFAULTS, RESULT_CHECKS, 'cacheQueries')
  const database = databaseStateOf(follower)
  const results = new QueryResultCache(follower.cache, checked, database.problems)
  const queryCache: QueryCacheState = { ...database, results, shapes: new Shapes(), stats: new Stats() }
  const Client = clientClassOf(
    driver,
    (each) => new ReadHandler(each, queryCache, ANY_CALLER, 'the client of cacheQueries'),
  )
  return { Client: Client as Pg['Client'], getStats: () => queryCache.stats.snapshot() }
}

function databaseStateOf(access: FollowerAccess): DatabaseState {
  const known = databaseByFollower.get(access)
  if (known !== undefined) return known
  const problems = new Problems(internalsOf(access.cache, 'cacheQueries').namespace)
  const follower = new TimedFollower(access, problems)
  const database = { problems, follower, analyzer: new CacheabilityAnalyzer(access.queries, follower, problems) }
  databaseByFollower.set(access, database)
  follower.start()
  return database
}
