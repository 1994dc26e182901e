/** The options of `createCache`: those of all shared caches, and those of one kind, which the other kinds ignore. */
import type { Bytes, TTLCacheOptions } from '@mtaio/core'
import { SHARED_OPTIONS, type SharedCacheOptions } from '../front/options.js'
import type { SharedAndDeprecatedOptions } from '../redis/cache/compat/options.js'
import type { DistributedCacheOptions } from '../redis/cache/options.js'

/** Options of `createCache`, all optional. It also takes those of `DistributedCache` except `nodes`. */
export interface CreateCacheOptions<T = any>
  extends SharedCacheOptions<T>,
    Omit<DistributedCacheOptions<T>, 'nodes' | keyof SharedAndDeprecatedOptions<T>> {
  /**
   * The approximate size limit of the file, or of the entries in memory: bytes, or a string such as `'64mb'`. Redis has
   * its own `maxmemory`.
   *
   * @defaultValue '1gb' for a file, no limit in memory
   */
  maxBytes?: Bytes | undefined
  /** Maximum number of entries in memory. @defaultValue no limit */
  maxSize?: number | string | undefined
  /** Chooses the entry to evict when a cache in memory is full. @defaultValue 'lru' */
  evictionPolicy?: TTLCacheOptions['evictionPolicy']
  /** With `true` no file is created. @defaultValue false */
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

/** Those of the options that are named. */
export function pick<O extends object, Name extends keyof O>(options: O, names: readonly Name[]): Pick<O, Name> {
  return Object.fromEntries(names.map((name) => [name, options[name]])) as Pick<O, Name>
}
