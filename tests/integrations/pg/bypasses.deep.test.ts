/** A query that isn't known to be safe bypasses the cache, and the statistics say why. */
import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { takeClock } from '#kit/faults/take-clock.js'
import { findPostgresMajor, requirePostgresMajor, startPostgres } from '#kit/servers/postgres-server.js'
import { BLOG, BLOG_TABLES, eventually, HAS_POSTGRES, openDatabase, usePostgres } from '../postgres/database.js'
import { NAME, NOT_ANALYSED, openCached, pg, RENAME } from './cached-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const SCHEMA = `${BLOG}
  create table orders (id integer);
  create table carts (id integer);
  create table secrets (id integer); alter table secrets enable row level security, force row level security;
  create table events (id integer, at timestamptz, note text) partition by range (id);
  create table events_low partition of events for values from (0) to (10);
  create table notes (id integer); create table old_notes () inherits (notes);
  create view titles as select title from posts;
  create view ordered_titles as select * from titles, orders;
  create view recent as select * from events where at > now();
  create materialized view names as select name from users;
  create sequence numbers;
  create type mood as enum ('glad');
  create domain positive as integer check (value > 0);
  create extension citext; create extension unaccent; create extension pg_trgm; create extension hstore;
  create extension isn;
  create function order_count(users) returns bigint immutable language sql as 'select count(*) from orders';
  create function is_like(text, text) returns boolean immutable language sql as 'select true';
  create operator === (function = is_like, leftarg = text, rightarg = text);`
const TABLES = { ...BLOG_TABLES, secrets: [], events: [], notes: [], names: [] }
const UNUSUAL = 'its text has several statements, a backslash in a string, or an unusual token'
const PRESENT = "a value may name the present, such as 'now'"

const OUTCOMES: Record<string, string> = {
  'select * from titles': 'hit',
  'select * from names': 'hit',
  'select * from events_low': 'hit',
  'select * from notes': 'hit',
  '(select id from users) union (select id from posts) order by 1;': 'hit',
  'with recursive r (n) as (select min(id) from users union select n + 1 from r where n < 3) select * from r': 'hit',
  "select json_agg(users), count(*) over () from users where (id, name) > (0, '') and name::citext = 'ada'": 'hit',
  "select to_char(at, 'YYYY'), at::date, at::time, at::text, 'glad'::text::mood from events where at > '2020-01-01'":
    'hit',
  "select id from posts where to_tsvector('english', title) @@ plainto_tsquery('notes')": 'hit',
  'select string_agg(name, \';\') as ":relid 1259 x" from users where id in (1, 2, 3, 4)': 'hit',
  "select * from events where note = 'buy-now' and at < '2030-01-01'": 'hit',
  "select json_build_object('at', at) from events where note = any ('{Buy now,Today}') limit 5": 'hit',
  "select unaccent(name), unaccent('unaccent', name), similarity(name, 'ada'), name <-> 'ada' from users": 'hit',
  'select id::money::numeric from users': 'hit',

  'select * from users where exists (select from orders where false)': 'orders is not followed',
  'select * from ordered_titles': 'orders is not followed',
  'select * from users, orders, carts, old_notes': 'carts, old_notes, orders are not followed',
  'select * from old_notes': 'old_notes is not followed',
  'select relname from pg_class': 'pg_class is not followed',
  'select 1': 'it reads no table',
  'select * from secrets': 'secrets has row security',
  'select * from users for share': 'it writes or locks rows',
  'with gone as (delete from notes returning *) select * from gone': 'it writes or locks rows',
  'select * from recent': 'it calls now()',
  'select * from users order by random()': 'it calls random()',
  "select nextval('numbers') from users": 'it calls nextval()',
  "select current_setting('application_name') from users": 'it calls current_setting()',
  'select users.order_count from users': 'it calls order_count()',
  "select * from users where name === 'x'": 'it calls is_like()',
  "select * from users where name % 'ada'": 'it calls similarity_op()',
  "select * from users where 'ada' <% name": 'it calls word_similarity_op()',
  'select isn_weak() from users': 'it calls isn_weak()',
  "select populate_record(events, hstore('at', note)) from events": 'it calls populate_record()',
  'select id::positive from users': 'it has an expression of the kind COERCETODOMAIN',
  'select * from users tablesample system (50)': 'it has an expression of the kind TABLESAMPLECLAUSE',
  'select current_date from users': 'it reads a value such as current_date',
  'select xmin from users': 'it reads a system column',
  'select id::regclass from users': 'it has a value of the type regclass',
  'select note::timestamptz from events': 'it casts text to timestamptz',
  'select note::tstzrange from events': 'it casts text to tstzrange',
  "select * from events where at > 'Now'": PRESENT,
  "select * from events where at = any ('{yesterday}')": PRESENT,
  "select * from events where at <@ '[today,)'::tstzrange": PRESENT,
  "select '(1,now,x)'::events from users": PRESENT,
  'select * from users; select 1': UNUSUAL,
  "select * from users where name = E'\\\\'": UNUSUAL,
  'select $$x$$ from users': UNUSUAL,
  [`select * from users -- ${'x'.repeat(100_000)}`]: 'its text is too long',
  "select repeat('x', 200000) from users": 'its result is larger than maxResultSize',
  "select repeat('ö', 100000) from users": 'its result is larger than maxResultSize',
}

describe.runIf(HAS_POSTGRES && requirePostgresMajor(14) && requirePostgresMajor(18))('query cacheability', () => {
  it.each([
    ['PostgreSQL 14', findPostgresMajor(14)],
    ['the default PostgreSQL', undefined],
    ['PostgreSQL 18', findPostgresMajor(18)],
  ])('each kind of statement hits or bypasses the cache with the expected reason, on %s', async (_name, programs) => {
    const server = programs ? await startPostgres({ programs }) : postgres.server()
    const database = await openDatabase(server, SCHEMA, TABLES)
    const { warm, errors } = await openCached(database)
    const outcomes = []
    for (const text of Object.keys(OUTCOMES)) outcomes.push([text.slice(0, 100), await warm(text)])
    expect(outcomes).toEqual(Object.entries(OUTCOMES).map(([text, outcome]) => [text.slice(0, 100), outcome]))
    expect(await warm('select * from events where at > $1', ['today'])).toBe(PRESENT)
    expect(await warm('select * from events where at = any ($1)', [['today']])).toBe(PRESENT)
    expect(await warm('select * from events where note = $1', ['Buy now'])).toBe('hit')
    expect(await warm('select * from users where name = $1', ['x'.repeat(100_001)])).toBe('its values are too long')
    expect(errors).toEqual([])
  })
})

it.runIf(HAS_POSTGRES)("PostgreSQL never parses 'now' or 'today' next to a hyphen as the current time", async () => {
  const database = await postgres.open(`${BLOG}
    create function moves(value text) returns boolean language plpgsql as $$
    begin return value::timestamptz between now() - interval '3 days' and now() + interval '3 days';
    exception when others then return false; end $$`)
  const pieces = ['', ' ', 'at', 't', 'z', 'utc', '05', '05:30', '10:00', '2020-01-01', 'jan', '-', '+', '.']
  const values = ['now', 'today'].flatMap((word) =>
    pieces.flatMap((a) => pieces.flatMap((b) => [`${a}-${word}${b}`, `${a}${word}-${b}`, `${a} ${b}-${word}`])),
  )
  const moving = 'select array(select value from unnest($1::text[]) value where moves(value))'
  expect(await database.value(moving, [[...values, 'today 10:00']])).toEqual(['today 10:00'])
})

describe.runIf(HAS_POSTGRES)('ReadClient bypasses the cache', () => {
  it("for queries in a transaction, even if BEGIN wasn't awaited", async () => {
    const { connect, settle, outcomeOf } = await openCached(await postgres.open())
    const client = await connect()
    await settle(() => client.query(NAME))
    void client.query('begin')
    expect(await outcomeOf(() => client.query(NAME))).toBe('its connection is busy')
    await client.query("with x as (update users set name = 'Eve' returning id) select 1")
    expect((await client.query(NAME)).rows).toEqual([{ name: 'Eve' }])
    await client.query('select 1 / 0').catch(() => {})
    await expect(client.query(NAME)).rejects.toMatchObject({ code: '25P02' })
    await client.query('rollback')
    expect(await outcomeOf(async () => expect((await client.query(NAME)).rows).toEqual([{ name: 'Ada' }]))).toBe('hit')
  })

  it('for cursors, binary results, and calls that pg rejects', async () => {
    const { connect, settle, outcomeOf } = await openCached(await postgres.open())
    const client = await connect()
    await settle(() => client.query(NAME))
    const circular: Record<string, unknown> = {}
    circular.self = circular
    for (const run of [
      () => new Promise((resolve) => client.query(new pg.Query(NAME)).on('end', resolve)),
      () => client.query({ text: NAME, binary: true }),
      () => client.query({ text: NAME, rows: 1 }),
      () => expect(client.query(NAME, 'no array')).rejects.toThrow('must be an array'),
      () => expect(client.query('select $1::json from users', [circular])).rejects.toThrow('circular'),
    ]) {
      expect(await outcomeOf(run)).toBe('it is a cursor, or has an option such as binary')
    }
    expect(() => client.query(null)).toThrow(TypeError)
  })

  it('for a query whose JSON conversion may call a user-defined cast', async () => {
    const cast = `create function label(mood) returns json language sql as 'select to_json(count(*)) from orders';
      create cast (mood as json) with function label(mood)`
    const { warm } = await openCached(await postgres.open(SCHEMA + cast, TABLES))
    expect([await warm("select json_agg('glad'::mood) from users"), await warm(NAME)]).toEqual([
      'it calls label()',
      'hit',
    ])
  })

  it('for a table whose triggers are disabled', async () => {
    const database = await postgres.open()
    const { db, warm } = await openCached(database)
    await database.query('alter table posts disable trigger user')
    await db.sync()
    expect([await warm('select * from posts'), await warm(NAME)]).toEqual(['posts is not followed', 'hit'])
  })

  it('without extra statements for a query known to be uncacheable, even if it runs rarely', async () => {
    const { warm, pool, sent } = await openCached(await postgres.open(SCHEMA, TABLES))
    const skip = takeClock()
    for (const text of ['select * from orders where id = 1', 'select users.order_count from users']) {
      await warm(text)
      // Until it was analyzed, the statement could have changed the session.
      skip(1100)
      await pool.query(text)
      sent.length = 0
      for (let count = 0; count < 3; count++) {
        skip(11_000)
        await pool.query(text)
      }
      expect(sent).toEqual([text, text, text])
    }
  })

  it('after a failed analysis, with at most one extra statement per second until a retry succeeds', async () => {
    const { connect, settle, sent, getStats } = await openCached(await postgres.open())
    const { pass: skip } = stopClocks()
    const client = await connect()
    const failing = () => expect(client.query("select * from users where id = 'hunter2'")).rejects.toThrow('hunter2')
    expect(await settle(failing)).toBe('its analysis has failed with SQLSTATE 22P02')
    expect(JSON.stringify(getStats())).not.toContain('hunter2')
    sent.length = 0
    skip(1000)
    for (let count = 0; count < 20; count++) await failing()
    expect(sent.length).toBeLessThanOrEqual(21)
    skip(10_000)
    expect(await settle(() => client.query("select * from users where id = '1'"))).toBe('hit')
  })
})

describe.runIf(HAS_POSTGRES)('query analysis', () => {
  it('runs once for IN lists of any length and values, and never executes the statement', async () => {
    const database = await postgres.open(SCHEMA, TABLES)
    const { warm, polls } = await openCached(database)
    polls.sent.length = 0
    for (const list of ['1, 2', '3, 4, 5', '6, 7, 8, 9']) await warm(`select * from users where id in (${list})`)
    expect(polls.analyses).toBe(1)

    const analyse = (text: string) => database.value("select mtaio.reads_v2($1, '{pg_catalog,public}')", [text])
    expect((await analyse("select nextval('numbers')")).calls).toMatchObject([{ name: 'nextval' }])
    expect((await analyse('delete from posts')).writes).toBe(true)
    expect((await analyse("select 1; select nextval('numbers')")).failure.code).toBe('42601')
    expect([
      await database.value('select is_called from numbers'),
      await database.value('select count(*) from posts'),
    ]).toEqual([false, '2'])
  })

  it('treats queries that differ only in UUID aliases as one, so they share a cached result', async () => {
    const database = await postgres.open()
    const { db, settle, value } = await openCached(database)
    const read = (alias = randomUUID().replaceAll('-', '_')) =>
      value(
        `select "${alias}"."name" from "posts" left join "users" "${alias}" on author_id = "${alias}"."id" order by 1`,
      )
    expect([await settle(read), await read()]).toEqual(['hit', 'Ada'])
    await database.query(RENAME)
    await db.sync()
    expect(await read()).toBe('Augusta')
  })

  it('skips one-off queries after 200 distinct ones, but still analyzes a repeated query', async () => {
    const database = await postgres.open()
    const { pool, warm, sent, polls } = await openCached(database)
    stopClocks()
    polls.sent.length = 0
    for (let index = 0; index < 200; index++) await warm(`select 1 as c${index}`)
    sent.length = 0
    for (let index = 0; index < 100; index++) await pool.query(`select 1 as once${index}`)
    expect([sent.length, await warm(NAME), polls.analyses]).toEqual([100, 'hit', 201])
  })

  it('is rate limited after a burst of 500 queries, and resumes a second later', async () => {
    const database = await postgres.open()
    const { pool, warm, outcomeOf, polls } = await openCached(database)
    const { pass: skip } = stopClocks()
    polls.sent.length = 0
    const flood = async () => {
      for (let index = 0; index < 560; index++) await pool.query(`select 1 as c${index}`)
      return polls.analyses
    }
    await eventually(flood).toBe(500)
    expect([await flood(), await outcomeOf(() => pool.query(NAME))]).toEqual([500, NOT_ANALYSED])
    skip(1000)
    expect(await warm(NAME)).toBe('hit')
  })
})
