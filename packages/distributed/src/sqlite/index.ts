/** The `@mtaio/distributed/sqlite` entry point: a cache stored in an SQLite file. */
export type { SqliteCacheOptions } from './options.js'
export { SqliteCache } from './sqlite-cache.js'
