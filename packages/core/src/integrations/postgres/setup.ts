/** Builds the migration SQL, which creates the `mtaio` schema and calls `mtaio.follow` for each table. */

import { checkTables, type FollowedTables as PostgresTables, type Table } from '../cdc/tables.js'
import { SCHEMA } from './schema.js'

/**
 * Returns the migration SQL that installs the triggers and change log for `followPostgres`. Requires PostgreSQL 14 or
 * later.
 *
 * The SQL is a single statement that's safe to run repeatedly. Run it as the owner of the tables; you don't need a
 * superuser. It's additive, so tables and columns from earlier runs are still tracked. Its opening comment explains how
 * to uninstall it.
 *
 * @param tables - Maps each table to the columns that `follower.rows` can filter by.
 * @throws `CacheConfigError` if `tables` is empty or contains an invalid name.
 * @example
 * import { Pool } from 'pg'
 * const pool = new Pool().on('error', console.error)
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
  -- All locks are taken together, because a table at a time could deadlock with a writer.
  perform mtaio.lock_tables(array(
    ${['select target from mtaio.tables_to_convert() where is_owned', ...tables.map(tableToLock)].join('\n    union ')}));
  perform mtaio.add_row_triggers(target) from mtaio.tables_to_convert() where is_owned;

${tables.map((table) => `  perform ${followCall(table)};`).join('\n')}
end
$mtaio$;
`
}

/** Returns the SQL function call that installs a table's triggers. */
export function followCall({ identifier, columns }: Table): string {
  return `mtaio.follow(${literal(identifier)}${columnsArgument(columns)})`
}

/** Returns a query that selects a table if following it takes a lock. */
function tableToLock({ identifier, columns }: Table): string {
  return `select target from to_regclass(${literal(identifier)}) target where mtaio.needs_lock(target${columnsArgument(columns)})`
}

function columnsArgument(columns: readonly string[]): string {
  return columns.length === 0 ? '' : `, array[${columns.map(literal).join(', ')}]`
}

/**
 * Returns a SQL string literal that parses the same under all server settings and can't terminate the enclosing dollar
 * quotes. It also escapes text that migration tools treat as placeholders or separators: `?`, `:name`, `{name}`, and
 * `--> statement-breakpoint`.
 */
function literal(text: string): string {
  const doubled = text.replaceAll("'", "''")
  const escaped = doubled.replace(/[\\$?:{>\p{Cc}]/gu, (special) => {
    return `\\u${special.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
  return escaped === doubled ? `'${doubled}'` : `E'${escaped}'`
}
