/** `@mtaio/core/postgres` invalidates cache entries when rows change in PostgreSQL, using triggers and polling. */

export type { Follower as PostgresFollower, RowFilter } from '../cdc/follow.js'
export type { FollowerStats as PostgresStats } from '../cdc/poller.js'
export type { FollowedTables as PostgresTables } from '../cdc/tables.js'
export type { ColumnValue } from '../cdc/values.js'
export { PostgresSetupError } from './errors.js'
export { followPostgres, type PostgresOptions } from './follow.js'
export type { PostgresQuery } from './queries.js'
export { postgresSetup } from './setup.js'
