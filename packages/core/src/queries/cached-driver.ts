/**
 * `cachedDriver`: cached queries on the application's only pool, without a follower to set up. A SELECT inside of a
 * scope goes the way that `README.md` describes, and `on-demand/` polls when such reads come.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { emitWarning } from '#runtime'
import type { Cache, Duration } from '../cache.js'
import { checkTables, type Table } from '../follow/tables.js'
import { checkOptions, isRecord, isText, type OptionChecks, valid } from '../input/checks.js'
import { memoryLimit } from '../input/memory-limit.js'
import { describeCache } from '../interop/description.js'
import { findNamespace, namespaceOf } from '../interop/namespaces.js'
import { TTLCache } from '../local/ttl-cache.js'
import { Analyses } from './analyses.js'
import { type ClientClass, type Connection, checkDriver, clientClassOf, type Handler, type PgModule } from './driver.js'
import { OnDemandFollower } from './on-demand/follower.js'
import { OwnConnection } from './on-demand/own-connection.js'
import { type CacheQueriesOptions, parseFiniteWait, RESULT_CHECKS, RESULT_DEFAULTS } from './options.js'
import { Problems } from './problems.js'
import type { QueryCacheState } from './read.js'
import { ReadHandler } from './read-handler.js'
import { Results } from './results.js'
import { ScopedHandler } from './scoped-handler.js'
import { scopedModuleOf } from './scoped-module.js'
import { Scopes } from './scopes.js'
import { Shapes } from './shape.js'
import { type QueryStats, Stats } from './stats.js'

export interface CachedDriverOptions extends CacheQueriesOptions {
  /** The address of the application's pool. Polls use one more connection to it, with the pool's `ssl`. */
  connectionString?: string | undefined
  /** A whole config of pg's `Client`, including `ssl`, instead of `connectionString`. */
  connection?: object | undefined
  /**
   * Keeps the results, and emits problems as `'error'` events.
   *
   * @defaultValue 64 MB of memory, for one hour; problems are process warnings
   */
  cache?: Cache | undefined
  /**
   * The only tables whose results are cached, such as `['posts', 'billing.plans']`.
   *
   * @defaultValue all that have triggers
   */
  tables?: readonly string[] | undefined
  /** The least time between polls. A hit shows all that was committed 1.5 intervals before it. @defaultValue '100ms' */
  interval?: Duration | undefined
}

/** Its functions need no `this`. */
export interface CachedDriver<Pg extends PgModule> {
  /** Stands for the module `pg`. Make the application's pool with its `Pool`, or give it to the ORM that makes one. */
  readonly driver: Pg
  /** Runs `work`, whose SELECTs may be cached until it ends, or until it sends a statement that may write. */
  cached<T>(work: () => T): Promise<Awaited<T>>
  /** Runs `work` without the cache, also inside of `cached`. */
  uncached<T>(work: () => T): Promise<Awaited<T>>
  /**
   * For the option `Client` of a second pool, which refuses writes, and whose SELECTs need no scope to be cached. Make
   * that pool with `driver.Pool`, because pg's own can hide that a query comes from a loader, which must get no hit.
   */
  readonly ReadClient: Pg['Client']
  /**
   * Makes the later hits of this process show all that was committed before the call. With a shared cache it also waits
   * up to three seconds for a poll, which serves the other processes. It never rejects.
   */
  sync(): Promise<void>
  /** Returns the counts of the SELECTs inside of scopes, and of those of `ReadClient`. */
  getStats(): QueryStats
  /** Ends the connection for polls. The application's pool goes on working, without the cache. */
  close(): Promise<void>
}

const DEFAULTS = {
  ...RESULT_DEFAULTS,
  connectionString: undefined as string | undefined,
  connection: undefined as object | undefined,
  cache: undefined as Cache | undefined,
  tables: undefined as readonly Table[] | undefined,
  interval: 100,
}
const CHECKS: OptionChecks<typeof DEFAULTS> = {
  ...RESULT_CHECKS,
  connectionString: (value, name) => validUnquoted(typeof value === 'string', name, 'a string', value),
  connection: (value, name) => validUnquoted(isRecord(value), name, 'a config of pg, such as { host, user }', value),
  cache(value, name) {
    const isCache = findNamespace(value) !== undefined && describeCache(value) !== undefined
    return validUnquoted(isCache, name, 'a cache of mtaio, or a namespace of one', value)
  },
  tables(value, name) {
    valid(Array.isArray(value) && value.length > 0 && value.every(isText), name, "names, such as ['posts']", value)
    return checkTables(Object.fromEntries(value.map((table: string) => [table, []])))
  },
  interval: parseFiniteWait,
}

/**
 * Returns a stand-in for `pg`, whose SELECTs inside of `cached(…)` are cached without keys or tags. A hit may be 150 ms
 * old, so do not read in a scope what you write back, or what decides access.
 *
 * It connects with the first such SELECT. Until the database answers and has the SQL of `postgresSetup`, queries go
 * their usual way, and the cause is reported once. It keeps no process alive.
 *
 * @experimental
 * @param pg - the module `pg`, in version 8.16 or later
 * @throws CacheConfigError for an older `pg`, or an invalid option
 * @example
 * const { driver, cached } = cachedDriver(pg, { connectionString })
 * const orm = drizzle(new driver.Pool({ connectionString }))
 * await cached(() => orm.select().from(posts))
 */
export function cachedDriver<Pg extends PgModule>(pg: Pg, options: CachedDriverOptions): CachedDriver<Pg> {
  const driver = checkDriver(pg, 'the first argument of cachedDriver')
  const checked = checkOptions(options, DEFAULTS, CHECKS, 'cachedDriver')
  const { connectionString, connection: config, cache = defaultCache() } = checked
  // A build may lack the variable with the address. pg then connects as it does for the application's pool.
  const hasAddress = config !== undefined || 'connectionString' in options || 'connection' in options
  if (!hasAddress || (config !== undefined && connectionString !== undefined)) {
    throw new CacheConfigError('cachedDriver needs one of the options connectionString and connection')
  }

  const problems = new Problems(namespaceOf(cache, 'cachedDriver'))
  // Many programs give their pool `ssl` beside the address. Analyses carry the values of queries, so they need TLS too.
  let ssl: unknown
  const connection = new OwnConnection(() => new driver.Client(config ?? { connectionString, ssl }))
  const follower = new OnDemandFollower(connection, cache, checked, problems)
  const queryCache: QueryCacheState = {
    problems,
    follower,
    analyses: new Analyses(follower.queries, follower, problems),
    results: new Results(cache, checked, problems),
    shapes: new Shapes(),
    stats: new Stats(),
  }
  const scopes = new Scopes()
  const classOf = (handlerOf: (each: Connection) => Handler): ClientClass =>
    clientClassOf(driver, (each) => {
      if (ssl === undefined && each.ssl !== undefined) {
        ssl = each.ssl
        // `sync()` may have opened the connection before the pool made its first client.
        connection.renew()
      }
      return handlerOf(each)
    })
  const Client = classOf((each) => new ScopedHandler(each, queryCache, scopes, follower.ownWrites))
  const ReadClient = classOf((each) => new ReadHandler(each, queryCache, scopes.callerOfReadClient, 'ReadClient'))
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
 * Nobody else can listen to this cache, and without a listener only the first error of a process would be a warning.
 */
function defaultCache(): Cache {
  const cache = new TTLCache({ ...memoryLimit('64mb'), defaultTtl: '1h' })
  cache.on('error', (error) => emitWarning(`cachedDriver: ${Object(error).message}`))
  return cache
}

/** Works as `valid`, but leaves the value out of the error, because it may hold a password. */
function validUnquoted<T>(isValid: boolean, name: string, expected: string, value: T): T {
  if (isValid) return value
  throw new CacheConfigError(`the option ${name} of cachedDriver must be ${expected}`)
}
