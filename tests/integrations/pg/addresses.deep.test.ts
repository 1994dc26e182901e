/** `cachedDriver` behind PgBouncer, over TLS, when its server moves or restarts, and beside other followers of its cache. */
import { chownSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { realClock } from '#kit/faults/take-clock.js'
import { requirePgBouncer, startPgBouncer, startPostgres } from '#kit/servers/postgres-server.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { makeCertificate } from '../../../packages/distributed/test-support/secure-server.js'
import { BY_SYNC, eventually, HAS_POSTGRES, openPool, readName, usePostgres } from '../postgres/database.js'
import { NAME, RENAME } from './cached-pool.js'
import { openScoped } from './scoped-pool.js'
import { stopClocks } from './stop-clocks.js'

const postgres = usePostgres()

const OTHER_SERVER = 'its connection has another server or database'

/** Reads `NAME` while advancing time until it's a hit. Returns the distinct results. */
async function namesUntilHit({ read, outcomeOf }: ReturnType<typeof openScoped>, pass: (ms: number) => void) {
  const names = new Set<string>()
  await eventually(() => {
    pass(151)
    return outcomeOf(async () => names.add(await read(NAME)))
  }).toBe('hit')
  return [...names]
}

describe.runIf(HAS_POSTGRES)('cachedDriver', () => {
  it.runIf(requirePgBouncer())('caches and invalidates through PgBouncer in transaction mode', async () => {
    const database = await postgres.open()
    const url = (await startPgBouncer(postgres.server(), ['app'])).url(database.name, 'app')
    const others = openPool(url)
    await Promise.all([1, 2, 3].map(() => others.query('select pg_sleep(0.05)')))
    const { pass } = stopClocks()
    const { warm, read, value, errors } = openScoped({ url })
    for (const text of [NAME, 'select * from posts', 'select 2 from posts', 'select id from users']) await warm(text)
    await database.query(RENAME)
    pass(151)
    expect(await read(NAME)).toBe('Augusta')
    await warm(NAME)
    await value("update users set name = 'Lovelace'")
    expect([await read(NAME), errors]).toEqual(['Lovelace', []])
  })

  it.runIf(requireRedis()).each(['a SELECT', 'sync()'])("polls with the pool's TLS config after %s", async (first) => {
    const database = await postgres.open()
    const { cert, private: key } = await makeCertificate()
    const folder = await database.asSuperuser('show data_directory')
    const { uid, gid } = statSync(folder)
    for (const [name, text] of Object.entries({ 'server.crt': cert, 'server.key': key })) {
      writeFileSync(join(folder, name), text, { mode: 0o600 })
      chownSync(join(folder, name), uid, gid)
    }
    await database.asSuperuser('alter system set ssl = on; select pg_reload_conf()')
    await eventually(() => database.asSuperuser('show ssl')).toBe('on')

    const url = `${database.url}?application_name=${database.name}`
    // Only with a shared cache does `sync()` poll.
    const options = { cache: openCache([await startRedisServer()], { operationTimeout: 30 }), interval: '10s' }
    const { warm, sync, errors } = openScoped({ url }, { options, pool: { ssl: { ca: cert } } })
    if (first === 'sync()') await sync()
    await warm(NAME)
    const encrypted = 'select ssl from pg_stat_ssl join pg_stat_activity using (pid) where application_name = datname'
    await eventually(() => database.asSuperuser(encrypted)).toBe('t\nt')
    expect(errors).toEqual([])
  })

  it.each(['the pool', 'the connection for polls'])('survives a failover when %s reconnects first', async (first) => {
    const database = await postgres.open()
    const successor = await startPostgres({ standbyOf: postgres.server() })
    await successor.psql('select pg_promote()')
    await successor.psql(RENAME, database.name)
    const { port } = postgres.server()
    const [forPolls, forReads] = [await FaultProxy.open(port), await FaultProxy.open(port)]
    const urlAt = (proxy: FaultProxy) => database.url.replace(/:\d+\//, `:${proxy.port}/`)
    const { pass } = stopClocks()
    const scoped = openScoped({ url: urlAt(forReads) }, { options: { connectionString: urlAt(forPolls) } })
    const { pool, warm, read, errors } = scoped
    await warm(NAME)

    // The former server stays up, and so do the connections to it.
    forPolls.target = forReads.target = successor.port
    if (first === 'the connection for polls') {
      forPolls.reset()
      await database.query("update users set name = 'Former'")
      pass(200)
      await warm(NAME, [], OTHER_SERVER)
      expect(await read(NAME)).toBe('Former')
    }
    ;(await pool.connect()).release(true)
    expect(await namesUntilHit(scoped, pass)).toEqual(['Augusta'])
    await successor.psql("update users set name = 'Lovelace'", database.name)
    expect([await namesUntilHit(scoped, pass), errors]).toEqual([['Lovelace'], []])
  })

  it('bypasses a pool on another database, reports it once, and keeps caching for other pools', async () => {
    const [database, other] = [await postgres.open(), await postgres.open()]
    await other.query(RENAME)
    const { pass } = stopClocks()
    const { cached, openPool, warm, outcomeOf, errors, clients } = openScoped(database)
    const stray = openPool({ connectionString: other.url })
    const readStray = async () => expect((await cached<any>(() => stray.query(NAME))).rows[0].name).toBe('Augusta')
    await warm(NAME)
    await eventually(() => outcomeOf(readStray)).toBe(OTHER_SERVER)
    await eventually(() => errors).toMatchObject([{ message: expect.stringContaining('give both the same address') }])
    // The polling connection is reopened at most once every five seconds.
    for (let second = 0; second < 4; second++) {
      pass(1000)
      await readStray()
      await warm(NAME)
    }
    expect([errors.length, clients()]).toEqual([1, 2])
  })

  it('resumes caching without serving stale results after PostgreSQL crashes and restarts', async () => {
    const database = await postgres.open()
    const cache = new TTLCache()
    const { pass } = stopClocks()
    const scoped = openScoped(database, { options: { cache } })
    await cache.set('bystander', 1)
    await scoped.warm(NAME)
    await database.query(RENAME)
    const crashed = await database.value('select pg_backend_pid()')
    // The server restarts all its processes when one of them is killed.
    process.kill(crashed, 'SIGKILL')
    const sessions = `select count(*) from pg_stat_activity where datname = '${database.name}'`
    await eventually(() => postgres.server().psql(sessions).catch(String)).toBe('0')
    expect([await namesUntilHit(scoped, pass), await cache.get('bystander')]).toEqual([['Augusta'], 1])
  })
})

describe.runIf(HAS_POSTGRES && requireRedis())('two cachedDriver instances and a followPostgres follower', () => {
  it.each(['memory', 'Redis'])('invalidate and close independently when they share one cache in %s', async (store) => {
    const options = { operationTimeout: '20s', clock: realClock }
    const cache = store === 'memory' ? new TTLCache() : openCache([await startRedisServer()], options)
    const [database, other] = [await postgres.open(), await postgres.open()]
    await other.query("update users set name = 'Other'")
    const { pass } = stopClocks()
    const following = await database.follow(BY_SYNC, cache)
    expect(await readName(following, database)).toBe('Ada')
    await database.query(RENAME)
    const [first, second] = [openScoped(database, { options: { cache } }), openScoped(other, { options: { cache } })]
    const names = async () => {
      for (const { warm } of [first, second]) await warm(NAME)
      return [await first.read(NAME), await second.read(NAME), await readName(following, database)]
    }
    expect(await names()).toEqual(['Augusta', 'Other', 'Ada'])
    await following.db.sync()
    await other.query("update users set name = 'Changed'")
    await second.sync()
    expect(await names()).toEqual(['Augusta', 'Changed', 'Augusta'])

    await database.query("update users set name = 'Lovelace'")
    await second.close()
    await following.db.sync()
    await following.db.close()
    pass(1000)
    expect([await first.read(NAME), following.errors]).toEqual(['Lovelace', []])
    await first.warm(NAME)
  })
})
