/** Runs followers in separate processes, the only way for a test to control which copy of the library starts first. */
import { DistributedCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { runScript } from '#kit/clients/run-script.js'
import { IPV6_FIRST } from '#kit/faults/fake-dns.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { oldBuild } from '../../releases/old-build.js'
import { BLOG_TABLES, HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { onBothServers, probeBlog, RENAME_ADA } from './database.js'

const postgres = usePostgres()

const PRELUDE = `
  import { TTLCache } from '@mtaio/core'
  import { followMysql } from '@mtaio/core/mysql'
  import mysql from 'mysql2/promise'
  const tables = ${JSON.stringify(BLOG_TABLES)}
`

function run(script: string): Promise<unknown> {
  return runScript(PRELUDE + script)
}

onBothServers(({ open }) => {
  it.each(['mysql2', 'mysql2/promise'])(
    "a script that uses %s exits if the host's first address is refused",
    async (driver) => {
      const url = (await open()).url.replace('127.0.0.1', 'database.test')
      const stats = await run(`
      ${IPV6_FIRST}
      import driver from '${driver}'
      const db = await followMysql(new TTLCache(), { tables, connect: () => driver.createConnection('${url}') })
      console.log(JSON.stringify(db.getStats()))`)
      expect(stats).toMatchObject({ polls: 1 })
    },
  )

  it.runIf(requireRedis())(
    "a script resumes from another process's cursor, and exits without calling close()",
    async () => {
      const database = await open()
      const options = { nodes: [`127.0.0.1:${(await startRedisServer()).port}`], operationTimeout: '20s' }
      const cache = new DistributedCache(options)
      onTestFinished(() => cache.close())
      await probeBlog(await database.follow({}, cache))
      await database.query(RENAME_ADA)
      const stats = await run(`
      import { DistributedCache } from '@mtaio/distributed'
      const cache = new DistributedCache(${JSON.stringify(options)})
      const db = await followMysql(cache, { tables, connect: () => mysql.createConnection('${database.url}') })
      console.log(JSON.stringify(db.getStats()))`)
      expect(stats).toMatchObject({ resets: 0 })
      expect([await cache.get('user 1'), await cache.get('user 2')]).toEqual([undefined, 'user 2'])
    },
  )

  it.runIf(HAS_POSTGRES).each([
    ['before', 'followMysql is refused'],
    ['after', 'a lag withholds only the entries of MySQL'],
  ])("when release 1.4.0's followPostgres starts %s followMysql, %s", async (order) => {
    const [inMysql, inPostgres, release] = [await open(), await postgres.open(), await oldBuild('1.4.0')]
    const starts = [
      "const old = await followPostgres(cache, { tables, query: (text, values) => pool.query(text, values), interval: '1h' })",
      "const db = await followMysql(cache, { tables, connect, interval: '50ms', maxLag: '500ms' })",
    ]
    const seen = run(`
        import { setTimeout as sleep } from 'node:timers/promises'
        import pg from 'pg'
        import { followPostgres } from '${release.urlOf('@mtaio/core/postgres')}'
        const pool = new pg.Pool({ connectionString: '${inPostgres.url}', allowExitOnIdle: true })
        const cache = new TTLCache()
        cache.on('error', () => {})
        const connections = []
        let isDown = false
        async function connect() {
          const connection = await mysql.createConnection('${inMysql.url}')
          connections.push(connection)
          if (isDown) connection.destroy()
          return connection
        }
        ${(order === 'before' ? starts : starts.reverse()).join('\n')}
        const read = async (value) => ({
          mysql: await cache.getOrSet('mysql', () => value, { tags: db.rows('users', { id: 1 }) }),
          postgres: await cache.getOrSet('postgres', () => value, { tags: old.rows('users', { id: 1 }) }),
        })
        await read('first')
        isDown = true
        for (const connection of connections) connection.destroy()
        while (db.getStats().lag < 0.6) await sleep(20)
        const duringLag = await read('second')
        await pool.query("${RENAME_ADA}")
        await old.sync()
        console.log(JSON.stringify([duringLag, await read('third')]))`)
    // The older package copy would validate both followers' tags, but it only knows PostgreSQL's.
    if (order === 'before') await expect(seen).rejects.toThrow(/CacheConfigError: .*followMysql/)
    else expect(await seen).toMatchObject([{ mysql: 'second', postgres: 'first' }, { postgres: 'third' }])
  })
})
