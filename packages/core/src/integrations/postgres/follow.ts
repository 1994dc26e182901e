/** Implements `followPostgres`, which invalidates cache entries by polling a change log that triggers write to. */
import type { Cache } from '../../api/cache.js'
import type { Duration } from '../../api/values.js'
import { neededFunction } from '../../input/checks.js'
import { type Follower, follow } from '../cdc/follow.js'
import type { Dialect } from '../cdc/source.js'
import type { FollowedTables as PostgresTables } from '../cdc/tables.js'
import type { TableState } from './catalog.js'
import { type PostgresQuery, Queries } from './queries.js'
import { keyOf } from './row-keys.js'
import { TriggerSource } from './source.js'

/** Options for {@link followPostgres}. */
export interface PostgresOptions<Tables extends PostgresTables = PostgresTables> {
  /**
   * Maps each table to the columns that `rows` can filter by. Use the tables and columns that you passed to
   * `postgresSetup`, or a subset of them.
   */
  tables: Tables
  /**
   * Runs a query on the server that your loaders read from: `(text, values) => polls.query(text, values)`. Limit the
   * connection's lifetime to a few seconds, using `maxLifetimeSeconds` in `pg` or `max_lifetime` in Postgres.js.
   * Otherwise, if the database's address moves to another server, the follower keeps polling the old primary and the
   * cache silently serves stale data.
   */
  query: PostgresQuery
  /**
   * The time between polls, in seconds or as a duration string. Entries are normally invalidated within about this long
   * after a commit. @defaultValue '100ms'
   */
  interval?: Duration | undefined
  /**
   * If no poll succeeds for this long (in seconds or as a duration string), this process treats entries tagged with the
   * followed tables as stale. It must be at least three times `interval`. @defaultValue 5 seconds, or three intervals
   * if that is longer
   */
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
    // An unknown enum value may be an ORM's alias, which triggers never record, so fall back to the whole table's tag.
    // Don't throw, because it could also be a newly added value.
    return value !== null && labels.get(column)?.includes(String(value)) === false ? null : [key]
  },
}

/**
 * Invalidates cache entries when rows change in PostgreSQL, even if another program changes them (change data capture).
 * It polls a change log written by triggers, so first run the SQL from `postgresSetup` in a migration.
 *
 * After the first poll, it resolves to a *follower*, whose `rows` and `table` methods return the tags for your entries.
 * Later failures are emitted as `'error'` events on the cache. The follower doesn't keep the process alive.
 *
 * @param cache - Any cache or namespace. Tags don't apply to nested namespaces, so each one needs its own follower.
 * @throws `PostgresSetupError` if the database isn't set up. The error's `sql` property contains the SQL to run.
 * @throws `CacheConfigError` if an option is invalid.
 * @throws `CacheConnectionError` if the database is unreachable.
 * @example
 * import { Pool } from 'pg'
 * // Use these limits only for polls. On a pool that runs transactions, they can lose writes.
 * const limits = { max: 1, maxLifetimeSeconds: 5, connectionTimeoutMillis: 5000, query_timeout: 5000 }
 * const polls = new Pool(limits).on('error', console.error)
 * const query = (text: string, values: string[]) => polls.query(text, values)
 * const follower = await followPostgres(cache, { tables: { users: ['id'] }, query })
 * const tags = follower.rows('users', { id: 7 })
 * const user = await cache.getOrSet('user:7', () => db.findUser(7), { tags, timeout: '10s' })
 */
export async function followPostgres<const Tables extends PostgresTables>(
  cache: Cache,
  options: PostgresOptions<Tables>,
): Promise<Follower<Tables>> {
  return follow(POSTGRES, cache, options, ({ tables, timeout, loadLimit }) => {
    return new TriggerSource(new Queries(neededFunction(options.query, 'query'), tables, timeout, loadLimit), tables)
  })
}
