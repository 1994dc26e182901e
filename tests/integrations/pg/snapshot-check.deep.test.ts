/** `cachedDriver` skips its poll and catalog check when nothing has committed, without ever missing a change. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type PostgresServer, requirePgBouncer, startPgBouncer, startPostgres } from '#kit/servers/postgres-server.js'
import { type Database, eventually, HAS_POSTGRES, openDatabase, openPool } from '../postgres/database.js'
import { NAME, pg, RENAME } from './cached-pool.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

/** Autovacuum would commit at unpredictable times. */
const settings = { autovacuum: 'off', max_prepared_transactions: '2' }
const TITLE = 'select title from posts where id = 10'
const UNRELATED_COMMIT = 'select pg_current_xact_id()'

/** Caches `NAME` and `TITLE`. Each catalog check advances the clocks by `latency` milliseconds. */
async function openWarm(database: Pick<Database, 'url'>, latency = 0) {
  const { pass } = stopClocks()
  class Client extends pg.Client {
    query(...args: unknown[]): unknown {
      if (typeof args[0] === 'string' && args[0].includes('mtaio.definitions_v2()')) pass(latency)
      return super.query(...args)
    }
  }
  const scoped = openScoped(database, { module: { ...pg, Client } })
  for (const text of [NAME, TITLE]) await scoped.warm(text)
  /** Forces a catalog check, expects `TITLE` to survive it, and returns the kinds of statements that it took. */
  async function check(): Promise<string[]> {
    await scoped.sync()
    scoped.polled.length = 0
    expect(await scoped.outcomeOf(() => scoped.read(TITLE))).toBe('hit')
    return scoped.polled.map((text) => (text.includes('mtaio.') ? 'full' : 'snapshot'))
  }
  // The first analyses can use transaction IDs, which changes the snapshot.
  for (let round = 0; round < 3; round++) await check()
  return { ...scoped, pass, check }
}

describe.runIf(HAS_POSTGRES)("cachedDriver's snapshot check, which skips polls when nothing has committed", () => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await startPostgres({ settings })
  })
  afterAll(() => server.stop())

  it.each(['ordinary', 'prepared'])('sees %s transactions that commit out of order', async (kind) => {
    const database = await openDatabase(server)
    const { check, read, outcomeOf } = await openWarm(database)
    const older = await database.begin(RENAME)
    if (kind === 'prepared') await older("prepare transaction 'older'")
    await database.query(UNRELATED_COMMIT)
    expect([await check(), await check()]).toEqual([['snapshot', 'full'], ['snapshot']])
    await older(kind === 'prepared' ? "commit prepared 'older'" : 'commit')
    await check()
    expect([await read(NAME), await check(), await outcomeOf(() => read(NAME))]).toEqual([
      'Augusta',
      ['snapshot'],
      'hit',
    ])
  })

  it('sees DDL that committed before a poll without a catalog check', async () => {
    const database = await openDatabase(server)
    const { pass, read } = await openWarm(database)
    await database.query('alter table users rename name to title')
    pass(200)
    await read(TITLE)
    pass(1000)
    await expect(read(NAME)).rejects.toThrow('column "name" does not exist')
  })

  it('sees DDL that commits between the catalog check and the poll of one statement', async () => {
    const database = await openDatabase(server)
    // The wrapper lets the test hold a statement just before its poll.
    await database.query(`alter function mtaio.poll_v2 rename to real_poll;
      create function mtaio.poll_v2(since pg_snapshot, relations text[]) returns jsonb language plpgsql as
        $$ begin perform pg_advisory_xact_lock(1); return mtaio.real_poll(since, relations); end $$`)
    const { check, sync, read } = await openWarm(database)
    const migration = await database.begin('select pg_advisory_xact_lock(1)')
    await database.query(UNRELATED_COMMIT)
    const checking = check()
    await eventually(() => database.value('select count(*) from pg_locks where not granted')).toBe('1')
    await migration('alter table users rename name to title; commit')
    await checking
    await sync()
    await expect(read(NAME)).rejects.toThrow('column "name" does not exist')
  })

  it('sees a configuration reload', async () => {
    const database = await openDatabase(await startPostgres({ settings }))
    await database.asSuperuser("alter system set extra_float_digits = '-13'")
    const { check, warm, sync, read } = await openWarm(database)
    const third = 'select id::float8 / 3 from users where id = 1'
    await warm(third)
    await eventually(check).toEqual(['snapshot'])
    await database.asSuperuser('select pg_reload_conf()')
    await eventually(() => database.value(third)).toBe(0.33)
    await sync()
    expect(await read(third)).toBe(0.33)
  })

  it("doesn't skip the retry of a failed invalidation", async () => {
    const database = await openDatabase(server)
    const { cache, sync, read, warm, outcomeOf, errors } = await openWarm(database)
    await database.query(RENAME)
    vi.spyOn(cache, 'deleteByTag').mockRejectedValueOnce(new Error('cache is down'))
    await sync()
    expect([await read(NAME), errors.length]).toEqual(['Augusta', 1])
    await sync()
    await warm(NAME)
    expect([await read(NAME), await outcomeOf(() => read(TITLE))]).toEqual(['Augusta', 'hit'])
  })

  it('detects a failover to a promoted replica that has the same snapshot', async () => {
    const database = await openDatabase(server)
    const proxy = await FaultProxy.open(server.port)
    const { check, pass, read, outcomeOf, pool } = await openWarm({
      url: database.url.replace(/:\d+\//, `:${proxy.port}/`),
    })
    const copy = await startPostgres({ settings, standbyOf: server })
    await copy.psql('select pg_promote()')
    await Promise.all([database.query(UNRELATED_COMMIT), copy.psql(RENAME, database.name)])
    expect([await check(), await check()]).toEqual([['snapshot', 'full'], ['snapshot']])
    expect(await copy.psql('select pg_current_snapshot()')).toBe(await database.value('select pg_current_snapshot()'))
    proxy.target = copy.port
    proxy.reset()
    await eventually(() => pool.totalCount).toBe(0)
    await eventually(() => {
      pass(1000)
      return outcomeOf(() => read(NAME))
    }).toBe('hit')
    expect(await read(NAME)).toBe('Augusta')
  })

  it('is never sent to a standby', async () => {
    const database = await openDatabase(server)
    const standby = await startPostgres({ settings, standbyOf: server })
    stopClocks()
    const { sync, read, polled } = openScoped({ url: standby.url(database.name, 'app') })
    await eventually(async () => {
      await sync()
      await read(NAME)
      return polled.length
    }).toBeGreaterThan(20)
    expect(polled.filter((text) => text.includes('statement_timestamp'))).toEqual([])
  })

  it('adds no round trip on a high-latency database', async () => {
    const database = await openDatabase(server)
    const { check } = await openWarm(database, 60)
    await database.query(UNRELATED_COMMIT)
    expect(await check()).toEqual(['full'])
  })

  it('pauses during constant commits and resumes afterward', async () => {
    const database = await openDatabase(server)
    const { check } = await openWarm(database)
    const checks: string[] = []
    for (let round = 0; round < 6; round++) {
      if (round < 4) await database.query(UNRELATED_COMMIT)
      checks.push((await check()).join())
    }
    expect(checks).toEqual(['snapshot,full', 'snapshot,full', 'full', 'full', 'full', 'snapshot'])
  })

  it.runIf(requirePgBouncer())('backs off when PgBouncer alternates between backends', async () => {
    const database = await openDatabase(server)
    const url = (await startPgBouncer(server, ['app'])).url(database.name, 'app')
    const clients = [openPool(url, 1), openPool(url, 1)]
    for (const sql of ['begin', 'commit']) for (const client of clients) await client.query(sql)
    const { check, read } = await openWarm({ url })
    let statements = 0
    for (let round = 0; round < 20; round++) statements += (await check()).length
    expect(statements).toBeLessThanOrEqual(22)
    await database.query(RENAME)
    await check()
    expect(await read(NAME)).toBe('Augusta')
  })

  it("is disabled without an error when the role can't call pg_conf_load_time", async () => {
    const database = await openDatabase(server)
    await database.asSuperuser('revoke execute on function pg_conf_load_time from public')
    const { check, errors } = await openWarm(database)
    expect([await check(), errors]).toEqual([['full'], []])
  })
})
