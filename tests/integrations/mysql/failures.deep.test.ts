/** What happens to cached entries when connections, logs, tables, and servers fail or disappear. */
import { CacheConnectionError } from '@mtaio/exceptions'
import mysql from 'mysql2/promise'
import { expect, it } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startMysql } from '#kit/servers/mysql-server.js'

import {
  ALL_FOLLOWED,
  ALL_POSTS,
  codesOf,
  eventually,
  type Following,
  failureOf,
  onBothServers,
  probeBlog,
  QUICK,
  RENAME_ADA,
  readName,
  setGlobal,
  through,
} from './database.js'

/** Excludes startup, which also counts as a reset. */
const resetsOf = ({ db }: Following): number => db.getStats().resets - 1

onBothServers(({ kind, server, open }) => {
  async function followThroughProxy(options = {}) {
    const database = await open()
    const proxy = await FaultProxy.open(server().port)
    const following = await database.follow({ ...through(proxy, database), ...options })
    return { database, proxy, following, gone: await probeBlog(following) }
  }

  it('switches to the new primary after a failover, even if the old one stays up with an extra commit', async () => {
    const { database, proxy, following } = await followThroughProxy(QUICK)
    const next = await startMysql(kind, { replicaOf: server() })
    await eventually(() => next.query('select * from posts', database.name)).toHaveLength(2)
    await next.query('stop replica')
    await database.query(RENAME_ADA)
    await following.db.sync()
    expect(await readName(following, database)).toBe('Augusta')

    proxy.target = next.port
    const onNext = { value: async (sql: string) => (await next.query(sql, database.name))[0]!.name }
    await eventually(() => resetsOf(following)).toBe(1)
    await following.db.sync()
    expect(await readName(following, onNext)).toBe('Ada')
    await next.query("update users set name = 'Countess' where id = 1", database.name)
    await following.db.sync()
    expect([await readName(following, onNext), await following.cache.get('session')]).toEqual(['Countess', 'session'])

    let connections = 0
    const balanced = () => through(connections++ % 2 === 0 ? server() : next, database).connect()
    expect((await failureOf(database.follow({ connect: balanced }))).message).toMatch(/servers/)
  })

  it('invalidates only the changed rows after a connection reset and binary log rotations', async () => {
    const { database, proxy, following, gone } = await followThroughProxy()
    proxy.reset()
    await database.query(`flush binary logs; ${RENAME_ADA}; flush binary logs; insert into visits values ()`)
    expect(await gone()).toEqual(['user 1'])
    await database.query('flush binary logs; delete from users where id = 2')
    expect(await gone()).toEqual(['user 2'])
    expect([resetsOf(following), following.errors]).toEqual([0, []])
  })

  it('sync() rejects while the server is unreachable, and applies the missed changes after recovery', async () => {
    const { database, proxy, following, gone } = await followThroughProxy()
    const before = following.db.getStats()
    const cut = { what: 'cut' } as const
    proxy.begin(cut)
    await database.query(RENAME_ADA)
    const error = await failureOf(following.db.sync())
    expect(error).toBeInstanceOf(CacheConnectionError)
    expect(error.code).toBe('MYSQL_QUERY')
    proxy.end(cut)
    expect(await gone()).toEqual(['user 1'])
    expect(following.db.getStats().polls).toBeGreaterThan(before.polls)
    expect(following.db.getStats().invalidations).toBeGreaterThan(before.invalidations)
  })

  it('reports MYSQL_LAG, serves fresh rows, and reconnects when its connections stop responding', async () => {
    const { database, proxy, following } = await followThroughProxy(QUICK)
    const { cache, db } = following
    const lag = () => db.getStats().lag
    await readName(following, database)
    proxy.lost = 'all'
    proxy.forget()
    await database.query(RENAME_ADA)
    await eventually(lag).toBeGreaterThan(0.5)
    expect(await readName(following, database)).toBe('Augusta')
    expect(codesOf(following)).toContain('MYSQL_LAG')
    expect(await cache.get('session')).toBe('session')

    proxy.lost = 'nothing'
    await eventually(lag).toBeLessThan(0.5)
    await eventually(() => Promise.all([cache.get('user 1'), cache.get('user 2')])).toEqual([undefined, 'user 2'])
  })

  it('backs off logins after a password change, and invalidates only the changed rows on recovery', async () => {
    const { database, proxy, following, gone } = await followThroughProxy()
    await database.query(`alter user ${database.name} identified by 'another'; ${RENAME_ADA}`)
    proxy.reset()
    const before = proxy.accepted
    for (let poll = 0; poll < 100; poll++) await expect(following.db.sync()).rejects.toThrow('Access denied')
    expect(proxy.accepted - before).toBeLessThan(25)
    await database.query(`alter user ${database.name} identified by ''`)
    await eventually(gone).toEqual(['user 1'])
  })

  it('reports a revoked privilege as MYSQL_SETUP, with SQL that restores it', async () => {
    const { database, proxy, following, gone } = await followThroughProxy()
    await database.query(`revoke replication slave on *.* from ${database.name}; ${RENAME_ADA}`)
    proxy.reset()
    const error = await failureOf(following.db.sync())
    expect(error.code).toBe('MYSQL_SETUP')
    await database.query(error.sql)
    await eventually(gone).toEqual(['user 1'])
  })

  it("stops caching a missing table until it returns, and keeps the other tables' entries", async () => {
    const { database, following, gone } = await followThroughProxy()
    const { cache, db } = following
    const loadPosts = () =>
      cache.getOrSet('posts', () => 'loaded', { tags: db.table('posts') }).then(() => cache.get('posts'))
    await database.query(`rename table posts to away; ${RENAME_ADA}`)
    expect(await gone()).toEqual(['user 1', ...ALL_POSTS])
    expect([await loadPosts(), codesOf(following)]).toEqual([undefined, ['MYSQL_SETUP']])
    await database.query('rename table away to posts')
    await eventually(() => db.sync().then(loadPosts)).toBe('loaded')
    expect(await cache.get('user 2')).toBe('user 2')
  })

  it("queries only the affected table's schema after an ALTER or DROP", async () => {
    const { database, following } = await followThroughProxy()
    await setGlobal(server(), 'log_output', 'TABLE')
    await setGlobal(server(), 'general_log', 'ON')
    const queriesAbout = (table: string) =>
      database.value(`select count(*) from mysql.general_log
        where user_host like '${database.name}[%' and argument like ${mysql.escape(`%${table}%`)}`)
    for (const sql of ['alter table posts add views int', 'drop table posts']) {
      await database.query(sql)
      await following.db.sync()
    }
    const before = await queriesAbout('posts')
    await eventually(() => following.db.sync().then(() => queriesAbout('posts'))).toBeGreaterThan(before)
    expect(await queriesAbout('users')).toBe(0)
  })

  it('invalidates all followed entries, but no others, when an unread binary log is purged', async () => {
    const { database, proxy, following, gone } = await followThroughProxy()
    proxy.reset()
    await database.query(`${RENAME_ADA}; flush binary logs`)
    const files = () => database.query('show binary logs')
    const newest = (await files()).at(-1)!.Log_name
    // The server keeps a file while a reader or its own recovery needs it.
    await eventually(() => database.query(`purge binary logs to '${newest}'`).then(files)).toHaveLength(1)
    expect([await gone(), await gone(), resetsOf(following)]).toEqual([ALL_FOLLOWED, [], 1])
  })

  it.each(['SIGKILL', 'SIGTERM'] as const)(
    'invalidates all followed entries, but no others, when the server restarts after %s',
    async (signal) => {
      const { database, following, gone } = await followThroughProxy()
      // The server reports its start time in whole seconds.
      await database.query('do sleep(1)')
      await server().restart({ signal })
      expect([await gone(), resetsOf(following)]).toEqual([ALL_FOLLOWED, 1])
      await database.query(RENAME_ADA)
      expect(await gone()).toEqual(['user 1'])
    },
  )

  it.each(['connected', 'disconnected'])(
    'a %s follower misses no change when the binary log is reset and regrows past the same offset',
    async (state) => {
      const database = await open()
      const emptyLog = kind === 'mysql' ? 'reset binary logs and gtids' : 'reset master'
      await database.query(`${emptyLog}; update users set name = 'Eve' where id = 1`)
      const proxy = await FaultProxy.open(server().port)
      const following = await database.follow(through(proxy, database))
      expect(await readName(following, database)).toBe('Eve')
      // A log file records its creation time in whole seconds.
      await database.query('do sleep(1)')
      if (state === 'disconnected') proxy.reset()
      await database.query(`${emptyLog}; update users set name = 'Ida' where id = 1; insert into visits values ()`)
      await following.db.sync()
      expect(await readName(following, database)).toBe('Ida')
    },
  )
})
