import { Atomicity } from '../../../packages/distributed/src/redis/format/script-arguments.js'
import { APPLY } from '../../../packages/distributed/src/redis/format/scripts.js'
import type { Command } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

/** Returns whether an `APPLY` command for the key is atomic, or `undefined` for any other command. */
export function isAtomicPlan(command: Command, key: string): boolean | undefined {
  if (command[1] !== APPLY.sha1 || !command.includes(key)) return undefined
  return (command[3 + Number(command[2])] as Uint8Array)[0] !== Atomicity.none
}
