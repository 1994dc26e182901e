/** Validates the options of `cache.with`. */
import type { CallOptions } from '../api/options.js'
import { parseFiniteWait } from './duration.js'
import { valid } from './invalid.js'
import { checkKnownOptions } from './option-checks.js'

const LEVELS: readonly unknown[] = [undefined, 'one', 'quorum', 'all']

/** The settings of a view. */
export interface CheckedCallOptions extends Omit<CallOptions, 'timeout'> {
  /** In milliseconds. */
  readonly timeout?: number | undefined
}

/**
 * Returns a new view's settings.
 *
 * @param before - The settings of the view that `with` was called on, which apply unless `options` replaces them.
 * @throws CacheConfigError if an option is unknown or invalid
 */
export function checkCallOptions(options: CallOptions, before: CheckedCallOptions): CheckedCallOptions {
  checkKnownOptions(options, ['signal', 'timeout', 'consistency'], 'cache.with')
  const { signal, timeout, consistency } = options
  valid(signal === undefined || typeof signal?.addEventListener === 'function', 'signal', 'an AbortSignal', signal)
  valid(LEVELS.includes(consistency), 'consistency', "'one', 'quorum' or 'all'", consistency)
  return {
    signal: signal ?? before.signal,
    timeout: timeout === undefined ? before.timeout : parseFiniteWait(timeout, 'timeout'),
    consistency: consistency ?? before.consistency,
  }
}
