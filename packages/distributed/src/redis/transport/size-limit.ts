/**
 * Detects commands that exceed a server's size limits. Above `client-query-buffer-limit`, Redis closes the connection
 * without an error. Above `proto-max-bulk-len`, it sends an error first, but the TCP reset that follows often discards
 * it.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { NodeAddress } from './addresses/node-address.js'
import type { CommandTracker } from './command-tracker.js'
import { tooLargeError } from './errors.js'
import type { PendingReply } from './pending-reply.js'
import { SideConnection } from './side-connection.js'

/** Redis doesn't allow `client-query-buffer-limit` or `proto-max-bulk-len` to be set below 1 MiB. */
const LOWEST_LIMIT = 2 ** 20
/**
 * For 10 seconds after an oversized command is rejected, commands that are at least as large fail without being sent.
 * Sending one would make the server drop the connection that other commands share.
 */
const REMEMBER_FOR = 10_000

export function mayBeTooLarge({ bytes }: PendingReply): boolean {
  return bytes > LOWEST_LIMIT
}

export class SizeLimit {
  /**
   * The size of the last rejected command. Both measures are needed, because Redis limits the largest argument and
   * `CacheNode` limits the whole command.
   */
  private refused: { readonly bytes: number; readonly largestWord: number; readonly until: number } | undefined

  constructor(
    private readonly address: NodeAddress,
    private readonly tracker: CommandTracker,
  ) {}

  /** Returns an error if the command is at least as large as one that was refused within the last 10 seconds. */
  knownRefusalOf(pending: PendingReply): CacheError | undefined {
    const { refused } = this
    if (refused === undefined || pending.bytes < refused.bytes || this.tracker.clock.now() > refused.until) return
    return largestWordOf(pending) < refused.largestWord ? undefined : tooLargeError(this.address.id, pending.bytes)
  }

  /** Fails an oversized command and remembers its size, so that similar commands can fail fast. */
  refuse(pending: PendingReply): void {
    const { bytes } = pending
    const until = this.tracker.clock.now() + REMEMBER_FOR
    if (mayBeTooLarge(pending)) this.refused = { bytes, largestWord: largestWordOf(pending), until }
    pending.fail(tooLargeError(this.address.id, bytes), false)
  }

  /**
   * Tests whether a command exceeds the server's size limit, without running it. On a separate connection, we send PING
   * to confirm that the server is up, and then TIME with the command's arguments. That request is about as large as the
   * original but harmless, because TIME rejects all arguments. A disconnect or size error means that the command is too
   * large.
   */
  async isExceededBy({ command, options }: PendingReply): Promise<boolean> {
    const connection = new SideConnection(this.address, this.tracker)
    let isAlive = false
    try {
      await this.tracker.request(connection, ['PING'], options)
      isAlive = true
      await this.tracker.request(connection, ['TIME', ...command.slice(1)], options)
      return false
    } catch (error) {
      const { code } = error as CacheError
      return isAlive && (code === 'TOO_LARGE' || code === 'HANG_UP')
    } finally {
      connection.close()
    }
  }
}

function largestWordOf({ command }: PendingReply): number {
  return command.reduce((largest, word) => Math.max(largest, word.length), 0)
}
