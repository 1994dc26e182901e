/**
 * A cache written by hand on ioredis, with the remedies that careful teams use:
 *
 * - Commands wait for a stalled or restarting server, so that a short outage does not reach the database.
 * - A failed read is a miss, and a failed write is ignored.
 * - Requests for one key share a load.
 * - Only the parts of a page are cached, so no list of pages has to be invalidated.
 * - A changed product is deleted twice, in case a load that was under way has stored the old row.
 */
import { RedisStore as RedisSessionStore } from 'connect-redis'
import { Redis } from 'ioredis'
import { RedisStore as RedisRateLimitStore, type RedisReply } from 'rate-limit-redis'
import type { Connection, Product, Review } from '../database.js'
import { composePage } from '../page.js'
import { type Backends, type Contender, SESSION_TIMEOUT_SECONDS, TTL_SECONDS } from './contender.js'

/** Many times as long as a query, and within the time that the drill allows for an invalidation. */
const SECOND_DELETION_MS = 500

export function handWritten({ database, redisPort, productCount }: Backends): Contender {
  const redis = connect(redisPort)
  const loads = new Map<string, Promise<unknown>>()

  async function cached<V>(key: string, load: () => Promise<V>): Promise<V> {
    const stored = await redis.get(key).catch(() => null)
    if (stored !== null) return JSON.parse(stored)
    if (!loads.has(key)) {
      const loading = loadAndStore(key, load).finally(() => loads.delete(key))
      loads.set(key, loading)
    }
    return loads.get(key) as Promise<V>
  }

  async function loadAndStore<V>(key: string, load: () => Promise<V>): Promise<V> {
    const value = await load()
    redis.set(key, JSON.stringify(value), 'EX', TTL_SECONDS).catch(() => {})
    return value
  }

  const product = (id: number): Promise<Product> => cached(`product:${id}`, () => database.findProduct(id))
  const reviews = (id: number): Promise<Review[]> => cached(`reviews:${id}`, () => database.findReviews(id))
  return {
    ...storesOn(redis),
    product: (id: number, connection?: Connection) => (connection ? database.findProduct(id, connection) : product(id)),
    page: (id) => composePage({ product, reviews }, id, productCount),
    async changeProduct(id, transaction) {
      const result = await transaction()
      await deleteTwice(() => redis.del(`product:${id}`))
      return result
    },
  }
}

export function connect(port: number): Redis {
  const redis = new Redis(port, '127.0.0.1', {
    commandTimeout: 1000 * SESSION_TIMEOUT_SECONDS,
    maxRetriesPerRequest: null,
    retryStrategy: () => 100,
    enableAutoPipelining: true,
  })
  return redis.on('error', () => {})
}

/** Sessions, the rate limit and the counter, by the usual libraries for them. */
export function storesOn(redis: Redis): Pick<Contender, 'sessionStore' | 'rateLimitStore' | 'countView'> {
  const sendCommand = (command: string, ...args: string[]) => redis.call(command, ...args) as Promise<RedisReply>
  return {
    sessionStore: new RedisSessionStore({ client: redis }),
    rateLimitStore: new RedisRateLimitStore({ sendCommand }),
    countView: () => redis.incr('views'),
  }
}

/** Never rejects: the change has been committed, whether or not the cache hears of it. */
export async function deleteTwice(deleteEntry: () => Promise<unknown>): Promise<void> {
  const attempt = (): Promise<unknown> => deleteEntry().catch(() => {})
  await attempt()
  setTimeout(attempt, SECOND_DELETION_MS)
}
