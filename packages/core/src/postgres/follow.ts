/** `followPostgres`: the follower over triggers. */
import type { Cache, Duration } from '../cache.js'
import { type Follower, follow } from '../follow/follow.js'
import type { Dialect } from '../follow/source.js'
import type { FollowedTables as PostgresTables } from '../follow/tables.js'
import { neededFunction } from '../input/checks.js'
import { withAccess } from './access.js'
import type { TableState } from './catalog.js'
import { type PostgresQuery, Queries } from './queries.js'
import { TriggerSource } from './source.js'
import { keyOf } from './spelling.js'

export interface PostgresOptions<Tables extends PostgresTables = PostgresTables> {
  /** The tables, each with the columns by which `rows` may select: what `postgresSetup` was given, or a part of it. */
  tables: Tables
  /**
   * Runs a query on the server that loads read from: `(text, values) => polls.query(text, values)`. Let its connection end after a few
   * seconds, with `maxLifetimeSeconds` of `pg` or `max_lifetime` of Postgres.js. Otherwise the polls stay on the former primary when
   * the database's address moves, and old rows are served without an error.
   */
  query: PostgresQuery
  /** Time between polls. A change is invalidated about this long after its commit at the latest. @defaultValue '100ms' */
  interval?: Duration | undefined
  /** When no poll has succeeded for this long, followed entries count as stale in this process. At least three intervals. @defaultValue 5 seconds, or three intervals if that is longer */
  maxLag?: Duration | undefined
}

export const POSTGRES: Dialect<TableState> = {
  name: 'PostgreSQL',
  caller: 'followPostgres',
  serverOption: 'query',
  lagCode: 'POSTGRES_LAG',
  tagPrefix: 'pg:',
  cursorNamespace: 'mtaio-postgres',
  snapshotPattern: /^\d+:\d+:[\d,]*$/,
  keysOf(table, { spellings, labels }, column, value) {
    const key = keyOf(table, column, spellings.get(column)!, value)
    // No trigger records an ORM's own name for the value of an enum. It is no error, because the value may be new.
    return value !== null && labels.get(column)?.includes(String(value)) === false ? null : [key]
  },
}

/**
 * Invalidates entries of `cache` when rows change in PostgreSQL, whoever writes them. Resolves after the first poll. Later failures
 * are `'error'` events of the cache. The follower keeps no process alive.
 *
 * @param cache - any cache or namespace. Tags do not reach into its namespaces: each needs a follower of its own.
 * @throws PostgresSetupError with the SQL that the database lacks; CacheConfigError for invalid options; CacheConnectionError if the
 *   database cannot be reached
 * @example
 * const polls = new Pool({ maxLifetimeSeconds: 5 }).on('error', console.error)
 * const follower = await followPostgres(cache, { tables: { users: ['id'] }, query: (text, values) => polls.query(text, values) })
 * await cache.getOrSet('user:7', findUser, { tags: follower.rows('users', { id: 7 }) })
 */
export async function followPostgres<const Tables extends PostgresTables>(
  cache: Cache,
  options: PostgresOptions<Tables>,
): Promise<Follower<Tables>> {
  const started = await follow(POSTGRES, cache, options, ({ tables, timeout, loadLimit }) => {
    return new TriggerSource(new Queries(neededFunction(options.query, 'query'), tables, timeout, loadLimit), tables)
  })
  return withAccess(cache, started)
}
