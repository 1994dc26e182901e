/** The recipes for ORMs of docs/queries.md and docs/queries-reference.md, as they are printed. */
import type { QueryStats } from '@mtaio/core/pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { blockWith, evaluate, linesFor } from '../../repository/docs/printed.js'
import { SPARED, terminateConnections, watchUncaughtErrors } from '../postgres/broken-connections.js'
import { eventually, HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { outcomeBetween } from './cached-pool.js'
import { runSetUp } from './printed-set-up.js'
import { POOL_SETTINGS, SETTINGS, SHOP, SHOP_ORMS, type ShopOrm } from './shop-orms.js'

/** Changes the result of every read. */
const CHANGE = `
  update products set name = name || ' XL';
  insert into products values (4, 'Table', 'live', '2030-04-01Z', '{"color": "red"}', '{home}');
  update prices set amount = amount + 1;
  delete from prices where id = 2`

/** Several times as many reads as any of the pools has connections. */
const CROWD = 40

/** The ORMs that take `ReadClient` as an option. The others take its pool, as the guide shows. */
const TAKE_CLIENT = ['Knex', 'TypeORM', 'Sequelize']

const CURRENT_SETTINGS = `select current_schema::text as schema, current_setting('TimeZone') as "timeZone"`

const BLOCKED_READS = `
  select count(*)::int from pg_stat_activity
  where datname = current_database() and wait_event_type = 'Lock' and query not like '%mtaio%'`

/** A table with the same name as the shop's, in the schema that `SETTINGS` selects. */
const OUTLET = `
  create schema outlet;
  create table outlet.products as select id, 'Used ' || name as name, added from products;`

const TABLES = { products: [], prices: [], 'outlet.products': [] }

interface Variant {
  /** Whether the application configures `SETTINGS`. */
  readonly hasSettings?: boolean
  /** The port of a proxy in front of the database. */
  readonly port?: number
}

type Read = ShopOrm['reads'][string]

/** Two ways to run a read of one ORM. */
interface Ways {
  cached(read: Read): PromiseLike<unknown>
  plain(read: Read): PromiseLike<unknown>
  getStats(): QueryStats
}

const postgres = usePostgres()

/** Runs code that declares an instance of an ORM, and returns the instance. */
async function instanceOf(shop: ShopOrm, code: string, names: object): Promise<any> {
  const [, variable] = /^const (\w+)/.exec(code)!
  return adopt(shop, await evaluate(`${code}\nreturn ${variable}`, { ...shop.names, ...names }))
}

function adopt(shop: ShopOrm, orm: any): any {
  shop.prepare?.(orm)
  onTestFinished(async () => void (await shop.close?.(orm)))
  return orm
}

/**
 * Repeats each read until all its queries are hits, compares each result with the uncached one, and returns the
 * results.
 */
async function readUntilHits(ways: Ways, reads: ShopOrm['reads']): Promise<Record<string, unknown>> {
  const answers: Record<string, unknown> = {}
  for (const [name, read] of Object.entries(reads)) {
    answers[name] = await ways.plain(read)
    const seen: unknown[] = []
    const outcome = async () => {
      const before = ways.getStats()
      seen.push(await ways.cached(read))
      return [name, outcomeBetween(before, ways.getStats())]
    }
    await eventually(outcome).toEqual([name, 'hit'])
    for (const answer of seen) expect(answer, name).toStrictEqual(answers[name])
  }
  return answers
}

async function expectHitsUntilChange(ways: Ways, reads: ShopOrm['reads'], change: () => Promise<void>): Promise<void> {
  const before = await readUntilHits(ways, reads)
  await change()
  const after = await readUntilHits(ways, reads)
  for (const name of Object.keys(reads)) expect(after[name], name).not.toEqual(before[name])
}

/**
 * Makes cached and plain reads compete for the same connections. The statistics must exclude the plain reads, which go
 * to pg unchanged.
 */
async function expectOnlyCachedReadsCounted(ways: Ways, read: Read): Promise<void> {
  const counted = ({ hits, misses, bypasses }: QueryStats) => hits + misses + bypasses
  const crowd = (...kinds: Ways['plain'][]) =>
    Promise.all(Array.from({ length: CROWD }, () => kinds.map((run) => run(read))).flat())
  // Sequelize reads the catalog on a new connection, so all connections are opened first.
  await crowd(ways.plain)
  const before = ways.getStats()
  await crowd(ways.cached, ways.plain)
  await crowd(ways.plain, ways.cached)
  expect(counted(ways.getStats()) - counted(before)).toBe(2 * CROWD)
  expect(ways.getStats().hits).toBeGreaterThan(before.hits)
}

async function expectRefusal(write: PromiseLike<unknown>): Promise<void> {
  const refusal: any = await write.then(undefined, (error) => error)
  // Drizzle wraps the driver's error.
  expect(String(refusal?.cause ?? refusal)).toContain('send UPDATE through the plain pool')
}

describe.runIf(HAS_POSTGRES).each(Object.keys(SHOP_ORMS))('the %s query caching recipe', (name) => {
  let loading: ShopOrm | Promise<ShopOrm> | undefined
  /** Generating Prisma's client takes seconds, so each ORM is loaded once for all of its tests. */
  const loadShop = async (): Promise<ShopOrm> => (loading ??= SHOP_ORMS[name]!())

  async function openShop({ hasSettings = false, port = postgres.server().port }: Variant) {
    const [shop, database] = await Promise.all([loadShop(), postgres.open(SHOP + OUTLET, TABLES)])
    return {
      shop: hasSettings ? { ...shop, names: { ...shop.names, ...shop.namesWithSettings } } : shop,
      database,
      url: database.url.replace(/:\d+\//, `:${port}/`),
      poolSettings: hasSettings && !shop.namesWithSettings ? POOL_SETTINGS : {},
    }
  }

  async function openWithDriver(variant: Variant = {}) {
    const { shop, database, url, poolSettings } = await openShop(variant)
    const setUp = await runSetUp(url, poolSettings)
    const { cached, getStats } = setUp
    const names = { ...shop.names, ...setUp, url }
    if (name === 'Prisma') {
      const body = `${blockWith('queries.md', 'cachedPrisma')}\nreturn { readPool, cachedPrisma, prisma }`
      const { readPool, cachedPrisma, prisma } = await evaluate<any>(body, names)
      onTestFinished(() => readPool.end())
      for (const client of [cachedPrisma, prisma]) adopt(shop, client)
      const ways: Ways = { getStats, cached: (read) => read(cachedPrisma), plain: (read) => read(prisma) }
      return { shop, database, setUp, ways }
    }
    const orm = await instanceOf(shop, linesFor('queries.md', name), names)
    const ways: Ways = { getStats, cached: (read) => cached(() => read(orm)), plain: (read) => read(orm) }
    return { shop, database, setUp, ways }
  }

  async function openWithReadClient(variant: Variant = {}) {
    const { shop, database, url, poolSettings } = await openShop(variant)
    const setUp = await runSetUp(url, poolSettings)
    const names = { ...shop.names, ...setUp, url, extra: variant.hasSettings ? POOL_SETTINGS : {} }
    const pool = await evaluate<any>(`${blockWith('queries-reference.md', 'const readPool')}\nreturn readPool`, names)
    onTestFinished(() => pool.end())
    const recipe = linesFor(TAKE_CLIENT.includes(name) ? 'queries-reference.md' : 'queries.md', name)
    const cached = await instanceOf(shop, recipe, { ...names, pool })
    const plain = await instanceOf(shop, recipe, { ...names, ReadClient: setUp.driver.Client })
    const ways: Ways = { getStats: setUp.getStats, cached: (read) => read(cached), plain: (read) => read(plain) }
    return { shop, database, setUp, ways }
  }

  // The guide's recipe for Prisma already uses `ReadClient`.
  const openReadOnly = name === 'Prisma' ? openWithDriver : openWithReadClient

  it('caches common reads until a write, and leaves plain reads uncached on an exhausted pool', async () => {
    const { shop, database, setUp, ways } = await openWithDriver()
    await expectHitsUntilChange(ways, shop.reads, () => database.query(CHANGE).then(setUp.sync))
    await expectOnlyCachedReadsCounted(ways, shop.reads.count!)
  })

  it('reads its own write immediately', async () => {
    const { shop, ways } = await openWithDriver()
    const read = shop.reads['by key']!
    const { before } = await readUntilHits(ways, { before: read })
    let after: unknown
    if (name === 'Prisma') {
      await expectRefusal(ways.cached(shop.write))
      await ways.plain(shop.write)
      after = await ways.cached(read)
    } else {
      const stats = ways.getStats()
      after = await ways.cached((orm) => shop.write(orm).then(() => read(orm)))
      expect(outcomeBetween(stats, ways.getStats())).toBe('an earlier statement of its scope is not known to only read')
    }
    expect(after).not.toEqual(before)
    expect(await readUntilHits(ways, { after: read })).toStrictEqual({ after })
  })

  it('caches reads through ReadClient until the rows change, and rejects writes on that pool', async () => {
    const { shop, database, setUp, ways } = await openReadOnly()
    const reads = { 'by key': shop.reads['by key']!, join: shop.reads.join! }
    await expectHitsUntilChange(ways, reads, () => database.query(CHANGE).then(setUp.sync))
    await expectRefusal(ways.cached(shop.write))
    expect(await database.value('select name from products where id = 1')).toBe('Lamp XL')
  })

  describe.each([
    ['cachedDriver', openWithDriver],
    ['ReadClient', openReadOnly],
  ])('with %s', (_api, open) => {
    it("preserves the application's session settings", async () => {
      const { shop, ways } = await open({ hasSettings: true })
      const settings: Read = (orm) => shop.select(orm, CURRENT_SETTINGS)
      expect([await ways.plain(settings), await ways.cached(settings)]).toEqual([[SETTINGS], [SETTINGS]])
      const lamp: Read = (orm) => shop.select(orm, 'select name, added::text from products where id = 1')
      expect(await readUntilHits(ways, { lamp })).toEqual({
        lamp: [{ name: 'Used Lamp', added: '2030-01-01 19:00:00.123+09' }],
      })
    })

    it('survives connections that break during a query, in a transaction, and while idle', async () => {
      const uncaught = watchUncaughtErrors()
      const proxy = await FaultProxy.open(postgres.server().port)
      onTestFinished(() => proxy.close())
      const { shop, database, ways } = await open({ port: proxy.port })
      const read = shop.reads['by key']!
      const before = await readUntilHits(ways, { read })
      const recover = () => eventually(() => ways.cached(read)).toEqual(before.read)

      for (const disconnect of [() => terminateConnections(database), async () => proxy.reset()]) {
        const lock = await database.begin(`set application_name = '${SPARED}'; lock table prices`)
        const blocked = Promise.allSettled([ways.cached(shop.reads.join!)])
        await eventually(() => database.value(BLOCKED_READS)).toBeGreaterThan(0)
        await disconnect()
        await lock('rollback')
        expect(await blocked).toMatchObject([{ status: 'rejected' }])
        await recover()

        await expect(ways.cached((orm) => shop.transaction(orm, disconnect))).rejects.toThrow()
        await recover()

        await disconnect()
        await recover()
      }
      expect(await readUntilHits(ways, { read })).toStrictEqual(before)
      expect(uncaught).toEqual([])
    })
  })
})
