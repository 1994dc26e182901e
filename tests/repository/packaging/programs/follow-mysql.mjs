/** Waits for a follower of MySQL while nothing else keeps the process alive. Prints an entry before and after a change of its row, as JSON. */
import mysql from 'mysql2/promise'
import { args, load } from './load.mjs'

const { createCache } = await load('@mtaio/distributed')
const { followMysql } = await load('@mtaio/core/mysql')

const [url = '', state] = args
const connect = () => mysql.createConnection(url)

/** @param {string} sql */
async function run(sql) {
  const connection = await connect()
  await connection.query(sql)
  await connection.end()
}

await run("create table users (id integer primary key) select 1 as id, 'Ada' as name")
const cache = createCache('memory:')
const db = await followMysql(cache, { tables: { users: ['id'] }, connect, maxLag: '1h' })

await cache.set('user:1', 'Ada', { tags: db.rows('users', { id: 1 }) })
const before = await cache.get('user:1')
await run("update users set name = 'Bo'")
await db.sync()
const after = await cache.get('user:1', 'invalidated')
if (state === 'closed') await db.close()
console.log(JSON.stringify([before, after]))
