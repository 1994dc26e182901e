/**
 * Keys and other names as text that stores can hold. UTF-8 has no form for half of a surrogate pair: such a half would be stored as
 * U+FFFD, so two different names would mean the same entries.
 */
import type { Load } from '@mtaio/core'
import { type CheckedLoading, quoted } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { isWellFormed } from '../codec/utf8.js'

/** @param what - such as `'a tag'`. @throws CacheConfigError, or an error of `Type`, unless the name is well-formed Unicode */
export function checkWellFormed(name: string, what: string, Type: typeof CacheError = CacheConfigError): void {
  if (isWellFormed(name)) return
  const shown = quoted(JSON.stringify(name).slice(1, -1))
  throw new Type(`${what} must be well-formed Unicode: ${shown} has half of a surrogate pair; use toWellFormed()`)
}

/** Returns the name as UTF-8 spells it, with U+FFFD for each half of a surrogate pair. */
export function toWellFormed(name: string): string {
  return isWellFormed(name) ? name : name.replace(/\p{Surrogate}/gu, '\uFFFD')
}

/**
 * Moves the tags of a call from its options into its loader. Tags are often made of users' text, so a malformed one must not fail
 * the call. Named by the loader, it only keeps the value from being stored, which the cache reports.
 */
export function withLateTags<T>(load: Load<T>, options: CheckedLoading): [Load<T>, CheckedLoading] {
  const { tags = [] } = options
  const tagging: Load<T> = (context) => {
    context.setTags(tags)
    return load(context)
  }
  return [tagging, { ...options, tags: tags.filter(isWellFormed) }]
}
