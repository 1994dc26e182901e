/** The options that every shared cache has, whatever its store, with all defaults. */
import type { Clock, Duration, Load, LoadingOptions, LoadMany } from '@mtaio/core'
import {
  checkBoolean,
  checkClock,
  checkInheritTags,
  checkText,
  DefaultLoading,
  FOREVER,
  parseDuration,
  parseWait,
  valid,
} from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { Encryption, type EncryptionKey } from '../codec/encryption.js'
import { type Classes, type CodecChoice, ValueCodec } from '../codec/value-codec.js'
import { type CheckedNearOptions, checkNearOptions, type NearCacheOptions } from './near/options.js'

export interface SharedCacheOptions<T = any> {
  /**
   * The name of the cache, which every key in the store starts with. It must not be empty or contain `/`.
   *
   * @defaultValue 'mtaio'
   */
  namespace?: string | undefined
  /** Time to live of entries stored without one: seconds, or a string with a unit. @defaultValue 300 */
  defaultTtl?: Duration | undefined
  /**
   * The time limit of one call: seconds, or a string with a unit. The time spent in a loader does not count.
   *
   * @defaultValue 2
   */
  operationTimeout?: Duration | undefined
  /** Loads what `getOrSet(key)` does not find. */
  load?: Load<T> | undefined
  /** Loads what `getOrSetMany(keys)` does not find. Loads that begin together share one call. */
  loadMany?: LoadMany<T> | undefined
  /**
   * Maximum number of keys in one call of the constructor's `loadMany`. More keys are split into concurrent calls.
   *
   * @defaultValue no limit
   */
  maxBatchSize?: number | string | undefined
  /** Defaults for all calls that load. */
  loading?: LoadingOptions | undefined
  /** With `true` a loaded value also gets the tags of the cached calls that its loader makes. Needs `AsyncLocalStorage`. @defaultValue false */
  inheritTags?: boolean | string | undefined
  /** With `false` a miss returns the loaded value while it is still being stored. Other processes may then miss for one more round trip. @defaultValue true */
  waitForWrite?: boolean | string | undefined
  /** With `false` the store is never used: reads miss, each `getOrSet` loads, and deletions reach no other process. @defaultValue true */
  enabled?: boolean | string | undefined
  /**
   * Keeps a copy of the entries that this process reads in its memory, until the store reports a change.
   *
   * @defaultValue off
   */
  nearCache?: NearCacheOptions | boolean | string | undefined
  /**
   * How values are serialized. `'json'` stores the result of `JSON.stringify`, which calls `toJSON`. A codec of your
   * own returns bytes or text.
   *
   * @defaultValue 'msgpack', which keeps `Date`, `Map`, `Set` and bytes, but not `URL` or `AggregateError`
   */
  codec?: CodecChoice | undefined
  /** Classes whose instances come back as instances, by the names that they are stored under: `{ User, Money }`. @defaultValue none */
  classes?: Classes | undefined
  /** Compresses values of 1 KiB or more, off the main thread. Readers need no setting. @defaultValue false */
  compression?: boolean | string | undefined
  /**
   * Encrypts values with AES-256-GCM. A key is 32 bytes, or their base64. If you give several keys, the first encrypts
   * and any of them decrypts. Cache keys, tags and counters are not encrypted.
   *
   * @defaultValue none
   */
  encryption?: EncryptionKey | readonly EncryptionKey[] | undefined
  /** A monotonic clock for tests. @defaultValue the system's clock */
  clock?: Clock | undefined
}

export const SHARED_OPTIONS = [
  'namespace',
  'defaultTtl',
  'operationTimeout',
  'load',
  'loadMany',
  'maxBatchSize',
  'loading',
  'inheritTags',
  'waitForWrite',
  'enabled',
  'nearCache',
  'codec',
  'classes',
  'compression',
  'encryption',
  'clock',
] as const satisfies readonly (keyof SharedCacheOptions)[]

/** Times in ms. */
export interface CheckedSharedOptions<T> {
  readonly namespace: string
  readonly defaultTtl: number
  readonly operationTimeout: number
  readonly loading: DefaultLoading<T>
  readonly inheritsTags: boolean
  readonly waitsForWrite: boolean
  readonly isEnabled: boolean
  readonly nearCache: CheckedNearOptions | undefined
  readonly codec: ValueCodec
  readonly encryption: Encryption
  readonly clock: Required<Clock> | undefined
}

/** @throws CacheConfigError naming the option and its value */
export function checkSharedOptions<T>(raw: SharedCacheOptions<T>): CheckedSharedOptions<T> {
  const { namespace = 'mtaio', defaultTtl = 300, operationTimeout = 2, waitForWrite = true, enabled = true } = raw
  const { codec, classes, compression = false, inheritTags = false } = raw
  valid(!checkText(namespace, 'namespace').includes('/'), 'namespace', "a name without '/'", namespace)
  return {
    namespace,
    defaultTtl: parseDuration(defaultTtl, 'defaultTtl'),
    operationTimeout: checkTimeout(operationTimeout, 'operationTimeout'),
    loading: new DefaultLoading<T>(raw),
    inheritsTags: checkInheritTags(inheritTags, 'inheritTags'),
    waitsForWrite: checkBoolean(waitForWrite, 'waitForWrite'),
    isEnabled: checkBoolean(enabled, 'enabled'),
    nearCache: checkNearOptions(raw.nearCache),
    codec: new ValueCodec({ codec, classes, compression: checkBoolean(compression, 'compression') }),
    encryption: new Encryption(raw.encryption),
    clock: raw.clock === undefined ? undefined : checkClock(raw.clock, 'clock'),
  }
}

/** @throws CacheConfigError for an infinite duration */
export function checkTimeout(duration: Duration, name: string): number {
  const ms = parseWait(duration, name)
  if (ms < FOREVER) return ms
  throw new CacheConfigError(`${name} must be finite: give seconds`)
}
