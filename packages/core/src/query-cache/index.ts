/** `@mtaio/core/pg`: automatic query caching for `pg`, with invalidation when tables change. */

export { type CachedQueries, cacheQueries } from './cache-queries.js'
export { type CachedDriver, type CachedDriverOptions, cachedDriver } from './cached-driver.js'
export type { PgModule } from './driver.js'
export type { CacheQueriesOptions } from './options.js'
export type { QueryStats } from './stats.js'
