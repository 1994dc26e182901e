/**
 * What a read adds if the cache has several standalone servers. It queries as many replicas as the read quorum requires,
 * and picks the newest version.
 *
 * A replica without a value may have restarted empty, and a failed or slow replica may have the newest version. In each
 * case, the read also queries the next server, so a key is only known to be absent once the number of responses reaches
 * the replication factor. The read also queries more servers if a replica has lost one of the record's markers, if a
 * note says that it missed changes (`staleness.ts`), or if the other replicas' notes haven't been read.
 *
 * A read of data that can't be reloaded (`mustConfirm`) asks all replicas from the start, unless its quorum is a strict
 * majority. One of them may have missed a logout, and a note only says so a second later.
 *
 * Lagging replicas are repaired in the background. An attempt has two more outcomes than a `QuorumRead`:
 *
 *   stale       Resolves with a miss, because only servers that may have missed a change hold the value.
 *   unconfirmed Rejects because `mustConfirm` is set, and only an unreachable replica or missed writes could confirm it.
 */
import { isGap, type StoredRecord } from '../../format/envelope.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import { RedisLookup, type ReplicaResponse } from '../../per-server/redis-lookup.js'
import type { Replica } from '../../per-server/replica.js'
import { isFlagged } from '../originals/flags.js'
import type { NextStep } from './evaluation.js'
import { QuorumRead } from './quorum-read.js'
import { repairReplicas } from './read-repair.js'
import { isUndecided, undecidedError } from './undecided.js'
import { judgeRecord, type Verdict } from './verdict.js'

/** The fraction of its time for which a read with `mustConfirm` waits for replicas beyond its quorum. */
const PATIENCE = 3 / 4

export class ReplicatedRead extends QuorumRead {
  #hasAwaitedNotes = false

  override start(): void {
    const { replicas, targets, deadline } = this
    replicas.notes.refresh()
    if (targets.hasChoice) targets.preferPendingBatches(this.key)
    if (this.request.mustConfirm) this.confirmBy ??= deadline - (1 - PATIENCE) * (deadline - replicas.deps.clock.now())
    super.start()
  }

  /** A read `from` one server only reports what that server has. */
  get #comparesReplicas(): boolean {
    return this.request.from === undefined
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

  // Before the record is decoded

  protected override onRecord(newest: ReplicaResponse, isFinal: boolean): void {
    if (!this.#comparesReplicas) return super.onRecord(newest, isFinal)
    if (this.#postponeForNotes(isFinal)) return
    if (!isFinal && this.#mayHaveMissedWrites && this.#canAskAll) this.actOn({ kind: 'ask-all' })
    else super.onRecord(newest, isFinal)
  }

  /**
   * Waits to learn which replicas have missed other clients' writes, or asks others if their notes are unknown. Returns
   * `false` if the responses can be evaluated now.
   */
  #postponeForNotes(isFinal: boolean): boolean {
    const learning = this.#hasAwaitedNotes ? undefined : this.replicas.notes.whenKnown(this.deadline)
    this.#hasAwaitedNotes = true
    if (learning === undefined) return isStrictMajority(this.call.quorums) && this.#dropWithoutNotes()
    void this.evaluateAfter(learning, isFinal)
    return true
  }

  /**
   * Discards responses from servers that haven't recently been polled about missed writes, because they can't count
   * toward a strict quorum. Returns `true` if that leaves too few responses.
   */
  #dropWithoutNotes(): boolean {
    const { targets } = this
    const unread = targets.responses.filter(({ server }) => !this.replicas.notes.hasRead(server))
    if (unread.length === 0) return false
    for (const response of unread) targets.discard(response)
    for (const { server } of unread)
      this.passOver(server, server.catchingUp('has not yet reported whether other servers have missed changes'))
    if (targets.hasEnough) return false
    this.waitRetryOrEnd()
    return true
  }

  /** Whether the notes leave it open that the servers which responded have missed other clients' writes. */
  get #mayHaveMissedWrites(): boolean {
    const { targets } = this
    const { notes } = this.replicas
    const { quorums } = this.call
    const isMajority = isStrictMajority(quorums)
    // A replica that hasn't been polled recently may know that the responding server missed writes. A strict majority
    // has read the notes of all its servers. A replica that has responded doesn't count, because its response already
    // includes the writes that it knows about, and its poll may only be stuck behind that response.
    const mayKnowMore = (owner: Replica): boolean => !targets.hasResponded(owner) && notes.areMissingFrom(owner)
    if (!isMajority && targets.owners.some(mayKnowMore)) return true
    if (notes.standing.length === 0) return false
    // Even a strict quorum needs a response from a server that hasn't missed writes, because an increment can succeed
    // after reaching only one server.
    const reliable = targets.responses.filter(({ server }) => !notes.names(server))
    return reliable.length < (isMajority ? 1 : quorums.read)
  }

  // Judging the record

  override judge(record: StoredRecord, markers: readonly string[], now: number, isFinal: boolean): Verdict | NextStep {
    if (!this.#comparesReplicas) return super.judge(record, markers, now, isFinal)
    const { key, targets } = this
    const { responses, owners } = targets
    const needsWitness = this.request.mustConfirm === true && targets.silentOwners.length > 0
    const evidence = { key, record, markers, responses, owners, isOriginal: this.#isOriginal, needsWitness }
    const verdict = judgeRecord(this.replicas, evidence, now)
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
    return this.targets.responses.some(({ server }) => this.replicas.notes.mayAwaitResync(server))
  }

  // Ending the attempt

  protected override actOn(result: RedisLookup | NextStep): void {
    const { replicas, request, targets } = this
    // A miss would log the visitor out, although the session may come back.
    const mayReturn =
      request.mustConfirm && result instanceof RedisLookup && isUndecided(replicas.notes, result, targets.owners)
    super.actOn(mayReturn ? { kind: 'reject', error: undecidedError() } : result)
  }

  protected override deliver(found: RedisLookup): void {
    const { replicas, request, targets } = this
    const { responses, owners } = targets
    if (this.#isOriginal) {
      const isDiscarded = found.state === 'unvouched' && targets.silentOwners.length === 0
      if (isDiscarded) replicas.discards.onRejected(request.space, found, owners)
      replicas.originalsFlags.afterRead(request.space, found)
    }
    const mayRepair = (responses.length > 1 || found.isPossiblyStale) && !request.skipsRepair
    if (mayRepair) void repairReplicas(replicas, request, found, responses, owners)
    super.deliver(found)
  }
}
