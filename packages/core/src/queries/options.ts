/** The options that `cacheQueries` and `cachedDriver` share. */
import type { Duration } from '../cache.js'
import { type OptionChecks, valid } from '../input/checks.js'
import { FOREVER, parseDuration, parseWait } from '../input/duration.js'
import { type Bytes, parseBytes } from '../input/memory-limit.js'

export interface CacheQueriesOptions {
  /** How long a result is kept if none of its tables changes. @defaultValue the cache's `defaultTtl` */
  ttl?: Duration | undefined
  /** A larger result is returned, but not stored. @defaultValue '256kb' */
  maxResultSize?: Bytes | undefined
  /** How long a query waits for the cache before it goes to the database. @defaultValue '100ms' */
  timeout?: Duration | undefined
}

export const RESULT_DEFAULTS = { ttl: undefined as Duration | undefined, maxResultSize: 256 * 1024, timeout: 100 }

export const RESULT_CHECKS: OptionChecks<typeof RESULT_DEFAULTS> = {
  ttl(value, name) {
    parseDuration(value, name)
    return value
  },
  maxResultSize: parseBytes,
  timeout: parseFiniteWait,
}

/** Returns ms. @throws CacheConfigError unless it is a finite duration */
export function parseFiniteWait(value: Duration, name: string): number {
  const ms = parseWait(value, name)
  valid(ms < FOREVER, name, 'finite', value)
  return ms
}
