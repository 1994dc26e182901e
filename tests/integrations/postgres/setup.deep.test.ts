/** The setup SQL, what it requires and leaves behind, and what a follower reports when a database lacks it. */
import { CacheConfigError, TTLCache } from '@mtaio/core'
import { followPostgres, PostgresSetupError, postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it } from 'vitest'
import { useCommand } from '#kit/clients/run-command.js'
import {
  ALL_FOLLOWED,
  ALL_POSTS,
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  eventually,
  HAS_POSTGRES,
  openPool,
  probe,
  probeBlog,
  usePostgres,
} from './database.js'

const postgres = usePostgres()
const command = useCommand()

describe.runIf(HAS_POSTGRES)('the setup SQL', () => {
  it('can run concurrently, and invalidates nothing when it runs again', async () => {
    const database = await postgres.open(BLOG, {})
    const setUp = () => database.query(postgresSetup(BLOG_TABLES))
    await Promise.all([setUp(), setUp(), setUp()])
    const gone = await probeBlog(await database.follow({ ...BY_SYNC, tables: BLOG_TABLES }))
    await setUp()
    expect(await gone()).toEqual([])
  })

  it('keeps the columns that another service already follows when it adds one', async () => {
    const database = await postgres.open(BLOG, { posts: ['id'] })
    await database.query(postgresSetup({ posts: ['author_id'] }))
    await database.query('delete from posts where id = 10')
    expect((await database.value('select keys from mtaio.changes')).sort()).toEqual(['author_id=1', 'id=10'])
  })

  it('can be uninstalled for one table or entirely without breaking writes', async () => {
    const { query, value } = await postgres.open()
    const triggers = () => value("select count(*)::integer from pg_trigger where tgname like 'mtaio%'")
    expect(await triggers()).toBe(8)
    await query("select mtaio.unfollow('users')")
    expect(await triggers()).toBe(4)
    await query('drop table mtaio.changes, mtaio.state; delete from posts where id = 10')
    await query('drop schema mtaio cascade; delete from posts')
    expect([await triggers(), await value('select count(*)::integer from posts')]).toEqual([0, 0])
  })

  it("lets unfollow() remove a renamed table's triggers without affecting a new table with its old name", async () => {
    const { query, value } = await postgres.open()
    await query(`alter table users rename to people; create table users (id integer);
      select mtaio.follow('users'); select mtaio.unfollow('people')`)
    const triggered = "select array(select distinct tgrelid::regclass::text from pg_trigger where tgname like 'mtaio%')"
    expect((await value(triggered)).sort()).toEqual(['posts', 'users'])
  })

  it("includes an uninstall command that doesn't deadlock with a writer, even after a table was dropped", async () => {
    const { query, value, begin } = await postgres.open()
    await query('drop table posts')
    const writer = await begin('select from users for update')
    const removal = query(/To remove all of it: (.*)/.exec(postgresSetup(BLOG_TABLES))![1]!)
    await eventually(() => value('select count(*)::integer from pg_locks where not granted')).toBe(1)
    await Promise.all([writer("update users set name = 'written'; commit"), removal])
    expect(await value("select to_regnamespace('mtaio')")).toBeNull()
  })

  it('runs as a member of the installing role, and writes still work after that membership is revoked', async () => {
    const database = await postgres.open(BLOG, { users: ['id'] })
    await database.asSuperuser('create role migrator login in role app')
    const migrate = () => postgres.server().psql(postgresSetup(BLOG_TABLES), database.name, 'migrator')
    await migrate()
    await database.asSuperuser('revoke app from migrator')
    await database.query('delete from posts where id = 10')
    expect(await database.value('select keys from mtaio.changes')).toContain('id=10')
    await expect(migrate()).rejects.toThrow('set up by the role app')
  })

  it('requires no grants for writers, and a follower without privileges gets SQL that grants them', async () => {
    const database = await postgres.open()
    await database.asSuperuser('create role "Clerk" login; grant select, update on users to "Clerk"')
    const clerk = openPool(postgres.server().url(database.name, 'Clerk'))
    const asClerk = { ...BY_SYNC, query: (text: string, values: string[]) => clerk.query(text, values) }
    await clerk.query("update users set name = 'by the clerk' where id = 1")
    expect(await database.value('select keys from mtaio.changes')).toEqual(['id=1'])
    const error = await database.follow(asClerk).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(PostgresSetupError)
    await database.query(error.sql)
    const gone = await probeBlog(await database.follow(asClerk))
    await database.query('delete from posts where id = 20')
    expect(await gone()).toEqual(['posts of 2', 'all posts'])
  })

  it('handles mixed-case, reserved, very long, and special-character identifiers', async () => {
    const odd = "it's $mtaio$ $$ \\ %s: é"
    const long = 'x'.repeat(62)
    const schema = `create schema "Billing";
      create table "User" ("authorId" integer); create table "Billing"."order" ("select" integer);
      create table "v1.""a""" (changed integer); create table "${odd}" ("${odd}" integer);
      create table ${long}a (r integer); create table ${long}b (keys integer);`
    const cases = [
      ['User', '"User"', 'authorId'],
      ['Billing.order', '"Billing"."order"', 'select'],
      ['"v1.""a"""', '"v1.""a"""', 'changed'],
      [odd, `"${odd}"`, odd],
      [`${long}a`, `${long}a`, 'r'],
      [`${long}b`, `${long}b`, 'keys'],
    ] as const
    const database = await postgres.open(schema, Object.fromEntries(cases.map(([name, , column]) => [name, [column]])))
    const following = await database.follow()
    const readers = cases.flatMap(([name, , column]) =>
      [1, 2].map((value) => [`${name} ${value}`, following.db.rows(name, { [column]: value })]),
    )
    const gone = await probe(following, Object.fromEntries(readers))
    for (const [name, identifier] of cases) {
      await database.query(`insert into ${identifier} values (1)`)
      expect(await gone()).toEqual([`${name} 1`])
    }
  })

  it('is printed by `mtaio postgres sql`, and runs in psql', async () => {
    const { output } = await command.run(['postgres', 'sql', 'users:id', 'posts:id,author_id'])
    expect(output).toBe(postgresSetup(BLOG_TABLES))
    const database = await postgres.open(BLOG, {})
    await postgres.server().psql(output, database.name, 'app')
    await database.follow({ tables: BLOG_TABLES })
  })
})

describe.runIf(HAS_POSTGRES)('followPostgres', () => {
  it('rejects with POSTGRES_SETUP and the SQL to run when the schema or triggers are missing', async () => {
    const database = await postgres.open(BLOG, {})
    const steps = [
      [{ users: [] }, 'the schema mtaio is missing'],
      [{ users: ['id'] }, "triggers that do not record 'id'"],
      [BLOG_TABLES, "'posts' has missing or disabled triggers"],
    ] as const
    for (const [tables, message] of steps) {
      const error = await database.follow({ tables }).catch((thrown) => thrown)
      expect(error).toBeInstanceOf(CacheConfigError)
      expect(error).toMatchObject({ code: 'POSTGRES_SETUP', message: expect.stringContaining(message) })
      await database.query(error.sql)
      await database.follow({ tables })
    }
  })

  it('says to create a missing table before running the SQL that follows it', async () => {
    const database = await postgres.open()
    const options = { ...BY_SYNC, tables: { notes: ['id'] } }
    const error = await database.follow(options).catch((thrown) => thrown)
    expect(error.message).toContain(`Correct the tables option, or create the table and run: ${error.sql}`)

    await database.query(`create table notes (id integer); ${error.sql}`)
    const following = await database.follow(options)
    const gone = await probe(following, { note: following.db.rows('notes', { id: 1 }) })
    await database.query('insert into notes values (1)')
    expect(await gone()).toEqual(['note'])
  })

  it('rejects a missing table, a view, and a partition', async () => {
    const database = await postgres.open(`${BLOG} create view names as select name from users;
      create table events (year integer) partition by list (year); create table others partition of events default`)
    const cases = [
      ['Users', 'does not exist'],
      ['names', 'follow the tables that it reads'],
      ['others', 'is part of public.events'],
    ]
    for (const [table, message] of cases) {
      await expect(database.follow({ tables: { [table!]: [] } })).rejects.toThrow(message)
      await expect(database.query(postgresSetup({ [table!]: [] }))).rejects.toThrow(message)
    }
  })

  it('rejects invalid options, and a query function that runs inside a transaction', async () => {
    const { query, url, follow } = await postgres.open()
    const cases: [object, string][] = [
      [{ tables: ['users'] }, 'tables must be an object'],
      [{ tables: { users: 'id' } }, "the columns of 'users'"],
      [{ query: undefined }, 'query must be a function'],
      [{ query: async () => 1 }, 'the result of query'],
      [{ interval: 0 }, 'interval must be above 0'],
      [{ maxLag: '100ms' }, 'three intervals'],
      [{ every: 1 }, "no option 'every'"],
    ]
    for (const [options, message] of cases) await expect(follow(options)).rejects.toThrow(message)
    await expect(followPostgres(url as never, { tables: BLOG_TABLES, query })).rejects.toThrow('cache')
    const client = openPool(url, 1)
    await client.query('begin; delete from posts')
    await expect(follow({ query: (text, values) => client.query(text, values) })).rejects.toThrow(
      'inside a transaction',
    )
  })

  it('keeps the tags of stored entries, and rejects a later version of the mtaio schema', async () => {
    const database = await postgres.open()
    const options = { ...BY_SYNC, tables: BLOG_TABLES }
    const following = await database.follow(options)
    const gone = await probeBlog(following)
    // Entries of an earlier release carry these tags.
    expect([following.db.rows('users', { id: 1 }), following.db.table('users')]).toEqual([
      ['pg:users:id=1', 'pg:users:*'],
      ['pg:users'],
    ])
    await database.query('update posts set author_id = 2')
    expect(await gone()).toEqual(ALL_POSTS)
    await database.query(`${postgresSetup(BLOG_TABLES)}; update users set name = null where id = 2`)
    expect(await gone()).toEqual(['user 2'])
    await database.query('update mtaio.state set version = 2')
    await expect(database.follow(options, new TTLCache())).rejects.toThrow('upgrade @mtaio/core')
    await expect(database.query(postgresSetup(BLOG_TABLES))).rejects.toThrow('a later release')
  })
})

describe.runIf(HAS_POSTGRES)('the PostgreSQL change log', () => {
  const TIME_PASSES = "update mtaio.state set prune_next_since = now() - interval '11 minutes'"
  const PRUNE = 'select mtaio.prune(1000)'

  async function openLog() {
    const database = await postgres.open()
    const pruneLater = async () => {
      await database.query(TIME_PASSES)
      await database.query(PRUNE)
    }
    const keys = () => database.value('select array(select distinct unnest(keys) from mtaio.changes order by 1)')
    return { ...database, pruneLater, keys }
  }

  it('keeps a row for a full pruning period after its transaction ends', async () => {
    const { query, begin, pruneLater, keys } = await openLog()
    await query("update users set name = 'early' where id = 1")
    const slow = await begin("update users set name = 'slow' where id = 2")
    await pruneLater()
    await slow('commit')
    expect(await keys()).toEqual(['id=1', 'id=2'])
    await pruneLater()
    expect(await keys()).toEqual(['id=2'])
    await pruneLater()
    expect(await keys()).toEqual([])
  })

  it('makes a follower invalidate all followed entries, but no others, if unread rows are removed', async () => {
    const { query, follow, pruneLater, keys } = await openLog()
    const gone = await probeBlog(await follow())
    await query("update users set name = 'pruned' where id = 1")
    await pruneLater()
    await pruneLater()
    expect([await keys(), await gone(), await gone()]).toEqual([[], ALL_FOLLOWED, []])
    await query("update users set name = 'truncated' where id = 1; truncate mtaio.changes")
    expect([await gone(), await gone()]).toEqual([ALL_FOLLOWED, []])
  })

  it.each(['writers', 'a follower'])('is pruned by %s alone', async (who) => {
    const { query, follow, pruneLater, keys } = await openLog()
    await query("update users set name = 'old' where id = 1")
    await pruneLater()
    await query(TIME_PASSES)
    if (who === 'a follower') await follow({})
    await eventually(async () => {
      if (who === 'writers') await query("update users set name = 'new' where id = 2;".repeat(200))
      return keys()
    }).not.toContain('id=1')
  })

  it("keeps working when a restored dump contains another server's higher transaction IDs", async () => {
    const { query, follow, keys } = await openLog()
    await query(`update mtaio.state set pruned_below = '9000000000', prune_next = '9000000001';
      insert into mtaio.changes values ('9000000002', 'public.users', '{id=1}')`)
    const gone = await probeBlog(await follow())
    await query("update users set name = 'restored' where id = 2")
    await query(PRUNE)
    expect([await gone(), await gone(), await keys()]).toEqual([['user 2'], [], ['id=2']])
  })
})
