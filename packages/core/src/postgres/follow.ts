/** `followPostgres`: checks what the application passes, and gives its readers their tags. */
import { CacheClosedError, CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import type { Cache, Duration } from '../cache.js'
import { checkKnownOptions, invalid, isRecord, neededFunction, quoted, valid } from '../checks.js'
import { systemClock, withTimeout } from '../clock.js'
import { describeCache } from '../description.js'
import { FOREVER, parseWait } from '../duration.js'
import { namespaceOf } from '../freshness/namespaces.js'
import type { TableState } from './catalog.js'
import { LocalCursorStore, SharedCursorStore } from './cursor.js'
import { Invalidator } from './invalidator.js'
import { LoadLimit } from './load-limit.js'
import { Poller, type PostgresStats, type Timing } from './poller.js'
import { type PostgresQuery, Queries } from './queries.js'
import { type ColumnValue, keyOf } from './spelling.js'
import { checkTables, type PostgresTables, type Table } from './tables.js'
import { rowTags, tableTag } from './tags.js'

export interface PostgresOptions<Tables extends PostgresTables = PostgresTables> {
  /** The tables, each with the columns by which `rows` may select: what `postgresSetup` was given, or a part of it. */
  tables: Tables
  /**
   * Runs a query on the server that loads read from: `(text, values) => polls.query(text, values)`. Let its connection end after a few
   * seconds, with `maxLifetimeSeconds` of `pg` or `max_lifetime` of Postgres.js. Otherwise the polls stay on the former primary when
   * the database's address moves, and old rows are served without an error.
   */
  query: PostgresQuery
  /** Time between polls. A change is invalidated about this long after its commit at the latest. @defaultValue '100ms' */
  interval?: Duration | undefined
  /** When no poll has succeeded for this long, followed entries count as stale in this process. At least three intervals. @defaultValue 5 seconds, or three intervals if that is longer */
  maxLag?: Duration | undefined
}

/** Columns, each with a value or a list of values. */
export type RowFilter<Column extends string = string> = {
  readonly [Name in Column]?: ColumnValue | readonly ColumnValue[]
}

/** What `followPostgres` returns. Its functions need no `this`. */
export interface PostgresFollower<Tables extends PostgresTables = PostgresTables> extends AsyncDisposable {
  /**
   * Returns the tags for an entry that is made of the rows with this value in a column, also of those that are yet to get it. With
   * several values or columns, a change of a row that has any of them counts. More than 500 values count as the whole table.
   *
   * @throws CacheConfigError for a table or column that is not followed; CacheKeyError for a value that does not suit its column
   * @example
   * await cache.getOrSet('posts-of:7', findPosts, { tags: db.rows('posts', { author_id: 7 }) })
   */
  rows<Name extends keyof Tables & string>(table: Name, where: RowFilter<Tables[Name][number]>): string[]
  /** Returns the tags for an entry that any change of the table invalidates. @throws CacheConfigError if it is not followed */
  table(table: keyof Tables & string): string[]
  /**
   * Resolves when all that was committed before the call has been invalidated, in the near cache of this process, too. Concurrent
   * calls share a poll.
   *
   * @throws CacheConnectionError if the database or the cache cannot be reached. Catch it after a write: the write is committed, and
   *   a later poll invalidates its entries.
   */
  sync(): Promise<void>
  getStats(): PostgresStats
  /** Stops polling, and removes the followed entries of a local cache. Closing the cache does that, too. */
  close(): Promise<void>
}

const DEFAULT_INTERVAL = 100
const DEFAULT_MAX_LAG = 5000
/** `maxLag` must span this many intervals, because the cursor may be two intervals old before another process takes over. */
const MIN_LAG_INTERVALS = 3
/** A query may take at least this many ms. With only a short `maxLag`, a busy server might never answer in time. */
const MIN_QUERY_TIMEOUT = 5000
/** A poll that waits for longer than this, or for a fifth of `maxLag`, limits the followed loads, ms. */
const MAX_POLL_WAIT = 500
/** With more values than this, `rows` returns the tags of the whole table. It is half of the tags that an entry can have. */
const MAX_VALUES = 500

/**
 * Invalidates entries of `cache` when rows change in PostgreSQL, whoever writes them. Resolves after the first poll. Later failures
 * are `'error'` events of the cache. The follower keeps no process alive.
 *
 * @param cache - any cache or namespace. Tags do not reach into its namespaces: each needs a follower of its own.
 * @throws PostgresSetupError with the SQL that the database lacks; CacheConfigError for invalid options; CacheConnectionError if the
 *   database cannot be reached
 * @example
 * const polls = new Pool({ maxLifetimeSeconds: 5 }).on('error', console.error)
 * const db = await followPostgres(cache, { tables: { users: ['id'] }, query: (text, values) => polls.query(text, values) })
 * await cache.getOrSet('user:7', findUser, { tags: db.rows('users', { id: 7 }) })
 */
export async function followPostgres<const Tables extends PostgresTables>(
  cache: Cache,
  options: PostgresOptions<Tables>,
): Promise<PostgresFollower<Tables>> {
  const namespace = namespaceOf(cache, 'followPostgres')
  const description = describeCache(cache)
  if (description === undefined) throw new CacheConfigError('followPostgres takes the cache, not its sync')
  checkKnownOptions(options, ['tables', 'query', 'interval', 'maxLag'], 'followPostgres')
  const tables = checkTables(options.tables)
  const timing = checkTiming(options)
  const timeout = Math.max(timing.maxLag, MIN_QUERY_TIMEOUT)
  const loadLimit = new LoadLimit(systemClock, Math.min(timing.maxLag / 5, MAX_POLL_WAIT))
  const dependencies = {
    cache,
    namespace,
    tables,
    queries: new Queries(neededFunction(options.query, 'query'), tables, timeout, loadLimit),
    cursors: description.isLocal ? new LocalCursorStore() : new SharedCursorStore(cache),
  }
  // The caller waits, so the process stays alive even if the driver's sockets do not keep it so.
  const invalidator = await withTimeout(systemClock, Invalidator.open(dependencies), FOREVER, () => undefined)
  const poller = new Poller(invalidator, dependencies, timing, loadLimit)
  await poller.start()

  const checkOpen = (): void => {
    if (poller.isClosed) throw new CacheClosedError('the follower is closed: call followPostgres again')
  }
  const followed = (name: string): Table => {
    checkOpen()
    const table = tables.find((each) => each.name === name)
    if (table !== undefined) return table
    throw new CacheConfigError(`the table ${quoted(name)} is not followed: add it to the option tables`)
  }
  return {
    rows: (name, where) => tagsOfRows(followed(name), invalidator.catalog.get(name)!, where),
    table: (name) => [tableTag(followed(name).name)],
    async sync() {
      checkOpen()
      await poller.sync()
    },
    getStats: () => poller.stats(),
    close: () => poller.close(),
    [Symbol.asyncDispose]: () => poller.close(),
  }
}

function checkTiming(options: PostgresOptions): Timing {
  const interval = options.interval === undefined ? DEFAULT_INTERVAL : parseWait(options.interval, 'interval')
  valid(interval < FOREVER, 'interval', 'finite', options.interval)
  const leastLag = MIN_LAG_INTERVALS * interval
  if (options.maxLag === undefined) return { interval, maxLag: Math.max(DEFAULT_MAX_LAG, leastLag) }
  const maxLag = parseWait(options.maxLag, 'maxLag')
  valid(
    maxLag >= leastLag && maxLag < FOREVER,
    'maxLag',
    `finite and three intervals (${leastLag} ms) or more`,
    options.maxLag,
  )
  return { interval, maxLag }
}

function tagsOfRows({ name, columns }: Table, { spellings, labels, problem }: TableState, where: RowFilter): string[] {
  const conditions = isRecord(where) ? Object.entries(where) : []
  if (conditions.length === 0) {
    throw invalid('the rows', 'named by a column, as in { id: 7 } (table() stands for all rows)', where, CacheKeyError)
  }
  const unknown = conditions.find(([column]) => !columns.includes(column))?.[0]
  if (unknown !== undefined) {
    throw new CacheConfigError(`${name} is not followed by the column ${quoted(unknown)}: add it to the option tables`)
  }
  // The spelling of keys is not certain then, and the application has to go on.
  if (problem !== undefined) return [tableTag(name)]
  const cells = conditions.flatMap(([column, given]) => {
    const values: readonly unknown[] = Array.isArray(given) ? given : [given]
    return values.map((value) => ({ column, value }))
  })
  const keys = [...new Set(cells.map(({ column, value }) => keyOf(name, column, spellings.get(column)!, value)))]
  // No trigger records an ORM's own name for the value of an enum. It is no error, because the value may be new.
  const hasUnknownLabel = cells.some(
    ({ column, value }) => value !== null && labels.get(column)?.includes(String(value)) === false,
  )
  return hasUnknownLabel || keys.length > MAX_VALUES ? [tableTag(name)] : rowTags(name, keys)
}
