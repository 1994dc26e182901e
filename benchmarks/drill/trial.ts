/**
 * Runs one shop through one incident. Each trial has its own process, Redis server, and database, so that trials can
 * run concurrently.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { postgresSetup } from '@mtaio/core/postgres'
import { seededRandom } from '../measure/random.js'
import { infoOf, type Server } from '../measure/server-info.js'
import { startWorker } from '../measure/worker-process.js'
import { type PostgresServer, startRedisServer } from '../test-support.js'
import { CONTENDERS, type ContenderName } from './contenders/index.js'
import { Customers } from './customers.js'
import { openPool, raisePrice, schemaFor, TABLES } from './database.js'
import type { DrillEvent, Stage } from './events.js'
import { sendRequests } from './send.js'
import { type Counts, Tally } from './tally.js'
import { drawProducts, drawRoutes, LEAD_MS, planRequests, type Size } from './traffic.js'
import type { ShopProcess, ShopSettings } from './worker.js'

export interface TrialSettings extends Size {
  readonly postgres: PostgresServer
  /** The compiled `worker.ts`. */
  readonly worker: URL
  /** How long the previous price is still acceptable after a change. */
  readonly graceMs: number
  /** The number of unmeasured requests to send first, so that V8 compiles the shop's code. */
  readonly warmUpRequests: number
}

export interface Outcome extends Counts {
  readonly logouts: number
  readonly queries: number
  /** The CPU time per request, in µs. `redis` is omitted if the server restarted. */
  readonly cpu?: { readonly shop: number; readonly redis?: number }
}

export interface Trial {
  /** Sends the requests, causes the incident, and then stops the shop and its Redis server. Call it only once. */
  run(): Promise<Outcome>
}

/** A query takes 35 ms at 100 requests per second, and longer at lower rates, to keep pool utilization the same. */
const QUERY_SECONDS_AT_RATE_1 = 3.5
/** How long to wait for every contender to finish invalidating the prices that the warm-up changed. */
const SETTLE_MS = 1000

let databases = 0

/** Resolves once the code and the cache are warm, all connections are open, and all customers are logged in. */
export async function prepareTrial(
  contender: ContenderName,
  event: DrillEvent,
  settings: TrialSettings,
): Promise<Trial> {
  const databaseUrl = await createDatabase(contender, settings)
  const redis = await startRedisServer()
  const shopSettings: ShopSettings = {
    contender,
    databaseUrl,
    redisPort: redis.port,
    productCount: settings.products,
    querySeconds: QUERY_SECONDS_AT_RATE_1 / settings.requestsPerSecond,
  }
  const shop = await startWorker<ShopProcess>(settings.worker, contender, shopSettings)
  const customers = new Customers(await shop.call('open'), settings.customers)
  await customers.logIn()
  await customers.warmUp(drawRoutes(settings, settings.warmUpRequests))
  await sleep(SETTLE_MS)
  await shop.call('fillCache')

  const tally = new Tally(settings.graceMs)
  const otherProgram = openPool(databaseUrl, 1)
  await otherProgram.query('select 1')
  const random = seededRandom(2)
  const stage: Stage = {
    redis,
    fillPool: (seconds) => shop.call('fillPool', seconds),
    async raisePriceElsewhere() {
      const [id] = drawProducts(settings, 1, random)
      tally.addChange({ id, price: await raisePrice(otherProgram, id) }, performance.now())
    },
  }

  async function measure(): Promise<Outcome> {
    const queriesBefore = await shop.call('queries')
    const [shopBefore, redisBefore] = await Promise.all([shop.call('cpuTime'), cpuTimeOf(redis)])
    const began = performance.now() + LEAD_MS
    const ended = began + 1000 * event.seconds
    const plan = planRequests(settings, event)
    await Promise.all([
      sendRequests(plan, { origin: began, earliestEnd: ended + 1000 * settings.minSecondsAfter, customers, tally }),
      sleep(LEAD_MS).then(() => event.cause?.(stage, event.seconds)),
    ])
    const counts = tally.count(ended, ended + 1000 * settings.maxSecondsAfter)
    const cpu = {
      shop: ((await shop.call('cpuTime')) - shopBefore) / counts.requests,
      ...(stage.redis === redis && { redis: ((await cpuTimeOf(redis)) - redisBefore) / counts.requests }),
    }
    return {
      ...counts,
      cpu,
      queries: (await shop.call('queries')) - queriesBefore,
      logouts: await customers.countLogouts(),
    }
  }

  async function close(): Promise<void> {
    customers.close()
    await Promise.all([shop.stop(), stage.redis.kill(), otherProgram.end()])
  }

  return { run: () => measure().finally(close) }
}

/** Returns the server's total CPU time, in µs. */
async function cpuTimeOf(server: Server): Promise<number> {
  const info = await infoOf(server)
  return 1e6 * (Number(info.used_cpu_user) + Number(info.used_cpu_sys))
}

/** Creates a database for one shop, and returns its URL. */
async function createDatabase(contender: ContenderName, { postgres, products }: TrialSettings): Promise<string> {
  const name = `shop_${++databases}`
  await postgres.psql(`create database ${name}`)
  await postgres.psql(schemaFor(products) + (CONTENDERS[contender].followsPostgres ? postgresSetup(TABLES) : ''), name)
  return postgres.url(name)
}
