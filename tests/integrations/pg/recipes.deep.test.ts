/** The recipes for ORMs of docs/queries.md and docs/queries-reference.md, as they are printed. */
import { memoryLimit, TTLCache } from '@mtaio/core'
import { cacheQueries, type QueryStats } from '@mtaio/core/pg'
import { followPostgres } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { blockWith, evaluate, lineFor } from '../../repository/docs/printed.js'
import { eventually, HAS_POSTGRES, openPool, usePostgres } from '../postgres/database.js'
import { outcomeBetween } from './cached-pool.js'
import { pg, runSetUp, withoutImports } from './printed-set-up.js'
import { SHOP, SHOP_ORMS, type ShopOrm } from './shop-orms.js'

/** It changes the answer to every read. */
const CHANGE = `
  update products set name = name || ' XL';
  insert into products values (4, 'Table', 'live', '2030-04-01Z', '{"color": "red"}', '{home}');
  update prices set amount = amount + 1;
  delete from prices where id = 2`

/** Several times as many reads as any of the pools has connections. */
const CROWD = 40

/** The ORMs that take the option `Client` of `cacheQueries`. The others take its pool, by the guide's line. */
const TAKE_CLIENT = ['Prisma', 'TypeORM', 'Sequelize']

type Read = ShopOrm['reads'][string]

/** Two ways to run a read of one ORM. */
interface Ways {
  cached(read: Read): PromiseLike<unknown>
  plain(read: Read): PromiseLike<unknown>
  getStats(): QueryStats
}

const postgres = usePostgres()
const openShop = () => postgres.open(SHOP, { products: [], prices: [] })

/** Runs a line that declares an instance of an ORM, and returns the instance. */
async function instanceOf(shop: ShopOrm, line: string, names: object): Promise<any> {
  return adopt(shop, await evaluate(`${line.replace(/^const \w+ =/, 'return')}\n`, { ...shop.names, ...names }))
}

function adopt(shop: ShopOrm, orm: any): any {
  shop.prepare?.(orm)
  onTestFinished(async () => void (await shop.close?.(orm)))
  return orm
}

/** Repeats each read until the cache answers all its queries, compares every answer, and returns the answers. */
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

/** Lets both kinds of read wait for the same connections. The counts leave out the reads that pg gets as they are. */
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

describe.runIf(HAS_POSTGRES).each(Object.keys(SHOP_ORMS))('%s', (name) => {
  let loading: ShopOrm | Promise<ShopOrm> | undefined
  /** Generating Prisma's client takes seconds, so the tests of an ORM share that. */
  const loadShop = async (): Promise<ShopOrm> => (loading ??= SHOP_ORMS[name]!())

  async function openWithDriver() {
    const [shop, database] = await Promise.all([loadShop(), openShop()])
    const setUp = await runSetUp(database.url)
    const { cached, getStats } = setUp
    const names = { ...shop.names, ...setUp, url: database.url }
    if (name === 'Prisma') {
      const body = `${blockWith('queries.md', 'cachedPrisma')}\nreturn { readPool, cachedPrisma, prisma }`
      const { readPool, cachedPrisma, prisma } = await evaluate<any>(body, names)
      onTestFinished(() => readPool.end())
      for (const client of [cachedPrisma, prisma]) adopt(shop, client)
      const ways: Ways = { getStats, cached: (read) => read(cachedPrisma), plain: (read) => read(prisma) }
      return { shop, database, setUp, ways }
    }
    const orm = await instanceOf(shop, lineFor('queries.md', name), names)
    const ways: Ways = { getStats, cached: (read) => cached(() => read(orm)), plain: (read) => read(orm) }
    return { shop, database, setUp, ways }
  }

  it('caches ordinary reads until a write, and no other reads on an exhausted pool', async () => {
    const { shop, database, setUp, ways } = await openWithDriver()
    await expectHitsUntilChange(ways, shop.reads, () => database.query(CHANGE).then(setUp.sync))
    await expectOnlyCachedReadsCounted(ways, shop.reads.count!)
  })

  it('sees its own write at once', async () => {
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

  it('caches a read through cacheQueries until a write, and refuses to write there', async () => {
    const [shop, { url, query, value }] = await Promise.all([loadShop(), openShop()])
    const code = withoutImports(blockWith('queries-reference.md', 'cacheQueries('))
    const body = `${code}\nreturn { follower, polls, pool, Client, getStats }`
    const names = { TTLCache, memoryLimit, cacheQueries, followPostgres, pg, url }
    const { follower, polls, pool, Client, getStats } = await evaluate<any>(body, names)
    onTestFinished(async () => {
      await follower.close()
      await Promise.all([polls.end(), pool.end()])
    })
    const line = lineFor(TAKE_CLIENT.includes(name) ? 'queries-reference.md' : 'queries.md', name)
    const cached = await instanceOf(shop, line, { pg, url, pool, Client })
    const plain = await instanceOf(shop, line, { pg, url, pool: openPool(url), Client: pg.Client })

    const ways: Ways = { getStats, cached: (read) => read(cached), plain: (read) => read(plain) }
    const reads = { 'by key': shop.reads['by key']!, join: shop.reads.join! }
    await expectHitsUntilChange(ways, reads, () => query(CHANGE).then(() => follower.sync()))
    await expectRefusal(shop.write(cached))
    expect(await value('select name from products where id = 1')).toBe('Lamp XL')
  })
})
