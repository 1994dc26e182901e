/**
 * Starts a follower: validates the options, wires up the components, and returns the public `Follower` object.
 *
 * A *follower* polls a database's change log and invalidates the cache entries that depend on the changed rows (change
 * data capture). `poller.ts` decides when to poll, and `invalidator.ts` does the work. This folder uses these terms:
 *
 * - *source*: the adapter for one database. A string named `source` identifies the server and its log.
 * - *snapshot*: a position in that log, as a string.
 * - *cursor*: the snapshot up to which the cache has been invalidated.
 * - *step*: one cycle of polling, invalidating, and advancing the cursor.
 * - *reset*: invalidating all followed entries because there's no usable cursor.
 * - *lag*: how far the cache may be behind the database. All commits older than the lag have been processed.
 * - *catalog*: the definitions of the followed tables, as the database reports them.
 * - *key*, *row key*: a column and a value, such as `author_id=7`. It's part of a tag, not a cache key.
 * - *normalizer*: converts a value to its form in a row key. The application and the log must produce the same string.
 * - *followed entry*, *followed load*: an entry or load that's tagged with a followed table or its rows.
 */

import { CacheClosedError, CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import type { Duration } from '../../api/values.js'
import { systemClock } from '../../async/clock.js'
import { quoted } from '../../input/display.js'
import { parseFiniteWait } from '../../input/duration.js'
import { invalid, valid } from '../../input/invalid.js'
import { checkKnownOptions } from '../../input/option-checks.js'
import { isRecord } from '../../input/predicates.js'
import { internalsOf, isSyncApi } from '../../interop/internals.js'
import { LocalCursorStore, SharedCursorStore } from './cursor.js'
import { installGuard } from './guard.js'
import { Invalidator } from './invalidator.js'
import { LoadLimit } from './load-limit.js'
import { type FollowerStats, Poller, type Timing } from './poller.js'
import type { Dialect, Source, TableState } from './source.js'
import { checkTables, type FollowedTables, type Table } from './tables.js'
import { rowTags, tableTag } from './tags.js'
import type { ColumnValue } from './values.js'
import { keepingAlive } from './waiting.js'

/** The options common to all followers. See `PostgresOptions` and `MysqlOptions` for details. */
interface FollowOptions<Tables extends FollowedTables = FollowedTables> {
  tables: Tables
  interval?: Duration | undefined
  maxLag?: Duration | undefined
}

/** The settings from which a database's module creates its `Source`. */
export interface SourceSettings extends Timing {
  readonly tables: readonly Table[]
  /** The timeout for each database response, in milliseconds. */
  readonly timeout: number
  readonly loadLimit: LoadLimit
  /** Whether the cache may contain entries written by other processes. */
  readonly isShared: boolean
}

/**
 * Selects rows for `follower.rows` by mapping each column to a value or an array of values, such as `{ id: [7, 8] }`. A
 * row matches if it has any of the values in the corresponding column.
 */
export type RowFilter<Column extends string = string> = {
  readonly [Name in Column]?: ColumnValue | readonly ColumnValue[]
}

/**
 * Polls a database for changes and invalidates the cache entries that depend on them. Tag your entries with `rows` or
 * `table`. The methods don't use `this`, so you can destructure them.
 */
export interface Follower<Tables extends FollowedTables = FollowedTables> extends AsyncDisposable {
  /**
   * Returns the tags for an entry that depends on the rows with a given column value. The entry is invalidated when a
   * matching row changes, including a row that gets the value later.
   *
   * Multiple values and columns are combined with OR. With more than 500 distinct values (slightly fewer for MySQL),
   * any change to the table invalidates the entry.
   *
   * @throws `CacheConfigError` if the table or column isn't listed in the `tables` option.
   * @throws `CacheKeyError` if `where` is empty, or a value is invalid for its column's type.
   * @throws `CacheClosedError` if the follower is closed.
   * @example
   * declare const follower: PostgresFollower
   * const tags = follower.rows('users', { id: 7 })
   * const user = await cache.getOrSet('user:7', () => db.findUser(7), { tags, timeout: '10s' })
   */
  rows<Name extends keyof Tables & string>(table: Name, where: RowFilter<Tables[Name][number]>): string[]
  /**
   * Returns the tags for an entry that depends on a whole table. Any change to the table invalidates the entry.
   *
   * @throws `CacheConfigError` if the table isn't listed in the `tables` option.
   * @throws `CacheClosedError` if the follower is closed.
   */
  table(table: keyof Tables & string): string[]
  /**
   * Polls the database, and resolves once the entries affected by all earlier commits have been invalidated, including
   * in this process's near cache. Call it when you need to read your own writes. Concurrent calls share a poll.
   *
   * @throws `CacheConnectionError` if the database or the cache is unavailable. Catch this error after a write: the
   *   write has already committed, and a later poll will invalidate the affected entries.
   * @throws `CacheClosedError` if the follower is closed.
   * @example
   * declare const follower: PostgresFollower
   * await db.rename(7, 'Ada')
   * await follower.sync().catch(console.error)
   */
  sync(): Promise<void>
  /** Returns the follower's current lag, in seconds, and its poll, invalidation, and reset counters. */
  getStats(): FollowerStats
  /**
   * Stops polling. In an in-memory cache, this also deletes the entries tagged with the followed tables. Closing the
   * cache closes the follower automatically.
   */
  close(): Promise<void>
}

const DEFAULT_INTERVAL = 100
const DEFAULT_MAX_LAG = 5000
/**
 * The minimum `maxLag`, in polling intervals. If the process that polls for a shared cache stops, it takes two
 * intervals for another process to take over.
 */
const MIN_LAG_INTERVALS = 3
/** The minimum query timeout, in milliseconds. Using `maxLag` alone could be too short for a busy server. */
const MIN_QUERY_TIMEOUT = 5000
/**
 * How long a poll can be delayed before `LoadLimit` starts limiting concurrent loads, in milliseconds. A fifth of
 * `maxLag` is used instead if that's shorter.
 */
const MAX_POLL_WAIT = 500
/**
 * Above this many distinct column-value pairs, `rows` falls back to the whole table's tag. This is half the maximum
 * number of tags per entry.
 */
const MAX_VALUES = 500

/** Starts a follower, and resolves after its first poll. */
export async function follow<Tables extends FollowedTables, State extends TableState>(
  dialect: Dialect<State>,
  cache: Cache,
  options: FollowOptions<Tables>,
  sourceOf: (settings: SourceSettings) => Source<State>,
): Promise<Follower<Tables>> {
  const internals = internalsOf(cache, dialect.caller)
  const { namespace, kind } = internals
  if (isSyncApi(cache, internals))
    throw new CacheConfigError(`${dialect.caller} expects the cache itself, not cache.sync`)
  checkKnownOptions(options, ['tables', dialect.serverOption, 'interval', 'maxLag'], dialect.caller)
  const tables = checkTables(options.tables)
  const timing = checkTiming(options)
  const timeout = Math.max(timing.maxLag, MIN_QUERY_TIMEOUT)
  const loadLimit = new LoadLimit(systemClock, Math.min(timing.maxLag / 5, MAX_POLL_WAIT))
  const settings = { ...timing, tables, timeout, loadLimit, isShared: kind === 'shared' }
  const dependencies = {
    // The cursor mustn't advance past an invalidation that's only queued, because other processes trust it.
    cache: internals.kind === 'shared' ? internals.rejectingQueued() : cache,
    namespace,
    tables,
    dialect,
    source: sourceOf(settings),
    cursors: kind === 'local' ? new LocalCursorStore() : new SharedCursorStore(cache, dialect, timing.maxLag),
  }
  installGuard()
  const invalidator = await keepingAlive(Invalidator.open(dependencies)).catch((error: unknown) => {
    dependencies.source.close?.()
    throw error
  })
  const poller = new Poller(invalidator, dependencies, timing, loadLimit)
  await poller.start()

  const checkOpen = (): void => {
    if (poller.isClosed) throw new CacheClosedError(`the follower is closed: call ${dialect.caller} again`)
  }
  const followed = (name: string): Table => {
    checkOpen()
    const table = tables.find((each) => each.name === name)
    if (table !== undefined) return table
    throw new CacheConfigError(`the table ${quoted(name)} is not followed: add it to the tables option`)
  }
  return {
    rows: (name, where) => tagsOfRows(dialect, followed(name), invalidator.catalog.get(name)!, where),
    table: (name) => [tableTag(dialect.tagPrefix, followed(name).name)],
    async sync() {
      checkOpen()
      await poller.sync()
    },
    getStats: () => poller.stats(),
    close: () => poller.close(),
    [Symbol.asyncDispose]: () => poller.close(),
  }
}

function checkTiming(options: FollowOptions): Timing {
  const interval = options.interval === undefined ? DEFAULT_INTERVAL : parseFiniteWait(options.interval, 'interval')
  const leastLag = MIN_LAG_INTERVALS * interval
  if (options.maxLag === undefined) return { interval, maxLag: Math.max(DEFAULT_MAX_LAG, leastLag) }
  const maxLag = parseFiniteWait(options.maxLag, 'maxLag')
  valid(maxLag >= leastLag, 'maxLag', `at least three intervals (${leastLag} ms)`, options.maxLag)
  return { interval, maxLag }
}

function tagsOfRows(dialect: Dialect, { name, columns }: Table, state: TableState, where: RowFilter): string[] {
  const conditions = isRecord(where) ? Object.entries(where) : []
  if (conditions.length === 0) {
    throw invalid('the row filter', 'an object such as { id: 7 } (use table() for all rows)', where, CacheKeyError)
  }
  const unknown = conditions.find(([column]) => !columns.includes(column))?.[0]
  if (unknown !== undefined) {
    throw new CacheConfigError(`the column ${quoted(unknown)} of ${name} is not followed: add it to the tables option`)
  }
  // If the table is misconfigured, its row tags may not match what the database logs. The whole table's tag is always
  // safe, and keeps the application working.
  if (state.problem !== undefined) return [tableTag(dialect.tagPrefix, name)]
  const cells = conditions.flatMap(([column, given]) => {
    const values: readonly unknown[] = Array.isArray(given) ? given : [given]
    return values.map((value) => ({ column, value }))
  })
  const found = cells.map(({ column, value }) => dialect.keysOf(name, state, column, value))
  const keys = [...new Set(found.flatMap((each) => each ?? []))]
  return found.includes(null) || keys.length > MAX_VALUES
    ? [tableTag(dialect.tagPrefix, name)]
    : rowTags(dialect.tagPrefix, name, keys)
}
