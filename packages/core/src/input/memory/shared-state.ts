/**
 * Recognizes references that lead out of a value and into the rest of the program. Following them would charge every
 * entry for memory that evicting it doesn't free, and could make a small value too heavy to cache.
 */
import { isError } from '../realms.js'

/**
 * Recognizes a timer, a socket, a database client, or a pool by its class's methods. Sessions, HTTP responses, and ORM
 * rows refer to them. In Node.js, for example, each timer links to the others.
 */
export function isProgramWide(node: object): boolean {
  const prototype = Object.getPrototypeOf(node)
  if (prototype === Object.prototype || prototype === Array.prototype) return false
  const can = (name: string): boolean => hasMethod(prototype, name)
  return can('unref') || ((can('connect') || can('query')) && (can('close') || can('end')))
}

/**
 * Recognizes any realm's global object, which belongs to no value. Under Jest, jsdom's objects lead to both the test's
 * and Node.js's own, and reading the properties of the latter aborts the process.
 */
export function isGlobalObject(node: object): boolean {
  return 'globalThis' in node && (node.globalThis === node || node.globalThis === globalThis)
}

/** Looks for a method without calling a getter of the same name. */
function hasMethod(prototype: object | null, name: string): boolean {
  if (prototype === null || !(name in prototype)) return false
  const own = Object.getOwnPropertyDescriptor(prototype, name)
  return own ? typeof own.value === 'function' : hasMethod(Object.getPrototypeOf(prototype), name)
}

/**
 * Whether a symbol or a non-enumerable property links one class instance to another. That's how a MikroORM entity
 * refers to its entity manager. Plain data in such a property isn't internal.
 */
export function isClassInternal(parent: object, child: unknown): boolean {
  if (typeof child !== 'object' || child === null) return false
  return !isPlain(parent) && !isError(parent) && !isPlain(child) && !isBuiltInData(child)
}

/** Also accepts an object from another realm, or without a prototype. */
function isPlain(node: object): boolean {
  const prototype = Object.getPrototypeOf(node)
  return prototype === null || Object.getPrototypeOf(prototype) === null
}

function isBuiltInData(node: object): boolean {
  const isBytes = ArrayBuffer.isView(node) || node instanceof ArrayBuffer
  return isBytes || Array.isArray(node) || node instanceof Map || node instanceof Set || isError(node)
}
