/** Validates the `tables` option and converts its table names to SQL identifiers. */

import { quoted } from '../../input/display.js'
import { invalid, valid } from '../../input/invalid.js'
import { isRecord, isText } from '../../input/predicates.js'

/**
 * Maps each table name to the columns that `follower.rows` can filter by, such as `{ users: ['id'] }`.
 *
 * Write names exactly as they appear in the database catalog, including case: `'User'` or `'billing.plans'`. If a name
 * itself contains a dot, wrap it in double quotes: `'"v1.users"'`.
 */
export type FollowedTables = { readonly [table: string]: readonly string[] }

export interface Table {
  /** The table's name as the application writes it. */
  readonly name: string
  /** The table's name in PostgreSQL's `regclass` syntax, quoted if necessary. */
  readonly identifier: string
  readonly columns: readonly string[]
}

const NAME_PART = '("(?:[^"\\0]|"")+"|[^".\\0]+)'
const TABLE_NAME = new RegExp(`^(?:${NAME_PART}\\.)?${NAME_PART}$`)

/** @throws `CacheConfigError` unless `tables` maps at least one table name to an array of column names. */
export function checkTables(tables: FollowedTables): Table[] {
  const entries = isRecord(tables) ? Object.entries(tables) : []
  valid(entries.length > 0, 'tables', "an object of tables and their columns, such as { users: ['id'] }", tables)
  return entries.map(([name, columns]) => {
    const areNames = Array.isArray(columns) && columns.every((column) => isText(column) && !column.includes('\0'))
    valid(areNames, `the columns of ${quoted(name)}`, "an array of names, such as ['id'] or []", columns)
    return { name, identifier: identifierOf(name), columns: [...new Set(columns)] }
  })
}

/** Splits a validated table name into `[schema, table]` or `[table]`, and removes any quotes. */
export function partsOf(name: string): string[] {
  const parts = TABLE_NAME.exec(name)!.slice(1).filter(isText)
  return parts.map((part) => part.replace(/^"|"$/g, '').replaceAll('""', '"'))
}

function identifierOf(name: string): string {
  const parts = TABLE_NAME.exec(name)?.slice(1).filter(isText)
  if (parts === undefined) throw invalid('a table', "named as 'table' or 'schema.table'", name)
  return parts.map((part) => (/^("|[a-z_][a-z0-9_]*$)/.test(part) ? part : `"${part}"`)).join('.')
}
