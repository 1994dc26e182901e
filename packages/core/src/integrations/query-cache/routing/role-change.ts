/** Guesses which role a statement switches to. The guess only decides when to ask the server for the actual role. */
import type { QueryCall } from '../driver.js'

const SESSION_COMMANDS = new Set<string | undefined>(['SET', 'RESET', 'DISCARD'])
const ROLE_CHANGE =
  /\b(?:discard\s+all|(?:re)?set\s+(?:session\s+)?(?:role|authorization))\b\s*(?:(?:to\b|=)\s*)?(?:["']([^"']*)|([^\s;/-]+))?/gi

/** Returns `undefined` unless the statement sets or resets the role. */
export function roleAfter({ text, firstWord }: QueryCall, loginRole: string): string | undefined {
  if (!SESSION_COMMANDS.has(firstWord)) return undefined
  const lastChange = [...text!.matchAll(ROLE_CHANGE)].at(-1)
  if (lastChange === undefined) return undefined
  const [, quoted, unquoted] = lastChange
  const role = quoted ?? unquoted?.toLowerCase()
  return role === undefined || role === 'none' || role === 'default' ? loginRole : role
}
