/** Locates the keys among a command's arguments. Command names must be uppercase. */
import type { Command } from './reply.js'

const KEYLESS: ReadonlySet<unknown> = new Set(
  'ACL CLIENT CLUSTER COMMAND CONFIG DBSIZE ECHO HELLO INFO PING PUBLISH ROLE SCAN SCRIPT TIME'.split(' '),
)
const ONLY_KEYS: ReadonlySet<unknown> = new Set(['DEL', 'EXISTS', 'MGET', 'RENAME', 'TOUCH', 'UNLINK'])

/** Returns the first key of a command, or `undefined` if the command has no keys. */
export function firstKeyOf(command: Command): string | Uint8Array | undefined {
  if (isScript(command)) return command[2] === '0' ? undefined : command[3]
  return KEYLESS.has(command[0]) ? undefined : command[1]
}

/** Returns the index of a command's first key, and the index after its last key. */
export function keyRangeOf(command: Command): [start: number, end: number] {
  if (isScript(command)) return [3, 3 + Number(command[2])]
  if (KEYLESS.has(command[0])) return [1, 1]
  return [1, ONLY_KEYS.has(command[0]) ? command.length : 2]
}

export function isScript(command: Command): boolean {
  return command[0] === 'EVALSHA' || command[0] === 'EVAL'
}
