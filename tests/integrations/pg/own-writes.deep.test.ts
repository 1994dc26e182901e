/** A process sees its own writes to the tables that they name. The clocks are frozen, so no poll can deliver a write. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { BLOG, BLOG_TABLES, HAS_POSTGRES, requireFramework, usePostgres } from '../postgres/database.js'
import { NAME, RENAME } from './cached-pool.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const SCHEMA = `${BLOG} create materialized view names as select id, name from users; create unique index on names (id);
  create function rename() returns void language sql as $$ ${RENAME} $$;`
const TITLE = 'select title from posts where id = 10'
const RENAME_TO = 'update users set name = $1 where id = 1'
const JUST_WRITTEN = 'this process has just written its table'

describe.runIf(HAS_POSTGRES).each(['pg', 'pg-oldest'])('read-your-writes in cachedDriver with %s', (moduleName) => {
  async function open() {
    const database = await postgres.open(SCHEMA, { ...BLOG_TABLES, names: [] })
    const { pass } = stopClocks()
    const scoped = openScoped(database, { module: requireFramework(moduleName) })
    const writer = await scoped.openPool().connect()
    onTestFinished(() => writer.release())
    await scoped.warm(NAME)
    /** Advances the clocks so that a poll is due, and caches `NAME` again. */
    const poll = async () => {
      pass(200)
      await scoped.warm(NAME)
    }
    return { ...scoped, database, writer, pass, poll }
  }

  it('sees a write that was sent before the first poll and committed after it', async () => {
    const database = await postgres.open()
    stopClocks()
    const { openPool, warm, read } = openScoped(database, { module: requireFramework(moduleName) })
    const writer = await openPool().connect()
    onTestFinished(() => writer.release())
    await writer.query(`begin; ${RENAME}`)
    await warm(NAME)
    await writer.query('commit')
    expect(await read(NAME)).toBe('Augusta')
  })

  it('sees each kind of write immediately, while other tables keep their hits', async () => {
    const { writer, read, warm, outcomeOf, poll } = await open()
    await warm(TITLE)
    await writer.query(RENAME)
    expect([await outcomeOf(() => read(NAME)), await outcomeOf(() => read(TITLE))]).toEqual([JUST_WRITTEN, 'hit'])
    for (const [write, name] of [
      [`UPDATE "public"."users" SET "name" = 'Quoted'`, 'Quoted'],
      ["/* a tracer */ with u as (update users set name = 'Nested' returning id) select * from u", 'Nested'],
      ['delete from users where id = 1', undefined],
      ["select 1; insert into users values (1, 'Second')", 'Second'],
      ['truncate users cascade', undefined],
    ]) {
      await poll()
      await writer.query(write)
      expect(await read(NAME), write).toBe(name)
    }
  })

  it("sees a transaction's write once it commits, even if a poll ran while it was open", async () => {
    const { writer, read, poll } = await open()
    for (const text of ['begin', RENAME, 'select 1']) await writer.query(text)
    await poll()
    expect(await read(NAME)).toBe('Ada')
    await writer.query('commit')
    expect(await read(NAME)).toBe('Augusta')
  })

  it('sees a write that pg queued behind other statements', async () => {
    const { writer, database, read, poll } = await open()
    const holder = await database.begin('select pg_advisory_xact_lock(1)')
    const [first, ...others] = ['select 1', 'select pg_advisory_xact_lock(1)', RENAME].map((text) => writer.query(text))
    await first
    await poll()
    await holder('commit')
    await Promise.all(others)
    expect(await read(NAME)).toBe('Augusta')
  })

  it("sees a named statement's write, even if the call passes only the name", async () => {
    const { writer, read, poll } = await open()
    await writer.query({ name: 'rename', text: RENAME_TO, values: ['First'] })
    expect(await read(NAME)).toBe('First')
    await writer.query('select 1')
    await poll()
    await writer.query({ name: 'rename', values: ['Second'] })
    expect(await read(NAME)).toBe('Second')
  })

  it('sees a write from inside its callback, and gets hits again after one poll', async () => {
    const { writer, read, poll, outcomeOf } = await open()
    expect(await new Promise((resolve) => writer.query(RENAME, () => resolve(read(NAME))))).toBe('Augusta')
    await poll()
    await writer.query('select 1')
    expect(await outcomeOf(() => read(NAME))).toBe('hit')
  })

  it('sees REFRESH MATERIALIZED VIEW and ALTER TABLE, which fire no trigger', async () => {
    const { writer, read, warm, poll } = await open()
    const viewed = 'select name from names where id = 1'
    for (const [name, refresh] of [
      ['Plain', 'refresh materialized view names'],
      ['Concurrent', 'refresh materialized view concurrently names'],
      ['Commented', '/* a tracer */ refresh materialized view names'],
      ['Annotated', '-- every night\nrefresh materialized view names'],
    ]) {
      await warm(viewed)
      await writer.query(RENAME_TO, [name])
      await writer.query(refresh)
      expect(await read(viewed)).toBe(name)
      await poll()
      await warm(viewed)
      expect(await read(viewed)).toBe(name)
    }
    await warm(TITLE)
    await writer.query('alter table posts alter title type text using upper(title)')
    expect(await read(TITLE)).toBe('NOTES')
  })

  it("doesn't treat a SELECT that contains words such as copy and update as a write", async () => {
    const { read, warm, outcomeOf } = await open()
    const text = "select name as copy from users where name <> 'product-update'"
    await read(text)
    expect(await outcomeOf(() => read(NAME))).toBe('hit')
    await warm(text)
  })

  it('sees a write made inside a SQL function only after 1.5 polling intervals', async () => {
    const { writer, read, pass } = await open()
    await writer.query('select rename()')
    expect(await read(NAME)).toBe('Ada')
    pass(151)
    expect(await read(NAME)).toBe('Augusta')
  })
})
