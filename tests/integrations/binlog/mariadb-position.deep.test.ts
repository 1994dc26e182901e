/** Cases, apart from a rotation itself, in which MariaDB's position is ahead of what is visible. */
import { TTLCache } from '@mtaio/core'
import { followMysql } from '@mtaio/core/mysql'
import mysql from 'mysql2/promise'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { systemClock } from '../../../packages/core/src/clock.js'
import { requireMysql, startMysql } from '../../kit/servers/mysql-server.js'

const PATIENT = { timeout: 30_000 }

async function follow() {
  const server = await startMysql('mariadb')
  await server.query('create database blog; create table blog.users (id int primary key, bio text)')
  const cache = new TTLCache()
  const connect = () => mysql.createConnection(server.url('blog'))
  // With so long a timeout, a poll that waits for events which never come fails the test.
  const db = await followMysql(cache, { tables: { users: ['id'] }, connect, interval: '1h' })
  onTestFinished(() => db.close())
  const survivesSync = async (id: number): Promise<boolean> => {
    await cache.set('user', id, { tags: db.rows('users', { id }) })
    await db.sync()
    return cache.has('user')
  }
  return { query: (sql: string) => server.query(sql, 'blog'), survivesSync }
}

describe.runIf(requireMysql('mariadb'))('on MariaDB', { timeout: 120_000 }, () => {
  it("a poll does not wait for the old file's offset in the new file", async () => {
    const { query, survivesSync } = await follow()
    const semiSync = 'global rpl_semi_sync_master'
    await query(`set ${semiSync}_wait_point = after_sync, ${semiSync}_timeout = 600000, ${semiSync}_enabled = on`)
    const committed = query("insert into users values (1, repeat('x', 30000))")
    const waiting = "select id from information_schema.processlist where state like '%semi-sync ACK%'"
    await expect.poll(() => query(waiting), PATIENT).toHaveLength(1)
    const rotated = query('flush binary logs')
    await expect
      .poll(() => query("show status like 'binlog_snapshot_file'"), PATIENT)
      .toMatchObject([{ Value: 'binlog.000002' }])
    await Promise.all([query(`set ${semiSync}_enabled = off`), committed, rotated])

    expect([await survivesSync(1), await survivesSync(2)]).toEqual([false, true])
    await expect.poll(() => survivesSync(1), PATIENT).toBe(true)
  })

  it('a commit that has read an Aria table is invalidated again for two seconds, even among further ones', async () => {
    const { query, survivesSync } = await follow()
    const start = Math.ceil(systemClock.now())
    const now = vi.spyOn(systemClock, 'now').mockReturnValue(start)
    onTestFinished(() => now.mockRestore())
    await query('create table audit (id int) engine = aria; insert into audit values (1)')
    await query('insert into users (id) values (1)')
    expect([await survivesSync(1), await survivesSync(1)]).toEqual([false, true])

    const commit = (id: number) => query(`begin; select * from audit; insert into users (id) values (${id}); commit`)
    await commit(2)
    expect([await survivesSync(2), await survivesSync(2), await survivesSync(1)]).toEqual([false, false, true])
    now.mockReturnValue(start + 1999)
    await commit(3)
    expect([await survivesSync(2), await survivesSync(2)]).toEqual([false, false])
    now.mockReturnValue(start + 2000)
    expect([await survivesSync(2), await survivesSync(2), await survivesSync(3)]).toEqual([false, true, false])
    now.mockReturnValue(start + 4000)
    expect([await survivesSync(3), await survivesSync(3)]).toEqual([false, true])
  })

  it('the cursor stays before an XA COMMIT while its id is listed as prepared', async () => {
    const { query, survivesSync } = await follow()
    const prepare = (xid: string, id: number): string =>
      `xa start ${xid}; insert into users (id) values (${id}); xa end ${xid}; xa prepare ${xid}`
    await query(prepare("'forgotten'", 1))
    // Nothing holds a commit between the log and InnoDB, so a second transaction with the same id stands in for it.
    await query(`${prepare("'é', 'b'", 2)}; xa commit 'é', 'b'; ${prepare("'é', 'b'", 3)}`)
    expect([await survivesSync(2), await survivesSync(2)]).toEqual([false, false])
    await expect.poll(() => query("xa rollback 'é', 'b'"), PATIENT).toBeDefined()
    expect([await survivesSync(2), await survivesSync(2)]).toEqual([false, true])
  })
})
