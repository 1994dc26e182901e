/**
 * Fetches small values for reads that are stuck behind large replies on a slow connection. Simply resending the reads
 * would transfer the large values again, so we first use GETRANGE to find out which values are small. That returns just
 * one byte per large value.
 */
import type { CommandTracker } from './command-tracker.js'
import type { PendingReply, Server } from './pending-reply.js'
import { type Command, stringsOf } from './reply.js'

/** The maximum size of a short value, 16 KiB. GETRANGE at this offset returns an empty string for such a value. */
const SHORT_BYTES = String(16 * 1024)

/** Whether a command returns values whose size is not known. */
export function readsValues(command: Command): boolean {
  return command[0] === 'GET' || command[0] === 'MGET'
}

/**
 * Fetches the values of up to 16 KiB for a GET or MGET that's stuck behind large replies. If that covers all of its
 * keys, the command completes. Otherwise, the handler's `onShortValues` gets the partial result. Never rejects.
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
    // Safe to ignore, because the original command is still waiting for its own reply.
  }
}
