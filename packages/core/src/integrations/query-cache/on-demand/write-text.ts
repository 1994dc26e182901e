/**
 * Estimates what a statement writes from its SQL text. When in doubt, these functions assume a write, which at worst
 * makes some queries bypass the cache until the next poll.
 */
import { firstWordOf, tokensOf } from '../sql/tokens.js'

const WORD = /[\w\x80-\uffff]+/g
const WRITE_KEYWORD = /\b(insert|update|delete|merge|truncate|copy|refresh|alter|drop)\b/i
const QUOTED_NAME = /"[^"]*"/g
const INSERT_OR_MERGE = /\b(insert|merge)\s+into\b/i
/**
 * Matches a DELETE in a WITH statement, where it follows a parenthesis or a SEARCH or CYCLE clause. It doesn't match
 * `select delete from …`, which reads a column named `delete`.
 */
const DELETE_IN_WITH = /([()]|\b(set|using)\s+\S+\s)\s*delete\s+from\b/i
/** The target of an assignment in a SET clause: one column, or a list in parentheses. */
const ASSIGNMENT = /(?:\bset\b|,)\s*("[^"]*"|[\w$\x80-\uffff]+|\([^()]*\))\s*=/gi
const COMMENT_START = /--|\/\*/

/** What a statement may do to the existing rows of a table. */
export interface RowChange {
  readonly truncates: boolean
  readonly deletes: boolean
  /** The columns that it may assign, as lowercase words. */
  readonly assigns: readonly string[]
}

/**
 * Whether a statement may write. Keywords in a SELECT's names, strings, and comments are ignored, because a query
 * that's mistaken for a write would never get a hit.
 */
export function mayWrite(text: string): boolean {
  if (!WRITE_KEYWORD.test(text)) return false
  const firstWord = firstWordOf(text)
  if (firstWord !== 'SELECT' && firstWord !== 'WITH' && firstWord !== '(') return true
  // PostgreSQL only allows a data-modifying WITH at the top level, so a single SELECT can't contain one.
  if (firstWord === 'SELECT' && !/;\s*\S/.test(text)) return false
  const code = codeOf(text)?.replace(QUOTED_NAME, ' name ')
  if (code === undefined) return true
  return INSERT_OR_MERGE.test(code) || DELETE_IN_WITH.test(code) || (/\bupdate\b/i.test(code) && /\bset\b/i.test(code))
}

/** Returns `undefined` for a statement that leaves existing rows alone, such as a plain INSERT. */
export function rowChangeOf(text: string): RowChange | undefined {
  if (!/\b(update|delete|truncate)\b/i.test(text)) return undefined
  const code = codeOf(text)
  const source = code ?? text
  // If the comments couldn't be removed, one of them may hide an assignment.
  const mayAssignAnything = code === undefined && COMMENT_START.test(text)
  const targets = mayAssignAnything ? [text] : Array.from(source.matchAll(ASSIGNMENT), ([, target]) => target!)
  return {
    truncates: /\btruncate\b/i.test(source),
    deletes: /\bdelete\b/i.test(source),
    assigns: targets.flatMap(wordsOf),
  }
}

export function wordsOf(text: string): string[] {
  return text.toLowerCase().match(WORD) ?? []
}

/** Returns a name's last word in lowercase, so that `public."Users"` and `users` both become `users`. */
export function lastWordOf(name: string): string {
  return wordsOf(name).at(-1) ?? ''
}

/** Returns the text without its values and comments, or `undefined` if it can't be tokenized. */
function codeOf(text: string): string | undefined {
  return tokensOf(text)?.code.join(' ? ')
}
