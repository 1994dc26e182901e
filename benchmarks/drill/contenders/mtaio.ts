/** mtaio, set up as the docs recommend: pages inherit their child entries' tags, which `followPostgres` invalidates. */
import { aroundTransaction } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { followPostgres } from '@mtaio/core/postgres'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { DistributedCache } from '@mtaio/distributed'
import { type Connection, openPool, type Product, type Review, TABLES } from '../database.js'
import { composePage } from '../page.js'
import { type Backends, type Contender, SESSION_TIMEOUT_SECONDS, TTL_SECONDS } from './contender.js'

/** @param follower - whether polls have a connection of their own, or wait in the pool's queue with the loads */
export async function mtaio(backends: Backends, follower: 'own connection' | 'shared pool'): Promise<Contender> {
  const { database, redisPort, productCount } = backends
  const cache = new DistributedCache({ nodes: [`127.0.0.1:${redisPort}`], defaultTtl: TTL_SECONDS, inheritTags: true })
  // Cache errors only matter to the drill if they affect a response.
  cache.on('error', () => {})
  const polls = follower === 'shared pool' ? database.pool : openPool(database.url, 1)
  const db = await followPostgres(cache, { tables: TABLES, query: (text, values) => polls.query(text, values) })

  const product = (id: number, connection?: Connection): Promise<Product> =>
    cache.getOrSet(`product:${id}`, () => database.findProduct(id, connection), { tags: db.rows('products', { id }) })
  const reviews = (id: number): Promise<Review[]> =>
    cache.getOrSet(`reviews:${id}`, () => database.findReviews(id), { tags: db.rows('reviews', { product_id: id }) })

  return {
    sessionStore: new SessionStore(cache.with({ timeout: SESSION_TIMEOUT_SECONDS })),
    rateLimitStore: new RateLimitStore(cache, { prefix: 'rl:' }),
    product,
    page: (id) => cache.getOrSet(`page:${id}`, () => composePage({ product, reviews }, id, productCount)),
    async changeProduct(_id, transaction) {
      const result = await aroundTransaction(cache, transaction)
      // The change has been committed. If `sync` fails, a later poll invalidates it.
      await db.sync().catch(() => {})
      return result
    },
    countView: () => cache.increment('views'),
  }
}
