/** A fast path for the two options that most calls pass. It must return and throw exactly what `assignOptions` would. */
import type { Duration } from '../cache.js'
import { isObjectLiteral, tagsOf } from '../input/checks.js'
import { parseDuration } from '../input/duration.js'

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
  if (typeof given !== 'object') return undefined
  // This loop skips non-enumerable options, but it's cheap, so calls with other options don't pay for the checks below.
  for (const name in given) if (!isTtlOrTags(name)) return undefined
  if (!isObjectLiteral(given)) return undefined
  const names = Object.getOwnPropertyNames(given)
  if (!names.every(isTtlOrTags)) return undefined

  let ttlMs: number | undefined
  let tags: string[] | undefined
  for (const name of names) {
    // V8 reads a property faster when its name is a constant.
    const value = name === 'ttl' ? given.ttl : given.tags
    if (value === undefined) continue
    if (name === 'ttl') ttlMs = parseDuration(value as Duration, name)
    else tags = tagsOf(value)
  }
  return { ttlMs, tags }
}

function isTtlOrTags(name: string): boolean {
  return name === 'ttl' || name === 'tags'
}
