/** Commands that wait until it is known where they go. They still end by their deadlines. */
import type { CacheError } from '@mtaio/exceptions'
import type { PendingReply, WaitingPlace } from '../pending-reply.js'

export class HeldCommands implements WaitingPlace {
  lastFailure: CacheError | undefined
  private commands: PendingReply[] = []

  /** @param reason - returns what they wait for, as the message of a timeout says it */
  constructor(private readonly reason: () => string | undefined) {}

  get obstacle(): string | undefined {
    return this.reason()
  }

  add(pending: PendingReply): void {
    pending.server = undefined
    pending.connection = this
    this.commands.push(pending)
  }

  /** Removes and returns those that have not ended, in the order in which they were sent. */
  take(): PendingReply[] {
    const taken = this.commands.filter(({ isSettled }) => !isSettled).sort((a, b) => a.sequence - b.sequence)
    this.commands = []
    return taken
  }

  fail(error: CacheError): void {
    for (const pending of this.take()) pending.fail(error)
  }
}
