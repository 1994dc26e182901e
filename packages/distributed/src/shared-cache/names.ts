/**
 * Ensures that keys, tags, and other names can be stored as UTF-8. A lone surrogate would be encoded as U+FFFD, so two
 * different names could collide.
 */
import type { Load } from '@mtaio/core'
import { type CheckedLoading, quoted } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { isWellFormed } from '../codec/utf8.js'

/**
 * Throws a `CacheConfigError`, or an error of class `Type`, if the name contains a lone surrogate.
 *
 * @param what - Describes the name in the error message, such as `'a tag'`.
 */
export function checkWellFormed(name: string, what: string, Type: typeof CacheError = CacheConfigError): void {
  if (isWellFormed(name)) return
  const shown = quoted(JSON.stringify(name).slice(1, -1))
  throw new Type(`${what} must be well-formed Unicode: ${shown} has half of a surrogate pair; use toWellFormed()`)
}

/**
 * Keeps a tag with malformed Unicode from failing a `getOrSet` call, because tags often contain user input. Such a tag
 * throws if it's in the options, so this sets the tags from inside the loader instead. The caller then gets the value
 * uncached, and the cache reports an `'error'` event.
 */
export function withLateTags<T>(load: Load<T>, options: CheckedLoading): [Load<T>, CheckedLoading] {
  const { tags = [] } = options
  const tagging: Load<T> = (context) => {
    context.setTags(tags)
    return load(context)
  }
  return [tagging, { ...options, tags: tags.filter(isWellFormed) }]
}
