/**
 * Runs `examples/orm` on PostgreSQL with concurrent writes and rollbacks. Every response must reflect the writes that
 * completed before its request. Without `inheritTags` or `aroundTransaction`, some responses don't.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type PostgresServer, requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'
import { startServer } from '../../integrations/frameworks/server.js'

const examples = fileURLToPath(new URL('../../../examples', import.meta.url))

/** The shop as it is, and with one of the features edited out of its source. */
const EDITS = {
  whole: undefined,
  'no-inheritTags': ['inheritTags: true', 'inheritTags: false'],
  'no-aroundTransaction': [
    "import { aroundTransaction } from '@mtaio/core'",
    'const aroundTransaction = (_, run) => run()',
  ],
} as const
type Variant = keyof typeof EDITS

const mainOf = (variant: Variant) => join(examples, `node_modules/.cache/orm-freshness/${variant}.mjs`)

function compile(variant: Variant) {
  const [from, to] = EDITS[variant] ?? ['', '']
  return build({
    entryPoints: [join(examples, 'orm/main.ts')],
    outfile: mainOf(variant),
    bundle: true,
    packages: 'external',
    alias: workspaceAlias,
    platform: 'node',
    format: 'esm',
    plugins: [
      {
        name: 'edit',
        setup: ({ onLoad }) =>
          onLoad({ filter: /orm.(cache|shop)\.ts$/ }, ({ path }) => ({
            contents: readFileSync(path, 'utf8').replace(from, to),
            loader: 'ts',
          })),
      },
    ],
  })
}

/** A commit takes 10 ms, as with a slow disk. Other requests read the old row meanwhile. */
const SLOW_COMMITS = `
  create function pause() returns trigger language plpgsql as $$ begin perform pg_sleep(0.01); return null; end $$;
  create constraint trigger slow after update on mtaio_shop.product initially deferred for each row execute function pause();`

/** The products of one seller, so each page shows both prices. Each has one writer, whose prices only rise. */
const NAMES = new Map([
  [1, 'Teapot'],
  [2, 'Cup'],
])
const ROLLED_BACK = '999999.99'
const WRITES = 12
/** The limit for variants that are expected to fail. They stop at the first wrong response. */
const MAX_WRITES = 500

interface Shown {
  name: string
  price: string
}

/** The pages, and the prices in their JSON. */
const PAGES: Record<string, (json: any) => Shown[]> = {
  '/products/1': (product) => [product],
  '/products/2': (product) => [product],
  '/products': (products) => products,
  '/products/1/page': ({ price, moreFromSeller }) => [{ name: 'Teapot', price }, ...moreFromSeller],
}

/** Returns the wrong responses, and how many there were in all. */
async function race(urls: readonly string[], writes: number): Promise<{ wrong: string[]; responses: number }> {
  const committed = new Map<string, number>()
  const wrong: string[] = []
  let [responses, requests, isWriting] = [0, 0, true]
  const nextUrl = () => urls[requests++ % urls.length]

  const read = async (path: string) => {
    const before = new Map(committed)
    const shown = PAGES[path]!(await (await fetch(nextUrl() + path)).json())
    responses++
    for (const { name, price } of shown) {
      const least = before.get(name) ?? 0
      if (price === ROLLED_BACK) wrong.push(`${path} shows a price that was rolled back`)
      else if (Number(price) < least) wrong.push(`${path} shows ${price} after ${least}`)
    }
  }
  const write = async (prices: object) => {
    const headers = { 'content-type': 'application/json' }
    const response = await fetch(`${nextUrl()}/prices`, { method: 'PATCH', headers, body: JSON.stringify(prices) })
    await response.text()
    return response.status
  }
  const writer = async ([id, name]: [number, string]) => {
    for (let price = 100; price < 100 + writes && wrong.length === 0; price++) {
      expect(await write({ [id]: price })).toBe(204)
      committed.set(name, price)
      await Promise.all(Object.keys(PAGES).map(read))
      // There is no product 99, so the first price is rolled back.
      expect(await write({ [id]: ROLLED_BACK, 99: 1 })).toBe(409)
    }
  }
  const readers = Object.keys(PAGES).map(async (path) => {
    while (isWriting) await read(path)
  })
  const writers = Promise.all([...NAMES].map(writer)).finally(() => (isWriting = false))
  await Promise.all([writers, ...readers])
  return { wrong, responses }
}

describe.runIf(requirePostgres())('the ORM example under concurrent writes and rollbacks', () => {
  let postgres: PostgresServer
  let databases = 0
  beforeAll(async () => {
    const variants = Object.keys(EDITS) as Variant[]
    ;[postgres] = await Promise.all([startPostgres(), ...variants.map(compile)])
  })
  afterAll(() => postgres.stop())

  /** Starts processes of the shop on a new database, one after the other: the first creates the tables. */
  async function start(variant: Variant, CACHE_URL: string, processes: number): Promise<string[]> {
    const database = `shop${databases++}`
    await postgres.psql(`create database ${database}`)
    const env = { ...process.env, PORT: '0', CACHE_URL, DATABASE_URL: postgres.url(database) }
    const urls: string[] = []
    while (urls.length < processes) {
      const { url, stop } = startServer(process.execPath, [mainOf(variant)], { env })
      onTestFinished(stop)
      urls.push(await url)
    }
    await postgres.psql(SLOW_COMMITS, database)
    return urls
  }

  const stores: [where: string, processes: number, open: () => Promise<string>][] = [
    ['in memory', 1, async () => 'memory:'],
    ['in a file', 2, async () => `file:${join(temporaryFolder(), 'shop.db')}`],
  ]
  if (requireRedis()) stores.push(['on Redis', 2, async () => `redis://127.0.0.1:${(await startRedisServer()).port}`])

  describe.each(stores)('%s', (_where, processes, open) => {
    it('never responds with stale or rolled-back data', async () => {
      const urls = await start('whole', await open(), processes)
      const { wrong, responses } = await race(urls, WRITES)
      expect(wrong).toEqual([])
      expect(responses).toBeGreaterThan(NAMES.size * WRITES * Object.keys(PAGES).length)
      // Make sure that the responses weren't fresh merely because nothing was cached.
      const { hits } = (await (await fetch(`${urls[0]}/stats`)).json()) as { hits: number }
      expect(hits).toBeGreaterThan(WRITES)
    })

    it('serves a stale page if inheritTags is turned off', async () => {
      const { wrong } = await race(await start('no-inheritTags', await open(), 1), MAX_WRITES)
      expect(wrong[0]).toMatch(/^\/products\/1\/page shows/)
    })

    it('serves stale or rolled-back data if aroundTransaction is removed', async () => {
      const { wrong } = await race(await start('no-aroundTransaction', await open(), 1), MAX_WRITES)
      expect(wrong).not.toEqual([])
    })
  })
})
