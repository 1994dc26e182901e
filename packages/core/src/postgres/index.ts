/** `@mtaio/core/postgres` invalidates cache entries when rows change in PostgreSQL, using triggers and polling. */

export type { Follower as PostgresFollower, RowFilter } from '../follow/follow.js'
export type { FollowerStats as PostgresStats } from '../follow/poller.js'
export type { FollowedTables as PostgresTables } from '../follow/tables.js'
export type { ColumnValue } from '../follow/values.js'
export { PostgresSetupError } from './errors.js'
export { followPostgres, type PostgresOptions } from './follow.js'
export type { PostgresQuery } from './queries.js'
export { postgresSetup } from './setup.js'
