/** Sends the same requests to a shop with each cache. The shops take turns at each request, so all of them run for the whole time. */
import { setTimeout as sleep } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { seededRandom, shuffled } from '../../measure/random.js'
import { quantile } from '../../measure/ratios.js'
import { zipfSequence } from '../../measure/zipf.js'
import { type PostgresServer, startRedisServer } from '../../test-support.js'
import { CATEGORIES, cpuOf, createCatalogue, PRODUCTS } from './catalogue.js'
import {
  type Connections,
  cachedConnections,
  onRedis,
  openPool,
  plainConnections,
  scopedConnections,
} from './connections.js'
import { PriceHistory } from './old-reads.js'
import type { ShopFigures, ShopResults, Usage } from './results.js'
import { openStorefront } from './storefront.js'

const REQUESTS_PER_SECOND = { busy: 100, moderate: 20, quiet: 2 }
/** In milliseconds. It's shorter than the polling interval, so every poll finds a commit. */
const UNRELATED_COMMIT_INTERVAL = 50
const REQUESTS_PER_WRITE = 100
/** Three in ten reads are of a category's page. */
const CATEGORY_PERCENT = 30

interface Contender {
  /** Opens the connections of mtaio. */
  readonly connect?: (url: string, redisPort: number) => Connections | Promise<Connections>
  /** For how long TypeORM's own cache keeps a result, ms. */
  readonly duration?: number
  readonly clearsAfterWrite?: boolean
}

const CONTENDERS: Readonly<Record<string, Contender>> = {
  'plain pg': {},
  '`cachedDriver` in memory': { connect: (url) => scopedConnections(url, new TTLCache()) },
  '`cachedDriver` with a near cache': { connect: (url, port) => scopedConnections(url, onRedis(port, true)) },
  '`cacheQueries` in memory': { connect: (url) => cachedConnections(url, new TTLCache()) },
  "TypeORM's cache, 1 s": { duration: 1000 },
  "TypeORM's cache, 10 s": { duration: 10_000 },
  "TypeORM's cache, cleared by each writer": { duration: 3_600_000, clearsAfterWrite: true },
}

interface Shop {
  readonly name: string
  read(page: 'productPage' | 'categoryPage', id: number): Promise<void>
  write(productId: number): Promise<void>
  /** Returns the totals since the shop was opened. */
  usage(): Promise<Usage>
  reads(): Omit<ShopFigures, keyof Usage | 'moderate' | 'quiet' | 'idle' | 'unrelatedCommits'>
  close(): Promise<void>
}

export async function measureShop(server: PostgresServer, seconds: number): Promise<ShopResults> {
  const shops = await Promise.all(
    Object.entries(CONTENDERS).map(([name, contender], index) => openShop(server, `shop_${index}`, name, contender)),
  )
  const { busy: busyRate, moderate: moderateRate, quiet: quietRate } = REQUESTS_PER_SECOND
  const [requests, busy] = await usageDuring(shops, () => sendRequests(shops, seconds, busyRate, 1))
  const reads = shops.map((shop) => shop.reads())
  const [moderateRequests, moderate] = await usageDuring(shops, () => sendRequests(shops, seconds, moderateRate, 3))
  const [quietRequests, quiet] = await usageDuring(shops, () => sendRequests(shops, seconds, quietRate, 2))
  // The last request may have started a poll that it has not waited for.
  await sleep(1000 / quietRate)
  const [, idle] = await usageDuring(shops, () => sleep(seconds * 1000))
  const [, unrelatedCommits] = await usageDuring(shops, () =>
    withUnrelatedCommits(server, () => sendRequests(shops, seconds, quietRate, 2)),
  )
  const figures = shops.map((shop, index): [string, ShopFigures] => [
    shop.name,
    {
      ...busy[index],
      ...reads[index],
      moderate: moderate[index],
      quiet: quiet[index],
      idle: idle[index],
      unrelatedCommits: unrelatedCommits[index],
    },
  ])
  await Promise.all(shops.map((shop) => shop.close()))
  return { seconds, requests, moderateRequests, quietRequests, contenders: Object.fromEntries(figures) }
}

/** Returns the result of a phase, and what each shop has cost its database meanwhile. */
async function usageDuring<T>(shops: readonly Shop[], phase: () => Promise<T>): Promise<[T, Usage[]]> {
  const before = await Promise.all(shops.map((shop) => shop.usage()))
  const result = await phase()
  const after = await Promise.all(shops.map((shop) => shop.usage()))
  const usage = after.map(({ queries, followerQueries, cpuMs }, index) => ({
    queries: queries - before[index].queries,
    followerQueries: followerQueries - before[index].followerQueries,
    cpuMs: cpuMs - before[index].cpuMs,
  }))
  return [result, usage]
}

/** Runs a phase while another database on the server keeps committing. Its CPU time doesn't count toward any shop. */
async function withUnrelatedCommits(server: PostgresServer, phase: () => Promise<unknown>): Promise<void> {
  const writer = openPool(server.url())
  await writer.query('create table events (at timestamptz)')
  let isRunning = true
  async function keepCommitting(): Promise<void> {
    while (isRunning) {
      await writer.query('insert into events values (now())')
      await sleep(UNRELATED_COMMIT_INTERVAL)
    }
  }
  const stop = (): void => {
    isRunning = false
  }
  await Promise.all([keepCommitting(), phase().finally(stop)])
  await writer.end()
}

/** Returns how many requests each shop got. A machine that cannot keep the pace sends fewer. */
async function sendRequests(shops: readonly Shop[], seconds: number, rate: number, seed: number): Promise<number> {
  const random = seededRandom(seed)
  const products = zipfSequence(PRODUCTS, 0.99, seconds * rate, random)
  const began = performance.now()
  let sent = 0
  for (const id of products) {
    const elapsed = performance.now() - began
    if (elapsed > seconds * 1000) break
    const timeLeft = (sent * 1000) / rate - elapsed
    if (timeLeft > 0) await sleep(timeLeft)
    // The place of the write varies, or it would fall into step with the polls.
    const isWrite = sent % REQUESTS_PER_WRITE === (37 * Math.floor(sent / REQUESTS_PER_WRITE)) % REQUESTS_PER_WRITE
    const isCategory = random() % 100 < CATEGORY_PERCENT
    for (const shop of shuffled(shops, random)) {
      if (isWrite) await shop.write(id)
      else if (isCategory) await shop.read('categoryPage', id % CATEGORIES)
      else await shop.read('productPage', id)
    }
    sent++
  }
  return sent
}

async function openShop(server: PostgresServer, database: string, name: string, contender: Contender): Promise<Shop> {
  const { connect, duration, clearsAfterWrite } = contender
  const url = await createCatalogue(server, database, connect !== undefined)
  // TypeORM clears its cache with FLUSHDB, so the shops cannot share a server.
  const redis = await startRedisServer()
  const connections = connect ? await connect(url, redis.port) : plainConnections()
  const ormCache = duration === undefined ? undefined : { redisPort: redis.port, duration }
  const storefront = await openStorefront(url, connections, ormCache)
  const writer = openPool(url)
  const history = new PriceHistory()
  const latencies: number[] = []
  const ages: number[] = []
  let writes = 0
  return {
    name,
    async read(page, id) {
      const began = performance.now()
      const prices = await connections.cached(() => storefront[page](id))
      latencies.push(performance.now() - began)
      const age = history.ageOf(prices, began)
      if (age !== undefined) ages.push(age)
    },
    async write(productId) {
      await writer.query('update prices set amount = amount + 1 where product_id = $1', [productId])
      history.raise(productId, performance.now())
      writes++
      if (clearsAfterWrite) await storefront.clearCache()
    },
    async usage() {
      const { readers, follower } = connections.roundTrips
      return { queries: readers + follower + writes, followerQueries: follower, cpuMs: await cpuOf(server, database) }
    },
    reads() {
      const sorted = latencies.toSorted((a, b) => a - b)
      const latency = { median: quantile(sorted, 0.5), p99: quantile(sorted, 0.99) }
      return { latency, oldReads: ages.length, oldestMs: Math.max(0, ...ages), stats: connections.getStats?.() }
    },
    async close() {
      await Promise.all([storefront.close(), writer.end()])
      await connections.close()
      await redis.stop()
    },
  }
}
