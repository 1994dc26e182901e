/**
 * BentoCache with both layers and its bus, so that in-memory entries survive Redis failures. BentoCache has no sessions
 * or counters, so these work as in the handwritten ioredis cache, as do page composition and invalidation.
 *
 * The grace period is off, because it would serve deleted or expired prices whenever the database is slow.
 */
import { BentoCache, bentostore } from 'bentocache'
import { memoryDriver } from 'bentocache/drivers/memory'
import { redisBusDriver, redisDriver } from 'bentocache/drivers/redis'
import type { Connection, Product, Review } from '../database.js'
import { composePage } from '../page.js'
import { type Backends, type Contender, TTL_SECONDS } from './contender.js'
import { connect, deleteTwice, storesOn } from './ioredis.js'

export function bentoCache({ database, redisPort, productCount }: Backends): Contender {
  const redis = connect(redisPort)
  const store = bentostore()
    .useL1Layer(memoryDriver({ maxItems: 10_000, serialize: false }))
    .useL2Layer(redisDriver({ connection: redis }))
    .useBus(redisBusDriver({ connection: { host: '127.0.0.1', port: redisPort } }))
  const cache = new BentoCache({ default: 'store', stores: { store }, ttl: 1000 * TTL_SECONDS, suppressL2Errors: true })

  const product = (id: number): Promise<Product> =>
    cache.getOrSet({ key: `product:${id}`, factory: () => database.findProduct(id) })
  const reviews = (id: number): Promise<Review[]> =>
    cache.getOrSet({ key: `reviews:${id}`, factory: () => database.findReviews(id) })
  return {
    ...storesOn(redis),
    product: (id: number, connection?: Connection) => (connection ? database.findProduct(id, connection) : product(id)),
    page: (id) => composePage({ product, reviews }, id, productCount),
    async changeProduct(id, transaction) {
      const result = await transaction()
      await deleteTwice(() => cache.delete({ key: `product:${id}` }))
      return result
    },
  }
}
