/**
 * Recognizes what a test has put in place of a memoized function or a service. A real service with a spy doesn't count,
 * because accepting its uncached method would hide a missing `@withCache` until production.
 */
import { isPlainObject } from '../keys/plain-objects.js'

/** @param member - The name of a method or the method itself, unless `target` replaces a function. */
export function isMocked(target: object, member: unknown): boolean {
  if (typeof target === 'function') return isMockFunction(target)
  if (hasRealMethods(target)) return false
  const named = typeof member === 'function' ? member : Reflect.get(target, member as PropertyKey)
  // A partial mock has only the methods that the test calls, and naming a method doesn't call it.
  return named === undefined ? valuesOf(target).some(isMockFunction) : isMockFunction(named)
}

/** Whether the object's class has code of its own. The constructor of an automocked class is a mock too. */
function hasRealMethods(target: object): boolean {
  if (isPlainObject(target)) return false
  if (valuesOf(target).some((value) => typeof value === 'function' && !isMockFunction(value))) return true
  for (let at = Object.getPrototypeOf(target); Object.getPrototypeOf(at) !== null; at = Object.getPrototypeOf(at)) {
    if (!isMockFunction(at.constructor) && Reflect.ownKeys(at).some((name) => name !== 'constructor')) return true
  }
  return false
}

/** Returns the values of an object's own properties, without running its getters. */
function valuesOf(target: object): unknown[] {
  return Object.values(Object.getOwnPropertyDescriptors(target)).map(({ value }) => value)
}

/** Vitest, Jest, and `node:test` all record a mock's calls in `mock.calls`. */
function isMockFunction(value: unknown): boolean {
  return typeof value === 'function' && Array.isArray((value as { mock?: { calls?: unknown } }).mock?.calls)
}
