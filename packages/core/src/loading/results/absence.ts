/** Tells a load that found no value from one that failed. */
import { CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import { quoted } from '../../input/display.js'

/** A loader returned `undefined`. */
export class NoValueError extends CacheValueError {
  constructor(key: string) {
    super(`loading ${quoted(key)} returned undefined: return null, or pass { allowUndefined: true }`, { key })
  }
}

/** Whether the error means that `loadMany` omitted this key from its result. */
export function isNotFound(error: unknown, key: string): boolean {
  return error instanceof CacheKeyError && error.code === 'KEY_NOT_FOUND' && error.key === key
}

/**
 * Whether the error means that the key doesn't exist in the data source. That's a definitive result, so `staleIfError`
 * doesn't apply.
 */
export function isAbsence(error: unknown, key: string): boolean {
  return isNotFound(error, key) || (error instanceof NoValueError && error.key === key)
}
