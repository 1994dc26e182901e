/** `@mtaio/core/postgres`: invalidates entries when rows change in PostgreSQL, whoever writes them. */
export { PostgresSetupError } from './errors.js'
export { followPostgres, type PostgresFollower, type PostgresOptions, type RowFilter } from './follow.js'
export type { PostgresStats } from './poller.js'
export type { PostgresQuery } from './queries.js'
export { postgresSetup } from './setup.js'
export type { ColumnValue } from './spelling.js'
export type { PostgresTables } from './tables.js'
