/** The advice for database loaders in docs/pools.md, docs/web-apps.md, and docs/tools.md, as printed, on real PostgreSQL. */
import { TTLCache } from '@mtaio/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requirePgBouncer, startPgBouncer } from '#kit/servers/postgres-server.js'
import { blockWith, evaluate } from '../../repository/docs/printed.js'
import { runRecipe, spanWith } from '../../repository/docs/run-recipe.js'
import { terminateConnections, watchUncaughtErrors } from './broken-connections.js'
import { BLOG, eventually, HAS_POSTGRES, openPool, requireFramework, usePostgres } from './database.js'

const postgres = usePostgres()
const POOL_SIZE = 10
const COUNT_INSERTED = "select count(*)::int from users where name = 'New'"
const ADA = { id: 1, name: 'Ada' }
const LOADER = `
const findUser = async (id) => (await reads.query('select * from users where id = $1', [id])).rows[0] ?? null
const getUser = (id) => cache.getOrSet('user:' + id, () => findUser(id), { timeout: '10s' })`

/** `without` removes some of the pool's options. */
async function runExample(url: string, ...without: string[]) {
  const lines = blockWith('pools.md', 'statement_timeout').split('\n')
  const kept = lines.filter((line) => !without.some((option) => line.includes(`${option}:`)))
  const example = await runRecipe(kept.join('\n') + LOADER, {
    pg: requireFramework('pg'),
    cache: new TTLCache(),
    process: { env: { ...process.env, DATABASE_URL: url } },
  })
  onTestFinished(() => void example.reads.end())
  return example
}

/** Runs the example behind a proxy, with all of its pool's connections open. */
async function start(...without: string[]) {
  const database = await postgres.open(BLOG, {})
  const url = new URL(database.url)
  const proxy = await FaultProxy.open(Number(url.port))
  url.port = String(proxy.port)
  const { reads, getUser } = await runExample(url.href, ...without)
  await Promise.all(Array.from({ length: POOL_SIZE }, () => reads.query('select 1')))
  return {
    database,
    proxy,
    reads,
    /** Returns the pool that an application would write through: the printed one, unless that rejects writes. */
    poolForWrites: () =>
      reads.query('delete from users where false').then(
        () => reads,
        () => openPool(url.href),
      ),
    getUser,
    /** Starts a load on every connection, and returns the errors that the calls end with. */
    fillPool: () => Promise.all(Array.from({ length: POOL_SIZE }, (_, id) => getUser(id).catch(String))),
    countBlocked: () =>
      database.value(
        "select count(*)::int from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()",
      ),
  }
}

/** Starts `count` inserts concurrently, and returns how many were acknowledged. */
async function insertUsers(pool: { query(text: string, values: unknown[]): Promise<unknown> }, count: number) {
  const inserts = Array.from({ length: count }, (_, n) => pool.query("insert into users values ($1, 'New')", [100 + n]))
  return (await Promise.allSettled(inserts)).filter(({ status }) => status === 'fulfilled').length
}

/** Stalls the network during a transaction. `resume` ends the stall, and counts the later writes that are lost. */
async function stallTransaction({ database, proxy, poolForWrites }: Awaited<ReturnType<typeof start>>) {
  const stall = { what: 'silence', direction: 'both' } as const
  const pool = await poolForWrites()
  const client = await pool.connect()
  await client.query('begin')
  proxy.begin(stall)
  const ended = client
    .query("update users set name = 'Hopper' where id = 2")
    .then(() => client.query('commit'))
    .catch(() => client.query('rollback').catch(() => {}))
    .finally(() => client.release())
  async function resume(): Promise<number> {
    proxy.end(stall)
    await ended
    for (let id = 100; id < 120; id++) await pool.query("insert into users values ($1, 'New')", [id])
    return 20 - (await database.value(COUNT_INSERTED))
  }
  return { ended, resume }
}

describe.runIf(HAS_POSTGRES)('the pool with timeouts in docs/pools.md', { timeout: 60_000 }, () => {
  it('cancels queries on a locked table, and caches the row once the lock is released', async () => {
    const { database, getUser, fillPool, countBlocked } = await start()
    const finish = await database.begin('lock table users')
    expect(await fillPool()).toEqual(Array(POOL_SIZE).fill(expect.stringContaining('statement timeout')))
    expect(await countBlocked()).toBe(0)

    await finish('commit')
    expect(await getUser(1)).toEqual(ADA)
    await database.query("update users set name = 'Grace'")
    expect([await getUser(1), await getUser(99)]).toEqual([ADA, null])
  })

  it('leaves blocked queries on the server without statement_timeout', async () => {
    const { database, fillPool, countBlocked } = await start('statement_timeout')
    const finish = await database.begin('lock table users')
    await fillPool()
    expect(await countBlocked()).toBe(POOL_SIZE)
    await finish('commit')
  })

  it.runIf(requirePgBouncer())("limits only the loaders' role behind PgBouncer", async () => {
    const database = await postgres.open(BLOG, {})
    await database.asSuperuser(`create role loaders login in role app;
      alter role loaders in database ${database.name} set statement_timeout = '1s';
      alter role loaders set default_transaction_read_only = on`)
    const bouncer = await startPgBouncer(postgres.server(), ['app', 'loaders'])
    onTestFinished(() => bouncer.stop())
    const writes = openPool(bouncer.url(database.name, 'app'))
    await writes.query('alter table posts add body text; select pg_sleep(1.2)')

    const url = bouncer.url(database.name, 'loaders')
    for (const option of ['options', 'statement_timeout']) {
      await expect((await runExample(url, option)).getUser(1)).rejects.toThrow('unsupported startup parameter')
    }
    const { reads, getUser } = await runExample(url, 'options', 'statement_timeout')
    const finish = await database.begin('lock table users')
    const burst = insertUsers(writes, 40)
    await expect(getUser(1)).rejects.toThrow('statement timeout')
    await finish('commit')
    expect([await getUser(1), await burst]).toEqual([ADA, 40])
    await expect(reads.query('delete from users')).rejects.toThrow('read-only')
  })

  it('replaces connections that have gone silent', async () => {
    const { proxy, getUser, fillPool } = await start()
    proxy.forget()
    expect(await fillPool()).toEqual(Array(POOL_SIZE).fill(expect.stringContaining('Query read timeout')))
    expect(await getUser(1)).toEqual(ADA)
  })

  it('stays full of silent connections without query_timeout', async () => {
    const { proxy, getUser, fillPool } = await start('query_timeout')
    proxy.forget()
    expect(await fillPool()).toEqual(Array(POOL_SIZE).fill(expect.stringContaining('CacheLoadError')))
    await expect(getUser(1)).rejects.toThrow('timeout exceeded when trying to connect')
  })

  it("gets its connection back after a stall in a loader's transaction, unless it has query_timeout", async () => {
    const stall = { what: 'silence', direction: 'both' } as const
    async function countLeaked(...without: string[]): Promise<number> {
      const { proxy, reads } = await start(...without)
      const orm = requireFramework('drizzle-orm/node-postgres').drizzle({ client: reads })
      proxy.begin(stall)
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldClearNativeTimers: true })
      const load = orm.transaction(async () => {}).catch(String)
      await vi.advanceTimersByTimeAsync(7000).finally(() => vi.useRealTimers())
      proxy.end(stall)
      await load
      return reads.totalCount - reads.idleCount
    }
    expect([await countLeaked('query_timeout'), await countLeaked()]).toEqual([0, 1])
  })

  it("survives a connection that breaks in a loader's transaction", async () => {
    const uncaught = watchUncaughtErrors()
    const { database, reads } = await start()
    const orm = requireFramework('drizzle-orm/node-postgres').drizzle({ client: reads })
    await expect(orm.transaction(() => terminateConnections(database))).rejects.toThrow()
    await eventually(() => reads.totalCount).toBe(0)
    expect(uncaught).toEqual([])
  })

  it('keeps the settings in PGOPTIONS', async () => {
    const { url } = await postgres.open(BLOG, {})
    vi.stubEnv('PGOPTIONS', '-c search_path=billing')
    onTestFinished(() => void vi.unstubAllEnvs())
    const { reads } = await runExample(url)
    expect((await reads.query('show search_path')).rows).toEqual([{ search_path: 'billing' }])
    await expect(reads.query('delete from public.users')).rejects.toThrow('read-only')
  })

  it('rejects writes, which a transaction left open by a timed-out ROLLBACK would lose', async () => {
    const { reads } = await start()
    await expect(reads.query("update users set name = 'Grace'")).rejects.toThrow('read-only')
  })

  it('loses no writes after a network stall during a transaction, unlike a writable pool with its limits', async () => {
    const printed = await stallTransaction(await start())
    const writable = await stallTransaction(await start('options'))
    await writable.ended
    expect([await printed.resume(), await writable.resume()]).toEqual([0, 20])
  })

  it("doesn't cancel a seven-second migration, or fail the burst of writes that waits for it", async () => {
    const { database, poolForWrites } = await start()
    const pool = await poolForWrites()
    const migration = pool.query('alter table users add email text; select pg_sleep(7)').then(() => 'migrated', String)
    await eventually(() =>
      database.value("select count(*)::int from pg_stat_activity where wait_event = 'PgSleep'"),
    ).toBe(1)
    expect([await insertUsers(pool, 40), await migration]).toEqual([40, 'migrated'])
    expect(await database.value(COUNT_INSERTED)).toBe(40)
  })

  it("lets TypeORM's Active Record entities save only if the read-only client is initialized first", async () => {
    const { database, reads } = await start()
    const { BaseEntity, DataSource, EntitySchema } = requireFramework('typeorm')
    class User extends BaseEntity {}
    const columns = { id: { type: Number, primary: true }, name: { type: String } }
    const entities = [new EntitySchema({ name: 'User', target: User, tableName: 'users', columns })]
    async function saveAfterInitializing(...clients: object[]) {
      for (const options of clients) {
        const orm = await new DataSource({ type: 'postgres', entities, ...options }).initialize()
        onTestFinished(() => orm.destroy())
      }
      await User.save({ id: 3, name: 'New' })
    }
    const [main, readOnly] = [{ url: database.url }, { extra: { ...reads.options } }]
    await expect(saveAfterInitializing(main, readOnly)).rejects.toThrow('read-only')
    await saveAfterInitializing(readOnly, main)
    expect(await database.value(COUNT_INSERTED)).toBe(1)
  })

  it('answers a load that waits four seconds for a connection', async () => {
    const { reads, getUser } = await start()
    const busy = Promise.allSettled(Array.from({ length: POOL_SIZE }, () => reads.query('select pg_sleep(4)')))
    expect(await getUser(1)).toEqual(ADA)
    await busy
  })

  it('replaces a silent connection that TypeORM returns to the pool', async () => {
    const { proxy, reads } = await start()
    const { DataSource } = requireFramework('typeorm')
    const orm = await new DataSource({ type: 'postgres', extra: { ...reads.options } }).initialize()
    onTestFinished(() => orm.destroy())
    proxy.forget()
    await expect.poll(() => orm.query('select * from users where id = 1'), { timeout: 50_000 }).toEqual([ADA])
  })

  it('recovers from a network that also swallowed new connections', async () => {
    const { proxy, getUser, fillPool } = await start()
    proxy.lost = 'all'
    proxy.forget()
    await fillPool()
    await fillPool()
    proxy.lost = 'nothing'
    expect(await getUser(1)).toEqual(ADA)
  })
})

it.runIf(HAS_POSTGRES)(
  "the advised MikroORM fork skips the request's identity map, but joins its transaction",
  async () => {
    const { MikroORM, EntitySchema } = requireFramework('mikro-orm-6')
    const database = await postgres.open(BLOG, {})
    const properties = { id: { type: 'number', primary: true }, name: { type: 'string' } }
    const User = new EntitySchema({ name: 'User', tableName: 'users', properties })
    const orm = await MikroORM.init({ clientUrl: database.url, entities: [User] })
    onTestFinished(() => orm.close())
    const nameThroughFork = (em: object) =>
      evaluate(`return (await ${spanWith('tools.md', 'em.fork(')}.findOne(User, 1)).name`, { em, User })

    const request = orm.em.fork()
    await request.findOne(User, 1)
    await database.query("update users set name = 'Grace'")
    expect([(await request.findOne(User, 1)).name, await nameThroughFork(request)]).toEqual(['Ada', 'Grace'])

    await request.transactional(async (em: any) => {
      await em.nativeUpdate(User, 1, { name: 'Uncommitted' })
      expect(await nameThroughFork(em)).toBe('Uncommitted')
    })
  },
)
