/**
 * Errors from shared caches. They report which servers failed, why, and whether the operation may have taken effect.
 */
import { CacheError, type CacheErrorOptions } from './cache-errors.js'
import { brandError } from './mtaio-error.js'

/** Indicates that a value couldn't be serialized, or that stored data couldn't be deserialized. */
export class CacheSerializationError extends CacheError {}

/** Details for a {@link CacheConnectionError}. */
export interface CacheConnectionErrorOptions extends CacheErrorOptions {
  /** The error from each server that failed, keyed by `host:port`. */
  causes?: ReadonlyMap<string, unknown> | undefined
}

/**
 * Thrown when a shared cache is unreachable, its server rejects a command, or its SQLite file can't be used. Check
 * `code` for the reason. `causes` has the per-server errors, but can be empty.
 */
export class CacheConnectionError extends CacheError {
  /** The error from each server that failed, keyed by `host:port`. */
  declare readonly causes: ReadonlyMap<string, unknown>

  /** Creates a connection error. Pass per-server errors as `causes`. */
  constructor(message: string, { causes = new Map(), ...options }: CacheConnectionErrorOptions = {}) {
    super(message, options)
    // A single error already appears in logs as `cause`, so only show `causes` if there are several.
    Object.defineProperty(this, 'causes', { value: causes, enumerable: causes.size > 1 })
  }
}

/** Thrown when a cache operation times out. A write that timed out may still have been applied. */
export class CacheTimeoutError extends CacheConnectionError {}

/** Details for a {@link CacheQuorumError}. */
export interface CacheQuorumErrorOptions
  extends CacheConnectionErrorOptions,
    Pick<CacheQuorumError, 'required' | 'acknowledged'> {}

/** Thrown when too few replicas respond to reach a quorum. The replicas that did respond may have applied the write. */
export class CacheQuorumError extends CacheConnectionError {
  /** The number of replicas that had to respond. */
  readonly required: number
  /** The number of replicas that responded. */
  readonly acknowledged: number

  /** Creates a quorum error from the `required` and `acknowledged` replica counts. */
  constructor(message: string, options: CacheQuorumErrorOptions) {
    super(message, options)
    this.required = options.required
    this.acknowledged = options.acknowledged
  }
}

/** Details for a {@link CacheBatchError}. */
export interface CacheBatchErrorOptions
  extends CacheConnectionErrorOptions,
    Pick<CacheBatchError, 'succeeded' | 'failed'> {}

/**
 * Thrown when a batch operation fails for some keys, which are listed in `failed`. It still took effect for the keys in
 * `succeeded`.
 */
export class CacheBatchError extends CacheConnectionError {
  /** Keys whose operation succeeded. */
  declare readonly succeeded: readonly string[]
  /** Keys whose operation failed, each with its error. */
  declare readonly failed: ReadonlyMap<string, unknown>

  /** Creates a batch error from the keys that `succeeded` and `failed`. */
  constructor(message: string, options: CacheBatchErrorOptions) {
    super(message, options)
    // These properties aren't enumerable, because logging a stack trace for each key could print thousands of lines.
    Object.defineProperties(this, { succeeded: { value: options.succeeded }, failed: { value: options.failed } })
  }
}

brandError(CacheSerializationError, 'CacheSerializationError', 'SERIALIZATION')
brandError(CacheConnectionError, 'CacheConnectionError', 'CONNECTION')
brandError(CacheTimeoutError, 'CacheTimeoutError', 'TIMEOUT')
brandError(CacheQuorumError, 'CacheQuorumError', 'QUORUM')
brandError(CacheBatchError, 'CacheBatchError', 'BATCH')
