/** Finds out whether the follower's database can analyse statements at all, and names the cure if it cannot. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Table } from '../follow/tables.js'
import type { FollowerAccess } from '../postgres/access.js'
import { PostgresSetupError } from '../postgres/errors.js'
import { setupOf } from '../postgres/setup.js'
import type { Analysis } from './verdict.js'

type Queries = FollowerAccess['queries']

/**
 * What `mtaio.reads` returns for a statement that it cannot parse. `code` is the SQLSTATE, and `message` may hold a
 * value.
 */
export interface Failure {
  readonly failure: { readonly code: string; readonly message: string }
}

export const INSUFFICIENT_PRIVILEGE = '42501'
const READ_ONLY_TRANSACTION = '25006'

/** Reads the catalog only, so older SQL causes no error in the server's log. */
const FUNCTIONS = `select json_build_object('count', count(*), 'mayCall', bool_and(has_function_privilege(oid, 'execute')))::text as answer
  from pg_proc where pronamespace = to_regnamespace('mtaio') and proname in ('parse_tree', 'reads', 'definitions')`

const GRANT_TEMPORARY = `select to_json(format('grant temporary on database %I to %I;', current_database(), current_user))::text as answer`

/**
 * Has PostgreSQL analyse a statement.
 *
 * @param path - the schemas in which its names are looked up, as the text of an array
 */
export function analyse(queries: Queries, text: string, path: string): Promise<Analysis | Failure> {
  return queries.ask('select mtaio.reads($1::text, $2::text::name[])::text as answer', [text, path])
}

/** @throws PostgresSetupError if the SQL in the database is older than cached queries */
export async function checkFunctions(queries: Queries, tables: readonly Table[]): Promise<void> {
  const { count, mayCall } = await queries.ask<{ count: number; mayCall: boolean }>(FUNCTIONS, [])
  if (count >= 3 && mayCall) return
  const text = 'no query is cached, because the follower cannot call the functions that cached queries need'
  const cure = 'Put the SQL of `npx mtaio postgres sql TABLE…` or postgresSetup(tables) into a new migration'
  throw new PostgresSetupError(`${text}. ${cure}`, setupOf(tables))
}

/** @throws CacheConfigError if the follower cannot create the temporary function of an analysis */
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
      ? 'Follow and read the primary, and switch default_transaction_read_only off for the follower'
      : 'If an event trigger refuses DDL, let it pass functions in pg_temp'
  throw new CacheConfigError(`${text}. ${cure}`)
}
