/** `@mtaio/core/pg`: automatic query caching for `pg`, with invalidation when tables change. */

export { type CachedDriver, cachedDriver } from './cached-driver.js'
export type { PgModule } from './driver.js'
export type { CachedDriverOptions } from './options.js'
export type { QueryStats } from './stats.js'
