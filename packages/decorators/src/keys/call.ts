/** What of the arguments identifies a call: those that the function can see, without the caller's signals. */

import type { AnyFunction } from '../types.js'
import { hasFixedParameters } from './function-source.js'
import { isPlainObject, withHiddenOf } from './plain-objects.js'

/**
 * How many arguments the function can see. `ids.map(find)` passes three and NestJS passes request and response to every
 * handler; what `find(id)` cannot see is no part of its key. Rest parameters, defaults, `arguments` and functions
 * whose source is not known may see all.
 */
export function countVisibleArguments(given: AnyFunction): number {
  const original = unwrapped(given)
  return hasFixedParameters(original) ? original.length : Number.POSITIVE_INFINITY
}

/** Whether the arguments are an element, its index, and its array, which is what methods such as `map` pass to a callback. */
export function isArrayCallback(args: readonly unknown[]): boolean {
  if (args.length !== 3) return false
  const [element, index, array] = args
  return Array.isArray(array) && typeof index === 'number' && index in array && Object.is(array[index], element)
}

/** Returns the function that other decorators of this package have wrapped, or else the given one. */
export function unwrapped(given: AnyFunction & { original?: unknown }): AnyFunction {
  return typeof given.original === 'function' ? unwrapped(given.original as AnyFunction) : given
}

/** The caller's signals: among the arguments, or as `signal` of an options object. */
export function signalsOf(args: readonly unknown[]): AbortSignal[] {
  const signals: AbortSignal[] = []
  for (const arg of args) {
    const signal = isSignal(arg) ? arg : hasSignal(arg) ? arg.signal : undefined
    if (signal) signals.push(signal)
  }
  return signals
}

/** The arguments with the caller's signals replaced by one that all callers share. */
export function withSignal(args: readonly unknown[], signal: AbortSignal): unknown[] {
  return args.map((arg) => (isSignal(arg) ? signal : hasSignal(arg) ? withHiddenOf(arg, { ...arg, signal }) : arg))
}

/** The arguments as if no signal had been passed: `find(id, { signal })` is `find(id)`, and so is `find(id, undefined)`. */
export function withoutSignals(args: readonly unknown[]): readonly unknown[] {
  if (args.at(-1) !== undefined && !args.some(bringsSignal)) return args
  const others = args.map((arg) => {
    if (isSignal(arg)) return undefined
    if (!hasSignal(arg)) return arg
    const options = withHiddenOf(arg, { ...arg, signal: undefined } as { signal?: undefined })
    delete options.signal
    return Reflect.ownKeys(options).length > 0 ? options : undefined
  })
  return others.slice(0, others.findLastIndex((arg) => arg !== undefined) + 1)
}

function bringsSignal(arg: unknown): boolean {
  return isSignal(arg) || hasSignal(arg)
}

// By its shape: a signal may come from another realm or a polyfill.
export function isSignal(value: unknown): value is AbortSignal {
  const signal = value as Partial<AbortSignal> | null
  return typeof signal === 'object' && typeof signal?.aborted === 'boolean' && 'addEventListener' in signal
}

function hasSignal(value: unknown): value is { signal?: AbortSignal | undefined } {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, 'signal')) return false
  if (!isPlainObject(value)) return false
  const { signal } = value as { signal?: unknown }
  return signal === undefined || isSignal(signal)
}
