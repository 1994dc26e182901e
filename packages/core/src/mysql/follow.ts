/** `followMysql`: the follower over the binary log. */
import type { Cache, Duration } from '../cache.js'
import { type Follower, follow } from '../follow/follow.js'
import type { Dialect } from '../follow/source.js'
import type { FollowedTables as MysqlTables } from '../follow/tables.js'
import { neededFunction } from '../input/checks.js'
import { SNAPSHOT } from './binlog/position.js'
import { isRefusal } from './errors.js'
import type { MysqlTable } from './layout.js'
import { BinlogSource } from './source.js'
import { keysOfValue } from './spelling.js'

export interface MysqlOptions<Tables extends MysqlTables = MysqlTables> {
  /** The tables, each with the columns by which `rows` may select. A table outside of the connection's database is named `'database.table'`. */
  tables: Tables
  /**
   * Opens a new connection of `mysql2` to the server that loads read from: `() => mysql.createConnection({ uri, ssl })`. The follower
   * keeps two connections, opens a third for a moment once per `maxLag`, and ends them all itself.
   */
  connect: () => object | PromiseLike<object>
  /** Time between polls. A change is invalidated about this long after its commit at the latest. @defaultValue '100ms' */
  interval?: Duration | undefined
  /** When no poll has succeeded for this long, followed entries count as stale in this process. At least three intervals. @defaultValue 5 seconds, or three intervals if that is longer */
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
 * Invalidates entries of `cache` when rows change in MySQL or MariaDB, whoever writes them. It reads the binary log, and writes nothing
 * to the database. Resolves after the first poll. Later failures are `'error'` events of the cache. The follower keeps no process alive.
 *
 * @param cache - any cache or namespace. Tags do not reach into its namespaces: each needs a follower of its own.
 * @throws MysqlSetupError with the setting, table or right that the server lacks; CacheConfigError for invalid options;
 *   CacheConnectionError if the database cannot be reached
 * @example
 * const follower = await followMysql(cache, { tables: { users: ['id'] }, connect: () => mysql.createConnection(url) })
 * await cache.getOrSet('user:7', findUser, { tags: follower.rows('users', { id: 7 }) })
 */
export async function followMysql<const Tables extends MysqlTables>(
  cache: Cache,
  options: MysqlOptions<Tables>,
): Promise<Follower<Tables>> {
  const { follower } = await follow(MYSQL, cache, options, (settings) => {
    return new BinlogSource(neededFunction(options.connect, 'connect'), settings)
  })
  return follower
}
