/**
 * Reads a key from several standalone servers. It queries as many replicas as the read quorum requires, and
 * `../../operations/reads/evaluation.ts` judges the newest version. Lagging replicas are repaired in the background.
 *
 * A replica without a value may have restarted empty, and a failed or slow replica may have the newest version. In each
 * case, the read also queries the next server, so a key is only known to be absent once the number of responses reaches
 * the replication factor. The read also queries more servers if a replica has lost one of the record's markers, if a
 * note says that it missed changes (`staleness.ts`), or if the other replicas' notes haven't been read.
 *
 * A read of data that can't be reloaded (`mustConfirm`) asks all replicas from the start, unless its quorum is a strict
 * majority. One of them may have missed a logout, and a note only says so a second later.
 *
 * A `QuorumRead` is one attempt, in one of three states:
 *
 *   open        Collects responses, and evaluates them once there are enough or no more are worth waiting for.
 *   completing  Waits for more markers, for example. Responses are kept until it's open again.
 *   over        Has one of the outcomes below, and ignores late responses.
 *
 * Its outcomes:
 *
 *   found       Resolves with a result, which may be a miss.
 *   again       Another attempt follows a transient failure, a truncated header, or outdated tags.
 *   failed      Rejects because too few servers responded in time, or a marker is unreachable and `mustKnow` is set.
 *   stale       Resolves with a miss, because only servers that may have missed a change hold the value.
 *   unconfirmed Rejects because `mustConfirm` is set, and only an unreachable replica or missed writes could confirm it.
 */

import type { CancelTimer } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import { isGap, type StoredRecord } from '../../format/envelope.js'
import { newestOf } from '../../format/record-status.js'
import { quorumError, type ServerErrors, unconfirmedError } from '../../operations/failures.js'
import {
  evaluateAbsence,
  evaluateRecord,
  isIncomplete,
  type NextStep,
  responseOf,
  type Verdict,
} from '../../operations/reads/evaluation.js'
import { completed, fetchMarkers } from '../../operations/reads/missing-markers.js'
import { ReadAttempt } from '../../operations/reads/read-attempt.js'
import type { Fetched } from '../../per-server/commands/fetch.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import { RedisLookup, type ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { isFlagged } from '../originals/flags.js'
import { repairReplicas } from './read-repair.js'
import { hasValueOrDeletion, ReadTargets } from './read-targets.js'
import { isUndecided, undecidedError } from './undecided.js'
import { judgeRecord } from './verdict.js'

/** The fraction of its time for which a read with `mustConfirm` waits for replicas beyond its quorum. */
const PATIENCE = 3 / 4

type QuorumStep = { readonly kind: 'ask-all' | 'await-silent-replicas' }

export class QuorumRead extends ReadAttempt {
  private readonly targets: ReadTargets = new ReadTargets(this.servers, this.request, this.call.quorums)
  #state: 'open' | 'completing' | 'over' = 'open'
  #hasAwaitedNotes = false
  #cancelWait: CancelTimer | undefined

  get responses(): readonly ServerResponse<Server>[] {
    return this.targets.responses
  }

  /** Whether this is a read of several replicas, in a namespace for data that can't be reloaded. */
  get #isOriginal(): boolean {
    const { request, call, targets } = this
    return targets.owners.length > 1 && (call.isOriginal || isFlagged(request.space, targets.responses))
  }

  get #canAskAll(): boolean {
    const { call, targets } = this
    return !targets.needsAll && targets.responses.length < call.quorums.replicationFactor
  }

  // Collecting responses

  start(): void {
    const { servers, targets, deadline, progress } = this
    servers.notes.refresh()
    targets.preferPendingBatches(this.key)
    if (this.request.mustConfirm && progress.confirmBy === undefined)
      this.progress = { ...progress, confirmBy: deadline - (1 - PATIENCE) * (deadline - servers.deps.clock.now()) }
    const count = targets.needsAll ? targets.owners.length : this.call.quorums.read
    for (let i = 0; i < count; i++) this.#askNext()
  }

  #askNext(): void {
    this.targets.take()?.read(this)
  }

  onFetched(server: Server, fetched: Fetched): void {
    if (this.#state === 'over') return
    const { targets } = this
    targets.pending--
    this.#cancelWait?.()
    const response = responseOf(server, fetched)
    targets.responses.push(response)
    if (targets.hasEnough) return this.#evaluate(false)
    // Keep querying if the response came from a server that isn't currently one of the key's replicas, because a
    // replica may have a newer record.
    if (targets.needsAll || !hasValueOrDeletion(response) || !targets.owners.includes(response.server)) this.#askNext()
    this.#waitRetryOrEnd()
  }

  onReadError(server: Server, error: CacheError): void {
    if (this.#state === 'over') return
    this.targets.pending--
    this.#passOver(server, error)
    this.#waitRetryOrEnd()
  }

  onSlow(): void {
    if (this.#state === 'over') return
    this.#askNext()
    this.#waitRetryOrEnd()
  }

  /** Counts a server as failed, and asks the next one instead. */
  #passOver(server: Server, error: CacheError): void {
    this.targets.addError(server.id, error)
    this.#askNext()
  }

  // Without enough responses

  #waitRetryOrEnd(): void {
    if (this.#state !== 'open') return
    const { targets } = this
    if (targets.pending === 0) return this.#onAllAnswered()
    if (targets.isWorthWaiting) return targets.hasMinimum ? this.#limitWait() : undefined
    if (targets.hasMinimum) return this.#evaluate(true)
    // Only servers that are down are pending. Retrying one that's up but just failed, for example on a new connection,
    // is more promising than waiting for them.
    if (targets.errors !== undefined) this.#endForRetry(targets.errors, this.call, true)
  }

  #onAllAnswered(): void {
    const { targets, call } = this
    const { hasMinimum } = targets
    if (hasMinimum && !targets.mayGainFromRetry(this.progress.retries === 0)) return this.#evaluate(true)
    const errors = targets.errors ?? new Map<string, CacheError>()
    if (this.#endForRetry(errors, hasMinimum ? this.#confirming : call, hasMinimum)) return
    if (hasMinimum) return this.#evaluate(true)
    const answers = targets.responses.length
    const text = `${answers} of ${call.quorums.read} replicas answered a read`
    // If this read precedes a write, nothing has been written yet, so mark the operation as definitely not applied.
    this.#fail(markRefused(quorumError(this.servers, text, call.quorums.read, answers, errors)))
  }

  /** Keeps a replica that hangs, but isn't marked as down yet, from using up all the time of a read with `mustConfirm`. */
  #limitWait(): void {
    const { confirmBy } = this.progress
    if (confirmBy === undefined) return
    const { clock } = this.servers.deps
    this.#cancelWait?.()
    this.#cancelWait = clock.setTimer(() => this.#evaluate(true), Math.max(0, confirmBy - clock.now()))
  }

  /** The call's limits for retries that only serve to confirm an answer. */
  get #confirming(): OperationContext {
    const { confirmBy } = this.progress
    return confirmBy === undefined ? this.call : { ...this.call, sendBy: confirmBy }
  }

  // Before the record is decoded

  /** @param isFinal - Whether there are no more servers to ask. */
  #evaluate(isFinal: boolean): void {
    if (this.#state !== 'open') return
    const newest = newestOf(this.targets.responses)
    if (newest === undefined) return this.#onAbsence()
    if (this.#postponeForNotes(isFinal)) return
    if (!isFinal && this.#mayHaveMissedWrites && this.#canAskAll) this.#askAll()
    else this.#actOn(evaluateRecord(this, newest, isFinal))
  }

  #onAbsence(): void {
    const found = evaluateAbsence(this)
    const { owners, silentOwners } = this.targets
    // A fallback server only knows what it was sent during the outage.
    const isOpen = this.request.mustConfirm && found.state === 'absent' && silentOwners.length === owners.length
    if (isOpen) this.#awaitSilentReplicas()
    else this.#end(found)
  }

  /**
   * Waits to learn which replicas have missed other clients' writes, or asks others if their notes are unknown. Returns
   * `false` if the responses can be evaluated now.
   */
  #postponeForNotes(isFinal: boolean): boolean {
    const learning = this.#hasAwaitedNotes ? undefined : this.servers.notes.whenKnown(this.deadline)
    this.#hasAwaitedNotes = true
    if (learning === undefined) return isStrictMajority(this.call.quorums) && this.#dropWithoutNotes()
    void this.#evaluateAfter(learning, isFinal)
    return true
  }

  async #evaluateAfter(pause: Promise<unknown>, isFinal: boolean): Promise<void> {
    this.#state = 'completing'
    await pause
    this.#state = 'open'
    this.#evaluate(isFinal)
  }

  /**
   * Discards responses from servers that haven't recently been polled about missed writes, because they can't count
   * toward a strict quorum. Returns `true` if that leaves too few responses.
   */
  #dropWithoutNotes(): boolean {
    const { targets } = this
    const unread = targets.responses.filter(({ server }) => !this.servers.notes.hasRead(server))
    if (unread.length === 0) return false
    for (const response of unread) targets.discard(response)
    for (const { server } of unread)
      this.#passOver(server, server.catchingUp('has not yet reported whether other servers have missed changes'))
    if (targets.hasEnough) return false
    this.#waitRetryOrEnd()
    return true
  }

  /** Whether the notes leave it open that the servers which responded have missed other clients' writes. */
  get #mayHaveMissedWrites(): boolean {
    const { targets } = this
    const { notes } = this.servers
    const { quorums } = this.call
    const isMajority = isStrictMajority(quorums)
    // A replica that hasn't been polled recently may know that the responding server missed writes. A strict majority
    // has read the notes of all its servers. A replica that has responded doesn't count, because its response already
    // includes the writes that it knows about, and its poll may only be stuck behind that response.
    const mayKnowMore = (owner: Server): boolean => !targets.hasResponded(owner) && notes.areMissingFrom(owner)
    if (!isMajority && targets.owners.some(mayKnowMore)) return true
    if (notes.standing.length === 0) return false
    // Even a strict quorum needs a response from a server that hasn't missed writes, because an increment can succeed
    // after reaching only one server.
    const reliable = targets.responses.filter(({ server }) => !notes.names(server))
    return reliable.length < (isMajority ? 1 : quorums.read)
  }

  // Judging the record

  judge(record: StoredRecord, markers: readonly string[], now: number, isFinal: boolean): Verdict | QuorumStep {
    const { key, targets } = this
    const { responses, owners } = targets
    const needsWitness = this.request.mustConfirm === true && targets.silentOwners.length > 0
    const evidence = { key, record, markers, responses, owners, isOriginal: this.#isOriginal, needsWitness }
    const verdict = judgeRecord(this.servers, evidence, now)
    if (this.#needsOtherReplicas(record, verdict) && !isFinal && this.#canAskAll) return { kind: 'ask-all' }
    // A gap says that another replica has a newer record.
    const isDoubtful = verdict.state === 'unvouched' || isGap(record.bytes)
    return isDoubtful && needsWitness ? { kind: 'await-silent-replicas' } : verdict
  }

  #needsOtherReplicas(record: StoredRecord, verdict: Verdict): boolean {
    if (verdict.hasLostMarker || verdict.isPossiblyStale) return true
    // The restart check works through stamps, which aren't compared for a tombstone or an invalidated record. If a
    // server has loaded one from its snapshot, another replica may have a newer value.
    if (!record.isTombstone && verdict.state !== 'invalidated') return false
    return this.targets.responses.some(({ server }) => this.servers.notes.mayAwaitResync(server))
  }

  // Acting on the evaluation

  #actOn(result: RedisLookup | NextStep | QuorumStep): void {
    if (result instanceof RedisLookup) return this.#end(result)
    switch (result.kind) {
      case 'ask-all':
        return this.#askAll()
      case 'await-silent-replicas':
        return this.#awaitSilentReplicas()
      case 'fetch-markers':
        return void this.#fetchMissingMarkers(result.record, result.markers)
      case 'retry':
        this.#state = 'over'
        return this.retry(result.change)
      case 'reject':
        return this.#fail(result.error)
    }
  }

  #askAll(): void {
    this.targets.needsAll = true
    if (this.targets.pending === 0) this.#askNext()
    this.#waitRetryOrEnd()
  }

  /** Retries while a replica that hasn't responded is worth waiting for, and then rejects. */
  #awaitSilentReplicas(): void {
    const errorOf = (server: Server): CacheError =>
      this.targets.errors?.get(server.id) ?? (server.isUp ? server.catchingUp('has not responded') : server.failure!)
    const errors = new Map(this.targets.silentOwners.map((server) => [server.id, errorOf(server)]))
    if (this.#endForRetry(errors, this.#confirming, false)) return
    const text = `the entry may have been stored, replaced, or deleted, which only ${[...errors.keys()].join(' and ')} can tell; retry when all replicas are back`
    this.#fail(unconfirmedError(text, errors))
  }

  async #fetchMissingMarkers(record: StoredRecord, markers: readonly string[]): Promise<void> {
    const { targets } = this
    this.#state = 'completing'
    const incomplete = targets.responses.filter((response) => isIncomplete(response, record, markers))
    const answers = await Promise.all(incomplete.map((response) => fetchMarkers(this, response, markers)))
    this.#state = 'open'
    for (const [i, answer] of answers.entries()) {
      const response = incomplete[i]!
      const result = completed(response, answer)
      if (result === response) continue
      targets.discard(response)
      if (result instanceof Error) this.#passOver(response.server, result)
      else targets.responses.push(result)
    }
    if (targets.hasEnough) this.#evaluate(false)
    else this.#waitRetryOrEnd()
  }

  // Ending the attempt

  #endForRetry(errors: ServerErrors, limits: OperationContext, hasAnswer: boolean): boolean {
    const willRetry = this.retryAfterPause(errors, limits, hasAnswer)
    if (willRetry) this.#state = 'over'
    return willRetry
  }

  #fail(error: CacheError): void {
    this.#state = 'over'
    this.job.reject(error)
  }

  #end(found: RedisLookup): void {
    const { servers, request, targets } = this
    const { responses, owners } = targets
    // A miss would log the visitor out, although the session may come back.
    if (request.mustConfirm && isUndecided(servers.notes, found, owners)) return this.#fail(undecidedError())
    this.#state = 'over'
    this.#cancelWait?.()
    if (this.#isOriginal) {
      const isDiscarded = found.state === 'unvouched' && targets.silentOwners.length === 0
      if (isDiscarded) servers.discards.onRejected(request.space, found, owners)
      servers.originalsFlags.afterRead(request.space, found)
    }
    const mayRepair = (responses.length > 1 || found.isPossiblyStale) && !request.skipsRepair
    if (mayRepair) void repairReplicas(servers, request, found, responses, owners)
    this.job.resolve(found)
  }
}
