/** Implements `followMysql`, which invalidates cache entries by reading the binary log. */
import type { Cache } from '../../api/cache.js'
import type { Duration } from '../../api/values.js'
import { neededFunction } from '../../input/checks.js'
import { type Follower, follow } from '../cdc/follow.js'
import type { Dialect } from '../cdc/source.js'
import type { FollowedTables as MysqlTables } from '../cdc/tables.js'
import { SNAPSHOT } from './binlog/position.js'
import { isRefusal } from './errors.js'
import { BinlogSource } from './source.js'
import { keysOfValue } from './tables/row-keys.js'
import type { MysqlTable } from './tables/watched-tables.js'

/** Options for {@link followMysql}. */
export interface MysqlOptions<Tables extends MysqlTables = MysqlTables> {
  /**
   * Maps each table to the columns that `rows` can filter by. For a table outside the connection's default database,
   * use `'database.table'`.
   */
  tables: Tables
  /**
   * Opens a new `mysql2` connection to the server that your loaders read from:
   * `() => mysql.createConnection({ uri, ssl })`. The follower keeps two connections open, briefly opens a third once
   * per `maxLag`, and closes them all itself.
   */
  connect: () => object | PromiseLike<object>
  /**
   * The time between polls, in seconds or as a duration string. Entries are normally invalidated within about this long
   * after a commit. @defaultValue '100ms'
   */
  interval?: Duration | undefined
  /**
   * If no poll succeeds for this long (in seconds or as a duration string), this process treats entries tagged with the
   * followed tables as stale. It must be at least three times `interval`. @defaultValue 5 seconds, or three intervals
   * if that is longer
   */
  maxLag?: Duration | undefined
}

const MYSQL: Dialect<MysqlTable> = {
  name: 'MySQL',
  caller: 'followMysql',
  serverOption: 'connect',
  lagCode: 'MYSQL_LAG',
  tagPrefix: 'my:',
  cursorNamespace: 'mtaio-mysql',
  snapshotPattern: SNAPSHOT,
  isRefusal: (failure) => isRefusal(failure) || isRefusal(Object(failure).cause),
  keysOf: (table, { watched }, column, value) => keysOfValue(table, watched.followed.get(column)!, value),
}

/**
 * Invalidates cache entries when rows change in MySQL or MariaDB, even if another program changes them (change data
 * capture). It reads the binary log and never writes to the database.
 *
 * After the first poll, it resolves to a *follower*, whose `rows` and `table` methods return the tags for your entries.
 * Later failures are emitted as `'error'` events on the cache. The follower doesn't keep the process alive.
 *
 * @param cache - Any cache or namespace. Tags don't apply to nested namespaces, so each one needs its own follower.
 * @throws `MysqlSetupError` if the server is missing a required setting, table, or privilege.
 * @throws `CacheConfigError` if an option is invalid.
 * @throws `CacheConnectionError` if the database is unreachable.
 * @example
 * import { createConnection } from 'mysql2/promise'
 * declare const ca: string // the server's CA certificate
 * const connect = () => createConnection({ uri: url, ssl: { ca } })
 * const follower = await followMysql(cache, { tables: { users: ['id'] }, connect })
 * const tags = follower.rows('users', { id: 7 })
 * const user = await cache.getOrSet('user:7', () => db.findUser(7), { tags, timeout: '10s' })
 */
export async function followMysql<const Tables extends MysqlTables>(
  cache: Cache,
  options: MysqlOptions<Tables>,
): Promise<Follower<Tables>> {
  return follow(MYSQL, cache, options, (settings) => {
    return new BinlogSource(neededFunction(options.connect, 'connect'), settings)
  })
}
