/**
 * Splits a SQL statement into its values and the code around them, in linear time. Interpreting the code is left to
 * PostgreSQL.
 *
 * SQL is rejected if PostgreSQL might tokenize it differently. That applies to backslashes in strings (whose meaning
 * depends on a setting), dollar quotes, Unicode escapes, numbers such as `0x1F`, and strings that are continued on the
 * next line.
 *
 * @see PostgreSQL's `src/backend/parser/scan.l`
 */

export interface Value {
  readonly kind: 'string' | 'parameter' | 'number'
  readonly text: string
}

export interface Tokens {
  readonly values: readonly Value[]
  /**
   * The SQL before each value and after the last one. Comments are replaced with spaces, and a trailing semicolon is
   * removed.
   */
  readonly code: readonly string[]
}

/** Spaces, names, keywords and operators, up to the next value, comment or semicolon. */
const CODE = /(?:[ \t\n\r+*<>=~!@#%^&|?()[\],:]|"[^"]*"|[a-z_\x80-\uffff][\w$\x80-\uffff]*|-(?!-)|\/(?!\*)|\.(?!\d))+/iy
const VALUES = [
  ['string', /(?:'[^'\\]*')+/y],
  // Five digits cover the maximum of 65,535 parameters. Longer numbers can overflow in PostgreSQL 15, which reads
  // `$4294967297` as `$1`.
  ['parameter', /\$\d{1,5}/y],
  ['number', /(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?/iy],
] as const
/** Characters that PostgreSQL might treat as part of the value that they directly follow. */
const VALUE_GOES_ON = /[\w$.'\x80-\uffff]/y
/**
 * Matches Unicode escapes, NUL (which terminates the SQL on the server), and vertical tabs (which only some PostgreSQL
 * versions accept as whitespace).
 */
const REFUSED_ANYWHERE = /u&['"]|[\0\v]/i
const LINE_COMMENT = /--[^\n\r]*/y
const COMMENT_MARK = /\/\*|\*\//g
const SPACES_AND_SEMICOLONS = /[ \t\n\r\f\v;]+/y
const WORD = /\(|[a-z]+\b/iy

/** Tokenizes SQL. Returns `undefined` if it contains multiple statements or unsupported syntax. */
export function tokensOf(text: string): Tokens | undefined {
  if (REFUSED_ANYWHERE.test(text)) return undefined
  const values: Value[] = []
  const code = ['']
  let at = 0
  while (at < text.length) {
    const run = matchAt(CODE, text, at)
    const end = run === undefined ? endOfComment(text, at) : at + run.length
    if (end > at) {
      code[code.length - 1] += run ?? ' '
      at = end
    } else if (text[at] === ';') {
      return endOfFiller(text, at) === text.length ? { values, code } : undefined
    } else {
      const value = valueAt(text, at)
      const continuesString = values.at(-1)?.kind === 'string' && code.at(-1)!.trim() === ''
      if (value === undefined || continuesString) return undefined
      values.push(value)
      code.push('')
      at += value.text.length
    }
  }
  return { values, code }
}

/** Returns the first word of any text in upper case, or `(` if the text begins with that. */
export function firstWordOf(text: string): string | undefined {
  return matchAt(WORD, text, endOfFiller(text, 0))?.toUpperCase()
}

function valueAt(text: string, at: number): Value | undefined {
  for (const [kind, pattern] of VALUES) {
    const found = matchAt(pattern, text, at)
    if (found !== undefined) return matchAt(VALUE_GOES_ON, text, at + found.length) ? undefined : { kind, text: found }
  }
  return undefined
}

/** Skips spaces, semicolons and comments. */
function endOfFiller(text: string, start: number): number {
  let at = start
  for (;;) {
    const end = endOfComment(text, at + (matchAt(SPACES_AND_SEMICOLONS, text, at)?.length ?? 0))
    if (end === at) return at
    at = end
  }
}

/**
 * Returns the position after the comment that starts at `at`, or `at` itself if there's no complete comment. Block
 * comments can be nested.
 */
function endOfComment(text: string, at: number): number {
  if (!text.startsWith('/*', at)) return at + (matchAt(LINE_COMMENT, text, at)?.length ?? 0)
  let depth = 0
  COMMENT_MARK.lastIndex = at
  for (let mark = COMMENT_MARK.exec(text); mark !== null; mark = COMMENT_MARK.exec(text)) {
    depth += mark[0] === '/*' ? 1 : -1
    if (depth === 0) return COMMENT_MARK.lastIndex
  }
  return at
}

function matchAt(stickyPattern: RegExp, text: string, at: number): string | undefined {
  stickyPattern.lastIndex = at
  return stickyPattern.exec(text)?.[0]
}
