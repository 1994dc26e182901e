/** `createCache` selects the backend (memory, SQLite, or Redis) from a single address setting. */
import type { Cache } from '@mtaio/core'
import { checkKnownOptions, checkLimit, isRecord, parseBytes, typeTagOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { DistributedCache } from '../redis/cache/distributed-cache.js'
import { isNodeObject, type NodeInput } from '../redis/transport/addresses/node-address.js'
import { checkSharedOptions } from '../shared-cache/options.js'
import { SqliteCache } from '../sqlite/sqlite-cache.js'
import { kindOf } from './cache-kind.js'
import { memoryCache } from './memory-cache.js'
import { ALL_OPTIONS, type CreateCacheOptions, FILE_OPTIONS, pick, REDIS_OPTIONS } from './options.js'

/** The address of a cache, such as `'memory:'`, `'file:.cache/app.db'`, or a Redis URL. See {@link createCache}. */
export type CacheUrl = string | URL | NodeInput | readonly NodeInput[] | null | undefined

/**
 * Creates an in-memory, SQLite, or Redis cache, depending on the address. The connection or file is opened on first
 * use.
 *
 * - `undefined`, `''`, or `'memory:'` creates an in-memory cache. Like the others, it serializes values, so each
 *   caller gets its own copy.
 * - `'file:.cache/app.db'`, `'sqlite:///var/cache/app.db'`, or a path ending in `.db`, `.db3`, `.sqlite`, or `.sqlite3`
 *   creates a `SqliteCache`.
 * - Anything that the `nodes` option accepts, such as `'redis://localhost:6379'`, creates a `DistributedCache`.
 *
 * @param options - Each backend ignores the options that don't apply to it. Numeric durations are in **seconds**.
 * @throws `CacheConfigError` if an option is invalid or the address isn't recognized. An unrecognized address is left
 *   out of the message because it may contain a secret.
 * @example
 * const users = createCache(process.env.CACHE_URL, { namespace: 'users', defaultTtl: '5m', maxBytes: '256mb' })
 * const user = await users.getOrSet('user:7', () => db.findUser(7))
 */
export function createCache<T = any>(url?: CacheUrl, options: CreateCacheOptions<T> = {}): Cache<T> {
  checkKnownOptions(options, ALL_OPTIONS, 'createCache')
  // Validate these options even if the backend ignores them, so that mistakes show up in development and not in
  // production.
  const checked = checkSharedOptions(options)
  if (options.maxBytes !== undefined) parseBytes(options.maxBytes, 'maxBytes')
  checkLimit(options.maxSize, 'maxSize')

  if (isRecord(url) && !isNodeObject(url)) {
    throw new CacheConfigError(
      "createCache takes an address first, such as 'memory:', a redis:// URL or { host, port }, and the options second",
    )
  }
  const given = isUrl(url) ? url.href : (url ?? '')
  if (typeof given !== 'string') return redisCache(given, options)
  const address = given.trim()
  switch (kindOf(address)) {
    case 'memory':
      return memoryCache(options, checked)
    case 'file':
      return new SqliteCache<T>({ ...pick(options, FILE_OPTIONS), path: address })
    case 'redis':
      return redisCache(address, options)
  }
}

function redisCache<T>(nodes: NodeInput | readonly NodeInput[], options: CreateCacheOptions<T>): Cache<T> {
  return new DistributedCache<T>({ ...pick(options, REDIS_OPTIONS), nodes })
}

/** Avoids `instanceof`, because under jsdom the global `URL` is a different class from the one in `node:url`. */
function isUrl(value: unknown): value is URL {
  return typeTagOf(value) === 'URL'
}
