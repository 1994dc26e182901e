/** The TypeORM and MikroORM recipes of docs/adapters.md, with real databases. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type PostgresServer, requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { blockWith } from '../../repository/docs/printed.js'
import { KINDS } from '../adapters/shared-cache.js'
import { type Deployment, deploy, expectByteLimit, require } from './deployment.js'

const HOUR = 3_600_000
const born = new Date(0)
const itOnRedis = it.runIf(KINDS.includes('Redis'))
const hasPostgres = requirePostgres()

/** A table with one user, whose ID is 1. */
interface Users {
  /** Reads with caching enabled, under `cacheId` if there is one. */
  find(where?: object, cacheId?: string): Promise<{ name: string; born: Date }[]>
  rename(name: string): Promise<unknown>
}

interface Orm extends Users {
  /** Replaces the table's contents with one user. */
  reset(name: string): Promise<void>
  /** The ORM's ways to run a transaction. Each rolls it back after `work`. */
  rollbacks: ((work: (users: Users) => Promise<void>) => Promise<void>)[]
  remove(cacheId: string): Promise<void>
  clear(): Promise<void>
  store(key: string, value: unknown): Promise<void>
  stored(key: string): Promise<unknown>
}

const folder = mkdtempSync(join(tmpdir(), 'mtaio-orm-'))
let postgres: PostgresServer | undefined
beforeAll(async () => {
  if (!hasPostgres) return
  postgres = await startPostgres()
  for (const name of ['shop', 'blog']) await postgres.psql(`CREATE DATABASE ${name}`)
})
afterAll(async () => {
  rmSync(folder, { recursive: true })
  await postgres?.stop()
})

const recipe = (text: string, database: string) => blockWith('adapters.md', text).replace("'shop'", `'${database}'`)
const nameIn = async (users: Users, cacheId?: string) => (await users.find({}, cacheId))[0]!.name
const abort = () => Promise.reject(new Error('aborted'))

async function openTypeOrm(app: Deployment, database = 'shop'): Promise<Orm> {
  const { DataSource, EntitySchema } = require('typeorm')
  const columns = { id: { type: Number, primary: true }, name: { type: String }, born: { type: 'timestamptz' } }
  const User = new EntitySchema({ name: 'User', tableName: 'users', columns })
  const rest = { type: 'postgres', url: postgres!.url(database), entities: [User] }
  const source = await app.run(recipe('new DataSource', database), { DataSource, rest })
  await source.initialize()
  onTestFinished(() => source.destroy())
  const usersOf = (manager: any): Users => ({
    find: (where, id) => manager.find(User, { where, cache: id ? { id, milliseconds: HOUR } : HOUR }),
    rename: (name) => manager.update(User, 1, { name }),
  })
  const results = source.queryResultCache
  return {
    ...usersOf(source.manager),
    async reset(name) {
      await createTable((sql) => source.query(sql))
      await source.manager.insert(User, { id: 1, name, born })
    },
    rollbacks: [
      (work) => expect(source.transaction((tx: unknown) => work(usersOf(tx)).then(abort))).rejects.toThrow('aborted'),
      async (work) => {
        const runner = source.createQueryRunner()
        await runner.startTransaction()
        await work(usersOf(runner.manager)).finally(() => runner.rollbackTransaction())
        await runner.release()
      },
    ],
    remove: (id) => results.remove([id]),
    clear: () => results.clear(),
    store: (identifier, result) => results.storeInCache({ identifier, result, duration: HOUR }),
    stored: (identifier) => results.getFromCache({ identifier }),
  }
}

async function openMikroOrm(driver: string, app: Deployment, database = 'shop'): Promise<Orm> {
  const library = require(driver)
  const { EntitySchema, MikroORM, RequestContext } = library
  const properties = { id: { type: 'integer', primary: true }, name: { type: 'string' }, born: { type: 'Date' } }
  const User = new EntitySchema({ name: 'User', tableName: 'users', properties })
  const location = driver.endsWith('libsql')
    ? { dbName: join(folder, database) }
    : { clientUrl: postgres!.url(database) }
  const rest = { ...location, entities: [User], contextName: database }
  const orm = await app.run(recipe('MikroORM.init', database), { MikroORM, rest }, { '@mikro-orm/libsql': library })
  onTestFinished(() => orm.close())
  const usersOf = (em: any): Users => ({
    find: (where = {}, id) => em.find(User, where, { cache: id ? [id, HOUR] : HOUR, disableIdentityMap: true }),
    rename: (name) => em.nativeUpdate(User, 1, { name }),
  })
  const results = orm.config.getResultCacheAdapter()
  return {
    ...usersOf(orm.em.fork()),
    find: (where, id) => RequestContext.create(orm.em, () => usersOf(orm.em).find(where, id)),
    async reset(name) {
      await createTable((sql) => orm.em.fork().execute(sql))
      await orm.em.fork().insert(User, { id: 1, name, born })
    },
    rollbacks: [
      (work) =>
        expect(orm.em.fork().transactional((tx: unknown) => work(usersOf(tx)).then(abort))).rejects.toThrow('aborted'),
      (work) =>
        RequestContext.create(orm.em, async () => {
          await orm.em.begin()
          await work(usersOf(orm.em)).finally(() => orm.em.rollback())
        }),
      async (work) => {
        const em = orm.em.fork()
        await em.begin()
        await work(usersOf(em)).finally(() => em.rollback())
      },
    ],
    remove: (id) => orm.em.fork().clearCache(id),
    clear: () => results.clear(),
    store: (key, value) => results.set(key, [{ value }], '', HOUR),
    stored: (key) => results.get(key),
  }
}

async function createTable(execute: (sql: string) => Promise<unknown>): Promise<void> {
  await execute('DROP TABLE IF EXISTS users')
  await execute('CREATE TABLE users (id integer PRIMARY KEY, name text, born timestamptz)')
}

describe.runIf(hasPostgres).each([
  ['TypeORM', openTypeOrm],
  ['MikroORM 6', openMikroOrm.bind(null, 'mikro-orm-6')],
  ['MikroORM 7', openMikroOrm.bind(null, '@mikro-orm/libsql')],
])('the %s result cache recipe', (_name, open) => {
  async function start(kind: string) {
    const app = await deploy(kind)
    const shop = await open(app)
    await shop.reset('Ada')
    return { app, shop }
  }

  describe.each(KINDS)('on %s', (kind) => {
    it('serves the same rows to every server until the result is removed', async () => {
      const { app, shop } = await start(kind)
      const replica = await open(app)
      for (const id of [undefined, 'users']) expect(await shop.find({}, id)).toMatchObject([{ name: 'Ada', born }])
      expect(await shop.find({ id: 2 })).toEqual([])
      await shop.rename('Grace')
      for (const id of [undefined, 'users']) expect(await replica.find({}, id)).toMatchObject([{ name: 'Ada', born }])
      await shop.remove('users')
      expect([await nameIn(replica), await nameIn(replica, 'users')]).toEqual(['Ada', 'Grace'])
    })

    it("keeps two databases' results separate, even when one is cleared", async () => {
      const { app, shop } = await start(kind)
      const blog = await open(app, 'blog')
      await blog.reset('Alan')
      expect([await nameIn(shop), await nameIn(blog)]).toEqual(['Ada', 'Alan'])
      for (const orm of [shop, blog]) await orm.rename('Grace')
      await shop.clear()
      expect([await nameIn(shop), await nameIn(blog)]).toEqual(['Grace', 'Alan'])
    })

    it('keeps sessions when its results are cleared', async () => {
      const { app, shop } = await start(kind)
      const expectUnrelatedEntries = await app.addUnrelatedEntries()
      await shop.clear()
      await expectUnrelatedEntries()
    })

    it("doesn't serve rolled-back rows", async () => {
      const { shop } = await start(kind)
      for (const rollBack of shop.rollbacks) {
        await rollBack(async (users) => {
          await users.rename('Uncommitted')
          expect(await nameIn(users, 'users')).toBe('Uncommitted')
        })
        expect(await nameIn(shop, 'users')).toBe('Ada')
      }
    })

    it('bypasses a stale cached result inside a transaction', async () => {
      const { shop } = await start(kind)
      await nameIn(shop, 'users')
      await shop.rename('Grace')
      for (const rollBack of shop.rollbacks) {
        await rollBack(async (users) => expect(await nameIn(users, 'users')).toBe('Grace'))
      }
    })
  })

  it('keeps at most 100 MiB of results in memory', async () => {
    const { shop } = await start('TTLCache')
    await expectByteLimit(shop.store, shop.stored)
  })

  itOnRedis('hashes query parameters', async () => {
    const { app, shop } = await start('Redis')
    await shop.find({ name: 'secret' })
    expect(await app.keysInRedis()).not.toContain('secret')
  })

  itOnRedis('queries the database during an outage, and applies removals afterward', async () => {
    const { app, shop } = await start('Redis')
    const expectUnrelatedEntries = await app.addUnrelatedEntries()
    await nameIn(shop, 'users')
    const outage = { what: 'cut' } as const
    app.redis!.proxy.begin(outage)
    await shop.rename('Grace')
    const [name] = await Promise.all([nameIn(shop, 'users'), shop.remove('users')])
    expect(name).toBe('Grace')
    app.redis!.proxy.end(outage)
    const replica = await open(app)
    await expect.poll(() => nameIn(replica, 'users'), { timeout: 60_000 }).toBe('Grace')
    await expectUnrelatedEntries()
  })
})

itOnRedis("MikroORM logs a result that can't be serialized", async () => {
  const app = await deploy('Redis')
  await (await openMikroOrm('@mikro-orm/libsql', app)).store('links', new URL('https://example.com'))
  expect(app.errors()).toContain('CacheSerializationError')
})

it("MikroORM's expiration option is the default TTL", async () => {
  const app = await deploy('TTLCache')
  const { MikroORM } = require('@mikro-orm/libsql')
  const code = recipe('MikroORM.init', 'shop').replace('adapter:', `expiration: ${HOUR}, adapter:`)
  const orm = await app.run(code, { MikroORM, rest: { dbName: ':memory:', discovery: { warnWhenNoEntities: false } } })
  onTestFinished(() => orm.close())
  await orm.config.getResultCacheAdapter().set('users', [], '')
  const results = app.caches[0]!.namespace('mikro-orm-shop')
  expect(await results.ttl((await results.keys().next()).value)).toBeGreaterThan(3000)
})
