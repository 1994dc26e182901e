/** The SQL for a migration: the schema `mtaio`, and a call for each table. */

import { checkTables, type FollowedTables as PostgresTables, type Table } from '../follow/tables.js'
import { SCHEMA } from './schema.js'

/**
 * Returns the SQL that makes PostgreSQL 14 or later record the changes of these tables, for a migration.
 *
 * It is one statement, and safe to run again. It needs the owner of the tables, and no superuser. It only adds: tables and columns
 * of earlier runs stay followed. Its first lines say how to remove it.
 *
 * @throws CacheConfigError for an invalid name
 * @example
 * await pool.query(postgresSetup({ users: ['id'], posts: ['id', 'author_id'] }))
 */
export function postgresSetup(tables: PostgresTables): string {
  return setupOf(checkTables(tables))
}

export function setupOf(tables: readonly Table[]): string {
  return `-- Lets mtaio follow the changes of the tables at the end of this statement. Safe to run again.
-- To stop for one table:  select mtaio.unfollow('users');
-- To remove all of it:    select mtaio.unfollow(name) from mtaio.followed_tables() name; drop schema mtaio cascade;
do $mtaio$
begin
${SCHEMA}
${tables.map((table) => `  perform ${followCall(table)};`).join('\n')}
end
$mtaio$;
`
}

/** Returns the call that gives a table its triggers. */
export function followCall({ identifier, columns }: Table): string {
  const list = columns.length === 0 ? '' : `, array[${columns.map(literal).join(', ')}]`
  return `mtaio.follow(${literal(identifier)}${list})`
}

/**
 * Returns a string constant that reads the same under all settings, and cannot end the dollar quotes around it. It also hides what
 * migration tools take for placeholders and separators: `?`, `:name`, `{name}` and `--> statement-breakpoint`.
 */
function literal(text: string): string {
  const doubled = text.replaceAll("'", "''")
  const escaped = doubled.replace(/[\\$?:{>\p{Cc}]/gu, (special) => {
    return `\\u${special.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
  return escaped === doubled ? `'${doubled}'` : `E'${escaped}'`
}
