/**
 * What a write adds if the cache has several standalone servers. It handles these cases:
 *
 * - A replica is down or slow. This client queues the missed write for it in memory (hinted handoff). Before the call
 *   completes, it also leaves a *note* on the other servers, which tells all clients that the replica is behind
 *   (`acknowledgement.ts`). If the note can't be stored, the call rejects, although the write may take effect.
 * - A renewal only reaches replicas that lack the record. Nothing is queued then, because the others have the only copies.
 * - Only a replica beyond the quorum rejects a removal, which is then retried all the same.
 * - A majority stores a `set` or deletion, while the first replica may accept a forced load's result that outranks it
 *   (`ticket-check.ts`).
 */
import type { CacheError } from '@mtaio/exceptions'
import { isTombstone } from '../../format/envelope.js'
import { compareVersions, timeOf } from '../../format/version.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import { preferUp, type Replica } from '../../per-server/replica.js'
import type { WriteOutcome } from '../../per-server/write.js'
import { isTransient, isWriteRefusal } from '../../transport/errors.js'
import { allServersFailedError } from '../failures.js'
import { chooseDiscardMode, queueMissedWrite, startReadRepair } from '../repair/queue-missed-write.js'
import { beforeAcknowledging } from './acknowledgement.js'
import { isLastAttempt, isRemoval, overtake, retryWith } from './conflicts.js'
import { QuorumWrite } from './quorum-write.js'
import { TicketCheck } from './ticket-check.js'

export class ReplicatedWrite extends QuorumWrite {
  #ticketCheck: TicketCheck | undefined
  /** How many of the replicas that count as having stored the write had no record to change. */
  #missing = 0

  protected override send(): void {
    this.replicas.notes.refresh()
    super.send()
    if (this.#needsTicketCheck && this.#isFirstReplicaBehind) this.#tickets.ask(this.targets.pending)
  }

  override onOutcome(replica: Replica, outcome: WriteOutcome): void {
    if (outcome.kind === 'missing') this.#missing++
    super.onOutcome(replica, outcome)
  }

  override onWriteError(replica: Replica, error: CacheError, mayHaveRun: boolean): void {
    const isLate = this.isSettled
    super.onWriteError(replica, error, mayHaveRun)
    if (isLate && !this.#hasRenewedNothing) this.#queueFor(replica, error)
  }

  /**
   * Whether this is a renewal that hasn't found its record on any replica. A queued write discards a replica's record,
   * and copies the new one from the others, so it would lose the entry.
   */
  get #hasRenewedNothing(): boolean {
    return this.request.isRenewal === true && this.#missing === this.targets.stored.length
  }

  // Without a quorum

  protected override fail(): void {
    super.fail()
    if (this.targets.stored.length > 0 && !this.#hasRenewedNothing) this.#spreadPartialWrite()
  }

  /**
   * Handles a write that reached some replicas but not its quorum. Queues it for the rest and, if necessary, tells
   * other clients that those are behind, so that all clients read the same value even after this one exits.
   */
  #spreadPartialWrite(): void {
    const { lacking, stored } = this.targets
    for (const owner of lacking) this.#queueFor(owner)
    if (!this.#needsNote) return
    const partialWrite = { lacking, storedOn: stored, needed: 1, time: timeOf(this.version) }
    this.replicas.notePublisher.leave(partialWrite, this.replicas.call())?.catch(() => undefined)
  }

  // With enough replicas

  protected override onQuorum(): void {
    if (this.#hasRenewedNothing) return this.#awaitRecord()
    const waiting = this.#coverLackingReplicas()
    if (waiting === undefined) this.end('stored')
    else waiting.then(() => this.#acknowledge(), this.job.reject)
  }

  /** Waits for a replica that has the record to renew. If none has it, `renewal.ts` gets a partial result. */
  #awaitRecord(): void {
    const { pending, errors } = this.targets
    const answers = this.targets.answersOf(pending.filter((replica) => replica.isUp))
    if (answers.size > 0) void Promise.race(answers.values()).then(() => this.onQuorum())
    else if (errors.size === 0) this.end('stored')
    else {
      // The next renewal can succeed on the replicas that responded, once they have a copy.
      startReadRepair(this.replicas, this.request.space, this.request.name)
      this.job.reject(allServersFailedError(this.replicas, errors))
    }
  }

  /** Queues the write for the replicas that lack it, and tells other clients. Returns a promise if the call must wait. */
  #coverLackingReplicas(): Promise<unknown> | undefined {
    const { targets } = this
    const { owners, lacking, pending } = targets
    const usesFallback = targets.fallbackServers.length > 0
    // With a quorum, the write is only queued for a slow replica (a *straggler*) if that replica later fails. Without a
    // quorum, a read could rely on that replica in the meantime, so the write is queued now.
    const mayStraggle = targets.hasQuorum && !usesFallback
    const stragglers = lacking.filter((owner) => mayStraggle && owner.isUp && pending.includes(owner))
    for (const owner of lacking) if (!stragglers.includes(owner)) this.#queueFor(owner)
    if (!this.#needsNote) return undefined
    const change = {
      key: this.write.key,
      version: this.version,
      storedOn: targets.stored,
      needed: targets.needed,
      lacking,
      stragglers: targets.answersOf(stragglers),
      route: usesFallback ? undefined : targets.route,
      required: this.request.awaitsFirstReplica ? preferUp(owners)[0] : undefined,
      counterReplica: this.request.mayResetCounter ? owners[0] : undefined,
    }
    return beforeAcknowledging(this.replicas, change, this.call)
  }

  /**
   * Whether other clients must be told if a replica misses this write. That's unnecessary for a value that was loaded
   * for an absent key, because the replica has no stale value to serve. Requests with `isOrdered` are always reported.
   */
  get #needsNote(): boolean {
    const { kind, isNew, isOrdered } = this.request
    return kind !== 'fill' || !isNew || isOrdered === true
  }

  /**
   * Queues the write for a replica that missed it (hinted handoff). If the replica rejected the write, also reports the
   * error.
   */
  #queueFor(replica: Replica, error = this.targets.errors.get(replica.id)): void {
    const { replicas, request, version } = this
    const { lacking, asked, fallbackServers } = this.targets
    if (!lacking.includes(replica)) return
    if (error !== undefined && error.code !== 'CLOSED' && (!isTransient(error) || isWriteRefusal(error)))
      replicas.reportRefusal(replica, error)
    if (request.isForAllServers) return request.queue?.(replica, version)
    const { key, envelope, expected } = this.write
    const entry = { space: request.space, name: request.name, key, isOriginal: this.call.isOriginal }
    const usedFallbacks = asked.filter((each) => fallbackServers.includes(each))
    const mode = isTombstone(envelope) && !expected ? 'deletion' : chooseDiscardMode(error)
    queueMissedWrite(replicas, replica, entry, version, usedFallbacks, mode)
  }

  /**
   * A quorum isn't enough for a removal if another replica has a newer record. That replica may be the one that runs
   * the key's increments, and its record would then replace the others' tombstones.
   */
  #acknowledge(): void {
    if (this.overtakenBy !== undefined && isRemoval(this) && !isLastAttempt(this))
      this.retry(overtake(this, this.overtakenBy))
    else if (this.#needsTicketCheck) void this.#passTicket()
    else this.end('stored')
  }

  // Forced loads' tickets (`ticket-check.ts`)

  /** Whether this is a `set` or deletion of an entry on a majority, and the first replica hasn't accepted it. */
  get #needsTicketCheck(): boolean {
    const { kind, isRepeatable, space, name } = this.request
    const { owners, needed, stored } = this.targets
    if (kind !== 'set' && !isRepeatable) return false
    if (needed >= owners.length || !isStrictMajority(this.call.quorums)) return false
    return !stored.includes(owners[0]!) && this.write.key === space.keyOf(name) && !isLastAttempt(this)
  }

  get #isFirstReplicaBehind(): boolean {
    const first = this.targets.owners[0]!
    return !first.isUp || this.replicas.notes.names(first)
  }

  get #tickets(): TicketCheck {
    this.#ticketCheck ??= new TicketCheck(this.replicas, this.request.space, this.request.name, this.deadline)
    return this.#ticketCheck
  }

  /** Ends the write, or repeats it if a forced load has a higher ticket. */
  async #passTicket(): Promise<void> {
    const { time } = this.replicas
    const ticket = await this.#tickets.highestOn(this.targets.stored)
    if (compareVersions(ticket, this.version) < 0) return this.end('stored')
    time.observe(ticket)
    if (this.request.isRepeatable) this.end('stored', true)
    else this.retry(retryWith(this, time.nextVersion()))
  }
}
