/** The options of `createCache`, and which of them each backend receives. */
import type { Bytes, TTLCacheOptions } from '@mtaio/core'
import type { DistributedCacheOptions } from '../redis/cache/options.js'
import { SHARED_OPTIONS } from '../shared-cache/options.js'

/** Options for `createCache`, all optional. It also accepts every `DistributedCache` option except `nodes`. */
export interface CreateCacheOptions<T = any> extends Omit<DistributedCacheOptions<T>, 'nodes'> {
  /**
   * The approximate size limit for a SQLite file or an in-memory cache, in bytes or as a string such as `'64mb'`. For
   * Redis, configure the server's `maxmemory` instead.
   *
   * @defaultValue '1gb' for a file, no limit in memory
   */
  maxBytes?: Bytes | undefined
  /** The maximum number of entries in an in-memory cache. @defaultValue no limit */
  maxSize?: number | string | undefined
  /** Determines which entry is evicted when an in-memory cache is full. @defaultValue 'lru' */
  evictionPolicy?: TTLCacheOptions['evictionPolicy']
  /** If `true`, the SQLite file must already exist and is never created. @defaultValue false */
  mustExist?: boolean | string | undefined
}

type OptionName = keyof CreateCacheOptions

export const MEMORY_OPTIONS = [
  'defaultTtl',
  'load',
  'loadMany',
  'maxBatchSize',
  'loading',
  'inheritTags',
  'enabled',
  'clock',
  'maxSize',
  'evictionPolicy',
] as const satisfies readonly OptionName[]

export const FILE_OPTIONS = [...SHARED_OPTIONS, 'maxBytes', 'mustExist'] as const satisfies readonly OptionName[]

export const REDIS_OPTIONS = [
  ...SHARED_OPTIONS,
  'replicationFactor',
  'readQuorum',
  'writeQuorum',
  'quorum',
  'tls',
  'username',
  'password',
] as const satisfies readonly OptionName[]

export const ALL_OPTIONS = [
  ...new Set([...FILE_OPTIONS, ...MEMORY_OPTIONS, ...REDIS_OPTIONS]),
] as const satisfies readonly OptionName[]

/** Returns a copy of `options` with only the given properties. */
export function pick<O extends object, Name extends keyof O>(options: O, names: readonly Name[]): Pick<O, Name> {
  return Object.fromEntries(names.map((name) => [name, options[name]])) as Pick<O, Name>
}
