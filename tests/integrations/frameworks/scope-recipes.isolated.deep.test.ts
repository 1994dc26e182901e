/** The recipes of docs/pools.md under concurrent requests, with the libraries that they are for. */
import { AsyncResource } from 'node:async_hooks'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { aroundTransaction, type Cache, TTLCache, verifyHits } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { cachedMethod } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { transformSync } from 'esbuild'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { gate, turn, until, warningsOf } from '../../promises/freshness/scopes/fixture.js'
import { type Snippet, snippetsOf } from '../../repository/docs/snippets.js'
import { typeCheck } from '../../repository/docs/type-check.js'
import { terminateConnections, watchUncaughtErrors } from '../postgres/broken-connections.js'
import { HAS_POSTGRES, openPool, requireFramework, usePostgres as startForThisFile } from '../postgres/database.js'
import { expectMemoryLimit } from '../postgres/memory-limit.js'

const page = readFileSync(new URL('../../../docs/pools.md', import.meta.url), 'utf8')
const [readPool, drizzleAlone, nestAlone, dataLoader, queue] = snippetsOf(
  'docs/pools.md',
  page.replaceAll('```typescript', '```ts'),
) as [Snippet, Snippet, Snippet, Snippet, Snippet]
const withReadPool = (snippet: Snippet) => ({ ...snippet, code: `${readPool.code}${snippet.code}export { reads }\n` })
const [drizzle, nest] = [withReadPool(drizzleAlone), withReadPool(nestAlone)]
/** The Drizzle recipe, whose orders call `hooks.afterSale` inside their transaction. */
const hooked = `${drizzle.code.replace(/await sell\(.*/, '$&; await hooks.afterSale?.()')}export const hooks = {}`

const SHOP = `
  create table products (id integer primary key, stock integer not null);
  create table flags (name text primary key, enabled boolean not null);
  insert into products select id, 25 from generate_series(1, 10) id;
  insert into flags values ('sale', true);`

const SERIALIZABLE = { isolationLevel: 'serializable' }
const isolationOf = async (tx: any) => (await tx.execute('show transaction_isolation')).rows[0].transaction_isolation

const postgres = startForThisFile()
const range = (length: number) => Array.from({ length }, (_, n) => n)
let modules = 0

/** Returns what the code exports. Each call makes a module of its own, because the module holds the cache. */
async function load(code: string, env: Record<string, string> = {}): Promise<any> {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const folder = fileURLToPath(new URL('dist/recipes', import.meta.url))
  const path = join(folder, `scopes-${++modules}.ts`)
  const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } }
  mkdirSync(folder, { recursive: true })
  writeFileSync(path, transformSync(code, { loader: 'ts', tsconfigRaw }).code)
  const exported = await import(path)
  onTestFinished(() => exported.cache?.close())
  onTestFinished(() => exported.reads?.end())
  return exported
}

/** Closes a recipe's pool when the test ends. */
function endLater(pool: any): void {
  pool.on('error', () => {})
  onTestFinished(() => pool.end())
}

/** Call this before loading a recipe, which passes `console.error` itself as a listener. */
function captureErrorLog() {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  return log
}

/** Sends 60 concurrent orders for 50 items, mixed with reads. The pool has ten connections. */
async function sellOut(shop: { order(id: number): Promise<unknown>; stockOf(id: number): Promise<number> }) {
  expect([await shop.stockOf(1), await shop.stockOf(2)]).toEqual([25, 25])
  const sold = [0, 0, 0]
  const order = async (id: number): Promise<string> => {
    const outcome = await shop.order(id).then(
      () => 'sold',
      ({ message }) => message,
    )
    if (outcome === 'sold') sold[id]!++
    const atMost = 25 - sold[id]!
    const stock = await shop.stockOf(id)
    // The stock must be neither stale nor rolled back.
    expect(stock).toBeLessThanOrEqual(atMost)
    expect(stock).toBeGreaterThanOrEqual(0)
    return outcome
  }
  const outcomes = await Promise.all(range(60).map((n) => order(1 + (n % 2))))
  expect(outcomes.sort()).toEqual([...Array(50).fill('sold'), ...Array(10).fill('sold out')])
  expect([await shop.stockOf(1), await shop.stockOf(2)]).toEqual([0, 0])
}

interface Transacting {
  /** The pool of `pg`, with ten connections. */
  readonly pool: any
  transaction(body: () => Promise<unknown>): Promise<unknown>
  /** Returns Drizzle on the caller's connection. */
  db(): any
  /** Returns the stock of a product through the cache. */
  read(id: number): Promise<number>
}

/**
 * Runs 30 requests whose cached calls outlive their nested transactions. The calls resume while every pool connection
 * holds another request's uncommitted row, which is then rolled back.
 */
async function outliveTransactions({ pool, transaction, db, read }: Transacting): Promise<void> {
  const ids = range(10).map((n) => n + 1)
  const readAll = () => Promise.all(ids.map(read))
  const rollBack = () => Promise.reject(new Error('rolled back'))
  const transactionId = async () => (await db().execute('select pg_current_xact_id() as id')).rows[0].id
  const [resume, finish] = [gate(), gate()]
  const late: Promise<number[]>[] = []
  const request = (n: number) =>
    transaction(async () => {
      const fails = n % 3 === 0
      const readLater = () => late.push(resume.wait().then(readAll))
      const outer = await transactionId()
      await transaction(async () => {
        expect(await transactionId()).toBe(outer)
        readLater()
      })
      readLater()
      return fails ? rollBack() : 'committed'
    }).catch(({ message }) => message)
  expect(new Set(await Promise.all(range(30).map(request)))).toEqual(new Set(['committed', 'rolled back']))

  let written = 0
  const others = ids.map((id) =>
    transaction(async () => {
      await db().execute(`update products set stock = -1 where id = ${id}`)
      written++
      await finish.wait().then(rollBack)
    }),
  )
  await until(() => expect(written).toBe(10))
  let isAnswered = false
  const answers = Promise.all(late).finally(() => {
    isAnswered = true
  })
  resume.open()
  await until(() => expect(isAnswered || pool.waitingCount > 0).toBe(true))
  finish.open()
  await Promise.allSettled(others)
  expect(new Set([...(await answers).flat(), ...(await readAll())])).toEqual(new Set([25]))
}

it('the recipes in docs/pools.md pass the type check', () => {
  const root = fileURLToPath(new URL('../../..', import.meta.url))
  const complaints = typeCheck(root, [drizzle, nest, dataLoader, queue], {
    experimentalDecorators: true,
    exactOptionalPropertyTypes: false,
  })
  expect([...complaints.values()].flat()).toEqual([])
}, 180_000)

describe.each(['memory', 'a file', ...(requireRedis() ? ['Redis'] : [])])('recipes with a cache in %s', (kind) => {
  let redis: RedisServer | undefined
  beforeAll(async () => {
    if (kind === 'Redis') redis = await startRedisServer()
  })
  afterAll(() => redis?.stop())

  /** Loads a recipe with an empty cache. */
  async function open(code: string, env: Record<string, string> = {}): Promise<any> {
    const url = redis ? `redis://127.0.0.1:${redis.port}` : kind === 'memory' ? 'memory:' : `sqlite:${tempPath()}`
    const recipe = await load(code, { CACHE_URL: url, ...env })
    await until(() => recipe.cache.clear())
    return recipe
  }

  /** Returns a proxy in front of Redis, and the environment that connects a recipe through it. */
  async function openProxy() {
    const proxy = await FaultProxy.open(redis!.port)
    onTestFinished(() => proxy.close())
    return { proxy, env: { CACHE_URL: `redis://127.0.0.1:${proxy.port}` } }
  }

  describe.runIf(HAS_POSTGRES)('loaders inside a transaction', () => {
    if (kind === 'memory') {
      it.each([
        ['Drizzle', drizzle],
        ['NestJS', nest],
      ])('use a cache that is limited to 10,000 entries in the %s recipe', async (_name, { code }) => {
        const { cache } = await open(code, { DATABASE_URL: postgres.server().url() })
        await cache.setMany(range(10_100).map((id) => [`stock:${id}`, null]))
        expect(cache.getStats().evictions).toBe(100)
      })
    }

    if (kind === 'Redis') {
      it.each(['Drizzle', 'NestJS'])('complete an order with %s while Redis is down', async (name) => {
        const uncaught = watchUncaughtErrors()
        const { proxy, env } = await openProxy()
        const shop =
          name === 'NestJS'
            ? (await openNest(env)).shop
            : await open(drizzle.code, { ...env, DATABASE_URL: (await postgres.open(SHOP, {})).url })
        if (shop.pool) endLater(shop.pool.$client)
        expect(await shop.stockOf(1)).toBe(25)
        await proxy.close()
        await shop.order(1)
        expect([await shop.stockOf(1), uncaught]).toEqual([24, []])
        if (shop.sell) await expect(shop.sell(shop.pool, 1)).resolves.toBeUndefined()
      })
    }

    async function openHooked() {
      const recipe = await open(hooked, { DATABASE_URL: (await postgres.open(SHOP, {})).url })
      endLater(recipe.pool.$client)
      return recipe
    }

    it("don't exhaust the connection pool, and load a feature flag only once from the read-only pool", async () => {
      const recipe = await openHooked()
      const flags = recipe.cache.namespace('flags')
      const loadFlags = vi.fn(async () => (await recipe.reads.query('select * from flags')).rows)
      recipe.hooks.afterSale = () => Promise.all([recipe.stockOf(3), flags.getOrSet('all', loadFlags)])
      await sellOut(recipe)
      expect(loadFlags).toHaveBeenCalledOnce()
    })

    it("don't leave a rolled-back row in another namespace's entry", async () => {
      const { cache, hooks, order, stockOf } = await openHooked()
      const page = () => cache.getOrSet('page', () => stockOf(1))
      hooks.afterSale = () => page().then(() => Promise.reject(new Error('declined')))
      await expect(order(1)).rejects.toThrow('declined')
      expect(await page()).toBe(25)
    })

    it('let a failed transaction schedule its own retry', async () => {
      const { hooks, order, stockOf } = await openHooked()
      const ended = gate()
      let retry: Promise<unknown> | undefined
      hooks.afterSale = vi.fn().mockImplementationOnce(() => {
        retry = ended.wait().then(() => order(1))
        throw new Error('declined')
      })
      await expect(order(1)).rejects.toThrow('declined')
      expect(await stockOf(1)).toBe(25)
      ended.open()
      await retry
      expect(await stockOf(1)).toBe(24)
    })

    it('survive connections that break in a transaction and while idle', async () => {
      const uncaught = watchUncaughtErrors()
      const database = await postgres.open(SHOP, {})
      const recipe = await open(hooked, { DATABASE_URL: database.url })
      const pools = [recipe.pool.$client, recipe.reads]
      onTestFinished(() => recipe.pool.$client.end())
      await Promise.all([recipe.stockOf(1), recipe.stockOf(2)])

      recipe.hooks.afterSale = vi.fn().mockImplementationOnce(() => terminateConnections(database))
      await expect(recipe.order(1)).rejects.toThrow()
      await until(() => expect(pools.map((pool) => pool.totalCount)).toEqual([0, 0]))
      await recipe.order(1)
      expect([await recipe.stockOf(1), uncaught]).toEqual([24, []])
    })

    async function openNest(env: Record<string, string> = {}, code = nest.code) {
      const { url } = await postgres.open(SHOP, {})
      const start = `
        import { ClsPluginTransactional } from '@nestjs-cls/transactional'
        import { KeyvStore } from '@mtaio/core/keyv'
        import { CACHE_MANAGER, CacheModule } from '@nestjs/cache-manager'
        import { Keyv } from 'keyv'
        import { Module } from '@nestjs/common'
        import { NestFactory } from '@nestjs/core'
        import { ClsModule } from 'nestjs-cls'
        export const orm = drizzle(process.env.DATABASE_URL)
        @Module({ providers: [{ provide: 'DB', useValue: orm }], exports: ['DB'] })
        class Database {}
        const plugin = new ClsPluginTransactional({ imports: [Database], adapter })
        @Injectable()
        export class Runner {
          @Transactional()
          async run(body) { return body() }
        }
        const cacheModule = CacheModule.register({ stores: [new Keyv({ store: new KeyvStore(cache) })] })
        @Module({ imports: [ClsModule.forRoot({ global: true, plugins: [plugin] }), cacheModule], providers: [Shop, Runner] })
        class App {}
        export const app = await NestFactory.createApplicationContext(App, { logger: ['error'], abortOnError: false })
        export const manager = app.get(CACHE_MANAGER)
        export const transactions = app.get(TransactionHost)`
      const { app, orm, manager, transactions, Shop, Runner } = await open(code + start, { ...env, DATABASE_URL: url })
      endLater(orm.$client)
      onTestFinished(() => app.close())
      return { pool: orm.$client, manager, txHost: transactions, shop: app.get(Shop), runner: app.get(Runner) }
    }

    it.each(['commit', 'rollback'])('let background work write after a %s with NestJS', async (outcome) => {
      const { shop, runner } = await openNest()
      const ended = gate()
      let background: Promise<unknown> | undefined
      const request = runner.run(async () => {
        background = ended.wait().then(() => shop.order(1))
        if (outcome === 'rollback') throw new Error('declined')
      })
      await Promise.allSettled([request])
      expect(await shop.stockOf(1)).toBe(25)
      ended.open()
      await background
      expect(await shop.stockOf(1)).toBe(24)
    })

    if (kind === 'Redis') {
      it('roll back a background transaction that begins during a slow invalidation with NestJS', async () => {
        const { proxy, env } = await openProxy()
        const { pool, shop, runner } = await openNest(env)
        const released = new Promise((resolve) => pool.once('release', resolve)).then(turn)
        const orderAndFail = () => shop.order(2).then(() => Promise.reject(new Error('declined')))
        let background: Promise<unknown> | undefined
        proxy.delay = 100
        await runner.run(async () => {
          await shop.order(1)
          background = expect(released.then(() => runner.run(orderAndFail))).rejects.toThrow('declined')
        })
        await background
        expect([await shop.stockOf(1), await shop.stockOf(2)]).toEqual([24, 25])
      })
    }

    it.each(['REQUIRED', 'NESTED', 'REQUIRES_NEW'])('invalidate after a %s transaction with NestJS', async (mode) => {
      const { txHost, shop } = await openNest()
      const readInOtherRequest = AsyncResource.bind(() => shop.stockOf(1))
      await txHost.withTransaction(() => txHost.withTransaction(mode, () => shop.order(1).then(readInOtherRequest)))
      expect(await shop.stockOf(1)).toBe(24)
    })

    it('return the new row after a refresh in a transaction with NestJS', async () => {
      const { txHost, shop, runner } = await openNest()
      expect(await shop.stockOf(1)).toBe(25)
      await runner.run(async () => {
        await txHost.tx.execute('update products set stock = 10 where id = 1')
        await cachedMethod(shop as { stockOf(id: number): Promise<number> }, 'stockOf').refresh(1)
      })
      expect(await shop.stockOf(1)).toBe(10)
    })

    it('keep and invalidate a REQUIRES_NEW order when the outer transaction fails with NestJS', async () => {
      const { txHost, shop, runner } = await openNest()
      const readBoth = () => Promise.all([shop.stockOf(1), shop.stockOf(2)])
      expect(await readBoth()).toEqual([25, 25])
      const request = runner.run(async () => {
        await shop.order(1)
        await txHost.withTransaction('REQUIRES_NEW', () => shop.order(2))
        throw new Error('declined')
      })
      await expect(request).rejects.toThrow('declined')
      expect(await readBoth()).toEqual([25, 24])
    })

    it('keep an isolation level, and roll back to a savepoint, with Drizzle', async () => {
      const { cache, pool, sell, stockOf } = await openHooked()
      const readBoth = () => Promise.all([stockOf(1), stockOf(2)])
      await readBoth()
      const body = async (tx: any) => {
        await sell(tx, 1)
        const nested = tx.transaction((savepoint: any) => sell(savepoint, 2).then(() => savepoint.rollback()))
        await expect(nested).rejects.toThrow('Rollback')
        return isolationOf(tx)
      }
      const level = await aroundTransaction(cache.namespace('shop'), () => pool.transaction(body, SERIALIZABLE))
      expect([level, await readBoth()]).toEqual(['serializable', [24, 25]])
    })

    it('keep an isolation level, and roll back to a savepoint, with NestJS', async () => {
      const { txHost, shop } = await openNest()
      const readBoth = () => Promise.all([shop.stockOf(1), shop.stockOf(2)])
      const readInOtherRequest = AsyncResource.bind(readBoth)
      const level = await txHost.withTransaction(SERIALIZABLE, async () => {
        await shop.order(1)
        const nested = txHost.withTransaction('NESTED', () => shop.order(2).then(() => txHost.tx.rollback()))
        await expect(nested).rejects.toThrow('Rollback')
        expect(await readInOtherRequest()).toEqual([25, 25])
        return isolationOf(txHost.tx)
      })
      expect([level, await readBoth()]).toEqual(['serializable', [24, 25]])
    })

    describe.each(['Drizzle', 'NestJS'])('with the %s recipe', (name) => {
      async function openShop() {
        if (name === 'NestJS') {
          const { pool, shop, runner } = await openNest()
          const orderAnd = (id: number, step: () => unknown) => runner.run(() => shop.order(id).then(step))
          return { pool, shop, orderAnd }
        }
        const shop = await openHooked()
        const orderAnd = (id: number, step: () => unknown) => {
          shop.hooks.afterSale = vi.fn().mockImplementationOnce(step)
          return shop.order(id)
        }
        return { pool: shop.pool.$client, shop, orderAnd }
      }

      it("let a 'finish' listener write after a route has replied 409 and rolled back", async () => {
        const { shop, orderAnd } = await openShop()
        const readBoth = () => Promise.all([shop.stockOf(1), shop.stockOf(2)])
        await readBoth()
        const orders: Promise<unknown>[] = []
        const server = createServer((_request, response) => {
          response.on('finish', () => orders.push(shop.order(2).catch(String)))
          const decline = () => {
            response.writeHead(409).end()
            throw new Error('declined')
          }
          orders.push(orderAnd(1, decline).catch(String))
        })
        onTestFinished(() => void server.close())
        await once(server.listen(0, '127.0.0.1'), 'listening')
        const { status } = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
        expect([status, ...(await Promise.all(orders))]).toEqual([409, 'Error: declined', undefined])
        expect(await readBoth()).toEqual([25, 24])
      })

      it('reject an order for a sold-out product', async () => {
        const { pool, shop } = await openShop()
        await pool.query('update products set stock = 0 where id = 1')
        await expect(shop.order(1)).rejects.toThrow('sold out')
        expect(await shop.stockOf(1)).toBe(0)
      })

      it('log a failed load in their namespace', async () => {
        const log = captureErrorLog()
        const { pool, shop } = await openShop()
        await pool.query('drop table products')
        await expect(shop.stockOf(1)).rejects.toThrow()
        await vi.waitFor(() => expect(log).toHaveBeenCalledOnce(), 5000)
      })

      it('use the read-only pool when no transaction is open', async () => {
        const { pool, shop } = await openShop()
        expect([await shop.stockOf(1), pool.totalCount]).toEqual([25, 0])
      })
    })

    it("don't exhaust the connection pool with NestJS", async () => {
      await sellOut((await openNest()).shop)
    })

    it("don't discard a one-time code that NestJS's cache manager stores in the same transaction", async () => {
      const { manager, shop, runner } = await openNest()
      expect(await shop.stockOf(1)).toBe(25)
      await runner.run(() => shop.order(1).then(() => manager.set('code:ada', '4711', 60_000)))
      expect([await manager.get('code:ada'), await shop.stockOf(1)]).toEqual(['4711', 24])
    })

    it('invalidate the stock with NestJS when the writer has a second parameter', async () => {
      const { shop } = await openNest({}, nest.code.replace('order(id: number', '$&, details: object'))
      expect(await shop.stockOf(1)).toBe(25)
      await shop.order(1, { isGift: true })
      expect(await shop.stockOf(1)).toBe(24)
    })

    it.each([1, '1'])('invalidate the stock for numeric and string IDs with NestJS after order(%j)', async (id) => {
      const { shop } = await openNest()
      expect([await shop.stockOf(1), await shop.stockOf('1')]).toEqual([25, 25])
      await shop.order(id)
      expect([await shop.stockOf(1), await shop.stockOf('1')]).toEqual([24, 24])
    })

    it("don't cache an uncommitted row with NestJS when other code began the transaction", async () => {
      const { txHost, shop, runner } = await openNest()
      const order = txHost.withTransaction(async () => {
        await txHost.tx.execute('update products set stock = -1 where id = 1')
        expect(await runner.run(() => shop.stockOf(1))).toBe(-1)
        throw new Error('rolled back')
      })
      await expect(order).rejects.toThrow('rolled back')
      expect(await shop.stockOf(1)).toBe(25)
    })

    it('read only committed rows if they outlive the transaction, with NestJS', async () => {
      const { pool, txHost, shop, runner } = await openNest()
      const transaction = (body: () => Promise<unknown>) => runner.run(body)
      await outliveTransactions({ pool, transaction, db: () => txHost.tx, read: (id) => shop.stockOf(id) })
    })
  })

  describe('GraphQL with DataLoader', () => {
    const { buildSchema, graphql } = requireFramework('graphql')
    const schema = buildSchema('type User { name: String } type Query { user(id: Int): User, card(id: Int): String }')
    const DATABASE = `
      export const names = new Map(Array.from({ length: 5 }, (_, id) => [id, '0']))
      export const batches = []
      export const admins = new Set()
      const db = {
        async findUsers(ids, viewerId) {
          batches.push(ids)
          const emailOf = (id) => (id === viewerId || admins.has(viewerId) ? id + '@example.com' : null)
          const rows = ids.map(Number).map((id) => ({ id, name: names.get(id), email: emailOf(id) }))
          await new Promise(setImmediate)
          return rows.filter(({ id }) => names.has(id)).reverse()
        },
        findPosts: async (ids, viewerId) => ids.filter((id) => id === viewerId).map((id) => ({ id, title: 'Draft' })),
      }
    `

    async function openServer(code = dataLoader.code, env: Record<string, string> = {}) {
      const { cache, createContext, names, batches, admins } = await open(DATABASE + code, env)
      const rootValue = {
        user: ({ id }: any, context: any) => context.user(id),
        // A parent entry without tags of its own.
        card: ({ id }: any, context: any) => cache.getOrSet(`card:${id}`, async () => (await context.user(id)).name),
      }
      const query = async (source: string, contextValue = createContext(null)) => {
        const { data, errors } = await graphql({ schema, source, rootValue, contextValue })
        expect(errors).toBeUndefined()
        return data
      }
      const rename = (id: number, name: string) => {
        names.set(id, name)
        return cache.deleteByTag(`user:${id}`)
      }
      return { cache, names, admins, query, rename, batches, createContext }
    }

    const CARDS = `{ ${range(5).map((id) => `card${id}: card(id: ${id})`)} }`

    it('keeps two users, an anonymous visitor, and two loaders separate, on concurrent misses and on hits', async () => {
      const { cache, createContext } = await openServer()
      const visit = (viewerId: number | null) => {
        const { user, post } = createContext(viewerId)
        return Promise.all([user(1), user(2), post(1)])
      }
      for (const round of ['misses', 'hits']) {
        expect(await Promise.all([1, 2, null].map(visit)), round).toMatchObject([
          [{ email: '1@example.com' }, { email: null }, { title: 'Draft' }],
          [{ email: null }, { email: '2@example.com' }, null],
          [{ email: null }, { email: null }, null],
        ])
        expect(cache.getStats().loads, round).toBe(9)
      }
    })

    it("doesn't show other users the changes that a resolver makes to a row", async () => {
      const { createContext } = await openServer()
      Object.assign(await createContext(1).user(3), { note: 'private' })
      expect(await createContext(2).user(3)).not.toHaveProperty('note')
    })

    it("doesn't hide a row after a resolver passes its ID as a string", async () => {
      const { createContext } = await openServer()
      expect(await createContext(null).user('1')).toMatchObject({ id: 1 })
      expect(await createContext(null).user(1)).toMatchObject({ id: 1 })
    })

    it("invalidates a changed or new row for every user, and keeps the other loader's entries", async () => {
      const { cache, createContext, rename } = await openServer()
      const namesOf = (id: number) =>
        Promise.all([1, 2, null].map(async (viewerId) => (await createContext(viewerId).user(id))?.name))
      await createContext(1).post(1)
      for (const id of [1, 99]) {
        await namesOf(id)
        await rename(id, 'new')
        expect(await namesOf(id)).toEqual(['new', 'new', 'new'])
      }
      const { loads } = cache.getStats()
      await createContext(1).post(1)
      expect(cache.getStats().loads).toBe(loads)
    })

    it("invalidates one user's entries when their permissions change", async () => {
      const { cache, createContext, admins, batches } = await openServer()
      const emails = () => Promise.all([1, 2].map(async (viewerId) => (await createContext(viewerId).user(3)).email))
      admins.add(1).add(2)
      expect(await emails()).toEqual(['3@example.com', '3@example.com'])
      admins.delete(1)
      await cache.deleteByTag('viewer:1')
      expect([await emails(), batches.length]).toEqual([[null, '3@example.com'], 3])
    })

    it('reads fresh rows in aroundTransaction, and caches none that are rolled back', async () => {
      const { cache, createContext, names } = await openServer()
      const read = () => Promise.all([1, 2].map(createContext(1).user))
      await createContext(1).user(1)
      const transaction = aroundTransaction(cache, async () => {
        names.set(1, 'uncommitted').set(2, 'uncommitted')
        expect(await read()).toMatchObject([{ name: 'uncommitted' }, { name: 'uncommitted' }])
        names.set(1, '0').set(2, '0')
        throw new Error('rolled back')
      })
      await expect(transaction).rejects.toThrow('rolled back')
      expect(await read()).toMatchObject([{ name: '0' }, { name: '0' }])
    })

    if (kind === 'memory') {
      it('has a memory limit', async () => {
        await expectMemoryLimit((await openServer()).cache)
      })
    }

    if (kind === 'Redis') {
      it('leaves the sessions on the same server intact when it is cleared', async () => {
        const { cache } = await openServer()
        const other = createCache(process.env.CACHE_URL, { operationTimeout: '20s' })
        onTestFinished(() => other.close())
        const sessions = other.namespace('sessions', { originals: true })
        await sessions.set('ada', 'logged in')
        await cache.clear()
        expect(await sessions.get('ada')).toBe('logged in')
      })
    }

    if (kind === 'Redis') {
      it('batches 100 misses, even while Redis is down', async () => {
        const uncaught = watchUncaughtErrors()
        const { proxy, env } = await openProxy()
        const { createContext, batches } = await openServer(dataLoader.code, env)
        const read = () => Promise.all(range(100).map(createContext(1).user))
        const rows = await read()
        expect(batches.splice(0).length).toBeLessThan(10)
        await proxy.close()
        // Each read that discovers the outage retries after a random pause, so a faster machine makes more batches.
        expect(await read()).toEqual(rows)
        batches.length = 0
        expect([await read(), uncaught]).toEqual([rows, []])
        expect(batches.length).toBeLessThan(10)
      })
    }

    it('never serves a stale parent entry while writers race with readers, and still batches loads', async () => {
      const { query, rename, batches } = await openServer()
      const versions = [0, 0, 0, 0, 0]
      const write = async (id: number) => {
        for (let version = 1; version <= 10; version++) {
          await rename(id, `${version}`)
          versions[id] = version
          await query(CARDS)
        }
      }
      const read = async () => {
        for (let request = 0; request < 20; request++) {
          const atLeast = [...versions]
          const cards = Object.values(await query(CARDS)).map(Number)
          expect(cards.filter((version, id) => version < atLeast[id]!)).toEqual([])
        }
      }
      await Promise.all([...range(5).map(write), ...range(8).map(read)])
      expect(Object.values(await query(CARDS))).toEqual(Array(5).fill('10'))
      expect(Math.max(...batches.map((ids: number[]) => ids.length))).toBeGreaterThan(1)
    })

    it.each([
      ['cache: false', 'new'],
      ['cache: true', '0'],
    ])("with %s, a request that outlasts a write leaves '%s' in the cache", async (option, expected) => {
      const { query, rename, createContext } = await openServer(dataLoader.code.replace('cache: false', option))
      const slowRequest = createContext(null)
      await query('{ user(id: 1) { name } }', slowRequest)
      await rename(1, 'new')
      await query('{ user(id: 1) { name } }', slowRequest)
      expect(await query('{ card(id: 1) }')).toEqual({ card: expected })
    })
  })

  it('a task in a shared queue runs in the transaction scope of the request that enqueued it', async () => {
    // p-queue 10 would keep the scope without the recipe.
    const { cache, enqueue } = await open(`${queue.code.replace("'p-queue'", "'p-queue-9'")}
      import { createCache } from '@mtaio/distributed'
      export const cache = createCache(process.env.CACHE_URL)`)
    const request = (n: number) => {
      const task = () => turn().then(() => cache.set(`${n}`, n))
      return n % 3 === 0 ? aroundTransaction(cache, () => enqueue(task)) : enqueue(task)
    }
    await Promise.all(range(60).map(request))
    const values = await cache.getMany(range(60).map(String))
    expect([...values.values()]).toEqual(range(60).map((n) => (n % 3 === 0 ? undefined : n)))
  })
})

describe('the library behavior described in docs/pools.md', () => {
  type Run = ((task: () => Promise<unknown>) => Promise<unknown>) & { queued?(): Promise<unknown> }
  const QUEUES: Record<string, () => Promise<Run>> = {
    'p-queue 9': () => openPQueue('p-queue-9'),
    'p-queue 10': () => openPQueue('p-queue'),
    async 'Bottleneck 2'() {
      const limiter = new (requireFramework('bottleneck'))({ maxConcurrent: 1 })
      const queued = () => until(() => expect(limiter.queued()).toBe(1))
      return Object.assign((task: unknown) => limiter.schedule(task), { queued })
    },
    'p-limit 3': async () => requireFramework('p-limit-3')(1),
    'p-limit 7': async () => (await load("export { default } from 'p-limit'")).default(1),
  }

  async function openPQueue(name: string): Promise<Run> {
    const queue = new (await load(`export { default } from '${name}'`)).default({ concurrency: 1 })
    return (task) => queue.add(task)
  }

  /** Queues a `set` behind the task of another request's transaction. Returns whether the value was stored. */
  async function isSetStored(cache: Cache, run: Run, bind: (task: () => Promise<void>) => () => Promise<void>) {
    const [first, commit] = [gate(), gate()]
    const transaction = aroundTransaction(cache, () => run(first.wait).then(commit.wait))
    await first.reached
    const set = run(bind(() => cache.set('k', 1)))
    await run.queued?.()
    first.open()
    await set
    commit.open()
    await transaction
    return cache.has('k')
  }

  async function expectScopes(open: () => Promise<Run>, keepsScope: boolean): Promise<void> {
    expect(await isSetStored(new TTLCache(), await open(), (task) => task)).toBe(keepsScope)
    expect(await isSetStored(new TTLCache(), await open(), (task) => AsyncResource.bind(task))).toBe(true)
  }

  it.each(Object.keys(QUEUES))("%s keeps the caller's transaction scope for a task bound with AsyncResource", (name) =>
    expectScopes(QUEUES[name]!, name === 'p-queue 10' || name === 'p-limit 7'),
  )

  it.runIf(HAS_POSTGRES)('a pg callback keeps its transaction scope only with AsyncResource.bind', async () => {
    const { url } = await postgres.open(SHOP, {})
    await expectScopes(async () => {
      const pool = openPool(url, 1)
      return (task) => new Promise((resolve) => pool.query('select 1', () => resolve(task())))
    }, false)
  })

  it.runIf(HAS_POSTGRES)('loaders in ten transactions that exhaust the pool trigger a deadlock warning', async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock })
    const warnings = warningsOf(/deadlock/)
    const pool = openPool((await postgres.open(SHOP, {})).url)
    const clients = await Promise.all(range(10).map(() => pool.connect()))
    const find = () => cache.getOrSet('k', () => pool.query('select 1'))
    const transactions = clients.map(() => aroundTransaction(cache, find))
    await until(() => expect(pool.waitingCount).toBe(10))
    clock.advance(5000)
    expect(warnings).toHaveLength(1)
    for (const client of clients) client.release()
    await Promise.all(transactions)
  })

  it('a delete still applies when p-queue runs it right after a loader that verifyHits called', async () => {
    const cache = new TTLCache()
    const run = await QUEUES['p-queue 9']!()
    const stop = verifyHits(cache, { share: 1 })
    onTestFinished(stop)
    const held = gate()
    await cache.setMany({ checked: 1, other: 'old' })
    await cache.getOrSet('checked', () =>
      run(held.wait)
        .then(turn)
        .then(() => 1),
    )
    await held.reached
    const write = run(() => cache.delete('other'))
    held.open()
    await Promise.all([write, stop.flush()])
    expect(await cache.has('other')).toBe(false)
  })
})
