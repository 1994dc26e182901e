/** Runs the settings, the grants and the example of docs/mysql.md as they are printed. */
import { memoryLimit, TTLCache } from '@mtaio/core'
import { followMysql, type MysqlFollower } from '@mtaio/core/mysql'
import mysql from 'mysql2/promise'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { MYSQL_KINDS, requireMysql, startMysql } from '#kit/servers/mysql-server.js'
import { blockWith, evaluate, exampleWith, tableBelow } from '../../repository/docs/printed.js'
import { watchUncaughtErrors } from '../postgres/broken-connections.js'
import { eventually } from '../postgres/database.js'
import { expectMemoryLimit } from '../postgres/memory-limit.js'
import { failureOf, openDatabase } from './database.js'
import { prepareTls } from './tls.js'

interface Example {
  readonly cache: TTLCache
  readonly follower: MysqlFollower
  postsOf(id: number): Promise<unknown>
}

function printedSettings(): Record<string, string | true> {
  const lines = blockWith('mysql.md', '[mysqld]').trim().split('\n').slice(1)
  return Object.fromEntries(lines.map((line) => line.split('=')).map(([name, value]) => [name, value ?? true]))
}

describe.each(MYSQL_KINDS)('docs/mysql.md on %s', (kind) => {
  it.runIf(requireMysql(kind))('the example invalidates posts, survives a restart, and limits its memory', async () => {
    const uncaught = watchUncaughtErrors()
    const { settings, ca } = await prepareTls()
    const server = await startMysql(kind, { settings: { ...settings, ...(kind === 'mariadb' && printedSettings()) } })
    await server.query(`create database blog; use blog;
      create table users (id int primary key);
      create table posts (id int primary key, author_id int, title text);
      insert into posts values (1, 7, 'old'), (2, 8, 'other');
      create user 'follower'@'%' identified by 'secret' require ssl;
      ${blockWith('mysql.md', 'grant replication')}`)
    const findPosts = vi.fn((id: number) => server.query(`select title from blog.posts where author_id = ${id}`))
    const code = blockWith('mysql.md', 'followMysql(').replace(/^import .*/gm, '')
    const names = {
      TTLCache,
      memoryLimit,
      followMysql,
      mysql,
      findPosts,
      ca,
      url: server.url('blog', 'follower:secret'),
    }
    const { cache, follower, postsOf } = await evaluate<Example>(`${code}\nreturn { cache, follower, postsOf }`, names)
    onTestFinished(follower.close)
    expect([await postsOf(7), await postsOf(8)]).toEqual([[{ title: 'old' }], [{ title: 'other' }]])

    await server.query("update blog.posts set title = 'new' where id = 1")
    await follower.sync()
    expect([await postsOf(7), await postsOf(8)]).toEqual([[{ title: 'new' }], [{ title: 'other' }]])
    expect(findPosts.mock.calls).toEqual([[7], [8], [7]])

    await server.query("set sql_log_bin = 0; update blog.posts set title = 'restored'")
    await follower.sync()
    expect(await postsOf(8)).toEqual([{ title: 'other' }])
    await server.query(blockWith('mysql.md', 'alter table'), 'blog')
    await follower.sync()
    expect(await postsOf(8)).toEqual([{ title: 'restored' }])

    const hover = exampleWith('core/src/integrations/mysql/follow.ts', 'followMysql(').replace(
      /^(import|declare) .*/gm,
      '',
    )
    const users = new TTLCache()
    onTestFinished(() => users.close())
    await evaluate(hover, {
      ...names,
      createConnection: mysql.createConnection,
      cache: users,
      db: { findUser: () => null },
    })
    expect(await users.has('user:7')).toBe(true)

    await server.restart()
    await server.query("update blog.posts set title = 'restarted'; insert into blog.users values (7)")
    await eventually(() => postsOf(8)).toEqual([{ title: 'restarted' }])
    await eventually(() => users.has('user:7')).toBe(false)
    expect(uncaught).toEqual([])
    await expectMemoryLimit(cache)
  })

  it.runIf(requireMysql(kind))('errors about server settings point to its table of hosted services', async () => {
    const server = await startMysql(kind, { settings: { binlog_format: 'MIXED' } })
    const database = await openDatabase(server)
    const curedBySql = await failureOf(database.follow())
    await server.restart({ settings: { skip_log_bin: true } })
    const curedByRestart = await failureOf(database.follow())
    for (const { message } of [curedBySql, curedByRestart]) {
      const pointer = /see "(.+)" in mtaio's docs\/(\w+\.md)/
      expect(message).toMatch(pointer)
      const [, heading, page] = pointer.exec(message)!
      expect(tableBelow(page!, heading!)).toHaveLength(4)
    }
  })
})
