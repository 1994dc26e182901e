/** `@mtaio/core/mysql`: invalidates entries when rows change in MySQL or MariaDB, whoever writes them. */

export type { Follower as MysqlFollower, RowFilter } from '../follow/follow.js'
export type { FollowerStats as MysqlStats } from '../follow/poller.js'
export type { FollowedTables as MysqlTables } from '../follow/tables.js'
export type { ColumnValue } from '../follow/values.js'
export { MysqlSetupError } from './errors.js'
export { followMysql, type MysqlOptions } from './follow.js'
