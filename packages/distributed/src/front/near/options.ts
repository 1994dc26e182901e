/** The option `nearCache`, with all defaults. */
import type { Bytes, Duration, TTLCacheOptions } from '@mtaio/core'
import {
  checkBoolean,
  checkInteger,
  checkOptions,
  FOREVER,
  type OptionChecks,
  parseBytes,
  parseDuration,
  parseDurationOrZero,
} from '@mtaio/core/engine'

/** All are optional: `nearCache: true` takes the defaults. */
export interface NearCacheOptions {
  /** Maximum number of entries in all namespaces. @defaultValue 10,000; no limit with `maxMemory` */
  maxSize?: number | string | undefined
  /**
   * The approximate memory limit of the decoded entries of all namespaces: bytes, or a string such as `'64mb'`.
   *
   * @defaultValue no limit
   */
  maxMemory?: Bytes | undefined
  /** Chooses the entry to evict when the near cache is full, as for `TTLCache`. @defaultValue 'lru' */
  evictionPolicy?: TTLCacheOptions['evictionPolicy']
  /**
   * How long a copy is kept at most: seconds, or a string with a unit. A copy never outlives the entry's own TTL.
   *
   * @defaultValue 60
   */
  ttl?: Duration | undefined
  /**
   * How long the near cache keeps returning its entries while the store cannot be reached, including entries loaded
   * during the outage. An expired entry is returned only as long as `staleIfError` or `staleWhileRevalidate` allows.
   *
   * @defaultValue false
   */
  serveStaleOnOutage?: Duration | false | undefined
}

/** Times in ms. */
export interface CheckedNearOptions {
  readonly maxSize: number | undefined
  readonly maxMemory: number
  /** The local cache checks this option. */
  readonly evictionPolicy: TTLCacheOptions['evictionPolicy']
  readonly ttl: number
  readonly serveStaleOnOutage: number
}

const DEFAULT_SIZE = 10_000
const DEFAULTS: CheckedNearOptions = {
  maxSize: undefined,
  maxMemory: FOREVER,
  evictionPolicy: undefined,
  ttl: 60_000,
  serveStaleOnOutage: 0,
}

const CHECKS: OptionChecks<CheckedNearOptions> = {
  maxSize: (value, name) => checkInteger(value, name, 1),
  maxMemory: parseBytes,
  evictionPolicy: (value) => value,
  ttl: parseDuration,
  serveStaleOnOutage: (value, name) => (value === false || value === 'false' ? 0 : parseDurationOrZero(value, name)),
}

/** @throws CacheConfigError for an invalid option */
export function checkNearOptions(raw: NearCacheOptions | boolean | string | undefined): CheckedNearOptions | undefined {
  const given = typeof raw === 'string' ? checkBoolean(raw, 'nearCache') : raw
  if (given === undefined || given === false) return undefined
  const checked = checkOptions(given === true ? {} : given, DEFAULTS, CHECKS, 'nearCache')
  return checked.maxMemory < FOREVER ? checked : { ...checked, maxSize: checked.maxSize ?? DEFAULT_SIZE }
}
