/** Parses a stored key, tag, or prefix without knowing which cache it belongs to. */
import { Names, parseName } from './names.js'

export interface NameParts {
  /** The cache name, followed by the namespace names. */
  readonly names: readonly string[]
  /** The key, tag or prefix; `undefined` for the prefix that `clear` deletes. */
  readonly name: string | undefined
}

/**
 * Splits a stored name such as `mtaio/users/:7` into its cache and namespace names (`mtaio`, `users`) and its key
 * (`7`), and unescapes them. A cache name can't contain a slash, so it ends at the first one.
 */
export function partsOf(stored: string): NameParts {
  const nameless = new Names([''])
  const slash = stored.indexOf('/')
  const root = nameless.given(nameless.ownPrefix + stored.slice(0, slash))
  const { path, name } = parseName(nameless, stored.slice(slash)) ?? { path: '', name: stored }
  return { names: path === '' ? [root] : [root, ...path.split('/')], name }
}
