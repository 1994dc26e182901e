/** A fast path for the two options that most calls pass. It must return and throw exactly what `assignOptions` would. */
import type { Duration } from '../api/values.js'
import { parseDuration } from '../input/duration.js'
import { tagsOf } from '../input/entry-checks.js'

interface TtlAndTags {
  readonly ttlMs: number | undefined
  readonly tags: readonly string[] | undefined
}

/**
 * Checks an object literal that has no options other than `ttl` and `tags`. For any other input, it returns `undefined`
 * without reading an option, so the caller can use the general check.
 *
 * @throws CacheConfigError for the first invalid option
 */
export function checkTtlAndTags(given: unknown): TtlAndTags | undefined {
  if (!hasOnlyTtlAndTags(given)) return undefined
  let ttlMs: number | undefined
  let tags: string[] | undefined
  for (const name in given) {
    const value = given[name]
    if (value === undefined) continue
    if (name === 'ttl') ttlMs = parseDuration(value as Duration, name)
    else tags = tagsOf(value)
  }
  return { ttlMs, tags }
}

function hasOnlyTtlAndTags(given: unknown): given is Record<string, unknown> {
  if (given?.constructor !== Object) return false
  let count = 0
  for (const name in given) {
    if (name !== 'ttl' && name !== 'tags') return false
    count++
  }
  // The loop misses non-enumerable options. These slower checks come last, so that calls with other options skip them.
  return Object.getPrototypeOf(given) === Object.prototype && Object.getOwnPropertyNames(given).length === count
}
