/**
 * Reads a table's definition. `information_schema` silently hides foreign keys from some accounts, so they're parsed
 * from `SHOW CREATE TABLE`, which either returns everything or fails.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Queryable } from '../connection.js'
import { isServerError, MysqlSetupError } from '../errors.js'
import { identifierOf, type TableName, tableNameOf } from '../names.js'
import type { Server } from '../server.js'

interface Column {
  readonly name: string
  readonly type: string
  readonly collation: string
  readonly isVirtual: boolean
}

/** A foreign key whose `ON DELETE` or `ON UPDATE` action modifies rows in this table. */
export interface ForeignKey {
  readonly columns: readonly string[]
  readonly parent: TableName
  readonly referenced: readonly string[]
  /** What happens to the rows whose parent is deleted. */
  readonly onDelete: 'deleted' | 'updated' | undefined
  readonly onUpdate: boolean
}

export interface Definition extends TableName {
  /** The table's `CREATE TABLE`; empty if it cannot be read. */
  readonly sql: string
  readonly columns: readonly Column[]
  /** The number of columns in the table's binary log rows, including hidden ones. */
  readonly width: number
  readonly foreignKeys: readonly ForeignKey[]
  /** The setup error, if any, that prevents tracking every change to this table through the binary log. */
  readonly problem: Error | undefined
}

const NAME = '`(?:[^`]|``)+`'
const NAMES = `(${NAME}(?:(?:, ?|\\.)${NAME})*)`
const FOREIGN_KEY = new RegExp(
  `^ +CONSTRAINT ${NAME} FOREIGN KEY \\(${NAMES}\\) REFERENCES ${NAMES} \\(${NAMES}\\)(.*)`,
  'gm',
)
const ANY_FOREIGN_KEY = new RegExp(`^ +(CONSTRAINT ${NAME} )?FOREIGN KEY `, 'gm')
/**
 * Matches ordinary InnoDB tables, the only supported kind. Other engines make changes visible before logging them, and
 * MariaDB's system versioning logs deletes as updates.
 */
const PLAIN_INNODB = /^\) (\/\*.*\*\/ )?ENGINE=InnoDB(?!.*(SYSTEM VERSIONING|SEQUENCE=1))/m
const VERSIONED = /^\) .*WITH SYSTEM VERSIONING/m
/** Matches hash-based unique keys. MariaDB appends a hidden column for each one. */
const HASHED_KEY = /^ +UNIQUE KEY .* USING HASH/gm

/**
 * Reads a table's definition. If the table is missing or access is denied, it sets `problem` instead of throwing.
 *
 * @param known - The previous definition, which is reused to save a query if the `CREATE TABLE` text is unchanged.
 */
export async function readDefinition(
  connection: Queryable,
  server: Server,
  { database, name }: TableName,
  known: Definition | undefined,
): Promise<Definition> {
  const table = { database, name }
  const identifier = identifierOf(table)
  try {
    const [[, created = ''] = []] = await connection.query(`show create table ${identifier}`)
    const sql = created.replace(/^(\) .*?) AUTO_INCREMENT=\d+/m, '$1')
    if (sql === known?.sql) return known
    const columns = (await connection.query(`show full columns from ${identifier}`)).map(columnOf)
    const width = columns.length + (server.isMariaDb ? countIn(sql, HASHED_KEY) : 0)
    const foreignKeys = foreignKeysIn(sql, database, server)
    return { ...table, sql, columns, width, foreignKeys, problem: problemOf(table, sql, server) }
  } catch (error) {
    return { ...table, sql: '', columns: [], width: 0, foreignKeys: [], problem: explain(error, identifier, server) }
  }
}

function columnOf([name = '', type = '', collation = '', _null, _key, _default, extra = '']: string[]): Column {
  return { name, type, collation, isVirtual: extra.includes('VIRTUAL') }
}

function foreignKeysIn(sql: string, database: string, { fold }: Server): ForeignKey[] {
  const keys = [...sql.matchAll(FOREIGN_KEY)].map(
    ([, columns = '', parent = '', referenced = '', actions = '']): ForeignKey => ({
      columns: namesIn(columns),
      parent: tableNameOf(namesIn(parent), database, fold),
      referenced: namesIn(referenced),
      onDelete: onDeleteIn(actions),
      onUpdate: /ON UPDATE (CASCADE|SET)/.test(actions),
    }),
  )
  return keys.filter(({ onDelete, onUpdate }) => onDelete !== undefined || onUpdate)
}

function onDeleteIn(actions: string): ForeignKey['onDelete'] {
  if (actions.includes('ON DELETE CASCADE')) return 'deleted'
  return actions.includes('ON DELETE SET') ? 'updated' : undefined
}

function problemOf(table: TableName, sql: string, server: Server): Error | undefined {
  const identifier = identifierOf(table)
  // Don't suggest converting a versioned table, which would delete its history.
  if (VERSIONED.test(sql)) return unsupported(identifier, 'is system-versioned')
  if (!PLAIN_INNODB.test(sql)) return notPlain(identifier)
  if (countIn(sql, FOREIGN_KEY) !== countIn(sql, ANY_FOREIGN_KEY)) {
    return unsupported(identifier, 'has a foreign key in an unknown form')
  }
  if (server.isLogged(table.database)) return undefined
  return new MysqlSetupError(
    `binlog_do_db or binlog_ignore_db keeps ${identifier} out of the log: ` +
      'copy its database to any replicas, which would otherwise stop, and then make the filter allow that database',
  )
}

/** Converts a table-specific server error to a setup error, and rethrows any other error. */
function explain(error: unknown, identifier: string, { account }: Server): Error {
  if (isServerError(error, 'ER_NO_SUCH_TABLE', 'ER_BAD_DB_ERROR', 'ER_WRONG_DB_NAME', 'ER_WRONG_TABLE_NAME')) {
    return new MysqlSetupError(`the table ${identifier} does not exist: create it, or correct the option tables`)
  }
  if (isServerError(error, 'ER_VIEW_INVALID')) return notPlain(identifier)
  if (!isServerError(error, 'ER_TABLEACCESS_DENIED_ERROR', 'ER_DBACCESS_DENIED_ERROR')) throw error
  if (String(Object(error).message).startsWith('SHOW VIEW')) return notPlain(identifier)
  const text = `${account} may not read the definition of ${identifier}, which is followed or cascades into a followed table`
  return new MysqlSetupError(text, `grant select on ${identifier} to ${account};`)
}

function unsupported(identifier: string, why: string): Error {
  return new CacheConfigError(
    `${identifier} ${why}: leave it, and any table that it cascades into, out of the tables option`,
  )
}

function notPlain(identifier: string): Error {
  return new CacheConfigError(
    `${identifier} is no ordinary InnoDB table: convert it, or for a view follow the tables that it reads`,
  )
}

function namesIn(list: string): string[] {
  return [...list.matchAll(new RegExp(NAME, 'g'))].map(([name]) => name.slice(1, -1).replaceAll('``', '`'))
}

function countIn(sql: string, pattern: RegExp): number {
  return sql.match(pattern)?.length ?? 0
}
