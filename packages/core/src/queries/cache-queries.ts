/**
 * `cacheQueries`: a client for a second pool, over a follower of `followPostgres`. `README.md` has the way of a query.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Follower } from '../follow/follow.js'
import type { FollowedTables } from '../follow/tables.js'
import { checkOptions } from '../input/checks.js'
import { namespaceOf } from '../interop/namespaces.js'
import { accessOf, type FollowerAccess } from '../postgres/access.js'
import { Analyses } from './analyses.js'
import { checkDriver, clientClassOf, type PgModule } from './driver.js'
import { type CacheQueriesOptions, RESULT_CHECKS, RESULT_DEFAULTS } from './options.js'
import { Problems } from './problems.js'
import type { Caller, QueryCacheState } from './read.js'
import { ReadHandler } from './read-handler.js'
import { Results } from './results.js'
import type { DatabaseState } from './session.js'
import { Shapes } from './shape.js'
import { type QueryStats, Stats } from './stats.js'
import { TimedFollower } from './timed-follower.js'

export interface CachedQueries<Client> {
  /** A subclass of pg's `Client`, for the option `Client` of a pool. */
  readonly Client: Client
  /** Returns the counts of all connections of this class. It needs no `this`. */
  getStats(): QueryStats
}

/** The choice of the pool is all that `cacheQueries` knows of a caller. */
const ANY_CALLER: Caller = { whyNoHit: () => undefined, noteWrite() {} }

/** All clients of one follower share what they know of its database. */
const databaseByFollower = new WeakMap<FollowerAccess, DatabaseState>()

/**
 * Returns a client class for a second pool, whose SELECTs are cached without keys or tags. A write shows there after
 * the follower's next poll, or after `follower.sync()`. So do not read through it what you write back, or what decides
 * access.
 *
 * A statement that begins with INSERT, UPDATE, DELETE or MERGE is rejected with a `CacheConfigError`. No other query
 * fails because of the cache. A cause that stops all caching is an `'error'` event of the follower's cache.
 *
 * @experimental
 * @param db - the result of `followPostgres`. Only queries that read nothing but its tables are cached.
 * @param pg - the module `pg`, in version 8.16 or later
 * @throws CacheConfigError for another follower, an older `pg`, or an invalid option
 * @example
 * const { Client, getStats } = cacheQueries(follower, pg)
 * const cached = drizzle(new pg.Pool({ connectionString, Client }))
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
  const results = new Results(follower.cache, checked, database.problems)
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
  const problems = new Problems(namespaceOf(access.cache, 'cacheQueries'))
  const follower = new TimedFollower(access, problems)
  const database = { problems, follower, analyses: new Analyses(access.queries, follower, problems) }
  databaseByFollower.set(access, database)
  follower.start()
  return database
}
