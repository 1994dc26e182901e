import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { type PostgresServer, requirePgBouncer, startPgBouncer, startPostgres } from '#kit/servers/postgres-server.js'
import {
  ALL_FOLLOWED,
  ALL_POSTS,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  eventually,
  HAS_POSTGRES,
  openDatabase,
  openPool,
  probeBlog,
} from './database.js'

/** Autovacuum would commit at unpredictable times. */
const settings = { autovacuum: 'off', max_prepared_transactions: '2' }
const rename = (id: number): string => `update users set name = name || '!' where id = ${id}`

async function follow(database: Database, url = database.url) {
  const route = { pool: openPool(url, 1) }
  const polls: ('skipped' | 'missed' | 'plain')[] = []
  async function query(text: string, values: string[]): Promise<unknown> {
    const { rows } = await route.pool.query(text, values)
    if (rows[0].answer === 'null') polls.push('skipped')
    else if (text.includes('mtaio.poll_v2(')) polls.push(values.length === 3 ? 'missed' : 'plain')
    return rows
  }
  const following = await database.follow({ ...BY_SYNC, tables: BLOG_TABLES, query })
  const gone = await probeBlog(following)
  async function expectSkip(): Promise<void> {
    polls.length = 0
    expect([await gone(), polls]).toEqual([[], ['skipped']])
  }
  return { ...following, route, polls, gone, expectSkip }
}

describe.runIf(HAS_POSTGRES)("followPostgres's snapshot check, which skips polls when nothing has committed", () => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await startPostgres({ settings })
  })
  afterAll(() => server.stop())

  it('sees writes and DDL', async () => {
    const database = await openDatabase(server)
    const { gone, expectSkip } = await follow(database)
    await expectSkip()
    await database.query(rename(1))
    expect(await gone()).toEqual(['user 1'])
    await expectSkip()
    await database.query('alter table posts add body text')
    expect(await gone()).toEqual(ALL_POSTS)
  })

  it.each(['ordinary', 'prepared'])('sees %s transactions that commit out of order', async (kind) => {
    const database = await openDatabase(server)
    const { gone, expectSkip } = await follow(database)
    const older = await database.begin(`savepoint nested; ${rename(1)}`)
    if (kind === 'prepared') await older("prepare transaction 'older'")
    await database.query(rename(2))
    expect(await gone()).toEqual(['user 2'])
    await expectSkip()
    await older(kind === 'prepared' ? "commit prepared 'older'" : 'commit')
    expect(await gone()).toEqual(['user 1'])
  })

  it("doesn't skip the retry of a failed invalidation", async () => {
    const database = await openDatabase(server)
    const { cache, gone } = await follow(database)
    await database.query(rename(1))
    vi.spyOn(cache, 'deleteByTag').mockRejectedValueOnce(new Error('cache is down'))
    await expect(gone()).rejects.toThrow('cache is down')
    expect(await gone()).toEqual(['user 1'])
  })

  it.each([
    ['has written', `begin; ${rename(1)}`],
    ['has an old snapshot', 'begin isolation level repeatable read; select pg_sleep(1.01)'],
  ])('rejects sync() in a transaction that %s', async (_, sql) => {
    const { db, route, expectSkip } = await follow(await openDatabase(server))
    await expectSkip()
    await route.pool.query(sql)
    await expect(db.sync()).rejects.toThrow('inside a transaction')
    await route.pool.query('rollback')
  })

  it('sees a commit that leaves the snapshot of a standby unchanged', async () => {
    const database = await openDatabase(server)
    const standby = await startPostgres({ settings, standbyOf: server })
    // At this isolation level, a poll reports the standby's snapshot without adding the running transactions.
    const options = encodeURIComponent('-c default_transaction_isolation=repeatable\\ read')
    const { gone } = await follow(database, `${standby.url(database.name, 'app')}?options=${options}`)
    const names = () => standby.psql("select string_agg(name, ' ' order by id) from users", database.name)
    const oldest = await database.begin('delete from posts')
    const older = await database.begin(rename(1))
    await database.query(rename(2))
    await eventually(names).toBe('Ada Grace!')
    expect(await gone()).toEqual(['user 2'])
    await older('commit')
    await eventually(names).toBe('Ada! Grace!')
    expect(await gone()).toEqual(['user 1', 'user 2'])
    await oldest('rollback')
  })

  it('detects a failover to a promoted replica that has the same snapshot', async () => {
    const database = await openDatabase(server)
    const copy = await startPostgres({ settings, standbyOf: server })
    await copy.psql('select pg_promote()')
    await Promise.all([database.query(rename(1)), copy.psql(rename(2), database.name)])
    const { gone, route, expectSkip } = await follow(database)
    await expectSkip()
    expect(await copy.psql('select pg_current_snapshot()')).toBe(await database.value('select pg_current_snapshot()'))
    route.pool = openPool(copy.url(database.name, 'app'))
    expect(await gone()).toEqual(ALL_FOLLOWED)
  })

  it('notices a switch to another database on the same server', async () => {
    const [database, other] = [await openDatabase(server), await openDatabase(server)]
    const { gone, route } = await follow(database)
    route.pool = openPool(other.url)
    expect(await gone()).toEqual(ALL_FOLLOWED)
  })

  it('pauses during constant commits and resumes afterward', async () => {
    const database = await openDatabase(server)
    const { db, polls } = await follow(database)
    polls.length = 0
    for (let round = 0; round < 7; round++) {
      if (round < 4) await database.query('select pg_current_xact_id()')
      await db.sync()
    }
    expect(polls).toEqual(['missed', 'missed', 'plain', 'plain', 'plain', 'missed', 'skipped'])
  })

  it.runIf(requirePgBouncer())('backs off when PgBouncer alternates between backends', async () => {
    const database = await openDatabase(server)
    const url = (await startPgBouncer(server, ['app'])).url(database.name, 'app')
    const clients = [openPool(url, 1), openPool(url, 1)]
    for (const sql of ['begin', 'commit']) for (const client of clients) await client.query(sql)
    const { gone, polls } = await follow(database, url)
    polls.length = 0
    for (let round = 0; round < 23; round++) expect(await gone()).toEqual([])
    expect([polls.length, polls.filter((poll) => poll === 'missed').length]).toEqual([23, 3])
    await database.query(rename(1))
    expect(await gone()).toEqual(['user 1'])
  })

  it.each(['pg_backend_pid', 'pg_conf_load_time'])('is disabled for a role that may not call %s', async (name) => {
    const database = await openDatabase(server)
    await database.asSuperuser(`revoke execute on function ${name} from public`)
    const { gone, polls, errors } = await follow(database)
    await database.query(rename(1))
    expect([await gone(), await gone(), polls.at(-1), errors]).toEqual([['user 1'], [], 'plain', []])
  })
})
