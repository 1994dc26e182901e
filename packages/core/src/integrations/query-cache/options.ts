/** The options of `cachedDriver`, with their defaults and checks. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import type { Duration } from '../../api/values.js'
import { type Bytes, parseBytes } from '../../input/amounts.js'
import { parseDuration, parseFiniteWait } from '../../input/duration.js'
import { valid } from '../../input/invalid.js'
import { checkOptions, type OptionChecks } from '../../input/option-checks.js'
import { isRecord, isText } from '../../input/predicates.js'
import { findInternals, isSyncApi } from '../../interop/internals.js'
import { checkTables, type Table } from '../cdc/tables.js'

/** Options for {@link cachedDriver}. Pass either `connectionString` or `connection`. */
export interface CachedDriverOptions {
  /**
   * The connection string that your pool uses. The driver opens one extra connection to poll for changes, using the
   * pool's `ssl` setting.
   */
  connectionString?: string | undefined
  /**
   * A complete `pg.Client` configuration for the polling connection, including `ssl`. Use it instead of
   * `connectionString`.
   */
  connection?: object | undefined
  /**
   * The cache that stores query results. Problems are emitted as its `'error'` events.
   *
   * @defaultValue a 64 MB in-memory cache with a one-hour TTL, which reports problems as process warnings
   */
  cache?: Cache | undefined
  /**
   * Limits caching to these tables, such as `['posts', 'billing.plans']`.
   *
   * @defaultValue all tables that have mtaio's triggers
   */
  tables?: readonly string[] | undefined
  /**
   * How often to poll for changes while reads are arriving, in seconds or as a duration string. A cache hit reflects
   * every write that committed at least 1.5 intervals before the query.
   *
   * @defaultValue '100ms'
   */
  interval?: Duration | undefined
  /**
   * How long a result stays cached if its tables don't change, in seconds or as a string such as `'5m'`.
   *
   * @defaultValue the cache's `defaultTtl`
   */
  ttl?: Duration | undefined
  /**
   * The largest result to cache, in bytes or as a string such as `'1mb'`. Larger results are returned but not cached.
   * @defaultValue '256kb'
   */
  maxResultSize?: Bytes | undefined
  /**
   * How long a query waits for the cache before falling back to the database, in seconds or as a duration string.
   * @defaultValue '100ms'
   */
  timeout?: Duration | undefined
}

export const DEFAULTS = {
  connectionString: undefined as string | undefined,
  connection: undefined as object | undefined,
  cache: undefined as Cache | undefined,
  tables: undefined as readonly Table[] | undefined,
  interval: 100,
  ttl: undefined as Duration | undefined,
  maxResultSize: 256 * 1024,
  timeout: 100,
}
const CHECKS: OptionChecks<typeof DEFAULTS> = {
  connectionString: (value, name) => validUnquoted(typeof value === 'string', name, 'a string', value),
  connection: (value, name) =>
    validUnquoted(isRecord(value), name, 'a pg client config, such as { host, user }', value),
  cache(value, name) {
    const internals = findInternals(value)
    const isCache = internals !== undefined && !isSyncApi(value, internals)
    return validUnquoted(isCache, name, 'an mtaio cache or namespace', value)
  },
  tables(value, name) {
    valid(Array.isArray(value) && value.length > 0 && value.every(isText), name, "names, such as ['posts']", value)
    return checkTables(Object.fromEntries(value.map((table: string) => [table, []])))
  },
  interval: parseFiniteWait,
  ttl(value, name) {
    parseDuration(value, name)
    return value
  },
  maxResultSize: parseBytes,
  timeout: parseFiniteWait,
}

/** @throws `CacheConfigError` if an option is invalid. */
export function checkDriverOptions(options: CachedDriverOptions): typeof DEFAULTS {
  const checked = checkOptions(options, DEFAULTS, CHECKS, 'cachedDriver')
  const { connectionString, connection } = checked
  // Accept an explicit `undefined`, because the environment variable may be unset during a build. pg then uses its
  // defaults, as it does for the application's pool.
  const hasAddress = connection !== undefined || 'connectionString' in options || 'connection' in options
  if (!hasAddress || (connection !== undefined && connectionString !== undefined)) {
    throw new CacheConfigError('cachedDriver needs exactly one of the connectionString and connection options')
  }
  return checked
}

/** Like `valid`, but omits the value from the error because it may contain a password. */
function validUnquoted<T>(isValid: boolean, name: string, expected: string, value: T): T {
  if (isValid) return value
  throw new CacheConfigError(`the ${name} option of cachedDriver must be ${expected}`)
}
