/** Followers with poolers, standbys, broken connections, and processes that freeze or exit. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { CacheClosedError, TTLCache } from '@mtaio/core'
import { followPostgres } from '@mtaio/core/postgres'
import { CacheConnectionError } from '@mtaio/exceptions'
import { build } from 'esbuild'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type PostgresServer, requirePgBouncer, startPgBouncer, startPostgres } from '#kit/servers/postgres-server.js'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import {
  ALL_FOLLOWED,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  eventually,
  HAS_POSTGRES,
  openDatabase,
  openPool,
  probeBlog,
  readName,
  requireFramework,
  usePostgres,
} from './database.js'

const postgres = usePostgres()

const DRIVERS = {
  pg(url: string) {
    const pool = openPool(url)
    return (text: string, values: string[]) => pool.query(text, values)
  },
  postgres(url: string) {
    const sql = requireFramework('postgres').default(url)
    onTestFinished(() => sql.end({ timeout: 0 }))
    return (text: string, values: string[]) => sql.unsafe(text, values)
  },
}

/** Returns a `query` that reaches the database through a proxy. */
async function throughProxy(database: Database, server: PostgresServer) {
  const proxy = await FaultProxy.open(server.port)
  return { proxy, query: DRIVERS.pg(database.url.replace(/:\d+\//, `:${proxy.port}/`)) }
}

describe.runIf(HAS_POSTGRES && requirePgBouncer())('through PgBouncer in transaction mode', () => {
  it.each(['pg', 'postgres'] as const)('a follower that uses the %s driver sees every commit', async (driver) => {
    const database = await postgres.open()
    const bouncer = await startPgBouncer(postgres.server(), ['app'])
    const query = DRIVERS[driver](bouncer.url(database.name, 'app'))
    await Promise.all([1, 2, 3].map(() => query('select pg_sleep(0.05)', [])))
    const gone = await probeBlog(await database.follow({ ...BY_SYNC, query }))
    for (const id of [1, 2, 2, 1, 2]) {
      await query('update users set name = random() where id = $1', [String(id)])
      expect(await gone()).toEqual([`user ${id}`])
    }
  })
})

describe.runIf(HAS_POSTGRES)('a follower of a PostgreSQL standby', () => {
  async function openPair() {
    const primary = await startPostgres()
    const database = await openDatabase(primary)
    const standby = await startPostgres({ standbyOf: primary })
    const replayed = async () => {
      const position = await primary.psql('select pg_current_wal_insert_lsn() from pg_switch_wal()')
      await primary.psql('select pg_current_xact_id()')
      await eventually(() => standby.psql(`select pg_last_wal_replay_lsn() >= '${position}'`)).toBe('t')
    }
    return { primary, database, standby, replayed }
  }

  it('sees out-of-order commits, and keeps invalidating after the standby is promoted', async () => {
    const { primary, database, standby, replayed } = await openPair()
    const query = DRIVERS.pg(standby.url(database.name, 'app'))
    const following = await database.follow({ ...BY_SYNC, query })
    const gone = await probeBlog(following)
    const slow = await database.begin("update users set name = 'slow' where id = 1")
    await database.query("update users set name = 'quick' where id = 2")
    await replayed()
    expect(await gone()).toEqual(['user 2'])
    await slow('commit')
    await replayed()
    expect(await gone()).toContain('user 1')
    expect(await gone()).toEqual([])
    await primary.stop()
    await standby.psql('select pg_promote()')
    expect(await gone()).toEqual(ALL_FOLLOWED)
    await query("update users set name = 'promoted' where id = 2", [])
    expect([await gone(), following.errors]).toEqual([['user 2'], []])
  })

  it('invalidates each change only once while a transaction is open in another database', async () => {
    const { primary, database, standby, replayed } = await openPair()
    const elsewhere = await openDatabase(primary, 'select', {})
    await elsewhere.begin('select pg_current_xact_id()')
    await replayed()
    const query = DRIVERS.pg(standby.url(database.name, 'app'))
    const gone = await probeBlog(await database.follow({ ...BY_SYNC, query }))
    const slow = await database.begin("savepoint a; update users set name = 'slow' where id = 1; release a")
    await database.query("update users set name = 'quick' where id = 2")
    await replayed()
    expect([await gone(), await gone()]).toEqual([['user 2'], []])
    await slow('commit')
    await replayed()
    expect([await gone(), await gone()]).toEqual([['user 1'], []])
  })

  it('reports INVALID_CONFIG once when its polls alternate between the standby and the primary', async () => {
    const { database, standby } = await openPair()
    const servers = [database.query, DRIVERS.pg(standby.url(database.name, 'app'))]
    let server = servers[0]!
    const { db, errors } = await database.follow({ ...BY_SYNC, query: (text, values) => server(text, values) })
    const switchTo = (index: number) => {
      server = servers[index]!
      return db.sync()
    }
    // A single switch looks like a failover, so it isn't reported.
    await switchTo(1)
    expect(errors).toEqual([])
    for (const index of [0, 1, 0]) await switchTo(index)
    expect(errors).toMatchObject([{ code: 'INVALID_CONFIG', message: expect.stringContaining('several PostgreSQL') }])
  })

  it('invalidates rows from commits that were lost in a failover to the standby', async () => {
    const { primary, database, standby } = await openPair()
    const { proxy, query } = await throughProxy(database, primary)
    const following = await database.follow({ ...BY_SYNC, query })
    const reader = { value: async (text: string) => (await query(text, [])).rows[0].name }
    await standby.psql('select pg_promote()')
    await database.query("update users set name = 'lost' where id = 1")
    await following.db.sync()
    expect(await readName(following, reader)).toBe('lost')
    // Advance the new primary's transaction IDs past those of the old primary.
    await standby.psql('select pg_current_xact_id();'.repeat(20))
    proxy.target = standby.port
    proxy.reset()
    await eventually(() => following.db.sync().then(() => 'synced', String)).toBe('synced')
    expect(await readName(following, reader)).toBe('Ada')
  })
})

describe.runIf(HAS_POSTGRES)('after a PostgreSQL backend crashes', () => {
  it('the follower resets and serves fresh rows, because recovery can reuse transaction IDs', async () => {
    const server = await startPostgres({ settings: { wal_writer_delay: '10s', autovacuum: 'off' } })
    const database = await openDatabase(server)
    const following = await database.follow()
    for (const name of ['Augusta', 'Alan']) {
      await database.query('begin; select pg_current_xact_id(); rollback')
      await following.db.sync()
      await readName(following, database)
      const { resets } = following.db.getStats()
      // A backend of the server that this test has started.
      const pid = await database.value('select pg_backend_pid()')
      const recoveredTo = await server.psql('select pg_last_wal_replay_lsn()')
      process.kill(pid, 'SIGKILL')
      await eventually(() => server.psql('select pg_last_wal_replay_lsn()').catch(() => recoveredTo)).not.toBe(
        recoveredTo,
      )
      await server.psql(`update users set name = '${name}' where id = 1`, database.name)
      await eventually(() => following.db.sync().then(() => 'synced', String)).toBe('synced')
      expect([await readName(following, database), following.db.getStats().resets]).toEqual([name, resets + 1])
    }
  })
})

describe.runIf(HAS_POSTGRES)('while the database cannot be polled', () => {
  const QUICK = { interval: '50ms', maxLag: '1s' }
  const FAULTS = [{ what: 'cut' }, { what: 'silence', direction: 'both' }] as const

  it.each(FAULTS)('followed entries are served only through staleIfError until a network $what ends', async (fault) => {
    const database = await postgres.open()
    const { proxy, query } = await throughProxy(database, postgres.server())
    const following = await database.follow({ ...QUICK, query })
    const { cache, db, errors } = following
    const down = { value: () => Promise.reject(new Error('down')) }
    await cache.set('session', 'kept')
    await readName(following, database, { staleIfError: '1h' })
    proxy.begin(fault)
    await eventually(() => errors.map(({ code }) => code)).toContain('POSTGRES_LAG')
    expect(db.getStats().lag).toBeGreaterThan(1)
    expect([await cache.get('name'), await cache.get('session')]).toEqual([undefined, 'kept'])
    await expect(readName(following, down)).rejects.toThrow('down')
    expect(await readName(following, down, { staleIfError: '1h' })).toBe('Ada')
    for (const name of ['Augusta', 'Alan']) {
      await database.query('update users set name = $1', [name])
      expect(await readName(following, database)).toBe(name)
    }
    if (fault.what === 'cut') {
      expect(errors.at(-1).cause).toMatchObject({ code: 'POSTGRES_QUERY' })
      await expect(db.sync()).rejects.toThrow(CacheConnectionError)
    }
    proxy.end(fault)
    await eventually(() => readName(following, database).then(() => cache.get('name'))).toBe('Alan')
  })

  it('sync() rejects, and after recovery invalidates only the rows that changed', async () => {
    const database = await postgres.open()
    const { proxy, query } = await throughProxy(database, postgres.server())
    const following = await database.follow({ ...BY_SYNC, query })
    const gone = await probeBlog(following)
    proxy.begin(FAULTS[0])
    await database.query("update users set name = 'meanwhile' where id = 2")
    await expect(following.db.sync()).rejects.toMatchObject({ code: 'POSTGRES_QUERY' })
    proxy.end(FAULTS[0])
    expect(await gone()).toEqual(['user 2'])
  })

  it("a healthy follower of another database with the same tables doesn't make loaded rows readable", async () => {
    const [database, other] = [await postgres.open(), await postgres.open()]
    const { proxy, query } = await throughProxy(database, postgres.server())
    const following = await database.follow({ ...QUICK, query })
    await other.follow(BY_SYNC, following.cache)
    proxy.begin(FAULTS[0])
    await eventually(() => following.errors.map(({ code }) => code)).toContain('POSTGRES_LAG')
    await readName(following, database)
    expect(await following.cache.has('name')).toBe(false)
  })

  it('a process that was frozen past maxLag serves no followed entry, even before its timers run', async () => {
    const database = await postgres.open()
    const following = await database.follow(QUICK)
    await eventually(() => readName(following, database).then(() => following.cache.get('name'))).toBe('Ada')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1100)
    expect(await readName(following, { value: async () => 'loaded again' })).toBe('loaded again')
  })

  it('a dropped mtaio schema is reported with SQL that restores caching', async () => {
    const database = await postgres.open()
    const following = await database.follow(QUICK)
    await database.query('drop schema mtaio cascade')
    const reported = () => following.errors.find(({ message }) => message.startsWith('the schema mtaio is missing'))
    await eventually(reported).toBeDefined()
    await database.query(reported().sql)
    await eventually(() => readName(following, database).then(() => following.cache.get('name'))).toBe('Ada')
  })
})

describe.runIf(HAS_POSTGRES)('a PostgreSQL follower', () => {
  it('removes followed entries from a local cache on close(), and then throws CacheClosedError', async () => {
    const database = await postgres.open()
    const following = await database.follow()
    const { cache, db } = following
    const tags = db.table('users')
    await readName(following, database)
    await db.close()
    await cache.getOrSet('late', () => 'a load that was under way', { tags })
    expect([await cache.get('name'), await cache.get('late')]).toEqual([undefined, undefined])
    expect(() => db.table('users')).toThrow(CacheClosedError)
    await expect(db.sync()).rejects.toThrow(CacheClosedError)
  })

  it('invalidates all followed entries when the database is recreated from a template', async () => {
    const server = postgres.server()
    const { name } = await postgres.open()
    const disconnect = `select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = '${name}';`
    await server.psql(`${disconnect} create database saved template ${name}`)
    let pool = openPool(server.url(name, 'app'))
    const query = (text: string, values?: string[]) => pool.query(text, values)
    await query("update users set name = 'after the copy'")
    const cache = new TTLCache()
    const db = await followPostgres(cache, { ...BY_SYNC, tables: BLOG_TABLES, query })
    onTestFinished(() => db.close())
    const gone = await probeBlog({ cache, db, errors: [] })
    await server.psql(`drop database ${name} with (force); create database ${name} template saved`)
    pool = openPool(server.url(name, 'app'))
    expect(await gone()).toEqual(ALL_FOLLOWED)
  })

  it('closes without an error when its cache closes', async () => {
    const { cache, db, errors } = await (await postgres.open()).follow({})
    await cache.close()
    await eventually(() => db.sync().catch((error) => error)).toBeInstanceOf(CacheClosedError)
    expect(errors).toEqual([])
  })

  it("doesn't keep the process alive, but lets a pending sync() finish", async () => {
    const { url } = await postgres.open()
    const contents = `
      import { TTLCache } from '@mtaio/core'
      import { followPostgres } from '@mtaio/core/postgres'
      const pool = new (require(process.argv[2]).Pool)({ connectionString: process.argv[3], allowExitOnIdle: true })
      const query = (text, values) => pool.query(text, values)
      followPostgres(new TTLCache(), { tables: { users: [] }, query }).then((db) => db.sync()).then(() => console.log('synced'))`
    const outfile = join(temporaryFolder(), 'script.cjs')
    const resolveDir = fileURLToPath(new URL('.', import.meta.url))
    const tsconfig = join(resolveDir, '../../../tsconfig.json')
    await build({ stdin: { contents, resolveDir }, tsconfig, outfile, bundle: true, platform: 'node' })
    const args = [outfile, requireFramework.resolve('pg'), url]
    expect((await promisify(execFile)(process.execPath, args, { timeout: 60_000 })).stdout).toBe('synced\n')
  })
})
