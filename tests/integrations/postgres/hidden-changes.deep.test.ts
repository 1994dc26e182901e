/** Changes that statement triggers don't report are invalidated anyway, or the setup is refused. */
import { CacheConfigError } from '@mtaio/core'
import { PostgresSetupError, postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ALL_POSTS, BLOG, BLOG_TABLES, BY_SYNC, eventually, openPool, probe, probeBlog } from './database.js'
import { onEachDeployment } from './deployments.js'
import { ALL_EVENTS, EVENT_TABLES, EVENTS, moveEvent, probeEvents } from './events.js'

onEachDeployment(({ major, open, entrance, server }) => {
  async function openEvents(more = '') {
    const database = await open(EVENTS + more, EVENT_TABLES)
    /** Returns the number of rows that a write adds to the log. */
    async function logged(sql: string): Promise<number> {
      const count = () => database.value('select count(*)::integer from mtaio.changes')
      const before = await count()
      await database.query(sql)
      return (await count()) - before
    }
    return { ...database, ...(await probeEvents(database)), logged }
  }

  describe('a row that moves between partitions', () => {
    it('invalidates its old and new values, and no others', async () => {
      const { query, gone } = await openEvents()
      await query(moveEvent(1, 3, major))
      expect(await gone()).toEqual(['id 1', 'year 1', 'year 3'])
      await query(`begin; ${moveEvent(3, 2, major)}; rollback`)
      expect(await gone()).toEqual([])
      await query(
        `begin; savepoint first; ${moveEvent(2, 1, major)}; rollback to first; ${moveEvent(3, 2, major)}; commit`,
      )
      expect(await gone()).toEqual(['id 3', 'year 2', 'year 3'])
    })

    it('is invalidated when the statement names a partition that has partitions', async () => {
      const { query, gone } = await openEvents()
      await query(
        major < 15
          ? 'update events_2 set id = 20'
          : 'merge into events_2 using (select) one on id = 2 when matched then update set id = 20',
      )
      expect(await gone()).toEqual(['id 2', 'id 20', 'year 2'])
    })

    it('is invalidated although a trigger finishes another update of the table first', async () => {
      const { query, gone } = await openEvents(`
        create function touch() returns trigger language plpgsql as $$
        begin update events set note = 'touched' where id = 3; return new; end $$;
        create trigger touch before update on events_1 for each row execute function touch()`)
      await query(moveEvent(1, 2, major))
      expect(await gone()).toEqual(['id 1', 'id 3', 'year 1', 'year 2', 'year 3'])
    })

    it('invalidates the whole table, with a bounded log, if thousands move', async () => {
      const { logged, gone } = await openEvents('insert into events select generate_series(100, 3000), 1')
      const move = moveEvent(0, 2, major).replace('id = 0', 'id >= 100')
      expect(await logged(move)).toBeLessThanOrEqual(202)
      expect(await gone()).toEqual(ALL_EVENTS)
    })

    it("needs none of the writer's privileges on mtaio's functions or on set_config", async () => {
      const { query, asSuperuser, name, gone } = await openEvents()
      await query('grant all on events to reader; revoke execute on all functions in schema mtaio from public')
      await asSuperuser('revoke execute on function set_config from public')
      await gone()
      await openPool(entrance().url(name, 'reader')).query(moveEvent(1, 3, major))
      expect(await gone()).toEqual(['id 1', 'year 1', 'year 3'])
    })

    it('is still written after a followed column is renamed, or the log is dropped', async () => {
      const { query, value } = await openEvents()
      await query(`${moveEvent(1, 2, major)}; alter table events rename id to key`)
      await query(moveEvent(1, 3, major).replace('id =', 'key ='))
      expect(await value('select bool_or(keys is null) from mtaio.changes')).toBe(true)
      await query(`drop table mtaio.changes; ${moveEvent(2, 3, major).replace('id =', 'key =')}`)
      expect(await value('select count(*)::integer from events_3')).toBe(3)
    })

    it('makes the follower refuse the table if its row trigger is disabled', async () => {
      const { query, errors, gone } = await openEvents()
      await query('alter table events_1 disable trigger mtaio_move_1')
      expect([await gone(), await gone(), errors]).toMatchObject([ALL_EVENTS, ALL_EVENTS, [{ code: 'POSTGRES_SETUP' }]])
      await query(errors[0].sql)
      expect([await gone(), await gone()]).toEqual([ALL_EVENTS, []])
    })
  })

  describe('a partitioned table', () => {
    it('logs one row per batch, also after an update in the same transaction', async () => {
      const { logged } = await openEvents()
      const insert = 'insert into events select generate_series(100, 599), 1'
      const upsert = `${insert} on conflict (id, year) do update set note = 'again'`
      const update = "update events set note = 'new'"
      const remove = 'delete from events where id >= 100'
      const counts = []
      for (const sql of [insert, update, remove, upsert, `${update}; ${remove}; ${insert}`])
        counts.push(await logged(sql))
      expect(counts).toEqual([1, 1, 1, 1, 3])
    })

    it('keeps other rows cached after hundreds of one-row statements in a transaction', async () => {
      const { query, gone } = await openEvents()
      await query(
        `insert into events values (50, 1); ${moveEvent(50, 3, major)}; delete from events where id = 50;`.repeat(150),
      )
      expect(await gone()).toEqual(['year 1', 'year 3'])
    })

    it('can become a partition of a followed table that takes over its name, and can be unfollowed', async () => {
      const { query, value, gone } = await openEvents()
      await query(`alter table events rename to archive;
        create table events (id integer, year integer, note text) partition by range (year);
        create table recent partition of events default; ${postgresSetup(EVENT_TABLES)}
        alter table events attach partition archive for values from (1) to (4); ${postgresSetup(EVENT_TABLES)}`)
      await gone()
      await query(moveEvent(1, 9, major))
      expect(await gone()).toEqual(['id 1', 'year 1'])
      await query("select mtaio.unfollow('events')")
      expect(await value("select count(*)::integer from pg_trigger where tgname like 'mtaio%'")).toBe(0)
    })

    it("is refused if writers may not evaluate its trigger's condition", async () => {
      const { query, asSuperuser } = await open(EVENTS, {})
      await asSuperuser('revoke execute on function current_setting(text, boolean) from public')
      const error = await query(postgresSetup(EVENT_TABLES)).catch((thrown) => thrown)
      await asSuperuser(error.hint.replace('Run: ', ''))
      await query(postgresSetup(EVENT_TABLES))
    })

    it('keeps its triggers in a dump', async () => {
      const [source, copy] = [await open(EVENTS, EVENT_TABLES), await open('', {})]
      await server().psql(await server().dump(source.name), copy.name)
      const { gone } = await probeEvents(copy)
      await copy.query(moveEvent(1, 3, major))
      expect(await gone()).toEqual(['id 1', 'year 1', 'year 3'])
    })
  })

  it('logical replication is refused until the setup runs again, and then invalidates the rows that it writes', async () => {
    const source = await open(BLOG + EVENTS, {})
    const subscriber = await open(BLOG + EVENTS, { ...BLOG_TABLES, ...EVENT_TABLES })
    const blog = await subscriber.follow()
    const goneFromBlog = await probeBlog(blog)
    // Within one server, CREATE SUBSCRIPTION would wait for its own transaction to create the slot.
    await source.asSuperuser(`create publication app for table users, posts, events;
      select pg_create_logical_replication_slot('copy', 'pgoutput')`)
    await subscriber.asSuperuser(`create subscription copy connection '${server().url(source.name)}' publication app
      with (create_slot = false, copy_data = false)`)
    onTestFinished(async () => void (await subscriber.asSuperuser('drop subscription copy')))

    await goneFromBlog()
    expect(await goneFromBlog()).toEqual(['user 1', 'user 2', ...ALL_POSTS])
    expect(blog.errors).toMatchObject(Array(3).fill({ message: expect.stringContaining('logical replication') }))
    await expect(subscriber.follow()).rejects.toThrow(PostgresSetupError)
    await subscriber.query(blog.errors[0].sql)
    await goneFromBlog()
    const { gone: goneEvents } = await probeEvents(subscriber)

    async function replicate(sql: string): Promise<string[]> {
      const state = `select concat((select array_agg(u order by id) from users u), (select array_agg(p order by id) from posts p),
        array(select e from events e order by id))`
      await source.query(sql)
      await eventually(() => subscriber.value(state)).toBe(await source.value(state))
      return [...(await goneFromBlog()), ...(await goneEvents())]
    }
    expect(await replicate("update users set name = 'Augusta' where id = 1")).toEqual(['user 1'])
    expect(await replicate('update posts set author_id = 2 where id = 10')).toEqual(ALL_POSTS)
    expect(await replicate('delete from posts where id = 20')).toEqual(['posts of 2', 'all posts'])
    expect(await replicate('insert into events values (20, 2)')).toEqual(['id 20', 'year 2'])
    expect(await replicate(moveEvent(1, 3, major))).toEqual(['id 1', 'year 1', 'year 3'])
    const batch = "insert into users select generate_series(100, 500); update users set name = 'last' where id = 2"
    expect(await replicate(batch)).toContain('user 2')
    expect(await replicate('truncate posts')).toEqual(ALL_POSTS)
  })

  it('a table whose child gains a second parent is refused until it loses that parent', async () => {
    const database = await open(`${BLOG} create table drafts () inherits (posts); create table titled (title text)`)
    const following = await database.follow()
    const gone = await probeBlog(following)
    await database.query('alter table drafts inherit titled')
    expect([await gone(), await gone(), following.errors]).toEqual([
      ALL_POSTS,
      ALL_POSTS,
      [expect.any(CacheConfigError)],
    ])
    await expect(database.follow()).rejects.toThrow('shares a child table with public.titled')
    await expect(database.query(postgresSetup(BLOG_TABLES))).rejects.toThrow('shares a child table with public.titled')
    await database.query('alter table drafts no inherit titled')
    expect([await gone(), await gone()]).toEqual([ALL_POSTS, []])
  })

  it('a change to a type invalidates the tables that contain it at any depth, and no others', async () => {
    const types = ['mood[]', 'feeling[]', 'entry', 'entry[]', 'diary', 'moodrange', 'moodmultirange', 'text']
    const tables = types.map((_, index) => `things_${index}`)
    const schema = `create type mood as enum ('sad', 'glad'); create domain feeling as mood;
      create type entry as (moods feeling[]); create type diary as (entries entry[]);
      create type moodrange as range (subtype = mood);
      ${types.map((type, index) => `create table ${tables[index]} (id integer, thing ${type});`).join('')}`
    const database = await open(schema, Object.fromEntries(tables.map((table) => [table, ['id']])))
    const following = await database.follow()
    const tags = types.map((type, index) => [type, following.db.rows(tables[index]!, { id: 1 })])
    const gone = await probe(following, Object.fromEntries(tags))
    const cases: [string, string[]][] = [
      ["alter type mood rename value 'sad' to 'blue'", types.slice(0, -1)],
      ['alter type entry add attribute day date', ['entry', 'entry[]', 'diary']],
      ['alter type diary rename attribute entries to pages', ['diary']],
      ['alter type entry drop attribute day', ['entry', 'entry[]', 'diary']],
      ["create type unused as enum ('one')", []],
    ]
    for (const [sql, invalidated] of cases) {
      await database.query(sql)
      expect(await gone(), sql).toEqual(invalidated)
    }
  })

  describe.each(['mtaio.changes', 'mtaio.state'])('row-level security on %s', (table) => {
    async function openSecured(policies: string[]) {
      const database = await open()
      await database.query(
        'grant usage on schema mtaio to reader; grant select on all tables in schema mtaio to reader',
      )
      const polls = openPool(entrance().url(database.name, 'reader'))
      const follow = () => database.follow({ ...BY_SYNC, query: (text, values) => polls.query(text, values) })
      const gone = await probeBlog(await follow())
      await database.query(`alter table ${table} enable row level security;
        ${policies.map((policy, index) => `create policy policy_${index} on ${table} ${policy};`).join('')}
        update users set name = 'Augusta' where id = 1`)
      return { ...database, follow, gone }
    }

    it.each([
      [[]],
      [['using (random() < 0)']],
      [['to app using (true)']],
      [['for delete using (true)']],
      [['using (true)', 'as restrictive using (false)']],
    ])('is refused with the policies %j, and the fix loses no write', async (policies) => {
      const { query, follow, gone } = await openSecured(policies)
      await expect(gone()).rejects.toThrow(PostgresSetupError)
      const error = await follow().catch((thrown) => thrown)
      expect(error).toMatchObject({ code: 'POSTGRES_SETUP', message: expect.stringContaining('row-level security') })
      await query(error.sql)
      expect(await gone()).toEqual(['user 1'])
    })

    it.each([[['using (true)']], [['for select to reader using (true)', 'as restrictive to app using (false)']]])(
      'works with the policies %j',
      async (policies) => {
        expect(await (await openSecured(policies)).gone()).toEqual(['user 1'])
      },
    )
  })
})
