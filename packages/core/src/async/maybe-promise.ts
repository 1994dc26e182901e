/**
 * Helpers that await only when necessary, so that an operation stays synchronous if its hooks, validators, and backend
 * are.
 */
import { isPromise } from '../input/predicates.js'

export type MaybePromise<V> = V | Promise<V>

/** Calls `next` with the value: synchronously for a plain value, or after it resolves for a promise. */
export function andThen<V, R>(value: MaybePromise<V>, next: (value: V) => MaybePromise<R>): MaybePromise<R> {
  return isPromise(value) ? Promise.resolve(value).then(next) : next(value)
}

/** Like `Promise.all`, but returns synchronously if none of the values is a promise. */
export function allOf<V>(values: MaybePromise<V>[]): MaybePromise<V[]> {
  return values.some(isPromise) ? Promise.all(values) : (values as V[])
}

/** Calls `step` for every item without waiting for the earlier ones, and returns the results. */
export function inParallel<I, R>(items: readonly I[], step: (item: I) => MaybePromise<R>): MaybePromise<R[]> {
  const results = items.map((item) => {
    const result = started(step(item))
    // Prevent an unhandled rejection: if a later step throws synchronously, this promise is never awaited.
    if (isPromise(result)) result.catch(() => undefined)
    return result
  })
  return allOf(results)
}

/** Calls `step` for each item sequentially, and returns the results. Stops at the first failure. */
export function inSequence<I, R>(items: readonly I[], step: (item: I) => MaybePromise<R>): MaybePromise<R[]> {
  const results: R[] = []
  const finish = async (first: Promise<R>): Promise<R[]> => {
    results.push(await first)
    for (const item of items.slice(results.length)) results.push(await step(item))
    return results
  }
  for (const item of items) {
    const result = step(item)
    if (isPromise(result)) return finish(result)
    results.push(result)
  }
  return results
}

/**
 * Converts a thenable to a native promise, and returns other values unchanged. ORM query builders are lazy thenables,
 * so this starts their query in the caller's async context.
 */
export function started<V>(value: MaybePromise<V>): MaybePromise<V> {
  return isPromise(value) ? Promise.resolve(value) : value
}
