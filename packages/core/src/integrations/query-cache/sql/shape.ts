/**
 * A statement's _shape_ is its SQL without the values. Statements with the same shape read the same tables and call the
 * same functions, so they can share one analysis. The raw SQL varies too much for that: TypeORM and Sequelize inline
 * values, and all ORMs generate IN lists of varying lengths.
 */

import { RecentMap } from '../../../collections/recent-map.js'
import { digestOf } from '../digest.js'
import { withNumberedAliases } from './aliases.js'
import { type Tokens, tokensOf, type Value } from './tokens.js'

export const MAX_TEXT_LENGTH = 100_000
/**
 * The capacity of the parsed statement cache, in characters of SQL. Each entry is charged an extra `ENTRY_LENGTH` for
 * its hashes.
 */
const MAX_REMEMBERED_LENGTH = 4_000_000
const ENTRY_LENGTH = 300
const MAX_SEEN_SHAPES = 10_000

/**
 * Matches words that PostgreSQL interprets relative to the current time. Words next to a hyphen, as in the slug
 * `buy-now`, are excluded because PostgreSQL treats them as part of a date or time zone name.
 *
 * @see "Special Date/Time Inputs" in PostgreSQL's manual, and `ParseDateTime` in `src/backend/utils/adt/datetime.c`
 */
const PRESENT = /(?<![a-z-])(now|today|tomorrow|yesterday)(?![a-z-])/i
/** The keyword IN and its parenthesis. After a dot, `in` is the name of a function. */
const OPENS_LIST = /in(?<![\w$\x80-\uffff]in)(?<!\.[ \t\n\r]*in)[ \t\n\r]*\([ \t\n\r]*$/i
const SEPARATES_ITEMS = /^[ \t\n\r]*,[ \t\n\r]*$/
const CLOSES_LIST = /^[ \t\n\r]*\)/
/**
 * IN lists are shortened to two items, because PostgreSQL parses a one-item list as `=` but treats all longer lists the
 * same.
 */
const KEPT_ITEMS = 2
/** Detects the precision in `float(24)`, which can't be masked like other numbers because it determines the type. */
const OPENS_PRECISION = /float[ \t\n\r]*\([ \t\n\r]*$/i

/** Caches the parsed `Statement` for recently seen SQL strings. */
export class Shapes {
  /** Parsed statements by SQL string, with `false` for SQL that can't be tokenized. */
  readonly #known = new RecentMap<Statement | false>(MAX_REMEMBERED_LENGTH)
  readonly #seenShapes = new RecentMap<true>(MAX_SEEN_SHAPES)

  /** Returns the parsed statement. Call this only once per query, because a second call sets `isRepeated`. */
  of(text: string): Statement | undefined {
    const statement = this.#known.get(text) ?? statementOf(text) ?? false
    // Set the entry even if it exists, to mark it as recently used.
    this.#known.set(text, statement, text.length + ENTRY_LENGTH)
    if (statement === false) return undefined
    if (!statement.isRepeated) {
      statement.isRepeated = this.#seenShapes.get(statement.shape) === true
      this.#seenShapes.set(statement.shape, true, 1)
    }
    return statement
  }
}

/** Parses SQL into a `Statement`, or returns `undefined` if it can't be tokenized. */
export function statementOf(text: string): Statement | undefined {
  const tokens = tokensOf(text)
  if (tokens === undefined) return undefined
  const renamed = withNumberedAliases(tokens)
  return new Statement(renamed === tokens ? text : joined(renamed, (value) => value.text), renamed)
}

/**
 * A parsed SQL statement. Everything except `shape` is computed lazily, because uncacheable statements need nothing
 * else. The tokens would take too much memory to keep.
 */
export class Statement {
  /** A hash of the SQL with its values masked. */
  readonly shape: string
  /** Whether an earlier query had the same SQL, apart from its values. */
  isRepeated = false
  readonly #text: string
  #content: { readonly digest: string; readonly namesPresent: boolean } | undefined

  constructor(text: string, tokens: Tokens) {
    const mask = (value: Value, before: string): string =>
      `\0${OPENS_PRECISION.test(before) ? value.text : classOf(value)}\0`
    this.shape = digestOf(joined(shortened(tokens), mask))
    this.#text = text
  }

  /**
   * Representative SQL for PostgreSQL to analyze. Semicolons in values are replaced, because the analysis rejects them
   * to rule out multiple statements.
   */
  get sample(): string {
    return joined(shortened(tokensOf(this.#text)!), (value) => value.text.replaceAll(';', ','))
  }

  /** A hash of the SQL, including its values. Comments are excluded because tracers put unique IDs in them. */
  get digest(): string {
    return this.#readContent().digest
  }

  /** Whether a string literal may refer to the current time, as `'now'` does. */
  get namesPresent(): boolean {
    return this.#readContent().namesPresent
  }

  #readContent(): { readonly digest: string; readonly namesPresent: boolean } {
    if (this.#content !== undefined) return this.#content
    const tokens = tokensOf(this.#text)!
    this.#content = {
      digest: digestOf(joined(tokens, (value) => value.text)),
      namesPresent: tokens.values.some((value) => value.kind === 'string' && namesPresent(value.text)),
    }
    return this.#content
  }
}

/**
 * Whether PostgreSQL may interpret a value as a relative time, such as `'now'`. It's also tested without quotes and
 * backslashes, which can split the word in an array or range literal.
 */
export function namesPresent(value: string): boolean {
  return PRESENT.test(value) || PRESENT.test(value.replace(/["\\]/g, ''))
}

/**
 * Returns the placeholder for a value. Values with the same placeholder have the same SQL type, so they resolve to the
 * same functions and operators.
 */
function classOf({ kind, text }: Value): string {
  if (kind !== 'number') return kind === 'parameter' ? text : kind
  if (!/^\d+$/.test(text)) return 'numeric'
  const number = Number(text)
  if (number < 2 ** 31) return 'integer'
  // Keep numbers at the limits of a type as they are, because a leading minus sign can change their type.
  return number > 2 ** 31 && number < 2 ** 62 ? 'bigint' : text
}

function shortened(tokens: Tokens): Tokens {
  return withNumberedParameters(tokens.values.length > KEPT_ITEMS ? withShortLists(tokens) : tokens)
}

/** Shortens `in (a, b, c, …)` to `in (a, b)` if all items are the same kind of value. */
function withShortLists({ values, code }: Tokens): Tokens {
  const uses = new Map<number, number>()
  for (const value of values) {
    if (value.kind === 'parameter') uses.set(numberOf(value), (uses.get(numberOf(value)) ?? 0) + 1)
  }
  // Keep parameters that are used more than once, because the list can determine their type elsewhere in the query.
  const itemClasses = values.map((value) =>
    value.kind === 'parameter' && uses.get(numberOf(value)) === 1 ? value.kind : classOf(value),
  )
  const isDropped = values.map(() => false)
  for (let first = 0; first < values.length; first++) {
    if (!OPENS_LIST.test(code[first]!)) continue
    let end = first + 1
    while (itemClasses[end] === itemClasses[first] && SEPARATES_ITEMS.test(code[end]!)) end++
    if (CLOSES_LIST.test(code[end]!)) isDropped.fill(true, first + KEPT_ITEMS, end)
  }
  const isKept = (_: unknown, index: number): boolean => !isDropped[index]
  return { values: values.filter(isKept), code: code.filter(isKept) }
}

/** Numbers the parameters in the order in which they appear, because a shortened list leaves gaps. */
function withNumberedParameters({ values, code }: Tokens): Tokens {
  const names = new Map<number, string>()
  const renamed = values.map((value) => {
    if (value.kind !== 'parameter') return value
    if (!names.has(numberOf(value))) names.set(numberOf(value), `$${names.size + 1}`)
    return { ...value, text: names.get(numberOf(value))! }
  })
  return { values: renamed, code }
}

function numberOf(parameter: Value): number {
  return Number(parameter.text.slice(1))
}

/**
 * Reassembles tokens into SQL. It uses `join` to get a flat string, because a string built with `+` keeps all its
 * pieces in memory.
 */
function joined({ values, code }: Tokens, spell: (value: Value, codeBefore: string) => string): string {
  const pieces = [code[0]]
  for (const [index, value] of values.entries()) pieces.push(spell(value, code[index]!), code[index + 1])
  return pieces.join('')
}
