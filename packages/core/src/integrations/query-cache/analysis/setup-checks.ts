/** Checks that the database can analyze statements, and explains how to fix the setup if it can't. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Table } from '../../cdc/tables.js'
import { PostgresSetupError } from '../../postgres/errors.js'
import { notInstalled, type Queries } from '../../postgres/queries.js'
import { setupOf } from '../../postgres/setup.js'
import type { Analysis } from './cacheability.js'

/**
 * The result of `mtaio.reads_v2` for a statement that it can't parse. `code` is the SQLSTATE, and `message` may contain a
 * query value.
 */
export interface Failure {
  readonly failure: { readonly code: string; readonly message: string }
}

export const INSUFFICIENT_PRIVILEGE = '42501'
const READ_ONLY_TRANSACTION = '25006'

/**
 * Looks up mtaio's functions in the catalog instead of calling them, so an outdated setup doesn't cause errors in the
 * server log.
 */
const FUNCTIONS = `select json_build_object('count', count(*), 'mayCall', bool_and(has_function_privilege(oid, 'execute')))::text as answer
  from pg_proc where pronamespace = to_regnamespace('mtaio') and proname in ('parse_tree', 'reads_v2', 'definitions_v2')`

const GRANT_TEMPORARY = `select to_json(format('grant temporary on database %I to %I;', current_database(), current_user))::text as answer`

/**
 * Asks PostgreSQL which tables and functions a statement uses.
 *
 * @param path - The search path, as a PostgreSQL array literal.
 */
export function analyse(queries: Queries, text: string, path: string): Promise<Analysis | Failure> {
  return queries.ask('select mtaio.reads_v2($1::text, $2::text::name[])::text as answer', [text, path])
}

/** @throws `PostgresSetupError` if the SQL functions for query caching are missing or can't be executed. */
export async function checkFunctions(queries: Queries, tables: readonly Table[]): Promise<void> {
  const { count, mayCall } = await queries.ask<{ count: number; mayCall: boolean }>(FUNCTIONS, [])
  if (count < 3) throw notInstalled(tables)
  if (mayCall) return
  const text = 'no query is cached, because the follower cannot call the functions that cached queries need'
  const cure = 'Put the SQL of `npx mtaio postgres sql TABLE…` or postgresSetup(tables) into a new migration'
  throw new PostgresSetupError(`${text}. ${cure}`, setupOf(tables))
}

/** @throws `CacheConfigError` if the follower's role can't create the temporary function that query analysis needs. */
export async function checkAnalysis(queries: Queries): Promise<void> {
  const answer = await analyse(queries, 'select 1', '{pg_catalog}')
  if (!('failure' in answer)) return
  const { code, message } = answer.failure
  const text = `no query is cached, because the follower cannot create a temporary function (${message})`
  if (code === INSUFFICIENT_PRIVILEGE) {
    const sql = await queries.ask<string>(GRANT_TEMPORARY, [])
    throw new PostgresSetupError(`${text}. Run: ${sql}`, sql)
  }
  const cure =
    code === READ_ONLY_TRANSACTION
      ? 'Connect the follower and the pool to the primary, and turn default_transaction_read_only off for the follower'
      : 'If an event trigger rejects DDL, make it allow functions in pg_temp'
  throw new CacheConfigError(`${text}. ${cure}`)
}
