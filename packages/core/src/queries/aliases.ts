/**
 * Payload gives each joined table a new UUID as its alias, so no two of its texts would share a shape or a result. Such
 * an alias gets a number instead. Only the shape, the key and the analysis use the number: the database gets the text
 * as it is.
 *
 * An alias is renamed only if it cannot become the name of a result's column. If the name was also that of a schema,
 * the analysis of the renamed text fails, and nothing is cached.
 */
import type { Tokens } from './tokens.js'

const UUID = /[0-9a-f]{8}(?:[_-][0-9a-f]{4}){3}[_-][0-9a-f]{12}/i
/** The end of a quoted UUID. Most texts have none, and this pattern finds that out faster. */
const END_OF_ALIAS = /[_-][0-9a-f]{12}"/
const ALIAS = new RegExp(`^"${UUID.source}"$`)
const QUOTED_NAME = /(?:"[^"]*")+/g
/** Matches at the alias in `join "table" "alias"`. After `is distinct from "a"`, a name would be that of a column. */
const AT_DEFINITION = /(?<=\b(?:(?<!distinct\s+)from|join)\s+(?:"[^"]*"\.)?"[^"]*"\s+(?:as\s+)?)/iy
/** Matches at the alias in `"alias"."column"`. */
const AT_QUALIFIER = /(?<!\.\s*)"[^"]*"\."/y
const NUMBERED = 'mtaio alias '

/** Returns the same tokens unless each UUID in their code is a table's alias, and only qualifies columns. */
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
  // A UUID that is left has another use, perhaps without quotes. One that is never defined names a schema or a table.
  const areAllAliases = defined.size === numbers.size && !code.some((each) => UUID.test(each))
  return areAllAliases ? { values: tokens.values, code } : tokens
}

function matchesAt(stickyPattern: RegExp, text: string, at: number): boolean {
  stickyPattern.lastIndex = at
  return stickyPattern.test(text)
}
