/**
 * Operational concerns of the triggers: whose code they run, how much work they do, and how dumps, restores, and
 * replication affect them.
 */
import { postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it } from 'vitest'
import { findPostgresMajor, requirePostgresMajor, startPostgres } from '#kit/servers/postgres-server.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import {
  ALL_FOLLOWED,
  ALL_POSTS,
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  eventually,
  HAS_POSTGRES,
  openDatabase,
  openPool,
  probe,
  probeBlog,
  SCHEMA_1,
  usePostgres,
} from './database.js'

const postgres = usePostgres()

async function expectExact(database: Database) {
  const following = await database.follow({ ...BY_SYNC, tables: BLOG_TABLES })
  const gone = await probeBlog(following)
  await database.query("insert into users values (2, 'written') on conflict (id) do update set name = 'written'")
  await database.query('select mtaio.prune(100)')
  expect([await gone(), await gone(), following.errors]).toEqual([['user 2'], [], []])
}

describe.runIf(HAS_POSTGRES)('triggers installed by a superuser', () => {
  it.each([
    ['numeric', 'numeric'],
    ['date', 'json'],
    ['bytea', 'bytea'],
    ['text', 'text'],
  ])("never run the table owner's custom cast after a key column's type changes from %s", async (type, castTo) => {
    const database = await postgres.open(`create table things (key ${type}); create table calls (role text)`, {})
    await database.asSuperuser(postgresSetup({ things: ['key'] }))
    await database.query(`create type own as enum ('a');
      create function own_cast(own) returns ${castTo} language plpgsql as
        $$ begin insert into public.calls values (current_user); return null; end $$;
      create cast (own as ${castTo}) with function own_cast as implicit;
      alter table things alter key type own using null`)
    await database.query("insert into things values ('a'); update things set key = 'a'; delete from things")
    expect(await database.value('select array(select role from calls)')).toEqual([])
    expect(await database.asSuperuser('select count(*) from mtaio.changes')).toBe('3')
  })
})

describe.runIf(HAS_POSTGRES)('change log pruning during writes', () => {
  const ROWS = 300_000
  const FILL = `insert into mtaio.changes (relation, keys) select 'public.posts', array['id=' || n] from generate_series(1, ${ROWS}) n`

  /** Returns how many pages of the log and its index one prune reads at most, on average. */
  async function pagesPerPrune({ url }: Database): Promise<number> {
    const writer = openPool(url, 1)
    const pages = async () => {
      const { rows } = await writer.query(`select sum(pg_stat_get_xact_blocks_fetched(oid))::integer as pages
        from pg_class where relnamespace = 'mtaio'::regnamespace and relname like 'changes%'`)
      return rows[0].pages
    }
    await writer.query('begin')
    const before = await pages()
    await writer.query("do $$ begin for n in 1..3000 loop update users set name = 'w' where id = 1; end loop; end $$")
    const read = (await pages()) - before
    await writer.query('rollback')
    // Each statement touches about three pages, and one in 256 prunes.
    return (read - 3 * 3000) / (3000 / 256)
  }

  it('reads fewer than 600 pages per prune while an old snapshot keeps deleted rows visible', async () => {
    const database = await postgres.open()
    await database.query(FILL)
    await database.begin('set transaction isolation level repeatable read; select 1')
    await database.query(`update mtaio.state set pruned_below = pg_current_xact_id(); delete from mtaio.changes`)
    expect(await pagesPerPrune(database)).toBeLessThan(600)
  })

  it('reads fewer than 600 pages per prune while a large import is uncommitted', async () => {
    const database = await postgres.open()
    await database.begin(FILL)
    expect(await pagesPerPrune(database)).toBeLessThan(600)
  })

  it('keeps the log bounded when no follower is running', async () => {
    const { query, value } = await postgres.open()
    const write =
      "do $$ begin for n in 1..5000 loop update users set name = 'w' where id = 3; delete from posts where id = n + 100; insert into posts values (n + 100, 1); end loop; end $$"
    for (let period = 0; period < 4; period++) {
      await query("update mtaio.state set prune_next_since = now() - interval '11 minutes'")
      await query(write)
    }
    // 35,000 rows were written. Those of the last two periods have to stay.
    expect(await value('select count(*)::integer from mtaio.changes')).toBeLessThan(31_000)
  })
})

describe.runIf(HAS_POSTGRES)("the follower's catalog check", () => {
  it("fetches table definitions again only when a followed table's schema has changed", async () => {
    const database = await postgres.open()
    const sent: string[] = []
    const query = (text: string, values: string[]) => {
      sent.push(/mtaio\.(\w+)/.exec(text)![1]!)
      return database.query(text, values)
    }
    const { db } = await database.follow({ ...BY_SYNC, query })
    const queriesAfter = async (sql: string) => {
      await database.query(sql)
      sent.length = 0
      await db.sync()
      return sent
    }
    await queriesAfter('delete from posts')
    expect(await queriesAfter('delete from users')).toEqual(['poll_v2', 'catalog_digest_v2'])
    expect(await queriesAfter('create table other (id integer)')).toEqual(['poll_v2', 'catalog_digest_v2'])
    expect(await queriesAfter('alter table users add age integer')).toEqual([
      'poll_v2',
      'catalog_digest_v2',
      'describe_v2',
    ])
  })
})

describe.runIf(HAS_POSTGRES)('row-level invalidation keeps working', () => {
  it('after triggers were disabled and enabled again', async () => {
    const database = await postgres.open()
    const gone = await probeBlog(await database.follow())
    await database.query(
      'alter table posts disable trigger user; delete from posts; alter table posts enable trigger user',
    )
    expect(await gone()).toEqual(ALL_POSTS)
    await expectExact(database)
    await database.query(postgresSetup(BLOG_TABLES))
    expect(
      await database.value(
        "select string_agg(distinct tgenabled::text, '') from pg_trigger where tgname like 'mtaio%'",
      ),
    ).toBe('A')
  })

  it('in a database restored from pg_dump --schema-only', async () => {
    const [source, copy] = [await postgres.open(), await postgres.open('select', {})]
    await copy.asSuperuser(await postgres.server().dump(source.name, '--schema-only'))
    await expectExact(copy)
  })

  it('in a database restored from a dump of the public and mtaio schemas', async () => {
    const [source, copy] = [await postgres.open(), await postgres.open('drop schema public', {})]
    await copy.asSuperuser(await postgres.server().dump(source.name, '-n', 'public', '-n', 'mtaio'))
    await expectExact(copy)
  })

  it.each([
    ['', []],
    [' with --disable-triggers', ['--disable-triggers']],
    [' from the SQL of 1.1.0', []],
  ])('after a --data-only restore%s', async (how, flags) => {
    const source = how.includes('1.1.0') ? await postgres.open(BLOG + SCHEMA_1, {}) : await postgres.open()
    await source.query("update users set name = 'dumped'")
    // The target is a database that was set up with 1.1.0, and has been migrated since.
    const target = await postgres.open(`${BLOG} truncate users, posts; ${SCHEMA_1}`)
    const gone = await probeBlog(await target.follow())
    await target.asSuperuser(await postgres.server().dump(source.name, '--data-only', ...flags))
    expect([await gone(), await target.value('select min(name) from users')]).toEqual([ALL_FOLLOWED, 'dumped'])
    await expectExact(target)
    expect(await target.value('select count(*)::integer from mtaio.state')).toBe(1)
    // Rows in this table would keep the next dump from being restored.
    if (!how.includes('1.1.0')) expect(await target.value('select count(*)::integer from mtaio.followed')).toBe(0)
  })
})

describe.runIf(HAS_POSTGRES)('with logical replication', () => {
  const TABLES = { notes: ['id'] }
  const PRUNED_ROWS = 50

  async function subscribe(publication: string, subscriberPrograms?: string) {
    const publisher = await startPostgres({ settings: { wal_level: 'logical' } })
    const source = await openDatabase(publisher, 'create table notes (id integer primary key)', {})
    const settings = { wal_retrieve_retry_interval: '100ms' }
    const server = await startPostgres({ settings, programs: subscriberPrograms })
    const subscriber = await openDatabase(server, 'create table notes (id integer primary key)', {})
    await source.asSuperuser(`create publication published for ${publication}`)
    await subscriber.asSuperuser(
      `create subscription copy connection '${publisher.url(source.name)}' publication published`,
    )
    return { publisher, source, subscriber }
  }

  /** Subscribes to a publication, and then runs the SQL on the publisher. */
  async function replicate(publication: string, subscriberPrograms?: string) {
    const { source, subscriber } = await subscribe(publication, subscriberPrograms)
    const client = await openPool(source.url, 1).connect()
    const warnings: any[] = []
    client.on('notice', (notice: unknown) => warnings.push(notice))
    await client.query(postgresSetup(TABLES)).finally(() => client.release())
    return { source, subscriber, warnings }
  }

  /** Writes notes, prunes their rows from the change log, and waits until the subscriber has applied those changes. */
  async function writeAndPrune(source: Database, subscriber: Database): Promise<void> {
    const following = await source.follow({ ...BY_SYNC, tables: TABLES })
    const gone = await probe(following, { note: following.db.rows('notes', { id: 1 }) })
    for (let id = 1; id <= PRUNED_ROWS; id++) await source.query('insert into notes values ($1)', [id])
    expect(await gone()).toEqual(['note'])
    await eventually(async () => {
      await source.query("update mtaio.state set prune_next_since = '2000-01-01'; select mtaio.prune(1000)")
      return source.value('select count(*)::integer from mtaio.changes')
    }).toBe(0)
    await source.query('insert into notes values (0)')
    await eventually(() => subscriber.value('select count(*)::integer from notes')).toBe(PRUNED_ROWS + 1)
  }

  it('a publication that excludes the mtaio schema needs no setup on the subscriber', async () => {
    const { source, subscriber, warnings } = await replicate('table notes')
    await writeAndPrune(source, subscriber)
    expect([warnings, await subscriber.value("select to_regnamespace('mtaio')")]).toEqual([[], null])
  })

  it('replacing the publication as documented keeps every schema, and the writes between its statements', async () => {
    const { publisher, source, subscriber } = await subscribe('all tables')
    await eventually(() => subscriber.value('select srsubstate from pg_subscription_rel')).toBe('r')
    await source.asSuperuser('create schema billing; create table billing.plans (id integer primary key)')
    const administrator = openPool(publisher.url(source.name), 1)
    const statements = spanWith('postgres-reference.md', 'drop publication').replaceAll(' app', ' published').split(';')
    for (const [id, statement] of statements.entries()) {
      await administrator.query(statement)
      await source.query('insert into notes values ($1)', [id])
    }
    await source.query(postgresSetup(TABLES))
    await source.query('insert into notes values (-1)')
    await eventually(() => subscriber.value('select count(*)::integer from notes')).toBe(statements.length + 1)
    const schemas = 'select array_agg(distinct schemaname::text order by schemaname::text) from pg_publication_tables'
    expect(await source.value(schemas)).toEqual(['billing', 'public'])
  })

  it('the remedy for FOR ALL TABLES resumes an older subscriber, without sending it the change log', async () => {
    const { source, subscriber, warnings } = await replicate('all tables')
    const hint = expect.stringMatching(/on each subscriber.*also drop and recreate the publication without mtaio/)
    expect(warnings).toMatchObject([{ hint }])

    // A new publication isn't enough, because the setup's own rows were published under the old one.
    await subscriber.query(postgresSetup(TABLES))
    await source.asSuperuser('begin; drop publication published; create publication published for table notes; commit')
    await subscriber.asSuperuser('alter subscription copy refresh publication')
    await writeAndPrune(source, subscriber)
    expect(await subscriber.value('select array_agg(srrelid::regclass::text) from pg_subscription_rel')).toEqual([
      'notes',
    ])
  })

  it.runIf(requirePostgresMajor(18))(
    'setup warns about FOR ALL TABLES, and a PostgreSQL 18 subscriber applies pruning with index scans',
    async () => {
      const { source, subscriber, warnings } = await replicate('all tables', findPostgresMajor(18))
      const hint = expect.stringMatching(/^Run this SQL on each subscriber.*PostgreSQL 15 or earlier/)
      expect(warnings).toMatchObject([{ severity: 'WARNING', hint }])
      await subscriber.query(postgresSetup(TABLES))
      await subscriber.asSuperuser('alter subscription copy refresh publication with (copy_data = false)')
      await writeAndPrune(source, subscriber)
      // The worker reports its statistics when it ends.
      await subscriber.asSuperuser('alter subscription copy disable')
      const scans = "select idx_scan::integer from pg_stat_user_tables where relid = 'mtaio.changes'::regclass"
      await eventually(() => subscriber.value(scans)).toBeGreaterThanOrEqual(PRUNED_ROWS)
    },
  )
})
