/**
 * One try at a write, with one version. `ServerWrite` sends it to one server, and `QuorumWrite` to standalone replicas.
 * A server only stores a record if it has no newer one, so an attempt can be resent after any failure.
 *
 * An attempt ends with a `WriteResult`, hands over to one with a higher version (`conflicts.ts`), or rejects the call.
 */
import type { CacheError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import { compareVersions, NO_VERSION, newest, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete } from '../../per-server/record-writes.js'
import type { Server, WriteHandler } from '../../per-server/server.js'
import type { Write, WriteOutcome } from '../../per-server/write.js'
import type { ServerSet } from '../server-set.js'
import {
  type Attempt,
  conflictRuleOf,
  type Decision,
  type History,
  isFirstAttempt,
  isRemoval,
  type Retry,
} from './conflicts.js'
import type { WriteRequest, WriteResult } from './write-request.js'

/** What all attempts at one write have in common. */
export interface WriteJob {
  readonly servers: ServerSet
  readonly request: WriteRequest
  readonly call: OperationContext
  readonly resolve: (result: WriteResult) => void
  readonly reject: (error: unknown) => void
  /** Creates an attempt that suits the current number of servers. */
  readonly createAttempt: (job: WriteJob, version: Version, history: History) => WriteAttempt
}

export abstract class WriteAttempt implements Attempt, WriteHandler {
  readonly servers: ServerSet
  readonly request: WriteRequest
  readonly call: OperationContext
  readonly write: Write
  /** The number of retries with this version, after transient failures. */
  protected retries = 0
  /** Whether a server that has failed may have stored the record, or may still get it. */
  protected mayHaveRun = false
  #isPartial = false
  #isImmortal = false

  constructor(
    protected readonly job: WriteJob,
    readonly version: Version,
    readonly history: History,
  ) {
    this.servers = job.servers
    this.request = job.request
    this.call = job.call
    this.write = job.request.make(version)
  }

  get deadline(): number {
    return this.call.deadline
  }

  abstract start(): void
  abstract onOutcome(server: Server, outcome: WriteOutcome): void
  abstract onWriteError(server: Server, error: CacheError, mayHaveRun: boolean): void
  abstract onSlow(server: Server): void

  /** Returns a handler that sends another write in this attempt's place. */
  protected handlerOf(write: Write): WriteHandler {
    return {
      write,
      deadline: this.deadline,
      onOutcome: (server, outcome) => this.onOutcome(server, outcome),
      onWriteError: (server, error, mayHaveRun) => this.onWriteError(server, error, mayHaveRun),
      onSlow: (server) => this.onSlow(server),
    }
  }

  /**
   * A server refuses a fill if it still has an earlier attempt's record, which looks like another client's change. In
   * that case, this returns the write that removes the record.
   */
  protected removalOfEarlierFill(outcome: WriteOutcome): Write | undefined {
    if (outcome.kind !== 'newer' || this.request.kind !== 'fill') return undefined
    const isOwn = this.history.versions.some((each) => compareVersions(each, outcome.version) === 0)
    return isOwn ? buildHardDelete(this.write.key, outcome.version, NO_VERSION) : undefined
  }

  /**
   * Takes in a server's outcome, and returns whether it counts as stored. If not, it's a conflict.
   *
   * @param copies - How many servers have stored the attempt so far.
   */
  protected accept(outcome: WriteOutcome, copies: number): boolean {
    if (outcome.kind === 'done') this.#isImmortal ||= outcome.isImmortal === true
    else if (outcome.kind === 'missing') this.#isPartial = true
    else if (!conflictRuleOf(this).countsAsStored(this, outcome, copies)) {
      if (outcome.kind !== 'invalidated') this.servers.time.observe(outcome.version)
      return false
    }
    return true
  }

  protected carryOut(decision: Decision, copies: number): void {
    if (decision.kind === 'retry') this.retry(decision)
    else if (decision.kind === 'failed') this.job.reject(decision.error)
    else this.end(decision.kind, copies)
  }

  protected retry({ version, history }: Retry): void {
    try {
      const next = this.job.createAttempt(this.job, version, history)
      next.#isImmortal = this.#isImmortal
      next.start()
    } catch (error) {
      // This runs in a reply's callback, where nobody else would catch the error.
      this.job.reject(error)
    }
  }

  protected end(kind: WriteResult['kind'], copies: number, isOvertaken = false): void {
    const { version } = this
    this.job.resolve({ kind, version, isPartial: this.#isPartial, isImmortal: this.#isImmortal, isOvertaken, copies })
  }

  /**
   * Rejects the call. The error is only marked as refused if no server can have the record. A `'copy'` already exists
   * on one replica, an earlier attempt may have been stored, and a response may have been lost.
   */
  protected fail(error: CacheError, copies: number): void {
    const { servers, request } = this
    const isRefused = copies === 0 && !this.mayHaveRun && isFirstAttempt(this) && request.kind !== 'copy'
    if (!isRefused && request.kind === 'set' && !isRemoval(this))
      servers.newestFailedWrite = newest(servers.newestFailedWrite, this.version)
    this.job.reject(isRefused ? markRefused(error) : error)
  }
}
