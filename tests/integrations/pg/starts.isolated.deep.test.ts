/** `cachedDriver` starts even if the database isn't ready, reports the problem once, and detects the fix automatically. */
import { readFileSync, writeFileSync } from 'node:fs'
import { CacheConfigError } from '@mtaio/core'
import { cachedDriver } from '@mtaio/core/pg'
import { postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { BLOG, BLOG_TABLES, eventually, HAS_POSTGRES, SQL_1_2, SQL_1_6, usePostgres } from '../postgres/database.js'
import { NAME, pg, RENAME } from './cached-pool.js'
import { openScoped, type ScopedSetup } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const TITLE = 'select title from posts where id = 10'
const NOT_SET_UP = 'the database is not set up for cached queries'
const POLL_HAS_FAILED = 'the latest poll has failed'

function start(database: { url: string }, setup?: ScopedSetup) {
  const { pass } = stopClocks()
  const scoped = openScoped(database, setup)
  /** Repeats a query until it has this outcome, while time passes. Nothing calls `sync()`. */
  const reach = (outcome: string, text = NAME) =>
    eventually(() => {
      pass(300)
      return scoped.outcomeOf(() => scoped.read(text))
    }).toBe(outcome)
  /** Checks that queries are answered while the follower tries again several times. */
  async function endure(reason: string): Promise<void> {
    await reach(reason)
    const tries = scoped.clients() + scoped.polled.length
    await eventually(async () => {
      pass(1000)
      expect(await scoped.read(NAME)).toBe('Ada')
      return scoped.clients() + scoped.polled.length
    }).toBeGreaterThan(tries + 4)
  }
  return { ...scoped, pass, reach, endure }
}

describe.runIf(HAS_POSTGRES)('cachedDriver startup', () => {
  it('opens no polling connection before the first SELECT inside cached()', async () => {
    const { cached, value, sync, sent, clients } = start(await postgres.open())
    await value(NAME)
    await cached(() => value(RENAME))
    await sync()
    expect([sent, clients()]).toEqual([[NAME, RENAME], 0])
  })

  it.each([
    ['without the migration', ''],
    ['with the SQL of 1.2', SQL_1_2],
    ['with the SQL of 1.6', SQL_1_6],
  ])('%s, reports the setup command once, and starts caching after the setup runs', async (_name, sql) => {
    const database = await postgres.open(BLOG + sql, {})
    const { endure, reach, errors } = start(database)
    await endure(NOT_SET_UP)
    expect(errors).toMatchObject([{ message: expect.stringContaining('`npx mtaio postgres sql TABLE…`') }])
    await database.query(postgresSetup(BLOG_TABLES))
    await reach('hit')
    expect(errors).toHaveLength(1)
  })

  it("rejects queries with pg's error while the database is unreachable, and caches once it's up", async () => {
    const database = await postgres.open()
    const proxy = await FaultProxy.open(postgres.server().port)
    const cut = { what: 'cut' } as const
    proxy.begin(cut)
    const { read, reach } = start({ url: database.url.replace(/:\d+\//, `:${proxy.port}/`) })
    await expect(read(NAME)).rejects.toMatchObject({ code: expect.stringMatching(/^(ECONNRESET|EPIPE)$/) })
    proxy.end(cut)
    await reach('hit')
  })

  it('reports one error per outage of the polling connection, and keeps serving queries', async () => {
    const database = await postgres.open()
    const proxy = await FaultProxy.open(postgres.server().port)
    const connectionString = database.url.replace(/:\d+\//, `:${proxy.port}/`)
    const { endure, reach, errors } = start(database, { options: { connectionString } })
    const cut = { what: 'cut' } as const
    for (const outages of [1, 2]) {
      proxy.begin(cut)
      await endure(POLL_HAS_FAILED)
      proxy.end(cut)
      await reach('hit')
      expect(errors).toHaveLength(outages)
    }
    expect(errors[0].message).toMatch(/ECONNRESET.*the address and the password/)
  })

  it('reports a wrong password once, without revealing it', async () => {
    const database = await postgres.open()
    await database.asSuperuser("create role guarded login password 'right' in role app")
    const rules = await database.asSuperuser('show hba_file')
    writeFileSync(rules, `host all guarded 127.0.0.1/32 scram-sha-256\n${readFileSync(rules, 'utf8')}`)
    await database.asSuperuser('select pg_reload_conf()')
    const login = () => postgres.server().psql('select 1', database.name, 'guarded:mistyped')
    await eventually(() => login().catch(String)).toContain('password authentication failed')

    // The readers must not be able to create code that another role would run.
    await database.asSuperuser(`revoke create on database ${database.name} from app;
      revoke create on schema public, mtaio from app, public, pg_database_owner`)
    const connectionString = postgres.server().url(database.name, 'guarded:mistyped')
    const { endure, reach, errors } = start(database, { options: { connectionString } })
    await endure(POLL_HAS_FAILED)
    expect(errors[0].message).toMatch(/password authentication failed for user "guarded".*the address and the password/)
    expect(errors[0].message).not.toContain('mistyped')
    await database.asSuperuser("alter role guarded password 'mistyped'")
    await reach('hit')
    expect(errors).toHaveLength(1)
  })

  it('emits a process warning for each problem when the cache option is omitted', async () => {
    const database = await postgres.open(BLOG, {})
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const connection = { connectionString: database.url }
    const { driver, cached, close } = cachedDriver<any>(pg, { connection, tables: ['users', 'usres'] })
    const pool = new driver.Pool(connection)
    onTestFinished(() => close().then(() => pool.end()))
    const warnings = () => cached(() => pool.query(NAME)).then(() => warn.mock.calls.map(([text]) => String(text)))
    await eventually(warnings).toEqual([expect.stringContaining('cachedDriver: the schema mtaio is missing')])
    await database.query(postgresSetup(BLOG_TABLES))
    await eventually(warnings).toEqual([expect.anything(), expect.stringContaining("'usres' does not exist")])
  })
})

describe.runIf(HAS_POSTGRES)('the tables that cachedDriver follows', () => {
  it('update when migrations add or disable triggers, even while every query bypasses the cache', async () => {
    const database = await postgres.open(BLOG, { users: [] })
    const { reach, read, pass, errors } = start(database)
    await reach('posts is not followed', TITLE)
    await database.query(postgresSetup({ posts: [] }))
    await reach('hit', TITLE)
    await database.query("update posts set title = 'Sketch'")
    pass(151)
    expect([await read(TITLE), errors]).toEqual(['Sketch', []])

    await database.query("alter table posts disable trigger user; update posts set title = 'Unseen'")
    await reach('posts is not followed', TITLE)
    await reach('hit')
    expect(errors).toMatchObject([{ message: expect.stringContaining('has missing or disabled triggers') }])
    await database.query(errors[0].sql)
    await reach('hit', TITLE)
    expect([await read(TITLE), errors.length]).toEqual(['Unseen', 1])
  })

  it('can include a materialized view, whose REFRESH is visible after about a second', async () => {
    const schema = `${BLOG} create materialized view names as select id, name from users; create unique index on names (id)`
    const database = await postgres.open(schema, { names: [] })
    const { reach, read, pass, errors } = start(database)
    const viewed = 'select name from names where id = 1'
    for (const how of ['', 'concurrently']) {
      await reach('hit', viewed)
      await database.query(`update users set name = 'new ${how}'; refresh materialized view ${how} names`)
      pass(1200)
      expect([await read(viewed), errors]).toEqual([`new ${how}`, []])
    }
  })

  it('are limited to the tables option, and a misspelled name is reported once', async () => {
    const database = await postgres.open(`${BLOG} create schema billing; create table billing."Plans" (id integer)`, {
      ...BLOG_TABLES,
      'billing.Plans': [],
    })
    const { reach, errors } = start(database, { options: { tables: ['users', 'billing.Plans', 'psots'] } })
    await reach('hit')
    await reach('hit', 'select * from billing."Plans"')
    await reach('posts is not followed', TITLE)
    await database.query(`create table psots (id integer); ${postgresSetup({ psots: [] })}`)
    await reach('hit', 'select * from psots')
    expect(errors).toMatchObject([{ message: expect.stringContaining("'psots' does not exist") }])
  })

  it('are refreshed after a migration even if all SELECTs run outside cached(), so reanalysis stops', async () => {
    const database = await postgres.open()
    const { reach, value, pass, polled } = start(database)
    await reach('hit')
    await database.query('create table sessions (id integer); alter table sessions enable row level security')
    // The analysis of such a table is repeated each second until the catalog has been checked.
    const statementsOfTenSeconds = async () => {
      polled.length = 0
      for (let second = 0; second < 10; second++) {
        pass(1000)
        await value('select * from sessions')
        await database.query('select pg_sleep(0.01)')
      }
      return polled.length
    }
    await eventually(statementsOfTenSeconds).toBe(0)
  })
})

it.runIf(HAS_POSTGRES)('cachedDriver expires results after ttl, and skips those above maxResultSize', async () => {
  const { reach, read, outcomeOf, pass } = start(await postgres.open(), {
    options: { ttl: '1m', maxResultSize: '1kb' },
  })
  await reach('its result is larger than maxResultSize', 'select repeat(name, 1000) from users')
  await reach('hit')
  pass(61_000)
  expect(await outcomeOf(() => read(NAME))).toBe('miss')
})

describe('cachedDriver argument validation', () => {
  const connectionString = 'postgres://app:secret@127.0.0.1/unused'

  it.each<[unknown, string]>([
    [undefined, 'must be an object'],
    [null, 'options'],
    [{}, 'exactly one of the connectionString and connection options'],
    [connectionString, 'options'],
    [{ connectionString, connection: {} }, 'exactly one of the connectionString and connection options'],
    [{ connectionString: new URL(connectionString) }, 'must be a string'],
    [{ connection: connectionString }, 'a pg client config'],
    [{ connectionString, cache: new Map() }, 'an mtaio cache'],
    [{ connectionString, tables: [] }, 'tables'],
    [{ connectionString, tables: { users: [] } }, 'tables'],
    [{ connectionString, tables: ['a.b.c'] }, "'schema.table'"],
    [{ connectionString, interval: Number.POSITIVE_INFINITY }, 'interval'],
    [{ connectionString, interval: 'often' }, 'interval'],
    [{ connectionString, timeout: -1 }, 'timeout'],
    [{ connectionString, ttl: 'long' }, 'ttl'],
    [{ connectionString, maxResultSize: 'large' }, 'maxResultSize'],
    [{ connectionString, maxLag: '1s' }, 'maxLag'],
  ])('rejects the options %j without revealing the password', (options, text) => {
    const open = () => cachedDriver(pg, options as never)
    expect(open).toThrow(CacheConfigError)
    expect(open).toThrow(text)
    expect(open).not.toThrow('secret')
  })

  it("rejects a first argument that isn't the pg module", () => {
    expect(() => cachedDriver(pg.Pool, { connectionString })).toThrow('must be the pg module')
  })

  it('accepts an undefined connectionString, as in a build without the environment variable', async () => {
    await expect(cachedDriver(pg, { connectionString: undefined }).close()).resolves.toBeUndefined()
  })
})
