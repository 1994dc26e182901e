/** A queue for commands whose destination server isn't known yet. Their deadlines still apply while they wait. */
import type { CacheError } from '@mtaio/exceptions'
import type { PendingReply, WaitingPlace } from '../pending-reply.js'

export class HeldCommands implements WaitingPlace {
  lastFailure: CacheError | undefined
  private commands: PendingReply[] = []

  /** @param reason - Describes what the commands are waiting for, for use in timeout messages. */
  constructor(private readonly reason: () => string | undefined) {}

  get obstacle(): string | undefined {
    return this.reason()
  }

  add(pending: PendingReply): void {
    pending.server = undefined
    pending.connection = this
    this.commands.push(pending)
  }

  /** Empties the queue, and returns the commands that have not settled, in the order in which they were sent. */
  take(): PendingReply[] {
    const taken = this.commands.filter(({ isSettled }) => !isSettled).sort((a, b) => a.sequence - b.sequence)
    this.commands = []
    return taken
  }

  fail(error: CacheError): void {
    for (const pending of this.take()) pending.fail(error)
  }
}
