/** The migration from each earlier release's setup SQL, and what happens if another service runs that SQL again. */
import { PostgresSetupError, postgresSetup } from '@mtaio/core/postgres'
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { oldBuild } from '../../releases/old-build.js'
import { readReleases } from '../../releases/recorded.js'
import {
  ALL_POSTS,
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  eventually,
  HAS_POSTGRES,
  openPool,
  probeBlog,
  SCHEMA_1,
  SQL_1_2,
  usePostgres,
} from './database.js'
import { onEachDeployment } from './deployments.js'
import { EVENT_TABLES, EVENTS, moveEvent, probeEvents } from './events.js'

const postgres = usePostgres()
const OPTIONS = { ...BY_SYNC, tables: BLOG_TABLES }
const TODAY = postgresSetup(BLOG_TABLES)

const RECORDINGS = readReleases().flatMap(({ version, postgresSetup: sql }) => {
  return sql === undefined || sql === TODAY ? [] : [{ version, sql }]
})
const LAST_OF_1_X = RECORDINGS.find(({ version }) => version === '1.12.0')!.sql

const FOLLOW_EVENTS = "select mtaio.follow('events', array['id', 'year']);"
const LOG = 'select array_agg(changes::text order by xid) from mtaio.changes'
const WAITING = 'select count(*)::integer from pg_locks where not granted'
const HAS_PRIMARY_KEY =
  "select exists (select from pg_constraint where conrelid = 'mtaio.state'::regclass and contype = 'p')"

/** Returns a release's SQL for a service that follows only the `id` of `posts`. */
function forPostsOnly(sql: string): string {
  return sql.replace("perform mtaio.follow('users', array['id']);", '').replace("'id', 'author_id'", "'id'")
}

onEachDeployment(({ major, open, entrance }) => {
  describe.each(RECORDINGS)('the setup SQL of $version', ({ sql }) => {
    it("is refused with a migration that converts every followed table and keeps the log's rows", async () => {
      const database = await open(BLOG + EVENTS + sql + FOLLOW_EVENTS, {})
      await database.query("update users set name = 'Augusta' where id = 1")
      const log = await database.value(LOG)
      const error = await database.follow({ tables: { users: ['id'] } }).catch((thrown) => thrown)
      expect(error).toBeInstanceOf(PostgresSetupError)
      expect(error.sql).toBe(postgresSetup({ users: ['id'] }))

      await database.query(error.sql)
      expect(await database.value(LOG)).toEqual(log)
      const [gone, events] = [await probeBlog(await database.follow(OPTIONS)), await probeEvents(database)]
      await database.query(`delete from posts where id = 20; ${moveEvent(1, 3, major)}`)
      expect([await gone(), await events.gone()]).toEqual([
        ['posts of 2', 'all posts'],
        ['id 1', 'year 1', 'year 3'],
      ])
    })

    it("doesn't stop current followers if another service runs it after the migration", async () => {
      const database = await open(BLOG + EVENTS, { ...BLOG_TABLES, ...EVENT_TABLES })
      const running = await database.follow()
      await probeBlog(running)
      await database.query(`update users set name = 'Augusta' where id = 1; ${forPostsOnly(sql)}
        create table events_4 partition of events for values in (4); select mtaio.follow('events', array['note'])`)
      await running.db.sync()
      expect(await running.cache.has('user 1')).toBe(false)

      const [gone, events] = [await probeBlog(running), await probeEvents(database)]
      await database.query(`update users set name = 'Alan' where id = 2; delete from posts where id = 20`)
      await database.query(`${moveEvent(1, 4, major)}; select mtaio.prune(10)`)
      expect([await gone(), await events.gone()]).toEqual([
        ['user 2', 'posts of 2', 'all posts'],
        ['id 1', 'year 1'],
      ])
      await database.query('alter table posts add views integer')
      expect([await gone(), await gone(), running.errors, events.errors]).toEqual([ALL_POSTS, [], [], []])

      // That SQL has added the column to the statement triggers only.
      const byNote = { tables: { events: ['note'] } }
      await database.query((await database.follow(byNote).catch((thrown) => thrown)).sql)
      await database.follow(byNote)
    })
  })

  describe('the migration', () => {
    const ORDERS = `create table orders (id integer) partition by hash (id);
      create table all_orders partition of orders for values with (modulus 1, remainder 0);`
    const openEarlier = () =>
      open(`${BLOG + EVENTS + ORDERS + LAST_OF_1_X + FOLLOW_EVENTS} select mtaio.follow('orders')`, {})

    it.each([
      ['insert into orders values (1)', 'delete from events'],
      ['delete from events', 'insert into orders values (1)'],
      ['delete from events_2a', 'delete from events'],
      ['delete from users where id = 1', 'delete from events'],
      ['delete from events', 'delete from users where id = 1'],
    ])("doesn't deadlock with a transaction that runs `%s` and then `%s`", async (first, second) => {
      const database = await openEarlier()
      const writer = await database.begin(first)
      const migration = database.query(postgresSetup({ users: ['id', 'name'] }))
      await eventually(() => database.value(WAITING)).toBe(1)
      expect(await database.value('select count(*)::integer from events')).toBe(3)
      await Promise.all([writer(`${second}; commit`), migration])
      await database.follow({ tables: { ...EVENT_TABLES, orders: [], users: ['name'] } })
    })

    it("doesn't wait for a transaction that has only read, or has written a plain table", async () => {
      const database = await openEarlier()
      const other = await database.begin('select from events, orders; delete from posts')
      await database.query(TODAY)
      await other('delete from events; commit')
    })

    it("obeys the session's lock_timeout, and leaves it unchanged", async () => {
      const database = await openEarlier()
      const writer = await database.begin('delete from events')
      await expect(database.query(`set local lock_timeout = '50ms'; ${TODAY}`)).rejects.toMatchObject({ code: '55P03' })
      await writer('commit')
      const migration = await database.begin(`set local lock_timeout = '77s'; ${TODAY}`)
      expect(await migration('show lock_timeout')).toMatchObject({ rows: [{ lock_timeout: '77s' }] })
      await migration('commit')
    })

    it('needs no new grants where default privileges withhold EXECUTE', async () => {
      const database = await openEarlier()
      await database.query(`alter default privileges revoke execute on functions from public;
        grant usage on schema mtaio to reader; grant select on all tables in schema mtaio to reader;
        grant all on events to reader; ${TODAY}`)
      const reader = openPool(entrance().url(database.name, 'reader'))
      const query = (text: string, values?: unknown[]) => reader.query(text, values)
      const { gone } = await probeEvents({ ...database, follow: (options) => database.follow({ ...options, query }) })
      await query(moveEvent(1, 3, major))
      expect(await gone()).toEqual(['id 1', 'year 1', 'year 3'])
    })

    it("succeeds beside another role's partitioned table, which is refused until that role runs it", async () => {
      const database = await openEarlier()
      await database.asSuperuser('alter table orders owner to postgres')
      await database.query(TODAY)
      await probeEvents(database)
      const error = await database.follow({ tables: { orders: [] } }).catch((thrown) => thrown)
      await database.asSuperuser(error.sql)
      await database.follow({ tables: { orders: [] } })
    })
  })
})

it.runIf(HAS_POSTGRES).each(RECORDINGS)(
  'the SQL of $version replaces no function that followers call',
  async ({ sql }) => {
    const { query, value } = await postgres.open()
    const sources = `select jsonb_object_agg(proname, prosrc) from pg_proc
    where pronamespace = 'mtaio'::regnamespace and (proname like '%\\_v2' or proname in ('parse_tree', 'list_running', 'members'))`
    const before = await value(sources)
    await query(sql)
    expect(await value(sources)).toEqual(before)
  },
)

describe.runIf(HAS_POSTGRES)('upgrading the setup SQL from release 1.1.0', () => {
  /** Runs the new SQL, and returns its warnings. */
  async function migrate({ url }: Database): Promise<string[]> {
    const client = await openPool(url, 1).connect()
    const warnings: string[] = []
    client.on('notice', ({ message }: Error) => warnings.push(message))
    await client.query(TODAY).finally(() => client.release())
    return warnings
  }

  it("doesn't wait for pg_dump's locks, and completes when it's run again", async () => {
    const database = await postgres.open(BLOG + SCHEMA_1, {})
    // These are the locks of pg_dump.
    const dump = await database.begin(`set transaction isolation level repeatable read;
      lock table users, posts, mtaio.state, mtaio.followed, mtaio.changes in access share mode`)
    expect(await migrate(database)).toEqual([expect.stringContaining('keeps its primary key')])
    const following = await database.follow({ tables: BLOG_TABLES, maxLag: '1m' })
    const gone = await probeBlog(following)
    await database.query("update users set name = 'Augusta' where id = 1")
    await eventually(() => following.cache.has('user 1')).toBe(false)
    expect([await gone(), following.errors]).toEqual([['user 1'], []])
    await dump('commit')
    await following.db.close()
    expect([await migrate(database), await database.value(HAS_PRIMARY_KEY)]).toEqual([[], false])
  })

  it("succeeds with a warning when the role can't create temporary tables", async () => {
    const database = await postgres.open(BLOG + SCHEMA_1, {})
    await database.query(`revoke temporary on database ${database.name} from public, app`)
    expect(await migrate(database)).toEqual([expect.stringContaining('may not create a temporary table')])
    await database.follow(OPTIONS)
  })

  it("leaves no objects owned by the migration's role, so that the role can be dropped", async () => {
    const database = await postgres.open(BLOG + SCHEMA_1, {})
    await database.asSuperuser(`create role deploy in role app; set role deploy; ${TODAY} reset role; drop role deploy`)
    expect(await database.value(HAS_PRIMARY_KEY)).toBe(false)
  })

  it('allows dropping the mtaio schema in the same transaction', async () => {
    const { query, value } = await postgres.open(BLOG + SCHEMA_1, {})
    await query(`${TODAY} drop schema mtaio cascade`)
    expect(await value("select to_regnamespace('mtaio')")).toBeNull()
  })
})

it.runIf(HAS_POSTGRES)("overlapping upgrades of 1.2.0's setup SQL succeed when one uses repeatable read", async () => {
  const database = await postgres.open(BLOG + SQL_1_2, {})
  const later = await database.begin('set transaction isolation level repeatable read; select 1')
  await database.query(TODAY)
  await later(`${TODAY} commit`)
  expect((await database.follow(OPTIONS)).errors).toEqual([])
})

it.runIf(HAS_POSTGRES && requireRedis())(
  "a follower resumes from release 1.1.0's cursor after the migration",
  async () => {
    const database = await postgres.open(BLOG + SCHEMA_1, {})
    const options = { nodes: [`127.0.0.1:${(await startRedisServer()).port}`], operationTimeout: '20s' }
    const release = await oldBuild('1.1.0')
    const [oldCache, cache] = [new release.distributed.DistributedCache(options), new DistributedCache(options)]
    onTestFinished(async () => void (await Promise.all([oldCache.close(), cache.close()])))
    const { followPostgres } = await release.load('@mtaio/core/postgres')
    const old = await followPostgres(oldCache, { ...OPTIONS, query: database.query })
    await probeBlog({ cache: oldCache, db: old, errors: [] })
    await old.close()

    await database.query(`update users set name = 'Augusta' where id = 1; ${TODAY}`)
    const { db } = await database.follow(OPTIONS, cache)
    expect([await cache.get('user 1'), await cache.get('user 2'), db.getStats().resets]).toEqual([
      undefined,
      'user 2',
      0,
    ])
  },
)
