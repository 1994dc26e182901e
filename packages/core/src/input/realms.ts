/**
 * Recognizes built-in objects when `instanceof` and prototype checks fail. Jest runs tests in a different realm from
 * Node.js's modules, jsdom replaces some global classes, and fake timers replace `Date` with a subclass.
 */
import { nativeNameIn } from '../reflection/native-code.js'

/** Returns the name in `[object Name]`, which is the same in every realm. Subclasses report their base class's name. */
export function typeTagOf(value: unknown): string {
  const text = Object.prototype.toString.call(value)
  // A memoized hit checks each object among its arguments, so don't allocate a string for the usual answer.
  return text === '[object Object]' ? 'Object' : text.slice('[object '.length, -1)
}

export function isError(value: unknown): value is Error {
  return value instanceof Error || typeTagOf(value) === 'Error'
}

/**
 * Whether this is the prototype of `Date` or of a fake-timer replacement for it. Fake dates can outlive the fake
 * timers, so their class is also recognized by its own `toString` method, which returns the source of the real `Date`.
 */
export function isDatePrototype(prototype: object): boolean {
  if (prototype === Date.prototype) return true
  const type: unknown = prototype.constructor
  if (typeof type !== 'function' || type.prototype !== prototype) return false
  // Ignore an inherited `toString`, which would make a user's subclass of a fake `Date` look like `Date` itself.
  const source = Object.hasOwn(type, 'toString') ? String(type) : Function.prototype.toString.call(type)
  return nativeNameIn(source) === 'Date'
}
