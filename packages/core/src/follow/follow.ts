/**
 * Starts a follower: checks its options, wires up its parts, and returns the application's `Follower`.
 *
 * A *follower* polls a database's log of changes, and invalidates the cache entries that were made of the changed rows
 * (change data capture). `poller.ts` decides when to poll, and `invalidator.ts` does the work. Terms of this folder:
 *
 * - *source*: the access to one database. As a string, `source` identifies the server and its log.
 * - *snapshot*: a position in that log, as text.
 * - *cursor*: the snapshot up to which the cache has been invalidated.
 * - *step*: one poll, its invalidations, and the move of the cursor.
 * - *reset*: the invalidation of all followed entries, because no cursor is usable.
 * - *lag*: how far the cache may be behind the database. All commits older than the lag have been invalidated.
 * - *catalog*: the definitions of the followed tables, as the database reports them.
 * - *key*: a column with a value, such as `author_id=7`. It is part of a tag, and is not a cache key.
 * - *spelling*: the text of a value in a key. The application and the log must arrive at the same text.
 * - *followed entry*, *followed load*: an entry or load with a tag of a followed table.
 */
import { CacheClosedError, CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { systemClock, withTimeout } from '../async/clock.js'
import type { Cache, Duration } from '../cache.js'
import { checkKnownOptions, invalid, isRecord, quoted, valid } from '../input/checks.js'
import { FOREVER, parseWait } from '../input/duration.js'
import { describeCache } from '../interop/description.js'
import { namespaceOf } from '../interop/namespaces.js'
import { LocalCursorStore, SharedCursorStore } from './cursor.js'
import { installGuard } from './guard.js'
import { Invalidator } from './invalidator.js'
import { LoadLimit } from './load-limit.js'
import { type FollowerStats, Poller, type Timing } from './poller.js'
import type { Dialect, Source, TableState } from './source.js'
import { checkTables, type FollowedTables, type Table } from './tables.js'
import { rowTags, tableTag } from './tags.js'
import type { ColumnValue } from './values.js'

/** The options that all followers have. Each database documents them in its own type. */
interface FollowOptions<Tables extends FollowedTables = FollowedTables> {
  tables: Tables
  interval?: Duration | undefined
  maxLag?: Duration | undefined
}

/** The settings from which a database's module creates its `Source`. */
export interface SourceSettings extends Timing {
  readonly tables: readonly Table[]
  /** How long an answer of the database is waited for, ms. */
  readonly timeout: number
  readonly loadLimit: LoadLimit
  /** Whether the cache may hold entries of other processes. */
  readonly isShared: boolean
}

/** Columns, each with a value or a list of values. */
export type RowFilter<Column extends string = string> = {
  readonly [Name in Column]?: ColumnValue | readonly ColumnValue[]
}

/** A follower of a database. Its functions need no `this`. */
export interface Follower<Tables extends FollowedTables = FollowedTables> extends AsyncDisposable {
  /**
   * Returns the tags for an entry that is made of the rows with this value in a column. A row that gets the value later
   * invalidates the entry too. With several values or columns, a change of a row that has any of them counts. More than
   * 500 distinct values count as the whole table.
   *
   * @throws CacheConfigError for a table or column that is not followed; CacheKeyError for a value that does not suit
   *   its column
   * @example
   * await cache.getOrSet('posts-of:7', findPosts, { tags: follower.rows('posts', { author_id: 7 }) })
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
  getStats(): FollowerStats
  /** Stops polling, and removes the followed entries of a local cache. Closing the cache also closes the follower. */
  close(): Promise<void>
}

/** A running follower, with the internal parts that the module of its database may need for further features. */
export interface Started<Tables extends FollowedTables, S> {
  readonly follower: Follower<Tables>
  readonly source: S
  readonly settings: SourceSettings
  readonly poller: Pick<Poller, 'isClosed' | 'excessLag' | 'isRecorded'>
}

const DEFAULT_INTERVAL = 100
const DEFAULT_MAX_LAG = 5000
/**
 * The least `maxLag`, in intervals. If the process that polls for a shared cache stops, another one takes over only
 * after two intervals.
 */
const MIN_LAG_INTERVALS = 3
/** The least timeout of a query, ms. The timeout is otherwise `maxLag`, which may be too short for a busy server. */
const MIN_QUERY_TIMEOUT = 5000
/**
 * How long a poll may wait for its answer before `LoadLimit` limits the concurrent followed loads, ms. A fifth of
 * `maxLag` applies if that is shorter.
 */
const MAX_POLL_WAIT = 500
/**
 * With more distinct keys (a column with a value) than this, `rows` returns the tag of the whole table. The limit is
 * half of the tags that an entry can have.
 */
const MAX_VALUES = 500

/** Starts a follower, and resolves after its first poll. */
export async function follow<Tables extends FollowedTables, State extends TableState, S extends Source<State>>(
  dialect: Dialect<State>,
  cache: Cache,
  options: FollowOptions<Tables>,
  sourceOf: (settings: SourceSettings) => S,
): Promise<Started<Tables, S>> {
  const namespace = namespaceOf(cache, dialect.caller)
  const description = describeCache(cache)
  if (description === undefined) throw new CacheConfigError(`${dialect.caller} takes the cache, not its sync`)
  checkKnownOptions(options, ['tables', dialect.serverOption, 'interval', 'maxLag'], dialect.caller)
  const tables = checkTables(options.tables)
  const timing = checkTiming(options)
  const timeout = Math.max(timing.maxLag, MIN_QUERY_TIMEOUT)
  const loadLimit = new LoadLimit(systemClock, Math.min(timing.maxLag / 5, MAX_POLL_WAIT))
  const settings = { ...timing, tables, timeout, loadLimit, isShared: !description.isLocal }
  const dependencies = {
    cache,
    namespace,
    tables,
    dialect,
    source: sourceOf(settings),
    cursors: description.isLocal ? new LocalCursorStore() : new SharedCursorStore(cache, dialect),
  }
  installGuard(dialect)
  // `withTimeout` keeps the process alive while the caller waits, because the driver's sockets may not.
  const opening = withTimeout(systemClock, Invalidator.open(dependencies), FOREVER, () => undefined)
  const invalidator = await opening.catch((error: unknown) => {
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
    throw new CacheConfigError(`the table ${quoted(name)} is not followed: add it to the option tables`)
  }
  const follower: Follower<Tables> = {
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
  return { follower, source: dependencies.source, settings, poller }
}

function checkTiming(options: FollowOptions): Timing {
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

function tagsOfRows(dialect: Dialect, { name, columns }: Table, state: TableState, where: RowFilter): string[] {
  const conditions = isRecord(where) ? Object.entries(where) : []
  if (conditions.length === 0) {
    throw invalid('the rows', 'named by a column, as in { id: 7 } (table() stands for all rows)', where, CacheKeyError)
  }
  const unknown = conditions.find(([column]) => !columns.includes(column))?.[0]
  if (unknown !== undefined) {
    throw new CacheConfigError(`${name} is not followed by the column ${quoted(unknown)}: add it to the option tables`)
  }
  // A table with a problem may spell its keys differently. Its table tag is safe, and lets the application go on.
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
