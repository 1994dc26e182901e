/** The tables and SQL statements for the MySQL benchmark. */
import type { Cache } from '@mtaio/core'
import { followMysql, type MysqlFollower } from '@mtaio/core/mysql'
import mysql, { type Pool, type RowDataPacket } from 'mysql2/promise'

/** The number of rows in `counters` and in `unfollowed`. */
export const ROWS = 1000

export type Table = 'counters' | 'large' | 'unfollowed'

export interface Database {
  /** The id of the server's process. */
  readonly pid: number
  readonly url: string
  readonly pool: Pool
}

/** @param largeRows - a multiple of `ROWS`, and at most its square */
export async function createTables(pool: Pool, largeRows: number): Promise<void> {
  for (const table of ['counters', 'large', 'unfollowed']) {
    await pool.query(`create table ${table} (
      id int primary key, count int not null default 0, note varchar(100) not null default '${'x'.repeat(50)}')`)
  }
  await pool.query('insert into counters (id) values ?', [Array.from({ length: ROWS }, (_, id) => [id])])
  await pool.query('insert into unfollowed select * from counters')
  await pool.query(`insert into large (id) select high.id * ${ROWS} + low.id from counters high, counters low
    where high.id < ${largeRows / ROWS} order by 1`)
}

export function follow(cache: Cache, url: string): Promise<MysqlFollower> {
  return followMysql(cache, { tables: { counters: ['id'], large: ['id'] }, connect: () => mysql.createConnection(url) })
}

export async function selectValue<T>(pool: Pool, sql: string): Promise<T> {
  const [[row]] = await pool.query<RowDataPacket[]>(sql)
  return Object.values(row)[0]
}

export function countOf(pool: Pool, table: Table, id: number): Promise<number> {
  return selectValue(pool, `select count from ${table} where id = ${id}`)
}

export async function increment(pool: Pool, table: Table, id: number): Promise<void> {
  await pool.query(`update ${table} set count = count + 1 where id = ${id}`)
}
