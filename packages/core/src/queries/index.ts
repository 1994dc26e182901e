/** `@mtaio/core/pg`: a client for `pg` whose SELECTs are cached, and follow the database. */

export { type CachedQueries, cacheQueries } from './cache-queries.js'
export { type CachedDriver, type CachedDriverOptions, cachedDriver } from './cached-driver.js'
export type { PgModule } from './driver.js'
export type { CacheQueriesOptions } from './options.js'
export type { QueryStats } from './stats.js'
