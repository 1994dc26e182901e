/**
 * Caches a query with `cachedDriver` and each way to load pg. Prints, as JSON, its hits before and after a write, and
 * how many reads of a loader have bypassed the cache. The arguments say how the driver and the caches are loaded, and name
 * the database.
 */
import { createRequire } from 'node:module'
import pg, * as namespace from 'pg'
import { args, load } from './load.mjs'

const require = createRequire(import.meta.url)
const [cacheWay, connectionString] = args
const { postgresSetup } = await load('@mtaio/core/postgres')
const { cachedDriver } = await load('@mtaio/core/pg')
const { TTLCache } = cacheWay === 'require' ? require('@mtaio/core') : await import('@mtaio/core')

process.on('warning', (warning) => {
  console.error(warning)
  process.exit(1)
})
const plain = new pg.Pool({ connectionString, allowExitOnIdle: true })
await plain.query("create table users (name text); insert into users values ('')")
await plain.query(postgresSetup({ users: [] }))

const printed = {}
for (const [way, module] of Object.entries({ default: pg, namespace, required: require('pg') })) {
  const cache = way === 'default' ? undefined : new TTLCache()
  const { driver, cached, sync, getStats } = cachedDriver(module, { connectionString, cache, timeout: '1m' })
  const pool = new driver.Pool({ connectionString, allowExitOnIdle: true })
  const read = async () => (await cached(() => pool.query('select name from users'))).rows[0].name
  printed[way] = []
  for (const name of ['Ada', 'Grace']) {
    await plain.query('update users set name = $1', [name])
    await sync()
    const { hits } = getStats()
    let found
    while (getStats().hits === hits) found = await read()
    printed[way].push(found)
  }
  await new TTLCache().getOrSet('name', read)
  printed[way].push(getStats().reasons['it is in the loader of another entry'])
}
// Nothing is closed, because the connection for polls must keep no process alive.
console.log(JSON.stringify(printed))
