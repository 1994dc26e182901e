/** Sends one version of a record or invalidation to a single server, Sentinel's master, or Redis Cluster. */
import type { CacheError } from '@mtaio/exceptions'
import type { Server } from '../../per-server/server.js'
import type { WriteOutcome } from '../../per-server/write.js'
import { allServersFailedError } from '../failures.js'
import { pauseBeforeRetry } from '../retry.js'
import { conflictRuleOf } from './conflicts.js'
import { WriteAttempt } from './write-attempt.js'

export class ServerWrite extends WriteAttempt {
  /** An attempt keeps its server, even if another is added while it waits to be resent. */
  readonly #server: Server = this.servers.all[0]!

  start(): void {
    this.#server.write(this)
  }

  onOutcome(server: Server, outcome: WriteOutcome): void {
    const removal = this.removalOfEarlierFill(outcome)
    if (removal !== undefined) server.write({ ...this.handlerOf(removal), onOutcome: () => this.start() })
    else if (this.accept(outcome, 0)) this.end('stored', 1)
    else this.carryOut(conflictRuleOf(this).decide(this, outcome), 0)
  }

  onWriteError(server: Server, error: CacheError, mayHaveRun: boolean): void {
    this.mayHaveRun ||= mayHaveRun
    const errors = new Map([[server.id, error]])
    const pause = pauseBeforeRetry(this.servers, errors, this.call, this.retries++, false)
    if (pause !== undefined) void pause.then(() => this.start())
    else this.fail(allServersFailedError(this.servers, errors), 0)
  }

  onSlow(): void {
    // There's no other server to try.
  }
}
