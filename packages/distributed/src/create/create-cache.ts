/** Chooses memory, a file or Redis by one setting. */
import type { Cache } from '@mtaio/core'
import { checkKnownOptions, checkLimit, isRecord, parseBytes, typeTagOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { checkSharedOptions } from '../front/options.js'
import { DistributedCache } from '../redis/cache/distributed-cache.js'
import { isNodeObject, type NodeInput } from '../redis/transport/node-address.js'
import { SqliteCache } from '../sqlite/sqlite-cache.js'
import { kindOf } from './cache-kind.js'
import { memoryCache } from './memory-cache.js'
import { ALL_OPTIONS, type CreateCacheOptions, FILE_OPTIONS, pick, REDIS_OPTIONS } from './options.js'

/** Where a cache is: see {@link createCache}. */
export type CacheUrl = string | URL | NodeInput | readonly NodeInput[] | null | undefined

/**
 * Returns the cache for an address. It opens no connection and no file: the first call does.
 *
 * - `undefined`, `''` or `'memory:'`: a `TTLCache`
 * - `'file:./cache.db'`, `'sqlite:///var/cache/app.db'`, or a path that ends in `.db`, `.db3`, `.sqlite` or `.sqlite3`: a `SqliteCache`
 * - all that the option `nodes` takes, such as `'redis://localhost:6379'`: a `DistributedCache`
 *
 * Each kind ignores the options that it has no use for.
 *
 * @example
 * const cache = createCache(process.env.CACHE_URL, { defaultTtl: '5m', maxBytes: '256mb' })
 *
 * @throws CacheConfigError for any other address, without quoting it, and for an invalid option
 */
export function createCache<T = any>(url?: CacheUrl, options: CreateCacheOptions<T> = {}): Cache<T> {
  checkKnownOptions(options, ALL_OPTIONS, 'createCache')
  // Also where they are ignored: a mistake should show on the developer's machine, not first in production.
  const { codec } = checkSharedOptions(options)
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
      return memoryCache(options, codec)
    case 'file':
      return new SqliteCache<T>({ ...pick(options, FILE_OPTIONS), path: address })
    case 'redis':
      return redisCache(address, options)
  }
}

function redisCache<T>(nodes: NodeInput | readonly NodeInput[], options: CreateCacheOptions<T>): Cache<T> {
  return new DistributedCache<T>({ ...pick(options, REDIS_OPTIONS), nodes })
}

/** Under jsdom, the global `URL` is another class than that of `node:url`. */
function isUrl(value: unknown): value is URL {
  return typeTagOf(value) === 'URL'
}
