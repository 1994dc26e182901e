/** The TypeORM recipe of docs/adapters.md, with a real database. */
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

let postgres: PostgresServer | undefined
beforeAll(async () => {
  if (!hasPostgres) return
  postgres = await startPostgres()
  for (const name of ['shop', 'blog']) await postgres.psql(`CREATE DATABASE ${name}`)
})
afterAll(() => postgres?.stop())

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
      await source.query('DROP TABLE IF EXISTS users')
      await source.query('CREATE TABLE users (id integer PRIMARY KEY, name text, born timestamptz)')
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

describe.runIf(hasPostgres)('the TypeORM result cache recipe', () => {
  async function start(kind: string) {
    const app = await deploy(kind)
    const shop = await openTypeOrm(app)
    await shop.reset('Ada')
    return { app, shop }
  }

  describe.each(KINDS)('on %s', (kind) => {
    it('serves the same rows to every server until the result is removed', async () => {
      const { app, shop } = await start(kind)
      const replica = await openTypeOrm(app)
      for (const id of [undefined, 'users']) expect(await shop.find({}, id)).toMatchObject([{ name: 'Ada', born }])
      expect(await shop.find({ id: 2 })).toEqual([])
      await shop.rename('Grace')
      for (const id of [undefined, 'users']) expect(await replica.find({}, id)).toMatchObject([{ name: 'Ada', born }])
      await shop.remove('users')
      expect([await nameIn(replica), await nameIn(replica, 'users')]).toEqual(['Ada', 'Grace'])
    })

    it("keeps two databases' results separate, even when one is cleared", async () => {
      const { app, shop } = await start(kind)
      const blog = await openTypeOrm(app, 'blog')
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
    const replica = await openTypeOrm(app)
    await expect.poll(() => nameIn(replica, 'users'), { timeout: 60_000 }).toBe('Grace')
    await expectUnrelatedEntries()
  })
})
