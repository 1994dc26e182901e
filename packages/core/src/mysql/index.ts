/** `@mtaio/core/mysql` invalidates cache entries when rows change in MySQL or MariaDB, by reading the binary log. */

export type { Follower as MysqlFollower, RowFilter } from '../follow/follow.js'
export type { FollowerStats as MysqlStats } from '../follow/poller.js'
export type { FollowedTables as MysqlTables } from '../follow/tables.js'
export type { ColumnValue } from '../follow/values.js'
export { MysqlSetupError } from './errors.js'
export { followMysql, type MysqlOptions } from './follow.js'
