/** Runs followers in separate processes, the only way for a test to control which copy of the library starts first. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { DistributedCache } from '@mtaio/distributed'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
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

/**
 * Bundles a script with the sources, runs it until its process exits on its own, and returns the JSON that it printed.
 */
async function run(script: string): Promise<unknown> {
  const outfile = join(temporaryFolder(), 'script.mjs')
  await build({
    stdin: { contents: PRELUDE + script, resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url)",
    },
    alias: workspaceAlias,
    external: ['file:*'],
  })
  return JSON.parse((await promisify(execFile)(process.execPath, [outfile], { timeout: 60_000 })).stdout)
}

onBothServers(({ open }) => {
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
