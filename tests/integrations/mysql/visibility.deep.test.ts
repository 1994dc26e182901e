/**
 * A commit is in the log before readers see it, usually for less than a millisecond. Here semi-synchronous replication without a
 * replica holds it in that state for as long as a test needs.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startMysql } from '#kit/servers/mysql-server.js'
import {
  ALL_POSTS,
  type Database,
  eventually,
  onBothServers,
  probeBlog,
  RENAME_ADA,
  readName,
  setGlobal,
  through,
} from './database.js'

/** How long a starting follower gets to load a stale row, in milliseconds. It may also wait for the commit. */
const HEAD_START = 500

onBothServers(({ kind, server, open }) => {
  const semiSync = kind === 'mysql' ? 'rpl_semi_sync_source' : 'rpl_semi_sync_master'
  beforeAll(async () => {
    if (kind === 'mysql') await server().query(`install plugin ${semiSync} soname 'semisync_source.so'`)
    await server().query(`set global ${semiSync}_wait_point = after_sync, global ${semiSync}_timeout = 600000`)
  })

  /** Resolves when the transaction is logged but not yet visible. Returns a function that lets it finish. */
  async function holdCommit(database: Database, sql: string): Promise<() => Promise<void>> {
    await server().query(`set global ${semiSync}_enabled = on`)
    const committed = database.query(`begin; ${sql}; commit`)
    const release = async () => {
      await server().query(`set global ${semiSync}_enabled = off`)
      await committed
    }
    onTestFinished(release)
    const waiting = "select id from information_schema.processlist where state like '%semi-sync ACK%'"
    await eventually(() => server().query(waiting)).toHaveLength(1)
    return release
  }

  it('starts on a replica whose ALTER is blocked, and invalidates only after the replica applies it', async () => {
    const database = await open()
    const replica = await startMysql(kind, { replicaOf: server() })
    const onReplica = (sql: string) => replica.query(sql, database.name)
    await eventually(() => onReplica('select * from posts')).toHaveLength(2)
    const report = await database.begin('select * from posts', replica)
    // On MySQL, the last transaction before the ALTER counts as unfinished, and is invalidated at each poll.
    await database.query('insert into visits values ()')
    await database.query(`alter table posts add views int first; ${RENAME_ADA}`)
    const blocked = "select id from information_schema.processlist where state like '%metadata lock'"
    await eventually(() => onReplica(blocked)).toHaveLength(1)

    const following = await database.follow(through(replica, database))
    const gone = await probeBlog(following)
    expect(await gone()).toEqual([])
    await report('commit')
    await eventually(() => onReplica("select * from users where name = 'Augusta'")).toHaveLength(1)
    expect(await gone()).toEqual(expect.arrayContaining(['user 1', ...ALL_POSTS]))
    await eventually(gone).toEqual([])
  })

  if (kind === 'mariadb') {
    it.each(['running', 'starting'])("a %s follower doesn't treat a checkpoint as a finished commit", async (state) => {
      const database = await open()
      const running = state === 'running' ? await database.follow() : undefined
      await setGlobal(server(), 'max_binlog_size', 4096)
      const lastEvent = async () => {
        const [status] = await server().query('show master status')
        const events = () => server().query(`show binlog events in '${status!.File}'`)
        await eventually(events).toContainEqual(expect.objectContaining({ Info: status!.File }))
        return (await events()).at(-1)!.Event_type
      }
      // After a rotation, the checkpoint is written when InnoDB next flushes its log. That may happen before the commit
      // is held, so retry until the checkpoint comes last.
      for (let attempt = 0, isBehind = false; !isBehind; attempt++) {
        expect(attempt).toBeLessThan(20)
        await database.query("insert into visits (note) values (repeat('x', 5000))")
        const release = await holdCommit(database, `update users set name = 'Ada ${attempt}' where id = 1`)
        isBehind = (await lastEvent()) === 'Binlog_checkpoint'
        const following = running ?? (await database.follow())
        await following.db.sync()
        await following.cache.set('name', 'old', { tags: following.db.rows('users', { id: 1 }) })
        await release()
        await database.query("insert into visits (note) values ('later')")
        await following.db.sync()
        expect(await following.cache.get('name')).toBeUndefined()
      }
    })

    it.each([
      ['running', 'inside', 500],
      ['running', 'at the end', 0],
      ['starting', 'at the end', 0],
    ])(
      "a %s follower still invalidates when the previous file's offset lands %s of a pending commit",
      async (state, _, further) => {
        const database = await open()
        const running = state === 'running' ? await database.follow() : undefined
        const written = async () => Number((await server().query('show master status'))[0]!.Position)
        const reported = async () =>
          Number((await server().query("show status like 'binlog_snapshot_position'"))[0]!.Value)
        const reportedFile = () => server().query("show status like 'binlog_snapshot_file'")
        const change = (name: string, bytes: number) =>
          `update users set name = '${name}' where id = 1; insert into visits (note) values (repeat('x', ${bytes}))`
        // A checkpoint corrects the offset within a second. If that happens too early in an attempt, try again.
        for (let attempt = 0, isForced = false; !isForced; attempt++) {
          expect(attempt).toBeLessThan(50)
          await server().query('flush binary logs')
          await running?.db.sync()
          const start = await written()
          const releaseFirst = await holdCommit(database, change('Eve', 5000))
          const oldFile = await reportedFile()
          const rotation = server().query('flush binary logs')
          await eventually(reportedFile).not.toEqual(oldFile)
          await Promise.all([releaseFirst(), rotation])
          const release = await holdCommit(database, change('Ada', 5000 + further + start - (await written())))
          const end = await written()
          await running?.db.sync()
          isForced = (await reported()) === end - further
          // A starting follower waits for the checkpoint, so the offset can only be checked before it starts.
          const following = running ?? (await database.follow())
          await following.cache.set('name', 'Eve', { tags: following.db.rows('users', { id: 1 }) })
          await release()
          await following.db.sync()
          expect(await following.cache.get('name')).toBeUndefined()
        }
      },
    )
  }

  describe.each(kind === 'mysql' ? ['without GTIDs', 'with GTIDs'] : ['within a file', 'that rotates the log'])(
    'a logged but not yet visible commit %s',
    (variant) => {
      beforeAll(async () => {
        if (variant !== 'with GTIDs') return
        await server().query('set global enforce_gtid_consistency = on')
        for (const mode of ['off_permissive', 'on_permissive', 'on'])
          await server().query(`set global gtid_mode = ${mode}`)
      })

      async function holdRename(database: Database): Promise<() => Promise<void>> {
        if (variant !== 'that rotates the log') return holdCommit(database, RENAME_ADA)
        await setGlobal(server(), 'max_binlog_size', 4096)
        const files = await server().query('show binary logs')
        const release = await holdCommit(
          database,
          `${RENAME_ADA}; insert into visits (note) values (repeat('x', 5000))`,
        )
        expect(await server().query('show binary logs')).toHaveLength(files.length + 1)
        return release
      }

      it('invalidates entries that were loaded before it became visible', async () => {
        const database = await open()
        const following = await database.follow()
        const gone = await probeBlog(following)
        const release = await holdRename(database)
        for (let polls = 0; polls < 3; polls++) await following.db.sync()
        expect(await readName(following, database)).toBe('Ada')
        await release()
        expect(await gone()).toEqual(['user 1'])
        expect(await readName(following, database)).toBe('Augusta')
        await eventually(gone).toEqual([])
      })

      it("isn't missed by a follower that starts before it becomes visible", async () => {
        const database = await open()
        const release = await holdRename(database)
        const loaded = database.follow().then(async (following) => {
          await readName(following, database)
          return following
        })
        await Promise.race([loaded, sleep(HEAD_START)])
        await release()
        const following = await loaded
        await following.db.sync()
        expect(await readName(following, database)).toBe('Augusta')
      })

      it("isn't missed by a follower that reconnects before it becomes visible", async () => {
        const database = await open()
        const proxy = await FaultProxy.open(server().port)
        const following = await database.follow(through(proxy, database))
        const release = await holdRename(database)
        await following.db.sync()
        proxy.reset()
        await following.db.sync()
        expect(await readName(following, database)).toBe('Ada')
        await release()
        await following.db.sync()
        expect(await readName(following, database)).toBe('Augusta')
      })
    },
  )
})
