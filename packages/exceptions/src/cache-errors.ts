/** The errors of every cache, local or distributed. Facts are fields; messages say what to do. */
import { brandError, MTAIOError, type MTAIOErrorOptions } from './mtaio-error.js'

/** Facts that any cache error may carry. */
export interface CacheErrorOptions extends MTAIOErrorOptions, Partial<Pick<CacheError, 'key' | 'node'>> {}

/** Root of all cache errors. */
export class CacheError extends MTAIOError {
  // Only declared: logs do not show what an error does not have.
  /** The key concerned, if one is. */
  declare readonly key: string | undefined
  /** The node concerned, as `host:port`, if one is. */
  declare readonly node: string | undefined

  constructor(message: string, options: CacheErrorOptions = {}) {
    super(message, options)
    const { key, node } = options
    if (key !== undefined) this.key = key
    if (node !== undefined) this.node = node
  }
}

/** A key is invalid, or `getOrThrow` did not find it (`code: 'KEY_NOT_FOUND'`; otherwise `'INVALID_KEY'`). */
export class CacheKeyError extends CacheError {}

/** A value cannot be stored: `undefined`, too large, or of a kind that cannot be stored. */
export class CacheValueError extends CacheError {}

/** An option, duration or argument is invalid. The message quotes it. */
export class CacheConfigError extends CacheError {}

/** Facts of a transaction that did not commit. */
export interface CacheTransactionErrorOptions extends CacheErrorOptions {
  keys?: readonly string[] | undefined
}

/**
 * A transaction did not commit.
 *
 * `code` is `'CONFLICT'` (something read was changed; nothing applied), `'TOO_LARGE'` (it cannot fit; nothing applied),
 * `'CLOSED'` (used after its end), `'CROSS_PLACEMENT'` (keys without one placement tag) or `'UNKNOWN_OUTCOME'`.
 */
export class CacheTransactionError extends CacheError {
  /** The keys that conflicted; empty where no key caused the failure. */
  readonly keys: readonly string[]

  constructor(message: string, options: CacheTransactionErrorOptions = {}) {
    super(message, options)
    this.keys = options.keys ?? []
  }
}

/** A load exceeded `timeout` (code `'TIMEOUT'`), requested its own key (`'CYCLE'`), or failed in the background. */
export class CacheLoadError extends CacheError {}

/** Another caller has held a lock until `timeout` (code `'LOCKED'`), or a holder has lost its lock (`'LOCK_LOST'`). */
export class CacheLockError extends CacheError {}

/** The cache was closed and can no longer be used. */
export class CacheClosedError extends CacheError {}

brandError(CacheError, 'CacheError', 'CACHE_ERROR')
brandError(CacheKeyError, 'CacheKeyError', 'INVALID_KEY')
brandError(CacheValueError, 'CacheValueError', 'INVALID_VALUE')
brandError(CacheConfigError, 'CacheConfigError', 'INVALID_CONFIG')
brandError(CacheTransactionError, 'CacheTransactionError', 'TRANSACTION')
brandError(CacheLoadError, 'CacheLoadError', 'LOAD_FAILED')
brandError(CacheLockError, 'CacheLockError', 'LOCKED')
brandError(CacheClosedError, 'CacheClosedError', 'CLOSED')
