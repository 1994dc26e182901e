/**
 * Catches calls in plain JavaScript that are written as for a Redis client, and would silently do something else here. Those that a
 * working program may also make get a warning instead of an error.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { warn } from './checks.js'

/** By index: how many iterations would pass it to `expire` next. Those that have ended leave one entry for each length. */
const nextIndexes = new Map<number, number>()

/** @param extra - the arguments after the key. @throws CacheConfigError for `expire(key, seconds)` */
export function refuseTtlOfExpire(extra: readonly unknown[]): void {
  if (!looksLikeTtl(extra[0]) || isFromIteration(extra) || takeAsIndex(extra[0])) return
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

/** As a listener or the callback of a stream, `expire` gets other things, such as the name of a channel or `{ signal }`. */
function looksLikeTtl(value: unknown): boolean {
  if (typeof value === 'string') return /^\d/.test(value)
  return typeof value === 'number' || 'ttl' in Object(value) || 'expiresAt' in Object(value)
}

/**
 * `Array.from`, iterators and p-map pass an index without the collection. Unlike a TTL, it counts up from 0.
 * A TTL of 0 passes too, which does no harm, because Redis also ends the entry then.
 */
function takeAsIndex(value: unknown): boolean {
  if (typeof value !== 'number') return false
  const iterations = nextIndexes.get(value) ?? 0
  if (iterations === 0 && value !== 0) return false
  if (iterations > 1) nextIndexes.set(value, iterations - 1)
  else nextIndexes.delete(value)
  nextIndexes.set(value + 1, (nextIndexes.get(value + 1) ?? 0) + 1)
  return true
}
