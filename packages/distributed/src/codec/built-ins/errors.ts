/** Recognizes and restores the built-in errors. Each is stored as its type and its own properties. */
import types from 'node:util/types'
import { quoted } from '@mtaio/core/engine'
import { isBuiltInClass, isWebClass } from './recognize.js'

const ERRORS = [
  ...['Error', 'EvalError', 'RangeError', 'ReferenceError', 'SyntaxError', 'TypeError', 'URIError'],
  ...['AggregateError', 'SuppressedError'],
]

/** The name of an error's class, or the constructor arguments of a `DOMException`, which aren't own properties. */
export type ErrorType = string | [message: string, name: string]
type ErrorProperty = [name: string, value: unknown, isEnumerable: boolean]

/** Returns `undefined` for any other object, including a library's error class that has a built-in one's name. */
export function errorTypeOf(value: object, prototype: object): ErrorType | undefined {
  if (isWebClass(prototype, 'DOMException')) return [(value as Error).message, (value as Error).name]
  if (!types.isNativeError(value)) return undefined
  const name = value.constructor?.name
  return ERRORS.includes(name) && isBuiltInClass(value.constructor, Reflect.get(globalThis, name)) ? name : undefined
}

export function restoreError([type, properties]: [ErrorType, ErrorProperty[]]): Error {
  const error = emptyError(type)
  for (const [key, value, enumerable] of properties) {
    Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true })
  }
  return error
}

function emptyError(type: ErrorType): Error {
  if (Array.isArray(type)) return new DOMException(String(type[0]), String(type[1]))
  if (!ERRORS.includes(type)) throw new Error(`it has an unknown type, ${quoted(type)}`)
  // Use the constructor of `Error` for every class, because some of the others need arguments.
  return Reflect.construct(Error, [], Reflect.get(globalThis, type))
}
