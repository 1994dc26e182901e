import type { Cache } from '../api/cache.js'
import { internalsOf } from './internals.js'

/**
 * Overrides the signal of a `cache.with` view, for calls that are due even if their caller has left, such as the
 * invalidation after a database write, or the release of a lock.
 */
export function unabortable<T>(cache: Cache<T>): Cache<T> {
  return internalsOf(cache).signal ? cache.with({ signal: new AbortController().signal }) : cache
}
