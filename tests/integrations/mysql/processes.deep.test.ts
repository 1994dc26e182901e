/** Runs followers in separate processes. */
import { DistributedCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { runScript } from '#kit/clients/run-script.js'
import { IPV6_FIRST } from '#kit/faults/fake-dns.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { BLOG_TABLES } from '../postgres/database.js'
import { onBothServers, probeBlog, RENAME_ADA } from './database.js'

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
})
