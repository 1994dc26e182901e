import type { Cache } from '../api/cache.js'
import { isLocal } from '../interop/internals.js'

/**
 * Returns a view on which `add`, `increment`, and `originals` reads never reject with `UNCONFIRMED`. Use it where a
 * second winner or a lost increment does less harm than an error. Use it only for those calls, because it also lowers
 * the cache's quorums, and bypasses its near cache.
 */
export function withFailover<T>(cache: Cache<T>): Cache<T> {
  // In memory, a view would only slow each call down.
  return isLocal(cache) ? cache : cache.with({ consistency: 'one' })
}
