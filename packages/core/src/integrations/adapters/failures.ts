/** Classifies and reports the cache errors that adapters catch. */
import { CacheBatchError, CacheClosedError, CacheConnectionError, CacheTransactionError } from '@mtaio/exceptions'
import { checkFunction } from '../../input/checks.js'
import { warn } from '../../input/warn.js'

/**
 * Error codes that mean the server is reachable but the configuration is wrong. Unlike an outage, these won't resolve
 * on their own.
 */
const MISCONFIGURED = new Set([
  ...['NOAUTH', 'WRONGPASS', 'NOPERM', 'DENIED', 'CERTIFICATE', 'TLS'],
  ...['ERR', 'UNKNOWN_COMMAND', 'MOVED', 'ASK', 'CROSSSLOT'],
])

/**
 * Returns whether an error means that the cache is unavailable, rather than that a key, value, or setting was rejected.
 */
export function isOutage(error: unknown): boolean {
  if (error instanceof CacheBatchError) return [...error.failed.values()].every(isOutage)
  // Conditional writes, such as incrementing an encrypted number, report a lost response as a transaction error.
  const isLost = error instanceof CacheTransactionError && error.code === 'UNKNOWN_OUTCOME'
  if (!isLost && !(error instanceof CacheConnectionError)) return error instanceof CacheClosedError
  // Quorum and `UNKNOWN_OUTCOME` errors wrap the server's actual error, so check `cause` too.
  return !MISCONFIGURED.has(error.code) && (!(error.cause instanceof CacheConnectionError) || isOutage(error.cause))
}

/** Reports an error that the adapter doesn't pass on to its caller. It never rejects. */
export type Report = (error: unknown) => Promise<undefined>

/**
 * Returns a function that passes errors to `onError`. Without `onError`, the first error other than an outage emits a
 * process warning, because the only other symptom would be a cache that never hits.
 */
export function reportTo(onError: ((error: unknown) => void) | undefined, adapter: string): Report {
  checkFunction(onError, 'onError')
  return async (error) => {
    try {
      if (onError) await onError(error)
      else if (!isOutage(error))
        warn(adapter, `${adapter}: ${error}. Set the onError option to receive all such errors.`, 'MTAIO_ADAPTER_ERROR')
    } catch (failure) {
      warn('onError', `onError failed: ${failure}`, 'MTAIO_CALLBACK_FAILED')
    }
    return undefined
  }
}
