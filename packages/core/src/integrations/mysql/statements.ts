/**
 * Determines which tables a logged statement may have changed, without parsing the SQL. DDL changes the tables that it
 * mentions. Other writes are only logged as statements if a connection overrides `binlog_format`, and they can affect
 * any table through views and triggers.
 */
import { Bytes } from './binlog/bytes.js'
import type { TableName } from './names.js'

export interface Effect<Table> {
  readonly tables: readonly Table[]
  /** Whether the definitions of the tables may have changed, too. */
  readonly mayAlter: boolean
  /** For `XA COMMIT`, the transaction's id as `XA RECOVER` shows it, or `null` if it cannot be read. */
  readonly xid?: string | null
}

/** Matches the start of an executable comment, whose contents the server runs as SQL. */
const EXECUTABLE_COMMENT = /\/\*m?!\d*/g
const LEADING_COMMENTS = /^(?:\s+|\/\*[\s\S]*?\*\/|(?:--|#)[^\n]*)+/
/**
 * Matches statements that don't change rows. `analyze` must be followed by `table`, because MariaDB's `ANALYZE UPDATE`
 * runs the update.
 */
const HARMLESS =
  /^(begin$|(commit|rollback|savepoint|xa (start|end|rollback)|grant|revoke|set password|flush|(analyze|optimize)\s+tables?)\b)/
const DDL = /^(alter|create|drop|rename|repair|truncate)\b/
const DML = /^(insert|update|delete|replace|select)\b/
/**
 * Matches DDL that can affect tables without naming them: dropping a database, or `CREATE TABLE … SELECT`, which can
 * call functions. An ENUM label named `'select'` doesn't match.
 */
const FAR_REACHING =
  /^(drop|create\s+or\s+replace)\s*([^\w\s]|database\b|schema\b)|^create\s+(or\s+replace\s+)?(temporary\s+)?table\b[\s\S]*\bselect\b(?!'[,)])/
const NOT_ASCII = /\P{ASCII}/u

/** @param database - the database that the statement's connection was using */
export function effectOf<Table extends TableName>(
  statement: string,
  database: string,
  tables: Iterable<Table>,
): Effect<Table> {
  const sql = statement.toLowerCase().replace(EXECUTABLE_COMMENT, ' ').replace(LEADING_COMMENTS, '')
  if (HARMLESS.test(sql)) return { tables: [], mayAlter: false }
  // An XA transaction's rows were logged when it was prepared, possibly long ago, so assume that every table changed.
  if (sql.startsWith('xa commit')) return { tables: [...tables], mayAlter: false, xid: xidIn(sql) }

  const words = new Set(wordsOf(sql))
  // The statement's character set is unknown, so non-ASCII names can't be compared. Assume that any non-ASCII text
  // mentions all of them.
  const hasOtherLetters = NOT_ASCII.test(statement)
  const mentions = (name: string): boolean =>
    NOT_ASCII.test(name) ? hasOtherLetters : wordsOf(name.toLowerCase()).every((word) => words.has(word))
  const all = [...tables]
  const near = all.filter((table) => table.database === database || mentions(table.database))
  if (DDL.test(sql) && !FAR_REACHING.test(sql))
    return { tables: near.filter(({ name }) => mentions(name)), mayAlter: true }
  // Assume that every table changed, unless the statement neither uses nor mentions their databases. Hosted services
  // regularly log heartbeat statements in a separate database, and those must not empty the cache.
  return { tables: near.length > 0 ? all : [], mayAlter: !DML.test(sql) }
}

/** Extracts the transaction ID from an `XA COMMIT` statement, where it's logged as two hexadecimal parts. */
function xidIn(sql: string): string | null {
  const pairs = /^xa commit x'(\w*)',x'(\w*)'/.exec(sql)?.slice(1).join('').match(/../g)
  return pairs ? new Bytes(Uint8Array.from(pairs, (pair) => Number.parseInt(pair, 16))).text() : null
}

function wordsOf(text: string): string[] {
  return text.match(/\w+/g) ?? []
}
