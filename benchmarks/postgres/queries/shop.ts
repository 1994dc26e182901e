/** Sends the same requests to a shop with each cache. The shops take turns at each request, so all of them run for the whole time. */
import { setTimeout as sleep } from 'node:timers/promises'
import { seededRandom, shuffled } from '../../measure/random.js'
import { startWorker, type WorkerProcess } from '../../measure/worker-process.js'
import { zipfSequence } from '../../measure/zipf.js'
import { type PostgresServer, startRedisServer } from '../../test-support.js'
import { CATEGORIES, cpuOf, createCatalogue, PRODUCTS } from './catalogue.js'
import { settleAutovacuum, transactionCount, withOtherCommits } from './other-commits.js'
import { BASELINE, IN_MEMORY, type PageFigures, type Phase, type ShopResults, type Usage } from './results.js'
import type { Application, Contender, ShopSettings } from './shop-worker.js'

/**
 * The number of requests in successive *write cycles*, each of which ends with a write. The hit rate climbs throughout
 * a cycle, so only whole cycles are representative. Their lengths vary to keep the writes out of step with the polls.
 */
const CYCLE_LENGTHS = [100, 93, 107]
/** Three in ten reads are of a category's page. */
const CATEGORY_PERCENT = 30
/** How long to wait for a poll that the last request started in the background, in ms. */
const LAST_POLL = 500

const CONTENDERS: Readonly<Record<string, Contender>> = {
  [BASELINE]: {},
  [IN_MEMORY]: { mtaio: 'cachedDriver' },
  '`cachedDriver` with a near cache': { mtaio: 'nearCache' },
  "TypeORM's cache, 1 s": { duration: 1000 },
  "TypeORM's cache, 10 s": { duration: 10_000 },
  "TypeORM's cache, cleared by each writer": { duration: 3_600_000, clearsAfterWrite: true },
}

interface Traffic {
  /** Requests per second. A machine that can't keep up takes longer to send them. */
  readonly rate: number
  readonly cycles: number
}

export interface ShopPlan {
  /** The traffic that all contenders get, first as a warmup and then to be measured. */
  readonly busy: Traffic
  /** Each of these runs with and without other commits. TypeORM's caches don't poll, so they're left out. */
  readonly lighter: readonly Traffic[]
  /** Must be under a minute, after which `cachedDriver` closes a connection whose CPU time is being measured. */
  readonly idleSeconds: number
}

interface Shop extends WorkerProcess<Application> {
  readonly name: string
  /** Returns the totals since the shop was opened. */
  usage(): Promise<Usage>
}

type Sent = Pick<Phase, 'requests' | 'writes'>

export async function measureShop(server: PostgresServer, plan: ShopPlan): Promise<ShopResults> {
  const shops = await Promise.all(Object.keys(CONTENDERS).map((name, index) => openShop(server, `shop_${index}`, name)))
  const compared = shops.filter(({ name }) => name === BASELINE || CONTENDERS[name].mtaio !== undefined)
  async function measureLighter(): Promise<Phase[]> {
    const phases: Phase[] = []
    for (const [index, traffic] of plan.lighter.entries()) {
      phases.push(await measurePhase(server, compared, () => sendRequests(compared, traffic, 3 + index)))
    }
    return phases
  }

  await sendRequests(shops, plan.busy, 1)
  await takePageFigures(shops)
  await settleAutovacuum(server)
  const realistic = await withOtherCommits(server, async () => ({
    busy: await measurePhase(server, shops, () => sendRequests(shops, plan.busy, 2)),
    pages: await takePageFigures(shops),
    withOtherCommits: await measureLighter(),
  }))
  await settleAutovacuum(server)
  const withoutOtherCommits = await measureLighter()
  await sleep(LAST_POLL)
  const idle = await measurePhase(server, compared, () => sleep(plan.idleSeconds * 1000, { requests: 0, writes: 0 }))
  await Promise.all(shops.map((shop) => shop.stop()))
  return { ...realistic, withoutOtherCommits, idle }
}

async function measurePhase(server: PostgresServer, shops: readonly Shop[], send: () => Promise<Sent>): Promise<Phase> {
  const before = await Promise.all(shops.map((shop) => shop.usage()))
  const transactionsBefore = await transactionCount(server)
  const began = performance.now()
  const { requests, writes } = await send()
  const seconds = (performance.now() - began) / 1000
  const otherCommits = (await transactionCount(server)) - transactionsBefore - writes * shops.length
  const after = await Promise.all(shops.map((shop) => shop.usage()))
  const usage = Object.fromEntries(shops.map(({ name }, index) => [name, usageBetween(before[index], after[index])]))
  console.error(`${requests} requests and ${otherCommits} other commits in ${seconds.toFixed(0)} s`)
  return { seconds, requests, writes, otherCommits, usage }
}

function usageBetween(before: Usage, after: Usage): Usage {
  return {
    queries: after.queries - before.queries,
    followerQueries: after.followerQueries - before.followerQueries,
    cpuMs: after.cpuMs - before.cpuMs,
    applicationCpuMs: after.applicationCpuMs - before.applicationCpuMs,
  }
}

async function takePageFigures(shops: readonly Shop[]): Promise<Record<string, PageFigures>> {
  return Object.fromEntries(
    await Promise.all(shops.map(async (shop) => [shop.name, await shop.call('takePageFigures')])),
  )
}

async function sendRequests(shops: readonly Shop[], { rate, cycles }: Traffic, seed: number): Promise<Sent> {
  const lengths = Array.from({ length: cycles }, (_, cycle) => CYCLE_LENGTHS[cycle % CYCLE_LENGTHS.length])
  const areWrites = lengths.flatMap((length) => Array.from({ length }, (_, index) => index === length - 1))
  const random = seededRandom(seed)
  const products = zipfSequence(PRODUCTS, 0.99, areWrites.length, random)
  const began = performance.now()
  for (const [index, id] of products.entries()) {
    const isCategory = random() % 100 < CATEGORY_PERCENT
    for (const shop of shuffled(shops, random)) {
      if (areWrites[index]) await shop.call('write', id)
      else if (isCategory) await shop.call('read', 'categoryPage', id % CATEGORIES)
      else await shop.call('read', 'productPage', id)
    }
    const timeLeft = began + ((index + 1) * 1000) / rate - performance.now()
    if (timeLeft > 0) await sleep(timeLeft)
  }
  return { requests: products.length, writes: cycles }
}

async function openShop(server: PostgresServer, database: string, name: string): Promise<Shop> {
  const contender = CONTENDERS[name]
  const url = await createCatalogue(server, database, contender.mtaio !== undefined)
  // TypeORM clears its cache with FLUSHDB, so the shops cannot share a server.
  const redis = await startRedisServer()
  const settings: ShopSettings = { ...contender, url, redisPort: redis.port }
  const worker = await startWorker<Application>(new URL('shop-worker.js', import.meta.url), name, settings)
  return {
    name,
    call: worker.call,
    usage: async () => ({ ...(await worker.call('usage')), cpuMs: await cpuOf(server, database) }),
    async stop() {
      await worker.stop()
      await redis.stop()
    },
  }
}
