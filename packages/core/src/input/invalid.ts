/** Builds the typed error for invalid input, which names the input and says what was expected. */
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { withLongStack } from '../runtime/long-stack.js'
import { quoted } from './display.js'

/** Creates the error for an invalid argument or option. */
export function invalid(
  name: string,
  expected: string,
  value: unknown,
  Type: typeof CacheError = CacheConfigError,
): Error {
  const message = `${name} must be ${expected}, not ${quoted(value)}`
  return withLongStack(() => new Type(message))
}

/** Returns `value` if `isValid` is true. Otherwise, throws a `Type` error, which defaults to `CacheConfigError`. */
export function valid<V>(isValid: boolean, name: string, expected: string, value: V, Type?: typeof CacheError): V {
  if (isValid) return value
  throw invalid(name, expected, value, Type)
}
