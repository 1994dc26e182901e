/** The worker process that serves one shop. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { serve } from '../measure/worker-process.js'
import { CONTENDERS, type ContenderName } from './contenders/index.js'
import { Database, POOL_SIZE } from './database.js'
import { createShop } from './shop.js'

export interface ShopSettings {
  readonly contender: ContenderName
  readonly databaseUrl: string
  readonly redisPort: number
  readonly productCount: number
  readonly querySeconds: number
}

export interface ShopProcess {
  /** Returns the port of the shop. Its queries are instant at first. */
  open(): Promise<number>
  /** Loads every page into the cache, and then slows each query down to `querySeconds`. */
  fillCache(): Promise<void>
  /** Occupies every connection in the pool, and returns without waiting. */
  fillPool(seconds: number): void
  queries(): number
  /** The CPU time of the process so far, µs. */
  cpuTime(): number
}

await serve(async (settings: ShopSettings): Promise<ShopProcess> => {
  const { contender, databaseUrl, redisPort, productCount, querySeconds } = settings
  const database = new Database(databaseUrl)
  const cache = await CONTENDERS[contender].open({ database, redisPort, productCount })

  async function fillCache(): Promise<void> {
    let next = 0
    const loadPages = async (): Promise<void> => {
      while (next < productCount) await cache.page(next++)
    }
    await Promise.all(Array.from({ length: POOL_SIZE }, loadPages))
    database.querySeconds = querySeconds
  }

  return {
    async open() {
      const server = createShop(cache, database).listen(0, '127.0.0.1')
      // Closing an idle connection would fail a request that is just being sent on it.
      server.keepAliveTimeout = 0
      await once(server, 'listening')
      return (server.address() as AddressInfo).port
    },
    fillCache,
    fillPool: (seconds) => void database.fillPool(seconds),
    queries: () => database.queries,
    cpuTime() {
      const { user, system } = process.cpuUsage()
      return user + system
    },
  }
})
