/** A one-phase commit that stays invisible for longer than the two seconds that the cursor waits for it. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { followMysql } from '@mtaio/core/mysql'
import mysql from 'mysql2/promise'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { realClock, takeClock } from '#kit/faults/take-clock.js'
import { type MysqlServer, requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

/** Renames user 1, and copies an Aria table into one with a full-text index, which InnoDB updates during the commit. */
const IMPORT =
  "begin; update users set name = 'Augusta' where id = 1; insert into articles select * from staging; commit"

/** Each staged row has about 1 kB of distinct words. */
async function startBlog(stagedRows: number): Promise<MysqlServer> {
  const server = await startMysql('mariadb')
  await server.query(`create database blog; use blog;
    create table users (id int primary key, name text); insert into users values (1, 'Ada'), (2, 'Grace');
    create table articles (id int primary key, body text, fulltext (body));
    create table staging engine = aria as
      select seq div 100 as id, group_concat(left(md5(seq), 9) separator ' ') as body from seq_1_to_${stagedRows * 100} group by 1`)
  return server
}

/** On the faster clock, a commit can outlast the default TTL, and expiry would look like an invalidation. */
async function follow(server: MysqlServer, interval: string, cache: Cache = new TTLCache({ defaultTtl: '1d' })) {
  const connect = () => mysql.createConnection(server.url('blog'))
  const follower = await followMysql(cache, { tables: { users: ['id'] }, connect, interval, maxLag: '1d' })
  onTestFinished(() => follower.close())
  const load = vi.fn(
    async (id: number) => (await server.query(`select name from users where id = ${id}`, 'blog'))[0].name,
  )
  const read = (id: number) => cache.getOrSet(`user:${id}`, () => load(id), { tags: follower.rows('users', { id }) })
  return { follower, cache, load, read }
}

describe.runIf(requireMysql('mariadb'))('followMysql on MariaDB', { timeout: 240_000 }, () => {
  it('invalidates a row that was loaded during a slow commit, with or without sync(), and no other row', async () => {
    const server = await startBlog(10_000)
    const [synced, unsynced] = [await follow(server, '100ms'), await follow(server, '100ms')]
    await synced.read(2)
    const skip = takeClock()
    let isCommitted = false
    const committed = server.query(IMPORT, 'blog').finally(() => {
      isCommitted = true
    })
    // The faster clock ends the cursor's two seconds early, so the commit outlasts them on any machine.
    while (!isCommitted) {
      await Promise.all([synced.read(1), unsynced.read(1), sleep(50)])
      skip(500)
    }
    await committed

    await synced.follower.sync()
    expect(await synced.read(1)).toBe('Augusta')
    await expect.poll(() => unsynced.read(1), { timeout: 120_000 }).toBe('Augusta')
    await synced.read(2)
    expect(synced.load.mock.calls.filter(([id]) => id === 2)).toHaveLength(1)
  })

  it.runIf(requireRedis())(
    "another process continues a large commit's repeats, and ends them on an idle server",
    async () => {
      const [server, redis] = await Promise.all([startBlog(5000), startRedisServer()])
      const open = () => follow(server, '1h', openCache([redis], { operationTimeout: 20, clock: realClock }))
      const first = await open()
      const skip = takeClock()
      await server.query(IMPORT, 'blog')
      await first.follower.sync()
      skip(2000)
      await first.follower.sync()
      await first.follower.close()

      const { follower, cache, read } = await open()
      const survivesSync = async () => {
        await Promise.all([read(1), read(2)])
        await follower.sync()
        return [await cache.has('user:1'), await cache.has('user:2')]
      }
      expect(await survivesSync()).toEqual([false, true])
      const later = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 120_000)
      onTestFinished(() => later.mockRestore())
      expect([await survivesSync(), await survivesSync()]).toEqual([
        [false, true],
        [true, true],
      ])
    },
  )
})
