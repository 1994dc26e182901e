/** One shop in one event. It has a process, a Redis server and a database of its own, so that trials can run side by side. */
import { setTimeout as sleep } from 'node:timers/promises'
import { postgresSetup } from '@mtaio/core/postgres'
import { seededRandom } from '../measure/random.js'
import { startWorker } from '../measure/worker-process.js'
import { type PostgresServer, startRedisServer } from '../test-support.js'
import { CONTENDERS, type ContenderName } from './contenders/index.js'
import { Customers } from './customers.js'
import { openPool, raisePrice, schemaFor, TABLES } from './database.js'
import type { DrillEvent, Stage } from './events.js'
import { sendRequests } from './send.js'
import { type Counts, Tally } from './tally.js'
import { drawProducts, LEAD_MS, planRequests, type Size } from './traffic.js'
import type { ShopProcess, ShopSettings } from './worker.js'

export interface TrialSettings extends Size {
  readonly postgres: PostgresServer
  /** The compiled `worker.ts`. */
  readonly worker: URL
  /** For how long after a change the old price is not yet stale. */
  readonly graceMs: number
}

export interface Outcome extends Counts {
  readonly logouts: number
  readonly queries: number
}

export interface Trial {
  /** Sends the requests and causes the event. It can be called once, and ends the shop and its Redis. */
  run(): Promise<Outcome>
}

/** A query takes 35 ms at 100 requests per second. With fewer it takes longer, so that the pool is just as scarce. */
const QUERY_SECONDS_AT_RATE_1 = 3.5

let databases = 0

/** Resolves once the cache is warm and all customers are logged in. */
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

  const tally = new Tally(settings.graceMs)
  const otherProgram = openPool(databaseUrl, 1)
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
    const began = performance.now() + LEAD_MS
    const ended = began + 1000 * event.seconds
    const plan = planRequests(settings, event)
    await Promise.all([
      sendRequests(plan, { origin: began, earliestEnd: ended + 1000 * settings.minSecondsAfter, customers, tally }),
      sleep(LEAD_MS).then(() => event.cause?.(stage, event.seconds)),
    ])
    return {
      ...tally.count(ended, ended + 1000 * settings.maxSecondsAfter),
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

/** Returns its URL. */
async function createDatabase(contender: ContenderName, { postgres, products }: TrialSettings): Promise<string> {
  const name = `shop_${++databases}`
  await postgres.psql(`create database ${name}`)
  await postgres.psql(schemaFor(products) + (CONTENDERS[contender].followsPostgres ? postgresSetup(TABLES) : ''), name)
  return postgres.url(name)
}
