/** `@mtaio/core/mysql` invalidates cache entries when rows change in MySQL or MariaDB, by reading the binary log. */

export type { Follower as MysqlFollower, RowFilter } from '../cdc/follow.js'
export type { FollowerStats as MysqlStats } from '../cdc/poller.js'
export type { FollowedTables as MysqlTables } from '../cdc/tables.js'
export type { ColumnValue } from '../cdc/values.js'
export { MysqlSetupError } from './errors.js'
export { followMysql, type MysqlOptions } from './follow.js'
