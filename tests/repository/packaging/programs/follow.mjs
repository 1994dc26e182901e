/** Waits for a follower whose driver keeps no process alive. Prints an entry before and after a change of its row, as JSON. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { args, load } from './load.mjs'

const { createCache } = await load('@mtaio/distributed')
const { followPostgres, postgresSetup } = await load('@mtaio/core/postgres')

const tables = { users: ['id'] }
const pool = new pg.Pool({ connectionString: args[0], allowExitOnIdle: true })
await pool.query("create table users (id integer primary key, name text); insert into users values (1, 'Ada')")
await pool.query(postgresSetup(tables))

/** @type {import('@mtaio/core/postgres').PostgresQuery} */
let send = (text, values) => sleep(10, undefined, { ref: false }).then(() => pool.query(text, values))
const cache = createCache('memory:')
const db = await followPostgres(cache, { tables, query: (...query) => send(...query), interval: '100ms', maxLag: '1h' })

await cache.set('user:1', 'Ada', { tags: db.rows('users', { id: 1 }) })
const before = await cache.get('user:1')
await pool.query("update users set name = 'Grace'")
await db.sync()
console.log(JSON.stringify([before, await cache.get('user:1', 'invalidated')]))

// Nobody waits for a timed poll, so the process must end although the next one gets no answer.
const untilNextPoll = setInterval(() => undefined, 1000)
send = () => new Promise(() => clearInterval(untilNextPoll))
