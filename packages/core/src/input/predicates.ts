/** Type guards for user input. */

/**
 * Checks for a `then` method, because `instanceof` misses native promises if a library has replaced the global
 * `Promise`.
 */
export function isPromise<R>(value: R | Promise<R>): value is Promise<R> {
  return typeof (value as { then?: unknown } | undefined)?.then === 'function'
}

export function isText(value: unknown): value is string {
  return typeof value === 'string' && value !== ''
}

export function isObjectLiteral(value: unknown): value is Record<string, unknown> {
  return value?.constructor === Object && Object.getPrototypeOf(value) === Object.prototype
}

export function isRecord(value: unknown): value is object {
  // The `toString` tag accepts objects from other realms, such as a test runner's `vm` context, but rejects arrays and
  // dates.
  return isKind(value, 'Object')
}

export function isKind(value: unknown, kind: 'Object' | 'Date'): boolean {
  return Object.prototype.toString.call(value) === `[object ${kind}]`
}

export function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value
}
