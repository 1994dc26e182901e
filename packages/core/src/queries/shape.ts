/**
 * The shape of a statement is its text without its values. Statements of one shape read the same tables and call the
 * same functions, so one analysis serves them all. TypeORM and Sequelize write values into the text, and all ORMs make
 * IN lists of any length.
 */

import { RecentMap } from '../collections/recent-map.js'
import { withNumberedAliases } from './aliases.js'
import { digestOf } from './digest.js'
import { type Tokens, tokensOf, type Value } from './tokens.js'

export const MAX_TEXT_LENGTH = 100_000
/** How many characters of recent texts are remembered. Each text counts `ENTRY_LENGTH` more, for its hashes. */
const MAX_REMEMBERED_LENGTH = 4_000_000
const ENTRY_LENGTH = 300
const MAX_SEEN_SHAPES = 10_000

/**
 * Next to a hyphen, as in the slug `buy-now`, PostgreSQL reads such a word as a part of a date or of a zone's name.
 *
 * @see "Special Date/Time Inputs" in PostgreSQL's manual, and `ParseDateTime` in `src/backend/utils/adt/datetime.c`
 */
const PRESENT = /(?<![a-z-])(now|today|tomorrow|yesterday)(?![a-z-])/i
/** The keyword IN and its parenthesis. After a dot, `in` is the name of a function. */
const OPENS_LIST = /in(?<![\w$\x80-\uffff]in)(?<!\.[ \t\n\r]*in)[ \t\n\r]*\([ \t\n\r]*$/i
const SEPARATES_ITEMS = /^[ \t\n\r]*,[ \t\n\r]*$/
const CLOSES_LIST = /^[ \t\n\r]*\)/
/** PostgreSQL reads a list of one item as `=`, and all longer lists alike. */
const KEPT_ITEMS = 2
/** The number in `float(24)` chooses between two types. */
const OPENS_PRECISION = /float[ \t\n\r]*\([ \t\n\r]*$/i

/** Remembers the statements of recent texts. */
export class Shapes {
  /** `false` stands for a text that is refused. */
  readonly #known = new RecentMap<Statement | false>(MAX_REMEMBERED_LENGTH)
  readonly #seenShapes = new RecentMap<true>(MAX_SEEN_SHAPES)

  /** Call this once per query, because a second call counts as a repetition. */
  of(text: string): Statement | undefined {
    const statement = this.#known.get(text) ?? statementOf(text) ?? false
    // Setting a known text again keeps it among the recent ones.
    this.#known.set(text, statement, text.length + ENTRY_LENGTH)
    if (statement === false) return undefined
    if (!statement.isRepeated) {
      statement.isRepeated = this.#seenShapes.get(statement.shape) === true
      this.#seenShapes.set(statement.shape, true, 1)
    }
    return statement
  }
}

/** Returns `undefined` for a text that `tokensOf` refuses. */
export function statementOf(text: string): Statement | undefined {
  const tokens = tokensOf(text)
  if (tokens === undefined) return undefined
  const renamed = withNumberedAliases(tokens)
  return new Statement(renamed === tokens ? text : joined(renamed, (value) => value.text), renamed)
}

/**
 * A statement that is refused needs only its shape, so the rest is found when it is asked for. Tokens take too much
 * memory to keep.
 */
export class Statement {
  /** A hash of the shape. */
  readonly shape: string
  /** Whether an earlier query had this shape. */
  isRepeated = false
  readonly #text: string
  #content: { readonly digest: string; readonly namesPresent: boolean } | undefined

  constructor(text: string, tokens: Tokens) {
    const mask = (value: Value, before: string): string =>
      `\0${OPENS_PRECISION.test(before) ? value.text : classOf(value)}\0`
    this.shape = digestOf(joined(shortened(tokens), mask))
    this.#text = text
  }

  /** A text of this shape, for the analysis. That takes no semicolon, so that it can never be given two statements. */
  get sample(): string {
    return joined(shortened(tokensOf(this.#text)!), (value) => value.text.replaceAll(';', ','))
  }

  /** A hash of the text with its values, but without its comments, into which tracers put an id. */
  get digest(): string {
    return this.#readContent().digest
  }

  /** Whether a string in the text may stand for the present. */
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
 * Whether PostgreSQL may read a text as a time that moves, such as `'now'`. Within an array or a range, quotes can
 * split that word.
 */
export function namesPresent(value: string): boolean {
  return PRESENT.test(value) || PRESENT.test(value.replace(/["\\]/g, ''))
}

/** Values of one class have one type, and so choose the same functions and operators. */
function classOf({ kind, text }: Value): string {
  if (kind !== 'number') return kind === 'parameter' ? text : kind
  if (!/^\d+$/.test(text)) return 'numeric'
  const number = Number(text)
  if (number < 2 ** 31) return 'integer'
  // At the limits of a type, a minus before the number changes its type. Such a number is a class of its own.
  return number > 2 ** 31 && number < 2 ** 62 ? 'bigint' : text
}

function shortened(tokens: Tokens): Tokens {
  return withNumberedParameters(tokens.values.length > KEPT_ITEMS ? withShortLists(tokens) : tokens)
}

/** Shortens `in (a, b, c, …)` to `in (a, b)` if the items are alike. */
function withShortLists({ values, code }: Tokens): Tokens {
  const uses = new Map<number, number>()
  for (const value of values) {
    if (value.kind === 'parameter') uses.set(numberOf(value), (uses.get(numberOf(value)) ?? 0) + 1)
  }
  // A parameter that is used twice takes its type from the list to its other place, so it has to stay.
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

/** `join` makes one flat string. A string that is built with `+` keeps all its pieces in memory. */
function joined({ values, code }: Tokens, spell: (value: Value, codeBefore: string) => string): string {
  const pieces = [code[0]]
  for (const [index, value] of values.entries()) pieces.push(spell(value, code[index]!), code[index + 1])
  return pieces.join('')
}
