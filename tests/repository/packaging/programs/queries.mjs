/**
 * Caches a query with each way to load pg. Prints its hits before and after a write, as JSON.
 * The arguments say how the cache and `cachedDriver` are loaded, and name the database.
 */
import { createRequire } from 'node:module'
import pg, * as namespace from 'pg'
import { args, load } from './load.mjs'

const require = createRequire(import.meta.url)
const [queriesWay, connectionString] = args
const { TTLCache } = await load('@mtaio/core')
const { postgresSetup } = await load('@mtaio/core/postgres')
const { cachedDriver } = queriesWay === 'require' ? require('@mtaio/core/pg') : await import('@mtaio/core/pg')

const tables = { users: [] }
const plain = new pg.Pool({ connectionString, allowExitOnIdle: true })
await plain.query("create table users (name text); insert into users values ('')")
await plain.query(postgresSetup(tables))
const cache = new TTLCache()
cache.on('error', (error) => {
  console.error(error)
  process.exit(1)
})

const printed = {}
for (const [way, module] of Object.entries({ default: pg, namespace, required: require('pg') })) {
  const { driver, ReadClient, sync, getStats } = cachedDriver(module, { connectionString, cache, timeout: '1m' })
  const pool = new driver.Pool({ connectionString, Client: ReadClient, allowExitOnIdle: true })
  printed[way] = []
  for (const name of ['Ada', 'Grace']) {
    await plain.query('update users set name = $1', [name])
    await sync()
    const { hits } = getStats()
    let result
    while (getStats().hits === hits) result = await pool.query('select name from users')
    printed[way].push(result.rows[0].name)
  }
}
// Nothing is closed, because cached queries must keep no process alive.
console.log(JSON.stringify(printed))
