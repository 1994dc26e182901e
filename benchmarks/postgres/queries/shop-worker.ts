/** One contender's online store. It runs in its own process, so that its CPU time can be measured separately. */
import { TTLCache } from '@mtaio/core'
import { quantile } from '../../measure/ratios.js'
import { serve } from '../../measure/worker-process.js'
import { type Connections, onRedis, openPool, plainConnections, scopedConnections } from './connections.js'
import { PriceHistory } from './old-reads.js'
import type { PageFigures, Usage } from './results.js'
import { openStorefront } from './storefront.js'

export interface Contender {
  readonly mtaio?: keyof typeof CONNECT
  /** How long TypeORM's own cache keeps a result, in ms. */
  readonly duration?: number
  readonly clearsAfterWrite?: boolean
}

export interface ShopSettings extends Contender {
  readonly url: string
  readonly redisPort: number
}

export interface Application {
  read(page: 'productPage' | 'categoryPage', id: number): Promise<void>
  write(productId: number): Promise<void>
  /** Returns the totals since the process started. */
  usage(): Omit<Usage, 'cpuMs'>
  /** Returns the latency and staleness of the pages that were read since the previous call. */
  takePageFigures(): PageFigures
}

type Connect = (url: string, redisPort: number) => Connections

const CONNECT: Readonly<Record<'cachedDriver' | 'nearCache', Connect>> = {
  cachedDriver: (url) => scopedConnections(url, new TTLCache()),
  nearCache: (url, redisPort) => scopedConnections(url, onRedis(redisPort, true)),
}

await serve(async ({ url, redisPort, mtaio, duration, clearsAfterWrite }: ShopSettings): Promise<Application> => {
  const connections = mtaio ? CONNECT[mtaio](url, redisPort) : plainConnections()
  const ormCache = duration === undefined ? undefined : { redisPort, duration }
  const storefront = await openStorefront(url, connections, ormCache)
  const writer = openPool(url)
  const history = new PriceHistory()
  const latencies: number[] = []
  const ages: number[] = []
  let writes = 0
  return {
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
    usage() {
      const { readers, follower } = connections.roundTrips
      const { user, system } = process.cpuUsage()
      return {
        queries: readers + follower + writes,
        followerQueries: follower,
        applicationCpuMs: (user + system) / 1000,
      }
    },
    takePageFigures() {
      const sorted = latencies.splice(0).sort((a, b) => a - b)
      const stale = ages.splice(0)
      const latency = { median: quantile(sorted, 0.5), p99: quantile(sorted, 0.99) }
      return { latency, oldReads: stale.length, oldestMs: Math.max(0, ...stale), stats: connections.getStats?.() }
    },
  }
})
