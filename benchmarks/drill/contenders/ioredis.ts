/**
 * A handwritten cache on ioredis, with the safeguards that careful teams use:
 *
 * - Commands wait for a stalled or restarting server, so that a short outage doesn't reach the database.
 * - A failed read is a miss, and a failed write is ignored.
 * - Concurrent requests for one key are coalesced into one load.
 * - Only products and reviews are cached, not whole pages, so a change doesn't have to invalidate a list of pages.
 * - A changed product is deleted twice, in case an in-flight load has stored the stale row.
 */
// This stays at version 8, because later versions don't accept an ioredis client.
import { RedisStore as RedisSessionStore } from 'connect-redis-8'
import { Redis } from 'ioredis'
import { RedisStore as RedisRateLimitStore, type RedisReply } from 'rate-limit-redis'
import type { Connection, Product, Review } from '../database.js'
import { composePage } from '../page.js'
import { type Backends, type Contender, SESSION_TIMEOUT_SECONDS, TTL_SECONDS } from './contender.js'

/** Much longer than a query takes, but within the drill's grace period for stale prices. */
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

/** Stores sessions and rate limits with the usual Redis libraries, and counts views with `INCR`. */
export function storesOn(redis: Redis): Pick<Contender, 'sessionStore' | 'rateLimitStore' | 'countView'> {
  const sendCommand = (command: string, ...args: string[]) => redis.call(command, ...args) as Promise<RedisReply>
  return {
    sessionStore: new RedisSessionStore({ client: redis }),
    rateLimitStore: new RedisRateLimitStore({ sendCommand }),
    countView: () => redis.incr('views'),
  }
}

/** Never rejects, because the change is already committed even if the invalidation fails. */
export async function deleteTwice(deleteEntry: () => Promise<unknown>): Promise<void> {
  const attempt = (): Promise<unknown> => deleteEntry().catch(() => {})
  await attempt()
  setTimeout(attempt, SECOND_DELETION_MS)
}
