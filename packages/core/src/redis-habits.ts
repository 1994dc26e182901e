/**
 * Catches calls in plain JavaScript that are written as for a Redis client, and would silently do something else here. Those that a
 * working program may also make get a warning instead of an error.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { warn } from './checks.js'

/** @param extra - the arguments after the key. @throws CacheConfigError for `expire(key, seconds)` */
export function refuseTtlOfExpire(extra: readonly unknown[]): void {
  if (extra[0] === undefined || isFromIteration(extra)) return
  throw new CacheConfigError('expire(key) ends an entry now, and takes only the key: to set a TTL, use touch(key, ttl)')
}

/** For `delete(a, b)`. As a listener, `delete` also gets a second string, which is the value. */
export function warnOfSecondKey(extra: readonly unknown[]): void {
  if (typeof extra[0] !== 'string' || isFromIteration(extra)) return
  warn('delete', 'delete(a, b) removes only the first key: use deleteMany([a, b])')
}

/** For `deleteByPrefix('user:*')`. A key may contain `*`. */
export function warnOfPattern(prefix: string): void {
  if (prefix.endsWith('*')) warn('prefix', "deleteByPrefix takes no pattern: leave out the '*'")
}

/** `map` and `forEach` call their callback with an index or key, and then the collection. */
function isFromIteration([, collection]: readonly unknown[]): boolean {
  return typeof collection === 'object' && Symbol.iterator in Object(collection)
}
