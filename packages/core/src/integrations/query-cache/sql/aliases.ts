/**
 * Replaces UUID table aliases with numbers. Payload CMS generates a new alias for every join, so its queries would
 * otherwise never share an analysis or a cached result. The numbers are only used for the query shape, the cache key,
 * and the analysis. The query itself runs unchanged.
 *
 * An alias is only renamed if it can't become a column name in the result. If a schema has the same name, analyzing the
 * renamed query fails and nothing is cached.
 */
import type { Tokens } from './tokens.js'

const UUID = /[0-9a-f]{8}(?:[_-][0-9a-f]{4}){3}[_-][0-9a-f]{12}/i
/** Matches the end of a quoted UUID. It rules out most queries faster than the full pattern does. */
const END_OF_ALIAS = /[_-][0-9a-f]{12}"/
const ALIAS = new RegExp(`^"${UUID.source}"$`)
const QUOTED_NAME = /(?:"[^"]*")+/g
/**
 * Matches at the alias in `join "table" "alias"`. It excludes `is distinct from "a" "b"`, where `"b"` is a column
 * alias.
 */
const AT_DEFINITION = /(?<=\b(?:(?<!distinct\s+)from|join)\s+(?:"[^"]*"\.)?"[^"]*"\s+(?:as\s+)?)/iy
/** Matches at the alias in `"alias"."column"`. */
const AT_QUALIFIER = /(?<!\.\s*)"[^"]*"\."/y
const NUMBERED = 'mtaio alias '

/**
 * Replaces UUID aliases with numbered ones. Returns `tokens` unchanged unless every UUID is a table alias that's only
 * used to qualify columns.
 */
export function withNumberedAliases(tokens: Tokens): Tokens {
  if (!tokens.code.some((code) => END_OF_ALIAS.test(code))) return tokens
  if (tokens.code.some((code) => code.includes(NUMBERED))) return tokens
  const numbers = new Map<string, number>()
  const defined = new Set<string>()
  const rename = (name: string, at: number, code: string): string => {
    if (!ALIAS.test(name)) return name
    if (matchesAt(AT_DEFINITION, code, at)) defined.add(name)
    else if (!matchesAt(AT_QUALIFIER, code, at)) return name
    if (!numbers.has(name)) numbers.set(name, numbers.size)
    return `"${NUMBERED}${numbers.get(name)}"`
  }
  const code = tokens.code.map((each) => each.replace(QUOTED_NAME, rename))
  // Any remaining UUID is used in some other way, possibly unquoted. A UUID that's never defined as an alias is a
  // schema or table name.
  const areAllAliases = defined.size === numbers.size && !code.some((each) => UUID.test(each))
  return areAllAliases ? { values: tokens.values, code } : tokens
}

function matchesAt(stickyPattern: RegExp, text: string, at: number): boolean {
  stickyPattern.lastIndex = at
  return stickyPattern.test(text)
}
