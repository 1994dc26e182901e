/** A hit is indistinguishable from the database's response, and statements on one connection keep their order. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { aroundTransaction, CacheConfigError, TTLCache, verifyHits } from '@mtaio/core'
import { cachedDriver } from '@mtaio/core/pg'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Gate } from '../adapters/listen.js'
import { BLOG, eventually, HAS_POSTGRES, requireFramework, usePostgres } from '../postgres/database.js'
import { NAME, openCached, pg, RENAME } from './cached-pool.js'

const postgres = usePostgres()

const KINDS = `create type mood as enum ('glad', 'sad');
  create table kinds (id integer, big bigint, price numeric, at timestamptz, day date, doc jsonb, bytes bytea, list text[],
    mood mood, span interval, note text);
  insert into kinds values
    (1, 9007199254740993, 1.10, '2030-01-02 03:04:05.678+01', '2030-01-02', '{"a": [1]}', 'ab', '{x,NULL}', 'glad', '1 day', 'größe 🙂'),
    (2, null, null, null, null, null, null, null, null, null, '')`
const ALL_KINDS = 'select *, id as "__proto__", note as id from kinds order by kinds.id'
const TITLE = 'select title from posts where id = $1'

/** Returns a cache whose lookups wait for `hold.gate` whenever it's set. */
function gatedCache() {
  const cache = new TTLCache()
  const getOrSet = cache.getOrSet.bind(cache) as (...args: unknown[]) => Promise<unknown>
  const hold: { gate?: Gate } = {}
  vi.spyOn(cache, 'getOrSet').mockImplementation((async (...args: unknown[]) => {
    await hold.gate?.pass()
    return getOrSet(...args)
  }) as never)
  return { cache, hold }
}

describe.runIf(HAS_POSTGRES).each(['pg', 'pg-oldest'])('ReadClient with %s', (name) => {
  const driver = requireFramework(name)

  it("misses and hits equal the database's result for each rowMode and type parser", async () => {
    const database = await postgres.open(KINDS, { kinds: [] })
    const { pool, openPlain, openPool, warm, outcomeOf, db } = await openCached(database, { driver })
    const types = { getTypeParser: (oid: number) => (text: string) => `${oid}:${text}` }
    const [plain, own, ownPlain] = [openPlain(), openPool({ types }), openPlain({ types })]
    for (const text of [ALL_KINDS, 'select * from kinds where id = 3', 'select from kinds']) {
      expect(await warm(text)).toBe('hit')
      await database.query('update kinds set id = id')
      await db.sync()
      const outcomes = []
      for (const [cached, uncached, more] of [
        [pool, plain, {}],
        [pool, plain, {}],
        [pool, plain, { rowMode: 'array' }],
        [pool, plain, { types }],
        [own, ownPlain, {}],
      ]) {
        const summaryOf = ({ command, rowCount, oid, fields, rows, constructor: kind }: any) => ({
          command,
          rowCount,
          oid,
          fields,
          kind,
          rows: rows.map(Object.entries),
        })
        const expected = summaryOf(await uncached.query({ text, ...more }))
        outcomes.push(
          await outcomeOf(async () => expect(summaryOf(await cached.query({ text, ...more }))).toStrictEqual(expected)),
        )
      }
      expect(outcomes).toEqual(['miss', 'hit', 'hit', 'hit', 'hit'])
    }
  })

  it('callback-style queries receive cache hits and database errors', async () => {
    const { connect, settle, getStats } = await openCached(await postgres.open(), { driver })
    const client = await connect()
    await settle(() => client.query(TITLE, [10]))
    const { hits } = getStats()
    const calls = [
      (done: unknown) => client.query(TITLE, [10], done),
      (done: unknown) => client.query({ text: TITLE, values: [10] }, done),
      (callback: unknown) => client.query({ text: TITLE, values: [10], callback }),
    ]
    for (const call of calls) {
      const args = await new Promise((resolve) => expect(call((...all: unknown[]) => resolve(all))).toBeUndefined())
      expect(args).toMatchObject([null, { rows: [{ title: 'Notes' }] }])
    }
    expect(getStats().hits).toBe(hits + 3)
    expect(await new Promise((resolve) => client.query(TITLE, ['ten'], resolve))).toMatchObject({ code: '22P02' })
  })

  it('a named statement is prepared on each connection before it can hit, so calls by name still work', async () => {
    const { pool, openPool, settle, outcomeOf } = await openCached(await postgres.open(), { driver })
    const named = { name: 'title', text: TITLE, values: [10] }
    expect(await settle(() => pool.query(named))).toBe('hit')
    const other = openPool()
    expect(await outcomeOf(() => other.query(named))).toBe('it is not prepared on its connection yet')
    expect(await outcomeOf(() => other.query(named))).toBe('hit')
    expect((await other.query({ name: 'title', values: [20] })).rows).toEqual([{ title: 'Compilers' }])
    await expect(other.query({ name: 'title', text: NAME })).rejects.toThrow('must be unique')
  })

  it('concurrent SELECTs on one connection get their own rows, and the cacheable ones become hits', async () => {
    const { connect, getStats } = await openCached(await postgres.open(), { driver })
    const client = await connect()
    const round = async () => {
      const { hits } = getStats()
      const queries = [client.query(NAME), client.query('select now() from users'), client.query(TITLE, [20])]
      const [first, , third] = await Promise.all(queries)
      expect([first.rows, third.rows]).toEqual([[{ name: 'Ada' }], [{ title: 'Compilers' }]])
      return getStats().hits - hits
    }
    await eventually(round).toBe(2)
  })

  it('SELECTs waiting for the cache are sent once, ahead of a later statement on the same connection', async () => {
    const { cache, hold } = gatedCache()
    const { connect, settle, sent } = await openCached(await postgres.open(), { driver, cache })
    const client = await connect()
    await settle(() => client.query(TITLE, [10]))
    sent.length = 0
    hold.gate = new Gate()
    const reads = [client.query(TITLE, [20]), client.query(NAME)]
    await hold.gate.reached
    await client.query('begin')
    expect((await Promise.all(reads)).map(({ rowCount }) => rowCount)).toEqual([1, 1])
    hold.gate.open()
    await client.query('commit')
    expect(sent.filter((text) => !text.includes('current_schemas'))).toEqual([TITLE, NAME, 'begin', 'commit'])
  })

  it("'drain' fires only after the queries issued before its listener have finished", async () => {
    const database = await postgres.open()
    const { Client, settle } = await openCached(database, { driver })
    const client = new Client({ connectionString: database.url })
    await client.connect()
    await settle(() => client.query(NAME))
    // The next read must query its session state first, and pg's queue is empty after that query.
    await client.query('reset all')
    const reads = [client.query(NAME), client.query(TITLE, [10])]
    const ended = new Promise((resolve) => client.on('drain', () => resolve(client.end())))
    expect((await Promise.all(reads)).map(({ rowCount }) => rowCount)).toEqual([1, 1])
    await ended
  })

  it("a miss parses each row on arrival, so an oversized result isn't buffered twice", async () => {
    const text = "select repeat('x', 100) from users, generate_series(1, $1::integer)"
    const options = { maxResultSize: '10kb' }
    const { connect, settle, outcomeOf } = await openCached(await postgres.open(), { driver, options })
    const client = await connect()
    await settle(() => client.query(text, [1]))
    let [received, parsed, mostUnparsed] = [0, 0, 0]
    client.connection.on('dataRow', ({ fields: [cell] }: any) => {
      if (cell.startsWith('x')) mostUnparsed = Math.max(mostUnparsed, ++received - parsed)
    })
    const types = { getTypeParser: () => () => ++parsed }
    const run = async () => expect((await client.query({ text, values: [500], types })).rowCount).toBe(1000)
    expect([await outcomeOf(run), mostUnparsed]).toEqual(['its result is larger than maxResultSize', 0])
  })

  it('a closed client rejects a query even if its result is cached', async () => {
    const database = await postgres.open()
    const { Client, settle } = await openCached(database, { driver })
    const client = new Client({ connectionString: database.url })
    await client.connect()
    await settle(() => client.query(NAME))
    await client.end()
    await expect(client.query(NAME)).rejects.toThrow('not queryable')
  })
})

describe.runIf(HAS_POSTGRES)('a query through ReadClient', () => {
  it("is keyed by its parameters but not its comments, and mutating its result doesn't affect the cache", async () => {
    const { pool, warm, value, outcomeOf } = await openCached(await postgres.open())
    await warm(`${TITLE} /* trace 1 */`, [10])
    const { rows, fields } = await pool.query(`${TITLE} /* trace 2 */`, [10])
    rows[0].title = 'changed'
    fields[0].name = 'changed'
    const traced = `${TITLE} /* trace 3 */;`
    expect([await outcomeOf(() => value(traced, ['10'])), await outcomeOf(() => value(traced, [20]))]).toEqual([
      'hit',
      'miss',
    ])
    expect((await pool.query(traced, [10])).rows).toEqual([{ title: 'Notes' }])
  })

  it('has separate entries for a Buffer parameter and its hex string', async () => {
    const text = 'select $1::text from users'
    const { warm, value } = await openCached(await postgres.open())
    await warm(text, [Buffer.from('A')])
    expect([await value(text, ['41']), await value(text, [Buffer.from('B')])]).toEqual(['41', 'B'])
  })

  it('ignores changes to its parameters after query() is called', async () => {
    const text = "select name from users where convert_to(name, 'UTF8') = $1 or id = any ($2)"
    const { connect } = await openCached(await postgres.open())
    const client = await connect()
    const values: [Buffer, number[]] = [Buffer.from('Ada'), []]
    const answer = client.query(text, values)
    values[0].fill(65)
    values[1].push(2)
    expect((await answer).rows).toEqual([{ name: 'Ada' }])
  })

  it('rejects with the error of a type parser, on a miss and on a hit', async () => {
    const { pool, warm, outcomeOf } = await openCached(await postgres.open())
    await warm(TITLE, [10])
    const types = { getTypeParser: () => () => JSON.parse('{') }
    const run = () => expect(pool.query({ text: TITLE, values: [20], types })).rejects.toThrow(SyntaxError)
    expect([await outcomeOf(run), await outcomeOf(run)]).toEqual(['miss', 'hit'])
  })

  it('is coalesced across connections, but a canceled load rejects only its own caller', async () => {
    const database = await postgres.open()
    const { pool, warm, sent } = await openCached(database, { pool: { max: 4 } })
    await warm(TITLE, [10])
    const all = (id: number) => Promise.allSettled([1, 2, 3, 4].map(() => pool.query(TITLE, [id])))
    await all(10)
    const loads = () => sent.filter((text) => text === TITLE).length
    const waiting = "from pg_stat_activity where wait_event_type = 'Lock'"

    sent.length = 0
    const shared = await database.begin('lock posts')
    const sharing = all(20)
    await eventually(() => database.value(`select count(*) ${waiting}`)).toBe('1')
    await shared('commit')
    expect([(await sharing).map(({ status }) => status), loads()]).toEqual([Array(4).fill('fulfilled'), 1])

    const failed = await database.begin('lock posts')
    const failing = all(30)
    await eventually(() => database.value(`select count(pg_cancel_backend(pid)) ${waiting}`)).toBe('1')
    await failed('commit')
    expect((await failing).map(({ status }) => status).sort()).toEqual([
      'fulfilled',
      'fulfilled',
      'fulfilled',
      'rejected',
    ])
  })

  it("calls pg in its caller's async context, even when a later statement cuts its cache lookup short", async () => {
    const storage = new AsyncLocalStorage<string>()
    const seen: (string | undefined)[] = []
    class Traced extends pg.Client {
      query(...args: unknown[]) {
        if (this.isPooled) seen.push(storage.getStore())
        return super.query(...args)
      }
    }
    const { cache, hold } = gatedCache()
    const { connect, settle } = await openCached(await postgres.open(), { cache, driver: { ...pg, Client: Traced } })
    // The polling connection uses the same class, and its queries belong to no caller.
    const client = Object.assign(await connect(), { isPooled: true })
    await storage.run('first', () => settle(() => client.query(NAME)))
    expect(new Set(seen.splice(0))).toEqual(new Set(['first']))

    hold.gate = new Gate()
    const waiting = storage.run('waits', () => client.query(NAME))
    await hold.gate.reached
    await Promise.all([waiting, storage.run('overtakes', () => client.query('show timezone'))])
    expect(seen.slice(-2)).toEqual(['waits', 'overtakes'])
  })

  it("yields to the event loop on a hit, so a tight loop of hits doesn't starve polling", async () => {
    const database = await postgres.open()
    const { warm, connect } = await openCached(database, { options: { interval: '100ms' } })
    await warm(NAME)
    const client = await connect()
    // Check before the write, because a miss can be answered within one turn of the event loop.
    for (let count = 0; count < 3; count++) {
      const hasTurned = vi.fn()
      setImmediate(hasTurned)
      await client.query(NAME)
      expect(hasTurned).toHaveBeenCalled()
    }
    const renaming = database.query(RENAME)
    const began = Date.now()
    let name = 'Ada'
    for (let count = 0; name === 'Ada' && count < 1e6 && Date.now() - began < 60_000; count++) {
      name = (await client.query(NAME)).rows[0].name
    }
    await renaming
    expect(name).toBe('Augusta')
  })

  it('returns a hit under fake timers', async () => {
    const { warm, value, outcomeOf } = await openCached(await postgres.open())
    await warm(NAME)
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    expect(await outcomeOf(() => value(NAME))).toBe('hit')
  })

  it("is never served stale or reloaded in the background, regardless of the cache's defaults", async () => {
    const loading = { staleWhileRevalidate: '1h', staleIfError: '1h', refreshAhead: '1h', errorTtl: '1h' }
    const database = await postgres.open()
    const cache = new TTLCache({ loading })
    const { warm, value, outcomeOf, sent } = await openCached(database, { cache, options: { ttl: '1h' } })
    await warm(NAME)
    const onMismatch = vi.fn()
    const stop = verifyHits(cache, { share: 1, onMismatch })
    sent.length = 0
    await value(NAME)
    await stop.flush()
    stop()
    expect([sent.includes(NAME), onMismatch.mock.calls]).toEqual([false, []])

    await database.query(RENAME)
    await cache.expireByTag('pq:public.users')
    expect(await outcomeOf(async () => expect(await value(NAME)).toBe('Augusta'))).toBe('miss')
  })

  it('uses the ttl option, passes no tags to a parent entry, and still hits inside aroundTransaction', async () => {
    const cache = new TTLCache({ inheritTags: true, defaultTtl: '1d' })
    const { warm, value, outcomeOf } = await openCached(await postgres.open(), { cache, options: { ttl: '2m' } })
    await warm(NAME)
    const [key] = cache.sync.keys()
    expect(await cache.ttl(key!)).toBeLessThanOrEqual(120)
    expect(await aroundTransaction(cache, () => outcomeOf(() => value(NAME)))).toBe('hit')
    await cache.getOrSet('page', () => value(NAME))
    await cache.deleteByTag('pq:public.users')
    expect([await cache.has(key!), await cache.has('page')]).toEqual([false, true])
  })
})

describe.runIf(HAS_POSTGRES)('a write through ReadClient', () => {
  it('is rejected for promise, callback, and Query calls, without aborting the open transaction', async () => {
    const database = await postgres.open(BLOG)
    const { connect } = await openCached(database)
    const client = await connect()
    await client.query('begin')
    for (const text of [
      RENAME,
      "INSERT INTO users VALUES (3, 'Alan')",
      ';\n -- a note\n /* a /* nested */ one */ Delete from posts',
      'merge into users using posts on false when matched then delete',
    ]) {
      await expect(client.query(text)).rejects.toThrow(/send (UPDATE|INSERT|DELETE|MERGE) through the plain pool/)
    }
    expect(await new Promise((resolve) => client.query(RENAME, [], resolve))).toBeInstanceOf(CacheConfigError)
    const submitted = new Promise((resolve) => client.query(new pg.Query(RENAME)).on('error', resolve))
    expect(await submitted).toBeInstanceOf(CacheConfigError)
    expect((await client.query(NAME)).rows).toEqual([{ name: 'Ada' }])
    expect((await client.query('commit')).command).toBe('COMMIT')
  })
})

it('cachedDriver throws synchronously for an invalid pg module or result option', () => {
  const address = { connectionString: undefined }
  for (const wrong of [undefined, new pg.Pool(), { ...pg, utils: undefined }, { ...pg, Client: class {} }]) {
    expect(() => cachedDriver(wrong, address)).toThrow('pg module, version 8.16 or later')
  }
  for (const options of [{ ttl: 0 }, { timeout: Number.POSITIVE_INFINITY }, { maxResultSize: 'much' }]) {
    expect(() => cachedDriver(pg, { ...address, ...options } as never)).toThrow(CacheConfigError)
  }
})
