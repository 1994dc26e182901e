/**
 * Sends one write to its key's replicas (*owners*), and waits until enough have stored it. An invalidation is sent to all
 * servers in the same way.
 *
 * What can go wrong:
 *
 * - A replica is down or slow. It gets the write later, and other clients are told (`lacking-replicas.ts`).
 * - A server has a newer record or invalidation. The write is then retried with a higher version, fails, or counts as
 *   stored, depending on its kind (`../../operations/writes/conflicts.ts`).
 * - A client that's closer to the server keeps updating the entry. A deletion or invalidation (a *removal*) is
 *   therefore retried with a future version (`../../operations/writes/overtaking.ts`).
 * - One replica rejects a loaded value (a *fill*) that others have stored, for example because they restarted empty and
 *   lost the invalidation. The value is then rolled back on those replicas (`#rollBack`).
 * - All of the key's replicas are down, so the write fails. If the key has only one and the quorum isn't strict, a
 *   fallback server accepts the write instead (`../fallback-servers.ts`).
 * - A renewal only reaches replicas that lack the record. Nothing is queued then, because the others have the only copies.
 * - Only a replica beyond the quorum rejects a removal, which is then retried all the same.
 * - A majority stores a `set` or deletion, while the first replica may accept a forced load's result that outranks it
 *   (`ticket-check.ts`).
 *
 * A `QuorumWrite` is one attempt with one version, in one of three states:
 *
 *   open         It sends the record, and retries after transient failures.
 *   settled      It has enough replicas, or has given up.
 *   rejected     A replica reported a conflict. If another replica stores a loaded value later, it's rolled back.
 */

import type { CancelTimer } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import { compareVersions, NO_VERSION, successorOf, timeOf } from '../../format/version.js'
import { allServersFailedError, quorumError } from '../../operations/failures.js'
import { startReadRepair } from '../../operations/reads/all-replicas.js'
import { pauseBeforeRetry } from '../../operations/retry.js'
import {
  conflictRuleOf,
  isLastAttempt,
  isRemoval,
  type Newer,
  overtake,
  retryWith,
} from '../../operations/writes/conflicts.js'
import { WriteAttempt } from '../../operations/writes/write-attempt.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import { buildGapWrite, buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import type { Write, WriteOutcome } from '../../per-server/write.js'
import { coverLackingReplicas, queueFor, spreadPartialWrite } from './lacking-replicas.js'
import { TicketCheck } from './ticket-check.js'
import { NO_ERRORS, WriteTargets } from './write-targets.js'

/**
 * A call with at most this many ms left could time out before an unresponsive server is detected as slow, so
 * `#limitWait` stops waiting for replicas early.
 */
const SHORT_CALL = 600
/** How much longer a forced load's write waits for a first replica that has become slow, at most, in ms. */
const ORDER_WAIT = 350
/** The slow round trips that `ORDER_WAIT` leaves a call, so that it can still finish on the other replicas. */
const RESERVED_ROUND_TRIPS = 4

export class QuorumWrite extends WriteAttempt {
  readonly targets: WriteTargets = new WriteTargets(this.servers, this.request, this.call.quorums)
  /** The newer version that a replica reported after the others had formed the quorum. */
  #overtakenBy: Newer | undefined
  #state: 'open' | 'settled' | 'rejected' = 'open'
  /** Whether another attempt has taken over after a conflict. */
  #wasRetried = false
  #hasWaitLimit = false
  /** Cancels the timer of `#passSlowReplica`. Any response does so, and the write can't end without one. */
  #cancelOrderWait: CancelTimer | undefined
  #ticketCheck: TicketCheck | undefined
  /** How many of the replicas that count as having stored the write had no record to change. */
  #missing = 0

  // Sending

  start(): void {
    const { targets } = this
    targets.rewind()
    this.#send()
    if (targets.hasQuorum) this.#settle()
    // A retry may have sent nothing, because all servers that lack the record are down.
    else if (targets.pending.length === 0) this.#waitRetryOrEnd()
  }

  #send(): void {
    this.servers.notes.refresh()
    const { stored, owners } = this.targets
    this.#sendUpTo(this.#startsWithOneReplica && stored.length === 0 ? 1 : owners.length)
    if (this.#needsTicketCheck && this.#isFirstReplicaBehind) this.#tickets.ask(this.targets.pending)
  }

  /**
   * Whether the first replica must accept the record before it's sent to the others.
   *
   * A loaded value that follows a future-dated invalidation, as after a `clear`, outranks the changes made during its
   * load. If one replica rejected it while another stored it, read repair could spread it before it's rolled back.
   * With a smaller write quorum, waiting for a stalled first replica would widen that race instead.
   */
  get #startsWithOneReplica(): boolean {
    const { kind, isOrdered } = this.request
    const { fence } = this.write
    const isAhead = kind === 'fill' && fence !== undefined && timeOf(this.version) > fence.at
    return isOrdered || (isAhead && this.targets.needed >= this.targets.owners.length)
  }

  /** Sends the record to further targets, until `count` replicas have stored it or are pending. */
  #sendUpTo(count: number): void {
    const { targets } = this
    for (let i = targets.stored.length + targets.pending.length; i < count; i++) {
      // Skip a replica that's down unless the quorum needs it. The write is queued for it instead.
      if (i >= targets.required && targets.peek()?.isUp === false) break
      this.#sendNext()
    }
  }

  #sendNext(): void {
    const replica = this.targets.take()
    if (replica !== undefined) this.#sendTo(replica)
  }

  #sendTo(replica: Server): void {
    const isFallback = this.targets.fallbackServers.includes(replica)
    replica.write(isFallback ? this.handlerOf(this.servers.fallbackServers.prepare(replica, this.write)) : this)
  }

  // Responses

  onOutcome(replica: Server, outcome: WriteOutcome): void {
    const removal = this.removalOfEarlierFill(outcome)
    if (removal !== undefined) return this.#replaceEarlierFill(replica, removal)
    this.#onAnswer(replica)
    if (outcome.kind === 'missing') this.#onMissingRecord()
    if (this.accept(outcome, this.targets.stored.length)) this.#onStored(replica)
    else this.#onConflict(replica, outcome)
  }

  onWriteError(replica: Server, error: CacheError, mayHaveRun: boolean): void {
    this.#onAnswer(replica)
    this.mayHaveRun ||= mayHaveRun
    // The replica may have stored the record despite the error.
    if (this.#state === 'rejected') return this.#rollBack(replica)
    if (this.#state === 'settled') return this.#hasRenewedNothing ? undefined : queueFor(this, replica, error)
    this.targets.errors = new Map(this.targets.errors).set(replica.id, error)
    this.#sendNext()
    this.#waitRetryOrEnd()
  }

  onSlow(replica: Server): void {
    if (this.#state !== 'open') return
    this.targets.slow = [...this.targets.slow, replica]
    this.#passSlowReplica(replica)
    this.#waitRetryOrEnd()
  }

  #onAnswer(replica: Server): void {
    this.#cancelOrderWait?.()
    this.targets.onAnswer(replica)
  }

  #onStored(replica: Server): void {
    if (this.#state === 'rejected') return this.#rollBack(replica)
    const { targets } = this
    if (!targets.stored.includes(replica)) targets.stored.push(replica)
    if (this.#state !== 'open') return
    if (this.#startsWithOneReplica && targets.stored.length === 1) this.#sendUpTo(targets.owners.length)
    if (targets.hasQuorum) this.#settle()
    else this.#waitRetryOrEnd()
  }

  /**
   * Handles a header-only write, such as a TTL change, that found no record on a replica. If the caller already has its
   * result, starts a read repair in the background.
   */
  #onMissingRecord(): void {
    this.#missing++
    if (this.#state === 'settled') startReadRepair(this.servers, this.request.space, this.request.name)
  }

  /**
   * Whether this is a renewal that hasn't found its record on any replica. A queued write discards a replica's record,
   * and copies the new one from the others, so it would lose the entry.
   */
  get #hasRenewedNothing(): boolean {
    return this.request.isRenewal === true && this.#missing === this.targets.stored.length
  }

  /**
   * Sends the record to the next server, because `replica` is slow. A forced load's write first waits a little longer
   * for the replica that decides its order. Its result outranks a commit or an `expire`, so if it passed that
   * replica, read repair could spread it before it's rejected.
   */
  #passSlowReplica(replica: Server): void {
    const { clock } = this.servers.deps
    const { owners, stored } = this.targets
    const needsOrder = this.request.isOrdered && !isRemoval(this) && stored.length === 0
    const slowRoundTrip = Math.max(...owners.map((owner) => owner.slowAfter()))
    const spare = this.deadline - clock.now() - RESERVED_ROUND_TRIPS * slowRoundTrip
    this.#cancelOrderWait?.()
    if (!needsOrder || !replica.isUp || spare <= 0) return this.#sendNext()
    this.#cancelOrderWait = clock.setTimer(() => this.#sendNext(), Math.min(ORDER_WAIT, spare))
  }

  // Conflicts

  #onConflict(replica: Server, conflict: WriteOutcome): void {
    if (this.#state === 'settled' && conflict.kind === 'newer') this.#overtakenBy = conflict
    if (this.#state !== 'open') return
    this.#state = 'rejected'
    const decision = conflictRuleOf(this).decide(this, conflict)
    this.#wasRetried = decision.kind === 'retry'
    this.#rollBackAllBut(replica)
    this.carryOut(decision, this.targets.stored.length)
  }

  /** A pending replica gets its rollback when it responds. */
  #rollBackAllBut(replica: Server): void {
    const { asked, order, pending } = this.targets
    // After a retry, any target may have stored the value, so all of them need the rollback.
    const reached = this.#startsWithOneReplica && this.retries === 0 ? asked : order
    for (const each of reached) if (each !== replica && !pending.includes(each)) this.#rollBack(each)
  }

  /** If this attempt is a fill, rolls back its value on a replica, because another replica rejected it. */
  #rollBack(replica: Server): void {
    const { request, version } = this
    if (request.kind !== 'fill') return
    const { key } = this.write
    // Expecting `NO_VERSION` removes only this attempt's record and leaves any other in place.
    void replica.storeOrQueue(() => buildHardDelete(key, version, NO_VERSION))
    // Skip the tombstone below if the value will be retried, because the retry would see the tombstone as a conflict.
    if (this.#wasRetried) return
    // The rolled-back value may have replaced a tombstone, so write a new one to block older writes that are still in
    // flight. Its version is above the one that was read, so that in-flight read repairs can't restore the rolled-back
    // value. A forced load leaves a gap, so that reads ask the other replicas.
    const expected = request.isNew || request.isOrdered ? this.write.expected! : NO_VERSION
    const tombstoneOf = request.isOrdered ? buildGapWrite : buildTombstoneWrite
    void replica.store(() => tombstoneOf(key, successorOf(expected, 0), expected))
  }

  /** Removes an earlier attempt's record, and sends this attempt again. The replica stays pending meanwhile. */
  #replaceEarlierFill(replica: Server, removal: Write): void {
    replica.write({
      ...this.handlerOf(removal),
      onOutcome: () => {
        if (this.#state !== 'rejected') return this.#sendTo(replica)
        this.#onAnswer(replica)
        this.#rollBack(replica)
      },
    })
  }

  // Without a quorum

  /** Waits for pending replicas, retries, settles for fewer replicas, or fails. */
  #waitRetryOrEnd(): void {
    const { targets } = this
    const { hasSloppyQuorum } = targets
    if (hasSloppyQuorum && !this.#hasWaitLimit) this.#limitWait()
    if (targets.pending.length > 0) {
      if (hasSloppyQuorum && !targets.isWorthWaiting) this.#settle()
      return
    }
    const pause = pauseBeforeRetry(this.servers, targets.errors, this.call, this.retries++, hasSloppyQuorum)
    if (pause !== undefined) {
      targets.errors = NO_ERRORS
      void pause.then(() => this.#state === 'open' && this.start())
    } else if (hasSloppyQuorum) this.#settle()
    else this.#giveUp()
  }

  /**
   * Stops waiting for replicas after half of the remaining time if one seems likely to miss the deadline. The other
   * half is reserved for recording on the other servers that it missed the write.
   */
  #limitWait(): void {
    const { clock, isVisitor } = this.servers.deps
    const { slow, errors } = this.targets
    const left = this.deadline - clock.now()
    if (isVisitor || (slow.length === 0 && errors.size === 0 && left > SHORT_CALL)) return
    this.#hasWaitLimit = true
    clock.setTimer(() => this.#state === 'open' && this.#settle(), left / 2)
  }

  #giveUp(): void {
    const { stored, required, errors } = this.targets
    this.#state = 'settled'
    const text = `${stored.length} of ${required} nodes have stored a write; it may take effect on all of them later`
    this.fail(quorumError(this.servers, text, required, stored.length, errors), stored.length)
    if (stored.length > 0 && !this.#hasRenewedNothing) spreadPartialWrite(this)
  }

  // With enough replicas

  #settle(): void {
    this.#state = 'settled'
    this.#onQuorum()
  }

  #onQuorum(): void {
    if (this.#hasRenewedNothing) return this.#awaitRecord()
    const waiting = coverLackingReplicas(this)
    if (waiting === undefined) this.#endAsStored()
    else waiting.then(() => this.#acknowledge(), this.job.reject)
  }

  /** Waits for a replica that has the record to renew. If none has it, `renewal.ts` gets a partial result. */
  #awaitRecord(): void {
    const { pending, errors } = this.targets
    const answers = this.targets.answersOf(pending.filter((replica) => replica.isUp))
    if (answers.size > 0) void Promise.race(answers.values()).then(() => this.#onQuorum())
    else if (errors.size === 0) this.#endAsStored()
    else {
      // The next renewal can succeed on the replicas that responded, once they have a copy.
      startReadRepair(this.servers, this.request.space, this.request.name)
      this.job.reject(allServersFailedError(this.servers, errors))
    }
  }

  /**
   * A quorum isn't enough for a removal if another replica has a newer record. That replica may be the one that runs
   * the key's increments, and its record would then replace the others' tombstones.
   */
  #acknowledge(): void {
    if (this.#overtakenBy !== undefined && isRemoval(this) && !isLastAttempt(this))
      this.retry(overtake(this, this.#overtakenBy))
    else if (this.#needsTicketCheck) void this.#passTicket()
    else this.#endAsStored()
  }

  #endAsStored(isOvertaken = this.#overtakenBy !== undefined): void {
    this.end('stored', this.targets.stored.length, isOvertaken)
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
    return !first.isUp || this.servers.notes.names(first)
  }

  get #tickets(): TicketCheck {
    this.#ticketCheck ??= new TicketCheck(this.servers, this.request.space, this.request.name, this.deadline)
    return this.#ticketCheck
  }

  /** Ends the write, or repeats it if a forced load has a higher ticket. */
  async #passTicket(): Promise<void> {
    const { time } = this.servers
    const ticket = await this.#tickets.highestOn(this.targets.stored)
    if (compareVersions(ticket, this.version) < 0) return this.#endAsStored()
    time.observe(ticket)
    if (this.request.isRepeatable) this.#endAsStored(true)
    else this.retry(retryWith(this, time.nextVersion()))
  }
}
