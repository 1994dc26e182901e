import { CacheConfigError } from '@mtaio/exceptions'

/**
 * Thrown when the server is missing a setting, table, or privilege that `followMysql` needs. Its `code` is
 * `'MYSQL_SETUP'`.
 */
export class MysqlSetupError extends CacheConfigError {
  /** The SQL that an administrator can run to fix the problem, or an empty string if there is none. */
  readonly sql: string

  /** Creates a setup error. If you pass `sql`, it's also appended to the message. */
  constructor(message: string, sql = '') {
    super(sql === '' ? message : `${message}. Run: ${sql}`, { code: 'MYSQL_SETUP' })
    this.name = 'MysqlSetupError'
    this.sql = sql
  }
}

/** Server error numbers, named as in the MySQL and MariaDB error references. */
const SERVER_ERRORS = {
  ER_DBACCESS_DENIED_ERROR: 1044,
  ER_ACCESS_DENIED_ERROR: 1045,
  ER_BAD_DB_ERROR: 1049,
  ER_WRONG_DB_NAME: 1102,
  ER_WRONG_TABLE_NAME: 1103,
  ER_TABLEACCESS_DENIED_ERROR: 1142,
  ER_NO_SUCH_TABLE: 1146,
  ER_SPECIFIC_ACCESS_DENIED_ERROR: 1227,
  ER_SOURCE_FATAL_ERROR_READING_BINLOG: 1236,
  ER_VIEW_INVALID: 1356,
  ER_CON_COUNT_ERROR: 1040,
  ER_TOO_MANY_USER_CONNECTIONS: 1203,
  ER_USER_LIMIT_REACHED: 1226,
} as const

/** Whether `error` is one of the named server errors. */
export function isServerError(error: unknown, ...names: (keyof typeof SERVER_ERRORS)[]): boolean {
  return names.some((name) => Object(error).errno === SERVER_ERRORS[name])
}

/** Matches the lost-connection error codes from the OS (such as `ECONNREFUSED`), Node.js streams, and the driver. */
const LOST_CONNECTION = /^(E[A-Z]+$|ERR_STREAM_|ERR_SOCKET_|PROTOCOL_)/
/**
 * If a connection drops during the TLS handshake, the driver overwrites the error code, so only this Node.js message
 * identifies the cause.
 */
const LOST_BEFORE_TLS = /socket disconnected before secure TLS/

/**
 * Whether `mysql2` reached a server but aborted the login itself, for example because of an untrusted certificate or an
 * unknown authentication plugin.
 *
 * `createConnection` errors don't say how far the login got, and new driver versions add reasons to abort. This
 * therefore matches every driver error except server and network errors, which have an `errno` or a known code.
 *
 * @see `lib/commands/client_handshake.js` and `createConnection` in `promise.js`
 */
export function isAbandonedLogin(error: unknown): boolean {
  const { code, errno, fatal, message } = Object(error)
  // Exclude errors from the application's own code in `connect`. Older drivers reject with a copy of the error that has
  // `sqlState` but not `fatal`.
  const isOfDriver = typeof code === 'string' && (fatal === true || 'sqlState' in Object(error))
  return isOfDriver && errno === undefined && !LOST_CONNECTION.test(code) && !LOST_BEFORE_TLS.test(message)
}

/**
 * Whether the failure is a rejection or a configuration problem rather than an outage. Server errors have a positive
 * `errno`, while network errors have a negative one or none.
 */
export function isRefusal(error: unknown): boolean {
  return error instanceof CacheConfigError || Object(error).errno > 0 || isAbandonedLogin(error)
}
