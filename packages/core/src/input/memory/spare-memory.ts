/**
 * Makes V8 free memory that a value keeps alive invisibly, and that the estimate therefore can't count. A program can't
 * tell the difference afterward.
 */

/** V8 copies shorter substrings anyway. */
const SHORTEST_SLICE = 13
/** V8 hashes longer strings by their length alone, so looking up many of one length would take quadratic time. */
const LONGEST_HASHED = 16_383
const NO_PROPERTIES: object = /* @__PURE__ */ Object.create(null)

/** The part of Node.js that recognizes a `Proxy`. Browsers have no equivalent. */
interface Host {
  readonly process?: { getBuiltinModule?(name: 'util'): { types: { isProxy(value: unknown): boolean } } }
}

let isProxy: ((value: unknown) => boolean) | undefined

/** A substring refers to the whole text that it was cut from, until V8 copies it to look it up as a property name. */
export function detachString(text: string): void {
  if (text.length >= SHORTEST_SLICE && text.length <= LONGEST_HASHED) Reflect.get(NO_PROPERTIES, text)
}

/** An array keeps its capacity after `splice`, until its length is defined. That has no effect on a frozen one. */
export function trimArray(array: readonly unknown[]): void {
  isProxy ??= (globalThis as Host).process?.getBuiltinModule?.('util').types.isProxy
  // A proxy could take this for a change, or refuse it, as an Immer draft does.
  if (isProxy?.(array) === false) Reflect.defineProperty(array, 'length', { value: array.length })
}
