/** Runs the TSDoc examples for PostgreSQL, and the query caching guide's advice for frameworks and shared caches. */
import { TTLCache } from '@mtaio/core'
import { type CachedDriverOptions, cachedDriver, type QueryStats } from '@mtaio/core/pg'
import { followPostgres, postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { blockWith, evaluate, exampleWith, linesFor } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { terminateConnections, watchUncaughtErrors } from '../postgres/broken-connections.js'
import {
  BLOG,
  BLOG_TABLES,
  eventually,
  HAS_POSTGRES,
  probe,
  requireFramework,
  setDefaultDatabase,
  usePostgres,
} from '../postgres/database.js'
import { outcomeBetween } from './cached-pool.js'
import { pg, runSetUp } from './printed-set-up.js'
import { SHOP } from './shop-orms.js'
import { stopClocks } from './stop-clocks.js'

const NAME = 'select name from products where id = 1'

const postgres = usePostgres()
const caches = sharedCaches()
const openShop = () => postgres.open(SHOP + BLOG, { ...BLOG_TABLES, products: [] })

function openDriver(module: any, options: CachedDriverOptions) {
  const opened = cachedDriver(module, options)
  onTestFinished(opened.close)
  return opened
}

/** Returns `''` if the query never reaches the cache. */
async function outcomeOf(getStats: () => QueryStats, read: () => Promise<unknown>): Promise<string> {
  const before = getStats()
  await read()
  return outcomeBetween(before, getStats())
}

describe.runIf(HAS_POSTGRES)('the TSDoc example', () => {
  it.each([
    {
      name: 'cachedDriver',
      source: 'query-cache/cached-driver.ts',
      text: 'can be a cache hit',
      pool: 'pool',
      hasTransactions: true,
    },
    {
      name: 'cached',
      source: 'query-cache/cached-driver.ts',
      text: 'const { rows }',
      pool: 'pool',
      hasTransactions: true,
    },
    { name: 'followPostgres', source: 'postgres/follow.ts', text: 'followPostgres(', pool: 'polls' },
    { name: 'postgresSetup', source: 'postgres/setup.ts', text: 'postgresSetup(', pool: 'pool' },
  ])('for $name survives broken connections', async (example) => {
    const uncaught = watchUncaughtErrors()
    const database = await openShop()
    setDefaultDatabase(database.url)
    const cache = new TTLCache()
    const code = exampleWith(`core/src/integrations/${example.source}`, example.text).replace(
      /^(import|declare) .*/gm,
      '',
    )
    const imports = { pg, Pool: pg.Pool, cachedDriver: openDriver, followPostgres, postgresSetup }
    const given = { url: database.url, cache, db: { findUser: () => null } }
    const pool = await evaluate<any>(`${code}\nreturn ${example.pool}`, { ...imports, ...given })
    onTestFinished(() => cache.close().then(() => pool.end()))

    const inUse = example.hasTransactions ? await pool.connect() : undefined
    await inUse?.query('begin')
    await pool.query(NAME) // leaves an idle connection
    await terminateConnections(database)
    if (inUse) {
      await expect(inUse.query('commit')).rejects.toThrow()
      inUse.release(true)
    }
    await eventually(async () => (await pool.query(NAME)).rows).toEqual([{ name: 'Lamp' }])
    expect(uncaught).toEqual([])
  })
})

describe.runIf(HAS_POSTGRES)('a Knex instance that connected before the recipe ran', () => {
  async function openKnex() {
    const database = await openShop()
    const { url } = database
    const { driver, cached, getStats } = await runSetUp(url)
    const knex = requireFramework('knex')({ client: 'pg', connection: url })
    onTestFinished(() => knex.destroy())
    await Promise.all([knex.raw(NAME), knex.raw(NAME)])
    return {
      database,
      knex,
      runRecipe: () => evaluate(`${linesFor('queries.md', 'Knex')}\n`, { createKnex: () => knex, url, driver }),
      outcome: () => outcomeOf(getStats, () => cached(() => knex.raw(NAME))),
    }
  }

  it('gets cache hits, and completes a transaction that was already open', async () => {
    const { database, knex, runRecipe, outcome } = await openKnex()
    const transaction = await knex.transaction()
    await runRecipe()
    await transaction('products').update({ name: 'Torch' })
    await transaction.commit()
    expect(await database.value(NAME)).toBe('Torch')
    expect(await Promise.all([outcome(), outcome()])).not.toContain('')
    await eventually(outcome).toBe('hit')
  })

  it('reuses its connection if other code replaces the driver again', async () => {
    const { database, knex, runRecipe } = await openKnex()
    await runRecipe()
    knex.client.driver = openDriver(pg, { connectionString: database.url }).driver
    const backend = async () => (await knex.raw('select pg_backend_pid()')).rows
    expect(await backend()).toEqual(await backend())
  })
})

it.runIf(HAS_POSTGRES)(
  'MikroORM 6 gets cache hits with the Knex recipe, and em.fork() keeps cached rows inside cached()',
  async () => {
    const { EntitySchema, MikroORM } = requireFramework('mikro-orm-6')
    const uncaught = watchUncaughtErrors()
    const database = await openShop()
    const { url } = database
    const { driver, cached, getStats, sync } = await runSetUp(url)
    const properties = {
      id: { type: 'number', primary: true },
      name: { type: 'string' },
      added: { type: 'Date' },
      details: { type: 'json' },
    }
    const Product = new EntitySchema({ name: 'Product', tableName: 'products', properties })
    const orm = await MikroORM.init({ clientUrl: url, entities: [Product], allowGlobalContext: true })
    onTestFinished(() => orm.close())
    const find = () => orm.em.fork().findAll(Product)
    const before = await find()
    await evaluate(`${linesFor('queries.md', 'Knex')}\n`, { createKnex: () => orm.em.getKnex(), url, driver })

    await eventually(() => outcomeOf(getStats, () => cached(find))).toBe('hit')
    stopClocks()
    await eventually(() => outcomeOf(getStats, () => cached(find))).toBe('hit')
    await database.query("update products set name = 'Torch'")
    expect(await cached(find)).toEqual(before)
    expect(await orm.em.findOne(Product, 1)).toMatchObject({ name: 'Torch' })

    await terminateConnections(database).then(sync)
    await eventually(async () => (await cached(find))[0].name).toBe('Torch')
    expect(uncaught).toEqual([])
  },
)

describe.runIf(HAS_POSTGRES)('cachedDriver', () => {
  it('caches a table that is created at runtime once it has triggers', async () => {
    const database = await openShop()
    const { pool, cached, getStats, sync } = await runSetUp(database.url)
    const read = () => cached<any>(() => pool.query('select stars from reviews'))
    for (const stars of [1, 2]) {
      await pool.query(`drop table if exists reviews; create table reviews as select ${stars} as stars`).then(sync)
      await eventually(() => outcomeOf(getStats, read)).toContain('reviews is not followed')
      await pool.query(postgresSetup({ reviews: [] }))
      await eventually(() => outcomeOf(getStats, read)).toBe('hit')
      expect((await read()).rows).toEqual([{ stars }])
      await database.query('update reviews set stars = 5').then(sync)
      expect((await read()).rows).toEqual([{ stars: 5 }])
    }
  })

  it('serves fresh rows after the documented uninstall SQL removes the triggers', async () => {
    const database = await openShop()
    const { pool, cached, getStats, sync } = await runSetUp(database.url)
    const read = () => cached<any>(() => pool.query(NAME))
    await eventually(() => outcomeOf(getStats, read)).toBe('hit')
    await database.query(blockWith('postgres-reference.md', 'drop schema mtaio'))
    await database.query("update products set name = 'Torch'").then(sync)
    expect((await read()).rows).toEqual([{ name: 'Torch' }])
  })

  it.each(KINDS)('keeps two databases separate when they share a cache in %s', async (kind) => {
    const [cache] = await caches.open(kind)
    async function openTenant(name: string) {
      const { url, query } = await openShop()
      const { driver, cached, getStats, sync } = openDriver(pg, { connectionString: url, cache, timeout: '30s' })
      const pool = new driver.Pool({ connectionString: url })
      onTestFinished(() => pool.end())
      const rename = (to: string) => query('update products set name = $1', [to]).then(sync)
      await rename(name)
      return { getStats, rename, read: async () => (await cached<any>(() => pool.query(NAME))).rows[0].name }
    }
    const [north, south] = [await openTenant('north'), await openTenant('south')]
    for (const { getStats, read } of [north, south]) await eventually(() => outcomeOf(getStats, read)).toBe('hit')
    expect([await north.read(), await south.read()]).toEqual(['north', 'south'])
    await north.rename('renamed')
    expect([await south.read(), await north.read()]).toEqual(['south', 'renamed'])
  })
})

describe.runIf(HAS_POSTGRES)('a migration', () => {
  it('times out behind a writer with lock_timeout, and leaves no limit behind when retried', async () => {
    const database = await postgres.open(SHOP, {})
    const pool = new pg.Pool({ connectionString: database.url, max: 1 })
    onTestFinished(() => pool.end())
    const migrate = () => pool.query(`${spanWith('postgres.md', 'lock_timeout')}; ${postgresSetup({ products: [] })}`)
    const writer = await database.begin("update products set name = 'Torch'")
    await expect(migrate()).rejects.toThrow('lock timeout')
    await writer('commit')
    await migrate()
    expect((await pool.query('show lock_timeout')).rows).toEqual([{ lock_timeout: '0' }])
    expect(await database.value('select array_agg(name::text) from mtaio.followed_tables() name')).toContain('products')
  })

  it.each([
    { version: 6, name: 'mikro-orm-6' },
    { version: 7, name: '@mikro-orm/postgresql' },
  ])("by MikroORM $version keeps mtaio's tables and triggers only with the advised settings", async ({ name }) => {
    const { EntitySchema, MikroORM } = requireFramework(name)
    const tables = { users: ['id'] }
    const database = await postgres.open('create table users (id serial primary key)', tables)
    async function schemaWith(schemaGenerator: object) {
      const properties = { id: { type: 'number', primary: true }, name: { type: 'string' } }
      const entities = [new EntitySchema({ name: 'User', tableName: 'users', properties })]
      const orm = await MikroORM.init({ clientUrl: database.url, entities, schemaGenerator })
      onTestFinished(() => orm.close())
      return orm.schema
    }
    expect(await (await schemaWith({})).getUpdateSchemaSQL()).toContain('mtaio')

    const settings = ['ignoreSchema', 'ignoreTriggers'].map(
      (name) => /ignore\w+: \S+/.exec(spanWith('tools.md', name))![0],
    )
    const schema = await schemaWith(await evaluate<object>(`return { ${settings} }`, {}))
    expect(await schema.getUpdateSchemaSQL()).not.toContain('mtaio')
    await (schema.update ?? schema.updateSchema).call(schema)

    const following = await database.follow({ tables })
    const gone = await probe(following, { user: following.db.rows('users', { id: 1 }), session: [] })
    await database.query("insert into users values (1, 'Ada')")
    expect(await gone()).toEqual(['user'])
  })
})

/** Payload is too large to install for the tests. Its adapter creates a pool with no listeners, and then `onInit` runs. */
it.runIf(HAS_POSTGRES)('the Payload config survives broken connections', async () => {
  const uncaught = watchUncaughtErrors()
  const database = await openShop()
  const recipe = blockWith('queries.md', 'postgresAdapter').replace('export default', 'return').replace('export ', '')
  const config = await evaluate<any>(recipe, {
    pg,
    url: database.url,
    cachedDriver: openDriver,
    globalThis: {},
    buildConfig: (given: object) => given,
    postgresAdapter: (options: any) => ({ pool: new options.pg.Pool(options.pool) }),
  })
  const { pool } = config.db
  onTestFinished(() => pool.end())
  config.onInit?.(config)
  const inUse = await pool.connect()
  await pool.query(NAME)
  await terminateConnections(database)
  await expect(inUse.query(NAME)).rejects.toThrow()
  inUse.release(true)
  await eventually(async () => (await pool.query(NAME)).rows).toEqual([{ name: 'Lamp' }])
  expect(uncaught).toEqual([])
})
