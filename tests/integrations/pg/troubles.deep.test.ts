/** A failure in the cache, the follower, or query analysis never makes a query fail or hang. */
import { TTLCache } from '@mtaio/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { takeClock } from '#kit/faults/take-clock.js'
import { startPostgres } from '#kit/servers/postgres-server.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { Gate } from '../adapters/listen.js'
import { eventually, HAS_POSTGRES, openDatabase, openPool, usePostgres } from '../postgres/database.js'
import { NAME, NOT_ANALYSED, openCached, RENAME } from './cached-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()
const TITLES = 'select title from posts order by id'

describe.runIf(HAS_POSTGRES && requireRedis())('ReadClient on Redis', () => {
  it('only the first query waits for a paused Redis, and cached results are hits again once it resumes', async () => {
    const redis = await startRedisServer()
    onTestFinished(() => void redis.process.kill('SIGCONT'))
    const cache = openCache([redis], { operationTimeout: '5m' })
    const { value, outcomeOf } = await openCached(await postgres.open(), { cache, options: { timeout: '500ms' } })
    const read = (text: string) => outcomeOf(() => value(text))
    await cache.set('bystander', 1)
    for (const text of [NAME, TITLES]) await eventually(() => read(text)).toBe('hit')

    const lookUp = vi.spyOn(cache, 'getOrSet')
    redis.process.kill('SIGSTOP')
    for (let count = 0; count < 20; count++) {
      expect(await outcomeOf(async () => expect(await value(NAME)).toBe('Ada'))).toBe('the cache is late')
    }
    expect(lookUp).toHaveBeenCalledOnce()

    redis.process.kill('SIGCONT')
    await eventually(() => read(NAME)).toBe('hit')
    await eventually(() => read(TITLES)).not.toBe('the cache is late')
    expect([await read(TITLES), await cache.get('bystander')]).toEqual(['hit', 1])
  })

  it('queries return fresh rows while Redis is down', async () => {
    const redis = await startRedisServer()
    const database = await postgres.open()
    const { warm, value } = await openCached(database, { cache: openCache([redis], { operationTimeout: '20s' }) })
    await warm(NAME)
    await redis.stop()
    await database.query(RENAME)
    expect([await value(NAME), await value(NAME)]).toEqual(['Augusta', 'Augusta'])
  })

  it('two processes share results with the JSON codec, and both see a write after one calls sync()', async () => {
    const [redis, database] = [await startRedisServer(), await postgres.open()]
    const open = () => openCached(database, { cache: openCache([redis], { operationTimeout: '20s', codec: 'json' }) })
    const [first, second] = [await open(), await open()]
    await first.warm(NAME)
    await second.warm(NAME)
    expect(second.getStats()).toMatchObject({ hits: 1, misses: 0 })
    await database.query(RENAME)
    await second.db.sync()
    expect([await second.value(NAME), await first.value(NAME)]).toEqual(['Augusta', 'Augusta'])
  })
})

describe.runIf(HAS_POSTGRES)('ReadClient falls back to the database', () => {
  it('once the cache lookups of earlier queries on the same connection have used up the timeout', async () => {
    const cache = new TTLCache()
    const { warm, connect, getStats } = await openCached(await postgres.open(), { cache, options: { timeout: '8s' } })
    const { pass: skip } = stopClocks()
    await warm(NAME)
    const getOrSet = cache.getOrSet.bind(cache)
    const lookUp = vi.spyOn(cache, 'getOrSet').mockImplementation(async (...args) => {
      const result = await getOrSet(...args)
      skip(4000)
      return result
    })
    const client = await connect()
    const results = await Promise.all([1, 2, 3].map(() => client.query(NAME)))
    expect(results.map(({ rows }) => rows[0].name)).toEqual(['Ada', 'Ada', 'Ada'])
    expect([lookUp.mock.calls.length, getStats().reasons['the cache is late']]).toEqual([2, 1])
  })

  it('while the catalog cannot be read, and sync() still resolves', async () => {
    const database = await postgres.open()
    let isBroken = false
    const beforePoll = (text: string) =>
      isBroken && text.includes('definitions') && Promise.reject(new Error('no luck'))
    const { db, warm, errors } = await openCached(database, { beforePoll })
    await warm(NAME)
    isBroken = true
    await db.sync()
    await db.sync()
    expect([await warm(NAME), errors]).toMatchObject(['the latest poll has failed', [{ code: 'POSTGRES_QUERY' }]])
    isBroken = false
    await db.sync()
    expect(await warm(NAME)).toBe('hit')
  })

  it("while a query's analysis hangs, and already analyzed queries still hit", async () => {
    const database = await postgres.open()
    const gate = new Gate()
    const beforePoll = (_text: string, values: string[]) => values[0] === TITLES && gate.pass()
    const { warm, value, outcomeOf } = await openCached(database, { beforePoll })
    await warm(NAME)
    await value(TITLES)
    await gate.reached
    expect([await outcomeOf(() => value(TITLES)), await outcomeOf(() => value(NAME))]).toEqual([NOT_ANALYSED, 'hit'])
    gate.open()
    expect(await warm(TITLES)).toBe('hit')
  })

  it('when the cache lookup rejects or returns an invalid entry, and reports that once', async () => {
    const cache = new TTLCache()
    const { warm, value, outcomeOf, errors } = await openCached(await postgres.open(), { cache })
    await warm(NAME)
    for (const key of [...cache.sync.keys()]) await cache.set(key, 'no result')
    const read = () => outcomeOf(async () => expect(await value(NAME)).toBe('Ada'))
    expect(await read()).toBe('the cache has failed')
    vi.spyOn(cache, 'getOrSet').mockRejectedValue(new Error('no luck'))
    expect([await read(), errors.length]).toEqual(['the cache has failed', 1])
  })

  it('if the same query hangs on another connection, and other queries stay hits', async () => {
    const database = await postgres.open()
    const proxy = await FaultProxy.open(postgres.server().port)
    const { db, value, outcomeOf, openPool } = await openCached(database, { options: { timeout: '300ms' } })
    const cutOff = openPool({ connectionString: database.url.replace(/:\d+\//, `:${proxy.port}/`) })
    await eventually(() => outcomeOf(() => value(NAME))).toBe('hit')
    await eventually(() => outcomeOf(() => cutOff.query(TITLES))).toBe('hit')
    await database.query(RENAME)
    await db.sync()
    const silence = { what: 'silence', direction: 'replies' } as const
    proxy.begin(silence)
    const hanging = cutOff.query(NAME).catch(() => {})
    expect([await value(NAME), await outcomeOf(() => value(TITLES))]).toEqual(['Augusta', 'hit'])
    await eventually(() => outcomeOf(() => value(NAME))).toBe('hit')
    proxy.reset()
    await hanging
  })

  it('after a database crash that lost a commit, and keeps unrelated entries', async () => {
    // With these settings, only the WAL writer saves a commit.
    const settings = { synchronous_commit: 'off', autovacuum: 'off', bgwriter_lru_maxpages: '0' }
    const server = await startPostgres({ settings })
    const database = await openDatabase(server)
    const { db, cache, warm, value } = await openCached(database)
    await server.psql('checkpoint')
    await cache.set('bystander', 1)
    const walWriter = Number(await server.psql("select pid from pg_stat_activity where backend_type = 'walwriter'"))
    process.kill(walWriter, 'SIGSTOP')
    try {
      await database.query(RENAME)
      await db.sync()
      await warm(NAME)
      expect(await value(NAME)).toBe('Augusta')
    } finally {
      // The server restarts all its processes when one of them is killed.
      process.kill(walWriter, 'SIGKILL')
    }
    await eventually(() => server.psql('select pg_last_wal_replay_lsn() is not null').catch(String)).toBe('t')
    // Reuse the lost transaction IDs before the next poll, so that the snapshot alone doesn't reveal the crash.
    await server.psql('do $$ begin for i in 1..100 loop perform pg_current_xact_id(); commit; end loop; end $$')
    await eventually(() => db.sync().then(() => 'polled', String)).toBe('polled')
    expect(await server.psql(NAME, database.name), 'the crash must lose the rename').toBe('Ada')
    await eventually(() => warm(NAME).catch(String)).toBe('hit')
    expect([await value(NAME), await cache.get('bystander')]).toEqual(['Ada', 1])
  })
})

describe.runIf(HAS_POSTGRES)('a ReadClient query rejects as it would with plain pg', () => {
  const SILENCE = { what: 'silence', direction: 'replies' } as const

  async function connectThroughProxy(more = {}) {
    const database = await postgres.open()
    const proxy = await FaultProxy.open(postgres.server().port)
    const pool = { connectionString: database.url.replace(/:\d+\//, `:${proxy.port}/`), ...more }
    const cached = await openCached(database, { pool })
    return { ...cached, database, proxy, client: await cached.connect() }
  }

  it('when its query_timeout expires during the session check', async () => {
    const { client, proxy } = await connectThroughProxy()
    proxy.begin(SILENCE)
    await expect(client.query({ text: NAME, query_timeout: 50 })).rejects.toThrow('Query read timeout')
  })

  it("when the client's query_timeout expires while it's queued behind another query", async () => {
    const { client, database, settle } = await connectThroughProxy({ query_timeout: 3_600_000 })
    await settle(() => client.query(NAME))
    const skip = takeClock()
    await database.begin('lock posts')
    const first = client.query(TITLES).catch(({ code }: any) => code)
    const second = client.query('select * from posts').catch(({ message }: Error) => message)
    const cancel =
      "select count(pg_cancel_backend(pid)) from pg_stat_activity where wait_event_type = 'Lock' and query = $1"
    await eventually(() => database.value('select count(*) from pg_stat_activity where query = $1', [TITLES])).toBe('1')
    skip(3_600_000)
    await eventually(() => database.value(cancel, [TITLES])).toBe('1')
    expect([await first, await second]).toEqual(['57014', 'Query read timeout'])
  })

  it("with the server's error code when the connection is terminated during the session check", async () => {
    const { client, database } = await connectThroughProxy()
    const superuser = openPool(`${postgres.server().url(database.name)}?options=-c%20allow_system_table_mods%3Don`, 1)
    // The session's query reads this view, so it waits for the lock of this statement.
    await superuser.query('begin; alter view pg_roles set (security_barrier = false)')
    const failure = client.query(NAME).catch(({ code }: any) => code)
    await eventually(() =>
      database.value('select count(*) from pg_locks where pid = $1 and not granted', [client.processID]),
    ).toBe('1')
    await database.query('select pg_terminate_backend($1)', [client.processID])
    expect(await failure).toBe('57P01')
    await superuser.query('rollback')
  })
})
