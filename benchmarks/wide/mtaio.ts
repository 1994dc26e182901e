/** mtaio's side of each comparison, with default settings apart from TTLs, size limits, and a generous timeout. */
import { join } from 'node:path'
import { type Cache, withLock } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { type Client, type Features, type Memoized, TTL_SECONDS } from './client.js'

const OPTIONS = { defaultTtl: TTL_SECONDS, operationTimeout: 30 }

export function mtaioOnRedis(url: string, nearCache: boolean): Client {
  const cache = createCache<unknown>(url, { ...OPTIONS, namespace: 'app', nearCache })
  return { ...clientOf(cache), features: featuresOf(cache) }
}

export function mtaioInSqlite(folder: string): Client {
  return clientOf(createCache<unknown>(`file:${join(folder, 'mtaio.db')}`, { ...OPTIONS, maxBytes: '1gb' }))
}

export function mtaioInMemory(): Client {
  return clientOf(createCache<unknown>(undefined, { maxSize: 20_000 }))
}

function clientOf(cache: Cache<unknown>): Client {
  return { cache, [Symbol.asyncDispose]: () => cache.close() }
}

function featuresOf(cache: Cache<unknown>): Features {
  return {
    has: (key) => cache.has(key),
    touch: (key) => cache.touch(key, TTL_SECONDS),
    add: (key, value) => cache.add(key, value),
    take: (key) => cache.take(key),
    increment: (key) => cache.increment(key),
    deleteMany: (keys) => cache.deleteMany(keys),
    withLock: (key, work) => withLock(cache, key, work),
    memoize: (load) => memoized(cache, load),
    sessionStore: () => new SessionStore(cache),
    limitStore: () => new RateLimitStore(cache, { prefix: 'api' }),
  }
}

function memoized<A>(cache: Cache<unknown>, load: (argument: A) => Promise<unknown>): Memoized<A> {
  const find = memoize(cache, load, { namespace: 'find' })
  const entry = { namespace: 'find', key: (argument: A) => argument }
  return {
    find,
    invalidate: (argument) => find.invalidate(argument),
    evict: cacheEvict(cache, entry)(async (_argument: A) => {}),
    put: cachePut(cache, entry)(async (_argument: A, value: unknown) => value),
  }
}
