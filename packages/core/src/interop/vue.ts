/**
 * Does what Vue's `markRaw` does, for every instance of a class. Vue otherwise wraps a cache that's part of reactive
 * state in a `Proxy`, through which private fields can't be read.
 */
export function markRaw(prototype: object): void {
  Object.defineProperty(prototype, '__v_skip', { value: true, writable: true })
}
