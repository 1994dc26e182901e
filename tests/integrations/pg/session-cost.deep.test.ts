/** Reading a session's state costs a statement, which only queries that can hit should pay for. */
import { describe, expect, it } from 'vitest'
import { BLOG, eventually, HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { NAME, pg } from './cached-pool.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const COUNT = 'select count(*)::integer from posts'

describe.runIf(HAS_POSTGRES)('cachedDriver with a database session that changes on every request', () => {
  /** Row security on `posts` applies to both returned roles, but not to the pool's own role, `app`. */
  async function open() {
    const database = await postgres.open(`${BLOG} alter table posts enable row level security;
      create policy only_notes on posts using (id = 10);`)
    const [first, second] = [`first_${database.name}`, `"Second ${database.name}"`]
    for (const role of [first, second]) {
      await database.asSuperuser(`create role ${role}; grant select on users, posts to ${role}; grant ${role} to app`)
    }
    const { pass } = stopClocks()
    const scoped = openScoped(database)
    for (const text of [NAME, COUNT]) await scoped.warm(text)
    return { ...scoped, first, second, pass }
  }

  it("sends no session check when the query can't be a hit anyway", async () => {
    const { cached, pool, sent, first, second } = await open()
    for (const request of [
      ["select set_config('app.tenant', '7', false)", NAME],
      [`set role ${first}`, COUNT, 'reset role'],
      [`SET ROLE TO '${first}'`, COUNT, `reset role; set session role ${second}`, COUNT, 'discard all'],
      [`select set_config('role', '${first}', false)`, COUNT, 'reset role'],
    ]) {
      for (let round = 0; round < 3; round++) {
        sent.length = 0
        await cached(async () => {
          for (const text of request) await pool.query(text)
        })
      }
      expect.soft(sent).toEqual(request)
    }
  })

  it('sends no extra statement if every request sets and resets its search path with set_config', async () => {
    const { cached, pool, sent } = await open()
    const request = [
      "select set_config('search_path', 'information_schema, public', false)",
      'select id from users',
      'reset search_path',
    ]
    await eventually(async () => {
      sent.length = 0
      await cached(async () => {
        for (const text of request) await pool.query(text)
      })
      return sent
    }).toEqual(request)
  })

  it('serves hits immediately after switching back to a role that is exempt from row security', async () => {
    const { pool, read, outcomeOf, first } = await open()
    for (const change of ['reset role', 'SET ROLE APP', 'set role "app"', 'set role none', 'discard all']) {
      await pool.query(`set role ${first}`)
      expect(await read(COUNT)).toBe(1)
      await pool.query(change)
      expect(await outcomeOf(async () => expect(await read(COUNT)).toBe(2)), change).toBe('hit')
    }
  })

  it('checks the session only once a second when set_config keeps overriding RESET ROLE', async () => {
    const { pool, read, outcomeOf, sent, pass, first } = await open()
    const request = ['reset role', `select set_config('role', '${first}', false)`]
    for (let round = 0; round < 2; round++) {
      sent.length = 0
      for (const text of request) await pool.query(text)
      expect(await read(COUNT)).toBe(1)
    }
    expect(sent).toEqual([...request, COUNT])
    await pool.query('reset role')
    pass(1000)
    await eventually(() => outcomeOf(() => read(COUNT))).toBe('hit')
  })
})

describe.runIf(HAS_POSTGRES)('with a tracer that sets application_name before every query', () => {
  /** Queues a SET like `enableTraceContextPropagation` in `@opentelemetry/instrumentation-pg` 0.76. */
  class Client extends pg.Client {
    #spans = 0

    query(...args: unknown[]): unknown {
      super.query({ text: `SET application_name = 'span ${++this.#spans}'` }).catch(() => {})
      return super.query(...args)
    }
  }

  it('a hit sends no statement, and a query that reads application_name bypasses the cache', async () => {
    stopClocks()
    const { warm, read, sent } = openScoped(await postgres.open(), { module: { ...pg, Client } })
    await warm(NAME)
    await warm("select current_setting('application_name') from users", [], 'it calls current_setting()')
    await warm(NAME)
    sent.length = 0
    expect([await read(NAME), sent]).toEqual(['Ada', []])
  })

  it('a query that times out after the SET is not cached as an empty result', async () => {
    const database = await postgres.open()
    stopClocks()
    const { warm, read, cached, pool } = openScoped(database, { module: { ...pg, Client } })
    const text = 'select name from users where id = $1'
    await warm(text, [1])
    const locker = await database.begin('lock table users')
    await expect(cached(() => pool.query({ text, values: [2], query_timeout: 300 }))).rejects.toThrow('timeout')
    await locker('rollback')
    expect(await read(text, [2])).toBe('Grace')
  })
})

describe.runIf(HAS_POSTGRES)('with a tracer that calls set_config before every query', () => {
  const NAME_BY_ID = 'select name from users where id = $1'

  /** Warms up the query, then turns on the tracer. Unlike SET, its statement returns a row. */
  async function open() {
    let isTracing = false
    class Client extends pg.Client {
      query(...args: unknown[]): unknown {
        if (isTracing) super.query("select set_config('application_name', 'span', false)").catch(() => {})
        return super.query(...args)
      }
    }
    const database = await postgres.open()
    stopClocks()
    const scoped = openScoped(database, { module: { ...pg, Client } })
    await scoped.warm(NAME_BY_ID, [1])
    isTracing = true
    return { ...scoped, database }
  }

  it("doesn't add the tracer's row to a result", async () => {
    const { read, outcomeOf } = await open()
    const outcome = await outcomeOf(() => read(NAME_BY_ID, [2]))
    expect(await read(NAME_BY_ID, [2])).toBe('Grace')
    expect(outcome).toBe('its connection is busy')
  })

  it("doesn't cache the tracer's row for a query that times out", async () => {
    const { database, read, cached, pool } = await open()
    const locker = await database.begin('lock table users')
    const query = { text: NAME_BY_ID, values: [2], query_timeout: 300 }
    await expect(cached(() => pool.query(query))).rejects.toThrow('timeout')
    await locker('rollback')
    expect(await read(NAME_BY_ID, [2])).toBe('Grace')
  })
})
