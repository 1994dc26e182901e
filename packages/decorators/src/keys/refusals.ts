/** The errors for arguments that can't be part of a key. */
import { quoted } from '@mtaio/core/engine'
import { CacheKeyError } from '@mtaio/exceptions'
import { isSignal } from './call.js'
import { isPlainObject } from './plain-objects.js'

const PASS_KEY = 'pass `key` with everything that the result depends on'
/**
 * `key` comes last, because what it omits still reaches the function. A session would cache uncommitted rows, a
 * response would answer only one visitor, and a nested signal would cut everyone's result short. These can't be
 * recognized, because each library's fails here for another reason, so every message mentions them.
 */
export const WAY_OUT: string =
  'cache a function that needs only plain values, such as IDs. ' +
  'For a database transaction, use `when: (id, session) => !session`. ' +
  `Otherwise, if it uses no request, response, or signal, ${PASS_KEY}`

/**
 * Thrown when a non-enumerable property or a proxy's values can't be encoded, or when a key can't be built without the
 * source of a class or function. The call bypasses the cache instead of failing, because the caller can't see the cause.
 */
export class HiddenStateError extends CacheKeyError {}

/**
 * Thrown when arguments exceed a size limit. End-user input can cause this, so the call bypasses the cache instead of
 * failing.
 */
export class TooLargeError extends CacheKeyError {}

export function bypassesCache(error: unknown): error is CacheKeyError {
  return error instanceof HiddenStateError || error instanceof TooLargeError
}

export function refused(what: string, cause?: unknown, Type: typeof CacheKeyError = CacheKeyError): CacheKeyError {
  return new Type(`${what} cannot be part of a key: ${WAY_OUT}`, { cause })
}

export function refusedContext(className: string, getter: string): CacheKeyError {
  return new CacheKeyError(
    `an instance of ${className} cannot be part of a key, because its getter ${quoted(getter)} reads a value that ` +
      `isn't in its properties: use the values that the result depends on, such as \`context.${getter}\`, in the ` +
      'arguments, `key`, or `keyThis`',
  )
}

export function holdsSignal(value: unknown): boolean {
  return (
    isPlainObject(value) && Object.values(Object.getOwnPropertyDescriptors(value)).some((each) => isSignal(each.value))
  )
}

/** Doesn't suggest `key`, which would let one caller's signal abort the load for all of them. */
export function refusedSignal(): CacheKeyError {
  return new CacheKeyError(
    'an AbortSignal cannot be part of a key: pass it as its own argument, or as a top-level `{ signal }`',
  )
}

export function tooLarge(what = 'a structure this large'): TooLargeError {
  return new TooLargeError(`${what} cannot be part of a key: ${PASS_KEY}, such as a hash`)
}
