/** Namespace and TTL helpers that the adapters share. */

import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import type { SetOptions } from '../../api/options.js'
import { quoted } from '../../input/display.js'
import { invalid } from '../../input/invalid.js'
import { checkKnownOptions, type Listed } from '../../input/option-checks.js'
import { internalsOf } from '../../interop/internals.js'
import { openOriginals } from '../../interop/originals.js'

/**
 * Validates an adapter's arguments and opens its namespace.
 *
 * @throws `CacheConfigError` if `cache` isn't a cache or an option isn't listed in `known`.
 */
export function namespaceFor<T, Given extends object, Known extends string>(
  cache: Cache,
  name: string,
  options?: Listed<Given, Known>,
  known: readonly Known[] = [],
): Cache<T> {
  checkArguments(cache, name, options === undefined ? {} : options, known)
  return claimed(cache.namespace<T>(name))
}

/** Like `namespaceFor`, but opens the namespace with `originals: true`, for data that can't be reloaded. */
export function originalsFor<T, Given extends object, Known extends string>(
  cache: Cache,
  name: string,
  options: Listed<Given, Known>,
  known: readonly Known[],
): Cache<T> {
  checkArguments(cache, name, options, known)
  return claimed(openOriginals<T>(cache, name))
}

/** Marks an adapter's namespace, so that clearing it doesn't warn about a `withCache` prefix with the same name. */
export function claimed<T>(handle: Cache<T>): Cache<T> {
  internalsOf(handle).namespace.isClaimed = true
  return handle
}

function checkArguments(cache: Cache, name: string, options: object, known: readonly string[]): void {
  if (typeof cache?.namespace !== 'function') throw invalid('cache', 'a TTLCache or another cache', cache)
  internalsOf(cache, `the ${name} store`)
  if (known.length === 0 && Object.keys(options ?? {}).length > 0) {
    throw new CacheConfigError(
      `the ${name} store has no options: pass ${quoted(options)} to its library or to the cache`,
    )
  }
  checkKnownOptions(options, known, `the ${name} store`)
}

/**
 * Converts a TTL in milliseconds to options for `set`. As frameworks expect, `undefined` means no expiration rather
 * than the cache's `defaultTtl`. Zero or a negative TTL removes the entry.
 */
export function lifetime(ms: number | undefined): Pick<SetOptions, 'ttl' | 'expiresAt'> {
  if (ms === undefined || !(ms < 8.64e15)) return { ttl: Number.POSITIVE_INFINITY }
  // Pass the TTL as a string. The cache rejects numeric TTLs over a year as likely mistakes, but frameworks can
  // legitimately pass them.
  return ms > 0 ? { ttl: `${Math.ceil(ms)}ms` } : { expiresAt: new Date(0) }
}

export async function listOf<V>(values: AsyncIterable<V>): Promise<V[]> {
  const list: V[] = []
  for await (const value of values) list.push(value)
  return list
}
