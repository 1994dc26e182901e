/**
 * Rescues the short values of reads that wait behind large replies on a slow line. Sending the reads again would only repeat
 * the large replies, so GETRANGE first tells which values are short, at the cost of one byte for each that is not.
 */
import type { CommandTracker } from './command-tracker.js'
import type { PendingReply, Server } from './pending-reply.js'
import { type Command, stringsOf } from './reply.js'

/** A value is short if it has at most 16 KiB, so that GETRANGE finds no byte at this offset. */
const SHORT_BYTES = String(16 * 1024)

/** Whether a command returns values whose size is not known. */
export function readsValues(command: Command): boolean {
  return command[0] === 'GET' || command[0] === 'MGET'
}

/**
 * Answers a GET or MGET if all of its values are short. Otherwise passes the short values to the handler's
 * `onShortValues`. The promise never rejects.
 */
export async function readShortValues(pending: PendingReply, server: Server, tracker: CommandTracker): Promise<void> {
  const { command, options, handler } = pending
  const keys = command.slice(1)
  try {
    const tails = await Promise.all(
      keys.map((key) => tracker.request(server, ['GETRANGE', key, SHORT_BYTES, SHORT_BYTES], options)),
    )
    const isShort = stringsOf(tails).map((tail) => !tail?.length)
    const shortKeys = keys.filter((_, i) => isShort[i])
    if (pending.isSettled || shortKeys.length === 0) return
    if (shortKeys.length === keys.length) return pending.succeed(await tracker.request(server, command, options))
    if (handler.onShortValues === undefined) return
    const values = stringsOf(await tracker.request(server, ['MGET', ...shortKeys], options), shortKeys.length)
    if (!pending.isSettled) handler.onShortValues(isShort.map((each) => (each ? values.shift() : undefined)))
  } catch {
    // The command still waits for its own reply.
  }
}
