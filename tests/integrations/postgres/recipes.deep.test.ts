import { readFileSync } from 'node:fs'
import { memoryLimit, TTLCache } from '@mtaio/core'
import { followPostgres, postgresSetup } from '@mtaio/core/postgres'
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startPostgres } from '#kit/servers/postgres-server.js'
import { blockWith, evaluate } from '../../repository/docs/printed.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { terminateConnections, watchUncaughtErrors } from './broken-connections.js'
import {
  BLOG,
  BLOG_TABLES,
  eventually,
  HAS_POSTGRES,
  openDatabase,
  openPool,
  requireFramework,
  setDefaultDatabase,
  usePostgres,
} from './database.js'
import { expectMemoryLimit } from './memory-limit.js'
import { generatePrisma } from './prisma.js'

const { Pool } = requireFramework('pg')
const postgres = usePostgres()
const caches = sharedCaches()
const pages = ['docs/postgres-reference.md', 'examples/followers/README.md']
  .map((page) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8'))
  .join('')

/** An ORM, connected. */
interface Opened {
  /** The variables that its recipe assumes are in scope. */
  readonly names: Record<string, unknown>
  /** Runs SQL, as a migration does. */
  migrate(sql: string): Promise<unknown>
  /** Renames user 1 in a transaction, and calls `beforeCommit`. */
  rename(name: string, beforeCommit: () => Promise<unknown>): Promise<unknown>
}

const ORMS: Record<string, (url: string) => Promise<Opened>> = {
  async 'Postgres.js'(url) {
    const sql = requireFramework('postgres').default(url)
    onTestFinished(() => sql.end())
    return {
      names: { sql, postgres: requireFramework('postgres').default },
      migrate: (text) => sql.unsafe(text),
      rename: (name, beforeCommit) => sql.begin((tx: any) => tx`update users set name = ${name}`.then(beforeCommit)),
    }
  },
  async Drizzle(url) {
    const { integer, pgTable, text } = requireFramework('drizzle-orm/pg-core')
    const orm = requireFramework('drizzle-orm/node-postgres').drizzle({ client: openPool(url) })
    const users = pgTable('users', { id: integer(), name: text() })
    return {
      names: { orm, users, eq: requireFramework('drizzle-orm').eq },
      migrate: (sql) => orm.execute(sql),
      rename: (name, beforeCommit) => orm.transaction((tx: any) => tx.update(users).set({ name }).then(beforeCommit)),
    }
  },
  async Prisma(url) {
    const db = openPrisma(url)
    return {
      names: { db },
      migrate: (sql) => openPool(url).query(sql),
      rename: (name, beforeCommit) =>
        db.transaction((tx: any) => tx.orm.public.User.where({ id: 1 }).updateFirst({ name }).then(beforeCommit)),
    }
  },
  async 'Prisma 7'(url) {
    const { PrismaPg } = requireFramework('@prisma/adapter-pg')
    const { PrismaClient } = await generatePrismaClient()
    const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }) })
    onTestFinished(() => prisma.$disconnect())
    return {
      names: { prisma, PrismaClient, PrismaPg },
      migrate: (sql) => prisma.$executeRawUnsafe(sql),
      rename: (name, beforeCommit) =>
        prisma.$transaction((tx: any) => tx.user.update({ where: { id: 1 }, data: { name } }).then(beforeCommit), {
          maxWait: 60_000,
          timeout: 60_000,
        }),
    }
  },
  async Kysely(url) {
    const { CompiledQuery, Kysely, PostgresDialect } = await import(requireFramework.resolve('kysely'))
    const kysely = new Kysely({ dialect: new PostgresDialect({ pool: openPool(url) }) })
    return {
      names: { kysely, CompiledQuery, Kysely, PostgresDialect },
      migrate: (sql) => kysely.executeQuery(CompiledQuery.raw(sql)),
      rename: (name, beforeCommit) =>
        kysely.transaction().execute((tx: any) => tx.updateTable('users').set({ name }).execute().then(beforeCommit)),
    }
  },
  async TypeORM(url) {
    const { DataSource, EntitySchema } = requireFramework('typeorm')
    const columns = { id: { type: Number, primary: true }, name: { type: String } }
    const User = new EntitySchema({ name: 'User', tableName: 'users', columns })
    const dataSource = await new DataSource({ type: 'postgres', url, entities: [User] }).initialize()
    onTestFinished(() => dataSource.destroy())
    return {
      names: { dataSource, DataSource, User },
      migrate: (sql) => dataSource.query(sql),
      rename: (name, beforeCommit) =>
        dataSource.transaction((tx: any) => tx.update(User, 1, { name }).then(beforeCommit)),
    }
  },
}

/** Opens a Prisma 8 client. A contract that's written in code needs no generator. */
function openPrisma(url: string) {
  const { defineContract, postgres15, postgresDriver } = requireFramework('@prisma/orm-postgres/contract-builder')
  const requiredCapabilities = [...postgres15, ...postgresDriver]
  const contract = defineContract({ requiredCapabilities }, ({ field, model, type }: any) => ({
    models: {
      User: model('User', { fields: { id: field.column(type.Int()).id(), name: field.column(type.String()) } }),
      Product: model('Product', { fields: { id: field.column(type.Int()).id(), price: field.column(type.Decimal()) } }),
    },
  }))
  const db = requireFramework('@prisma/orm-postgres/runtime').default({ contract, url, verifyContractSignature: false })
  onTestFinished(() => db.close())
  return db
}

let prismaClient: Promise<any> | undefined

function generatePrismaClient(): Promise<any> {
  const schema = `generator client {\n provider = "prisma-client"\n output = "client"\n}
    datasource db {\n provider = "postgresql"\n}
    model User {\n id Int @id\n name String\n}
    model Product {\n id Int @id\n price Decimal\n}`
  prismaClient ??= generatePrisma('prisma', schema)
  return prismaClient
}

function codeBelow(heading: string): string {
  const section = pages.slice(pages.indexOf(`## ${heading}\n`))
  return /```t[^\n]*\n(.*?)\n```/s.exec(section)![1]!
}

/** Runs code that starts a follower, and returns what it has defined. The follower and its client end with the test. */
async function runRecipe(code: string, names: Record<string, unknown>, cachedFunction = 'findUser') {
  const body = `${code.replace(/^import .*/gm, '')}\nreturn { cache, follower, polls, findUser: ${cachedFunction} }`
  const recipe = await evaluate<any>(body, { followPostgres, Pool, ...names })
  const { follower, polls } = recipe
  onTestFinished(async () => {
    await follower.close()
    await (polls.end ?? polls.destroy ?? polls.$disconnect).call(polls)
  })
  return recipe
}

function runGuide(url: string, findPosts: (id: number) => Promise<unknown>) {
  setDefaultDatabase(url)
  const names = { TTLCache, memoryLimit, memoize, findPosts, findPlans: () => [] }
  return runRecipe(blockWith('postgres.md', 'followPostgres('), names, 'postsOf')
}

it.runIf(HAS_POSTGRES)('the docs/postgres.md example survives broken connections and limits its memory', async () => {
  const uncaught = watchUncaughtErrors()
  const schema = `${BLOG} create schema billing; create table billing.plans ()`
  const database = await postgres.open(schema, { ...BLOG_TABLES, 'billing.plans': [] })
  const findTitle = (id: number) => database.value('select title from posts where author_id = $1', [id])
  const { cache, findUser: titleOf } = await runGuide(database.url, findTitle)
  expect([await titleOf(1), await titleOf(2)]).toEqual(['Notes', 'Compilers'])
  await terminateConnections(database)
  await database.query("update posts set title = 'Sketch' where author_id = 1")
  await eventually(() => titleOf(1)).toBe('Sketch')
  expect(uncaught).toEqual([])
  await expectMemoryLimit(cache)
})

it.each(['Drizzle', 'Kysely', 'TypeORM', 'Prisma', 'Prisma 7'])(
  "%s polls with the guide's pool limits and timeouts",
  (heading) => {
    const [, limits] = /polls = new Pool\((.*?)\)/.exec(blockWith('postgres.md', 'followPostgres('))!
    expect(codeBelow(heading)).toContain(limits)
  },
)

it.runIf(HAS_POSTGRES)(
  "tenants in one namespace see a changed row only if the follower's tags have no prefix",
  async () => {
    const database = await postgres.open()
    const { cache, db: follower } = await database.follow({})
    const load = () => database.value('select name from users where id = 1')
    const rowTags = follower.rows('users', { id: 1 })
    const asAdvised = () => cache.getOrSet('acme:user:1', load, { tags: ['acme', ...rowTags] })
    const prefixed = () => cache.getOrSet('globex:user:1', load, { tags: rowTags.map((tag) => `globex:${tag}`) })
    expect([await asAdvised(), await prefixed()]).toEqual(['Ada', 'Ada'])
    await database.query("update users set name = 'Lovelace' where id = 1")
    await follower.sync()
    expect([await asAdvised(), await prefixed()]).toEqual(['Lovelace', 'Ada'])
  },
)

describe.runIf(HAS_POSTGRES).each(KINDS)('the followPostgres recipes over %s', (kind) => {
  it("separate namespaces keep two databases' entries and the sessions independent", async () => {
    const [shared] = await caches.open(kind)
    const sessions = shared.namespace('sessions', { originals: true })
    await sessions.set('ada', 'logged in')
    async function openTenant(tenant: string) {
      const { url, query } = await postgres.open(`${BLOG} update users set name = '${tenant}'`)
      const { names } = await ORMS.Drizzle!(url)
      const cache = shared.namespace(tenant)
      const { follower, findUser } = await runRecipe(codeBelow('Drizzle'), {
        ...names,
        url,
        cache,
        tables: BLOG_TABLES,
      })
      return { cache, query, follower, name: async () => (await findUser(1))[0].name }
    }
    const [north, south] = [await openTenant('north'), await openTenant('south')]
    expect([await north.name(), await south.name()]).toEqual(['north', 'south'])
    await north.query("update users set name = 'renamed'")
    await north.follower.sync()
    expect(await north.name()).toBe('renamed')
    await north.cache.clear()
    expect([await south.name(), south.cache.getStats().loads, await sessions.get('ada')]).toEqual([
      'south',
      1,
      'logged in',
    ])
  })

  it.each(Object.keys(ORMS))('%s caches a row until a transaction or psql has changed it', async (heading) => {
    const table = heading.startsWith('Prisma') ? 'User' : 'users'
    const tables = { [table]: ['id'] }
    const database = await postgres.open(`create table "${table}" as select 1 as id, 'Ada' as name`, {})
    const orm = await ORMS[heading]!(database.url)
    await orm.migrate(postgresSetup(tables))
    const [cache] = await caches.open(kind)
    const { follower, findUser } = await runRecipe(codeBelow(heading), {
      ...orm.names,
      url: database.url,
      cache,
      tables,
    })
    const name = async () => [await findUser(1)].flat()[0].name

    expect([await name(), await name(), cache.getStats().loads]).toEqual(['Ada', 'Ada', 1])
    // ORM hooks mishandle a read like this one, between the write and its commit.
    await orm.rename('Augusta', () => follower.sync().then(name))
    await follower.sync()
    expect(await name()).toBe('Augusta')
    await database.asSuperuser(`update "${table}" set name = 'Alan'`)
    await follower.sync()
    expect(await name()).toBe('Alan')
  })
})

it.runIf(HAS_POSTGRES).each(Object.keys(ORMS))(
  '%s survives a connection that breaks during a poll',
  async (heading) => {
    const uncaught = watchUncaughtErrors()
    const database = await postgres.open(`${BLOG} create table "User" as table users`, { ...BLOG_TABLES, User: ['id'] })
    const proxy = await FaultProxy.open(postgres.server().port)
    onTestFinished(() => proxy.close())
    const { names } = await ORMS[heading]!(database.url)
    const url = database.url.replace(/:\d+\//, `:${proxy.port}/`)
    const cache = new TTLCache()
    cache.on('error', () => {})
    const { findUser } = await runRecipe(codeBelow(heading), { ...names, url, cache, tables: BLOG_TABLES })
    const name = async () => [await findUser(1)].flat()[0].name
    expect(await name()).toBe('Ada')

    const lock = await database.begin('lock table mtaio.changes')
    // A poll needs to read the locked change log only after a commit.
    await database.query('select pg_current_xact_id()')
    await eventually(() => database.value('select count(*)::int from pg_locks where not granted')).toBeGreaterThan(0)
    proxy.reset()
    await lock(`update users set name = 'Alan'; update "User" set name = 'Alan'; commit`)
    await eventually(name).toBe('Alan')
    expect(uncaught).toEqual([])
  },
)

describe.runIf(HAS_POSTGRES && KINDS.includes('Redis'))('a Prisma row with a Decimal', () => {
  it("keeps its BigNumber on a hit with the recipe's classes option", async () => {
    const price = '12345678901234567890.123456789'
    const database = await postgres.open(`create table "Product" as select 1 as id, ${price} as price`, {})
    const db = openPrisma(database.url)
    const { BigNumber } = requireFramework('@prisma/orm-postgres/runtime')
    const code = blockWith('postgres-reference.md', 'BigNumber').replace(/^import .*/gm, '')
    const cache = await evaluate<any>(`${code}return cache`, {
      BigNumber,
      createCache: (url: string, options: object) => createCache(url, { ...options, operationTimeout: '20s' }),
      process: { env: { CACHE_URL: `redis://${caches.redis().address}` } },
    })
    onTestFinished(() => cache.close())
    const read = () => cache.getOrSet('big-number', () => db.orm.public.Product.first({ id: 1 }))
    const row = await read().then(read)
    expect([row.price instanceof BigNumber, row.price.toFixed(), cache.getStats().loads]).toEqual([true, price, 1])
  })

  it("is cached on Redis only with the Prisma 7 recipe's classes option", async () => {
    const price = '12345678901234567890.123456789'
    const database = await postgres.open(`create table "Product" as select 1 as id, ${price} as price`, {})
    const { prisma } = (await ORMS['Prisma 7']!(database.url)).names as any
    const { Prisma } = await generatePrismaClient()
    const [source] = /^const \{ Decimal \}.*?^\}\)/ms.exec(pages)!
    const env = { CACHE_URL: `redis://${caches.redis().address}` }
    const patient = (url: string, options = {}) => createCache(url, { ...options, operationTimeout: '20s' })
    const recipe = new Function('Prisma', 'createCache', 'process', `${source}; return cache`)
    const readTwice = async (cache: any, key: string) => {
      onTestFinished(() => cache.close())
      const errors: string[] = []
      cache.on('error', ({ message }: Error) => errors.push(message))
      const read = () => cache.getOrSet(key, () => prisma.product.findUnique({ where: { id: 1 } }))
      const row = await read().then(read)
      return [row.price instanceof Prisma.Decimal, row.price.toFixed(), cache.getStats().loads, errors[0]]
    }
    expect(await readTwice(recipe(Prisma, patient, { env }), 'with')).toEqual([true, price, 1, undefined])
    const refusal = expect.stringContaining('Decimal2')
    expect(await readTwice(patient(env.CACHE_URL), 'without')).toEqual([true, price, 2, refusal])
  })
})

describe.runIf(HAS_POSTGRES)('with a lagging read replica', () => {
  it('the Drizzle and TypeORM replica recipes return the changed row after sync()', async () => {
    const tables = { users: ['id'] }
    const primary = await startPostgres()
    const database = await openDatabase(primary, "create table users as select 1 as id, 'Ada' as name", tables)
    const standby = await startPostgres({ standbyOf: primary })
    await standby.psql('select pg_wal_replay_pause()')
    const [url, replicaUrl] = [database.url, standby.url(database.name, 'app')]

    const [drizzle, replica] = [await ORMS.Drizzle!(url), await ORMS.Drizzle!(replicaUrl)]
    const orm = requireFramework('drizzle-orm/pg-core').withReplicas(drizzle.names.orm, [replica.names.orm])
    const { User } = (await ORMS.TypeORM!(url)).names
    const replication = { master: { url }, slaves: [{ url: replicaUrl }] }
    const { DataSource } = requireFramework('typeorm')
    const dataSource = await new DataSource({ type: 'postgres', replication, entities: [User] }).initialize()
    onTestFinished(() => dataSource.destroy())

    const nameAfterChange = async (heading: string) => {
      const names = { ...drizzle.names, orm, dataSource, DataSource, User, url, cache: new TTLCache(), tables }
      const plain = await runRecipe(codeBelow(heading.replace(' with replicas', '')), names)
      const { follower } = plain
      const findUser = heading.endsWith('replicas')
        ? await evaluate(`${codeBelow(heading)}\nreturn findUser`, { ...names, follower })
        : plain.findUser
      await findUser(1)
      await database.query('update users set name = $1', [heading])
      await follower.sync()
      const [{ name }] = [await findUser(1)].flat()
      await follower.close()
      return name
    }
    for (const heading of ['Drizzle with replicas', 'TypeORM with replicas']) {
      expect(await nameAfterChange(heading)).toBe(heading)
    }
    // This is why the page has recipes for replicas.
    expect(await nameAfterChange('TypeORM')).toBe('Ada')
  })
})

/** The recipes run side by side, because the test mostly waits for their connections to end. */
it.runIf(HAS_POSTGRES)(
  "each recipe's follower switches to a promoted standby, even if the old primary stays up",
  async () => {
    const primary = await startPostgres()
    const schema = `${BLOG} create schema billing; create table billing.plans (); create table "User" as table users;
      create table products (); create table prices ()`
    const tables = { ...BLOG_TABLES, 'billing.plans': [], User: ['id'], products: [], prices: [] }
    const { name } = await openDatabase(primary, schema, tables)
    const standby = await startPostgres({ standbyOf: primary })
    // Loads read from the standby throughout, so only the polls have to move.
    const loadUrl = standby.url(name, 'app')
    const loads = openPool(loadUrl)
    const findUser = async (id: number) => (await loads.query('select * from users where id = $1', [id])).rows

    const starts: Record<string, (url: string) => Promise<any>> = {
      guide: (url) => runGuide(url, findUser),
    }
    for (const [heading, open] of Object.entries(ORMS)) {
      const { names } = await open(loadUrl)
      starts[heading] = (url) =>
        runRecipe(codeBelow(heading), { ...names, url, cache: new TTLCache(), tables: BLOG_TABLES })
    }

    const recipes = []
    for (const [title, start] of Object.entries(starts)) {
      const address = await FaultProxy.open(primary.port)
      recipes.push({ title, address, ...(await start(`postgres://app@127.0.0.1:${address.port}/${name}`)) })
    }
    const nameIn = async (recipe: any): Promise<string> => {
      await recipe.follower.sync()
      return [await recipe.findUser(1)].flat()[0].name
    }

    await Promise.all(
      recipes.map(async (recipe) => {
        const { title, address, cache, follower } = recipe
        await cache.set('bystander', true, Infinity)
        expect(await nameIn(recipe), title).toBe('Ada')
        const counts = () => ({ resets: follower.getStats().resets, loads: cache.getStats().loads })
        const endedConnections = () => address.accepted - address.connections
        const [before, ended] = [counts(), endedConnections()]
        await eventually(endedConnections).toBeGreaterThan(ended)
        expect([await nameIn(recipe), counts()], `${title} after reconnecting to the same server`).toEqual([
          'Ada',
          before,
        ])
      }),
    )

    await standby.psql('select pg_promote()')
    for (const { address } of recipes) address.target = standby.port
    await loads.query(`update users set name = 'Augusta'; update "User" set name = 'Augusta';
      delete from posts; insert into products default values`)
    for (const recipe of recipes) {
      await eventually(async () => [recipe.title, await nameIn(recipe)]).toEqual([recipe.title, 'Augusta'])
      expect(await recipe.cache.get('bystander')).toBe(true)
    }
    expect(await primary.psql('select name from users where id = 1', name)).toBe('Ada')
  },
)
