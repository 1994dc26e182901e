/** Queries a server's identity, settings, and binary log status, handling the differences between MySQL and MariaDB. */
import type { Position } from './binlog/position.js'
import type { Queryable } from './connection.js'
import { isServerError, MysqlSetupError } from './errors.js'
import { type Fold, quoteName } from './names.js'

export interface Identity {
  /**
   * Identifies the server instance, and changes after a restart or failover. Log positions from different instances
   * aren't comparable.
   */
  readonly source: string
  readonly isMariaDb: boolean
  /**
   * The `SHOW` statement that reports the binary log's current position and database filters. Its syntax depends on the
   * server version.
   */
  readonly showLog: string
  /** The connection's default database; empty if it has none. */
  readonly database: string
  /** The connection's account, formatted for a `GRANT` statement. */
  readonly account: string
  readonly fold: Fold
}

export interface Server extends Identity {
  isLogged(database: string): boolean
}

/** The required value of each server setting (where it exists), and whether it can be changed without a restart. */
const SETTINGS = [
  { name: 'log_bin', needed: 'ON', isDynamic: false },
  // Without this setting, which has two names, a replica leaves the primary's changes out of its log.
  { name: 'log_slave_updates', needed: 'ON', isDynamic: false },
  { name: 'log_replica_updates', needed: 'ON', isDynamic: false },
  // MariaDB's InnoDB-based binary log doesn't have the file positions that the follower relies on.
  { name: 'binlog_storage_engine', needed: '', isDynamic: false },
  { name: 'binlog_format', needed: 'ROW', isDynamic: true },
  { name: 'binlog_order_commits', needed: 'ON', isDynamic: true },
  // Without this setting, MariaDB advances its reported log position before a whole group commit is visible.
  { name: 'binlog_optimize_thread_scheduling', needed: 'ON', isDynamic: false },
  { name: 'binlog_transaction_compression', needed: 'OFF', isDynamic: true },
  { name: 'log_bin_compress', needed: 'OFF', isDynamic: true },
] as const
/**
 * A hint for setup errors, because hosted services don't allow changing binary log settings through SQL or a
 * configuration file.
 */
const IF_HOSTED = `For RDS, Aurora, Cloud SQL or Azure, see "Hosted services" in mtaio's docs/mysql.md`

/**
 * Normalizes session settings. `SHOW CREATE TABLE` output depends on the SQL mode and quoting, and a low
 * `sql_select_limit` would truncate column and setting lists. Autocommit is needed because MariaDB may report an
 * outdated log position inside a transaction.
 */
const PREPARE =
  "set names utf8mb4, autocommit = 1, sql_mode = '', sql_quote_show_create = 1, sql_select_limit = 1000000"

/**
 * Initializes a new connection and identifies the server that it reached.
 *
 * @throws `MysqlSetupError` if the server is unsupported.
 */
export async function identify(connection: Queryable): Promise<Identity> {
  const [version = '', comment = ''] = await firstRow(connection, 'select @@version, @@version_comment')
  const isMariaDb = version.includes('MariaDB')
  const imitation = /Vitess|PlanetScale|TiDB/i.exec(`${version} ${comment}`)?.[0]
  if (imitation !== undefined) {
    throw new MysqlSetupError(
      `${imitation} does not provide a binary log to follow: call deleteByTag after your writes instead`,
    )
  }
  if (!isMariaDb && Number.parseInt(version, 10) < 8) {
    throw new MysqlSetupError(`MySQL ${version} cannot be followed: upgrade to MySQL 8.0 or later`)
  }
  await connection.query(PREPARE)
  // The current time and the uptime are both taken at the start of the statement, so their difference is a stable
  // server start time.
  const [database = '', user = '', lowerCase, ...instance] = await firstRow(
    connection,
    `select database(), current_user(), @@lower_case_table_names,
       @@hostname, @@port, @@server_id, cast(unix_timestamp() - variable_value as signed)
     from ${isMariaDb ? 'information_schema' : 'performance_schema'}.global_status where variable_name = 'Uptime'`,
  )
  return {
    source: instance.join(' '),
    isMariaDb,
    showLog: isMariaDb || /^8\.[01]\./.test(version) ? 'show master status' : 'show binary log status',
    database,
    account: accountOf(user),
    fold: (name) => (lowerCase === '0' ? name : name.toLowerCase()),
  }
}

/** Identifies a server, and checks that its log can be followed. @throws MysqlSetupError */
export async function inspect(connection: Queryable): Promise<Server> {
  const identity = await identify(connection)
  await checkSettings(connection, identity)
  const [_file, _offset, only = '', ignored = ''] = await firstRow(connection, identity.showLog).catch(
    (error: unknown) => {
      throw explainDenial(error, identity)
    },
  )
  const isIn = (list: string, database: string): boolean => `,${identity.fold(list)},`.includes(`,${database},`)
  return { ...identity, isLogged: (database) => (only === '' ? !isIn(ignored, database) : isIn(only, database)) }
}

/** @throws MysqlSetupError with the settings that are wrong */
export async function checkSettings(connection: Queryable, { isMariaDb }: Identity): Promise<void> {
  const names = SETTINGS.map(({ name }) => `'${name}'`).join()
  const rows = await connection.query(`show global variables where variable_name in (${names}, 'gtid_slave_pos')`)
  const values = new Map(rows.map(([name, value]) => [name, value]))
  // MariaDB disables `log_slave_updates` by default, which is harmless on a server that has never been a replica.
  if (values.get('log_slave_updates') === 'OFF' && values.get('gtid_slave_pos') === '') {
    // Also check for running replication, because a MySQL primary doesn't send MariaDB GTIDs and so leaves
    // `gtid_slave_pos` empty.
    const [_name, running] = await firstRow(connection, "show status like 'Slaves_running'")
    if (running === '0') values.delete('log_slave_updates')
  }
  const wrong = SETTINGS.filter(({ name, needed }) => (values.get(name) ?? needed) !== needed)
  if (wrong.length === 0) return
  const text = `the server's configuration needs ${wrong.map(({ name, needed }) => `${name} = ${needed || "''"}`).join(', ')}`
  if (wrong.some(({ isDynamic }) => !isDynamic)) {
    // By default, MariaDB never deletes its logs, while MySQL does after 30 days.
    const needsExpiry = isMariaDb && values.get('log_bin') === 'OFF'
    const expiry = needsExpiry ? ' set expire_logs_days so that the log cannot grow forever,' : ''
    throw new MysqlSetupError(`${text}: change it,${expiry} and restart the server. ${IF_HOSTED}`)
  }
  const scope = isMariaDb ? 'global' : 'persist'
  const sql = wrong.map(({ name, needed }) => `set ${scope} ${name} = '${needed}';`).join(' ')
  // Open sessions keep their old settings, and MariaDB forgets `set global` when it restarts.
  const afterward = `reconnect all writers${isMariaDb ? ', and make the same change in my.cnf' : ''}`
  throw new MysqlSetupError(`${text}. After running the SQL, ${afterward}. ${IF_HOSTED}`, sql)
}

/**
 * Converts an access-denied error for the binary log to a setup error with the required `GRANT`. Returns other errors
 * unchanged.
 */
export function explainDenial(error: unknown, { account }: Identity): unknown {
  if (!isServerError(error, 'ER_SPECIFIC_ACCESS_DENIED_ERROR', 'ER_ACCESS_DENIED_ERROR')) return error
  const sql = `grant replication slave, replication client on *.* to ${account};`
  return new MysqlSetupError(`${account} may not read the binary log (${Object(error).message})`, sql)
}

/**
 * Returns a log position that comes after every commit that's visible to queries.
 *
 * On MariaDB, all commits before that position are normally visible too, because it updates `binlog_snapshot_position`
 * under its commit lock. `mariadb-visibility.ts` lists and handles the exceptions.
 *
 * @see `trx_group_commit_leader` in MariaDB's `sql/log.cc`
 */
export async function endOfLog(connection: Queryable, server: Identity): Promise<Position> {
  if (!server.isMariaDb) return endOfFile(connection, server)
  return positionOf((await connection.query("show status like 'binlog_snapshot_%'")).map(([, value = '']) => value))
}

/**
 * Returns how far the log has been written. On MariaDB, `endOfLog` can be beyond this: if a commit finishes after a log
 * rotation, the server reports its offset in the old file with the new file's name. The next commit or checkpoint
 * corrects that.
 */
export async function endOfFile(connection: Queryable, { showLog }: Identity): Promise<Position> {
  return positionOf(await firstRow(connection, showLog))
}

/**
 * Returns the IDs of XA transactions that are prepared but unfinished. MariaDB advances its reported log position past
 * an `XA COMMIT` before InnoDB commits it, so this list shows which of those commits aren't visible yet.
 *
 * @see `commit_one_phase_2` in MariaDB's `sql/handler.cc` and `binlog_commit_by_xid` in `sql/log.cc`, which log without
 *   an ordered commit
 */
export async function preparedXids(connection: Queryable): Promise<string[]> {
  return (await connection.query('xa recover')).map(([_format, _globalLength, _branchLength, xid = '']) => xid)
}

function positionOf([file, offset]: readonly string[]): Position {
  if (!file || !(Number(offset) > 0)) throw new Error('the server did not report where its binary log ends')
  return { file, offset: Number(offset) }
}

/**
 * Returns an upper bound on the number of transactions before `endOfLog` that MySQL hasn't yet made visible to queries.
 *
 * A MySQL transaction owns its GTID, or is counted as anonymous, from before it's logged until after it's visible.
 * Transactions commit in log order, so the unfinished ones are always last.
 *
 * @see `process_commit_stage_queue` in MySQL's `sql/binlog.cc`, which commits in the engines before it calls
 *   `update_commit_group`
 */
export async function countUnfinished(connection: Queryable): Promise<number> {
  const [anonymous, owned = '', keepsOrder] = await firstRow(
    connection,
    `select variable_value, @@global.gtid_owned, @@global.binlog_order_commits from performance_schema.global_status
     where variable_name = 'Ongoing_anonymous_transaction_count'`,
  )
  // Each owned GTID is followed by `#` and the number of its thread.
  const count = Number(anonymous) + owned.split('#').length - 1
  return count === 0 || keepsOrder === '1' ? count : Number.POSITIVE_INFINITY
}

async function firstRow(connection: Queryable, sql: string): Promise<string[]> {
  const [row] = await connection.query(sql)
  if (row === undefined) throw new Error(`the server returned no rows for: ${sql}`)
  return row
}

/** @param user - `name@host`, where the name may have an `@` of its own */
function accountOf(user: string): string {
  const at = user.lastIndexOf('@')
  return [user.slice(0, at), user.slice(at + 1)]
    .map((part) => (/['\\]/.test(part) ? quoteName(part) : `'${part}'`))
    .join('@')
}
