/** Runs `examples/orm` and `examples/postgres` on PostgreSQL and Redis through a deployment and an outage. */
import { readFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Cache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { build } from 'esbuild'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { keepBusy, startServer } from '../../integrations/frameworks/server.js'
import { terminateConnections } from '../../integrations/postgres/broken-connections.js'
import { eventually, HAS_POSTGRES, usePostgres } from '../../integrations/postgres/database.js'
import { expectMemoryLimit } from '../../integrations/postgres/memory-limit.js'
import { evaluate } from '../docs/printed.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
/** Each bundle goes where it can import its example's dependencies. */
const EXAMPLES = {
  shop: { source: 'examples/orm/main.ts', bundle: 'examples/node_modules/.cache/incidents/shop.mjs' },
  blog: { source: 'examples/postgres/server.js', bundle: 'tests/integrations/frameworks/dist/incidents/blog.mjs' },
}

const postgres = usePostgres()

async function deploy(name: keyof typeof EXAMPLES) {
  const [database, redis] = await Promise.all([postgres.open('', {}), startRedisServer()])
  const env = { ...process.env, PORT: '0', DATABASE_URL: database.url, CACHE_URL: `redis://127.0.0.1:${redis.port}` }
  async function start() {
    const server = startServer(process.execPath, [join(root, EXAMPLES[name].bundle)], { env })
    onTestFinished(server.stop)
    const url = await server.url
    return { ...server, url, get: async (path: string) => (await fetch(url + path)).text() }
  }
  return { database, redis, start }
}

async function setPrice(url: string, price: string): Promise<number> {
  const headers = { 'content-type': 'application/json' }
  return (await fetch(`${url}/products/1`, { method: 'PATCH', headers, body: JSON.stringify({ price }) })).status
}

function rename(url: string, name: string): Promise<Response> {
  const headers = { 'content-type': 'application/json' }
  return fetch(`${url}/users/1`, { method: 'PATCH', headers, body: JSON.stringify({ name }) })
}

it.each(['orm/cache.ts', 'postgres/server.js'])(
  'the in-memory cache in examples/%s has a memory limit',
  async (file) => {
    const [call] = /createCache\(.*?\}\)$/ms.exec(readFileSync(join(root, 'examples', file), 'utf8'))!
    const classes = { Product: class {}, Seller: class {}, Decimal: class {} }
    const cache = await evaluate<Cache>(`return ${call}`, {
      createCache,
      process: { env: {} },
      CACHE_URL: undefined,
      ...classes,
    })
    onTestFinished(() => cache.close())
    await expectMemoryLimit(cache)
  },
)

describe.runIf(HAS_POSTGRES && requireRedis())('the example applications on Redis', () => {
  beforeAll(async () => {
    for (const { source, bundle } of Object.values(EXAMPLES)) {
      const files = { entryPoints: [join(root, source)], outfile: join(root, bundle) }
      await build({
        ...files,
        bundle: true,
        platform: 'node',
        format: 'esm',
        packages: 'external',
        alias: workspaceAlias,
      })
    }
  })

  it.each(['shop', 'blog'] as const)("the %s leaves the developer's tables and entries alone", async (name) => {
    const { database, redis, start } = await deploy(name)
    await database.query(`create table product (id int, sku text);
      create schema blog; create table blog.users (id int primary key, name text)`)
    const caches = ['mtaio', name].map((namespace) => openCache([redis], { namespace, operationTimeout: '60s' }))
    for (const cache of caches) await cache.set('mine', 'kept')

    const example = await start()
    expect(await example.get(name === 'shop' ? '/products/1' : '/users/1')).toContain('Ada')

    expect(await database.value('select count(sku)::int from product')).toBe(0)
    expect(await database.value('select count(*)::int from blog.users')).toBe(0)
    for (const cache of caches) {
      const keys: string[] = []
      for await (const key of cache.keys()) keys.push(key)
      expect(keys).toEqual(['mine'])
    }
  })

  it('the shop exits under keep-alive traffic, after invalidating a write that was in flight', async () => {
    const { database, start } = await deploy('shop')
    const shop = await start()
    expect(await shop.get('/products/1')).toContain('19.90')
    const lock = await database.begin('select from mtaio_shop.product for update')
    const write = setPrice(shop.url, '21.00').catch(String)
    await eventually(() => database.value('select count(*)::int from pg_locks where not granted')).toBe(1)
    await keepBusy(`${shop.url}/products/1`)
    const exit = shop.terminate()
    await eventually(() => shop.get('/stats').catch(() => 'closed')).toBe('closed')
    await lock('rollback')
    const outcome = await Promise.all([write, exit])
    expect(await (await start()).get('/products/1')).toContain('21.00')
    expect(outcome).toEqual([204, 0])
  })

  it('the shop finishes its queued writes at shutdown, even if their clients have left', async () => {
    const { database, start } = await deploy('shop')
    const shop = await start()
    await database.query(`insert into mtaio_shop.product (name, price, cost, "sellerId")
      select 'Spare', 1, 1, 1 from generate_series(4, 40)`)
    const lock = await database.begin('lock table mtaio_shop.product')
    const clients = new AbortController()
    for (let id = 1; id <= 40; id++) {
      request(`${shop.url}/products/${id}`, { method: 'DELETE', signal: clients.signal })
        .on('error', () => {})
        .end()
    }
    await eventually(() => database.value('select count(*)::int from pg_locks where not granted')).toBe(10)
    await shop.get('/stats')
    clients.abort()
    const exit = shop.terminate()
    await eventually(() => shop.get('/stats').catch(() => 'closed')).toBe('closed')
    await lock('rollback')
    expect([await exit, await database.value('select count(*)::int from mtaio_shop.product')]).toEqual([0, 0])
  })

  // The applications run side by side, because the test mostly waits for their timeouts.
  it('both applications stop waiting for a hung query, and serve its page afterward', async () => {
    async function statusesOf(name: keyof typeof EXAMPLES, table: string, path: string) {
      const { database, start } = await deploy(name)
      const { url } = await start()
      const lock = await database.begin(`lock table ${table}`)
      const hung = await fetch(url + path, { signal: AbortSignal.timeout(40_000) }).then(({ status }) => status, String)
      await lock('rollback')
      return [hung, (await fetch(url + path)).status]
    }
    const [shop, blog] = await Promise.all([
      statusesOf('shop', 'mtaio_shop.product', '/products/1'),
      statusesOf('blog', 'mtaio_blog.users', '/users/1'),
    ])
    expect({ shop, blog }).toEqual({ shop: [500, 200], blog: [500, 200] })
  })

  it('the shop keeps reading and writing after Redis stops and its database connections break', async () => {
    const { database, redis, start } = await deploy('shop')
    const shop = await start()
    expect(await shop.get('/products/1')).toContain('19.90')
    await Promise.all([redis.stop(), terminateConnections(database)])
    await eventually(() => shop.get('/products/1')).toContain('19.90')
    expect(await setPrice(shop.url, '21.00')).toBe(204)
    expect(await shop.get('/products/1')).toContain('21.00')
  })

  it('the blog exits under keep-alive traffic, and shows changes made during its restart or an outage', async () => {
    const { database, redis, start } = await deploy('blog')
    const first = await start()
    await keepBusy(`${first.url}/users/1/profile`)
    expect(await first.terminate()).toBe(0)
    await database.query("update mtaio_blog.users set name = 'Augusta' where id = 1")
    const blog = await start()
    const pages = ['/users/1/profile', '/posts']
    for (const page of pages) expect(await blog.get(page)).toContain('Augusta')

    await Promise.all([redis.stop(), terminateConnections(database)])
    await database.query("update mtaio_blog.users set name = 'Alan' where id = 1")
    for (const page of pages) await eventually(() => blog.get(page)).toContain('Alan')
    expect((await rename(blog.url, 'Edsger')).status).toBe(200)
  })

  it('the blog shows a write in its response and on the next pages', async () => {
    const blog = await (await deploy('blog')).start()
    for (const name of ['Augusta', 'Alan', 'Edsger']) {
      expect(await (await rename(blog.url, name)).json()).toEqual({ id: 1, name })
      for (const page of ['/users/1/profile', '/posts']) expect(await blog.get(page)).toContain(name)
    }
  })

  it('the blog finishes its queued writes at shutdown, even if their clients have left', async () => {
    const { database, start } = await deploy('blog')
    const blog = await start()
    await database.query("insert into mtaio_blog.users select id, 'Guest' from generate_series(3, 40) id")
    const lock = await database.begin('select from mtaio_blog.users for update')
    const clients = new AbortController()
    const headers = { 'content-type': 'application/json' }
    for (let id = 1; id <= 40; id++) {
      request(`${blog.url}/users/${id}`, { method: 'PATCH', headers, signal: clients.signal })
        .on('error', () => {})
        .end('{"name":"Renamed"}')
    }
    await eventually(() => database.value('select count(*)::int from pg_locks where not granted')).toBe(10)
    // The main pool is full, so this page can only come from the read-only one.
    expect(await blog.get('/users/1')).toContain('Ada')
    clients.abort()
    const exit = blog.terminate()
    await eventually(() => blog.get('/stats').catch(() => 'closed')).toBe('closed')
    await lock('rollback')
    expect(await exit).toBe(0)
    expect(await database.value("select count(*)::int from mtaio_blog.users where name = 'Renamed'")).toBe(40)
  })
})
