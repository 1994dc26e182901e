/**
 * Handles the replicas that lack a write, because they're down or slow. This client queues the missed write for them in
 * memory (hinted handoff). Before the call completes, it also leaves a *note* on the other servers, which tells all
 * clients that the replica is behind (`acknowledgement.ts`). If the note can't be stored, the call rejects, although the
 * write may take effect.
 */
import { isTombstone } from '../../format/envelope.js'
import { timeOf } from '../../format/version.js'
import type { WriteAttempt } from '../../operations/writes/write-attempt.js'
import type { WriteRequest } from '../../operations/writes/write-request.js'
import { preferUp, type Server } from '../../per-server/server.js'
import { isTransient, isWriteRefusal } from '../../transport/errors.js'
import { chooseDiscardMode, queueMissedWrite } from '../repair/queue-missed-write.js'
import { beforeAcknowledging } from './acknowledgement.js'
import type { WriteTargets } from './write-targets.js'

interface SentWrite extends WriteAttempt {
  readonly targets: WriteTargets
}

/** Queues the write for the replicas that lack it, and tells other clients. Returns a promise if the call must wait. */
export function coverLackingReplicas(attempt: SentWrite): Promise<unknown> | undefined {
  const { targets } = attempt
  const { owners, lacking, pending } = targets
  const usesFallback = targets.fallbackServers.length > 0
  // With a quorum, the write is only queued for a slow replica (a *straggler*) if that replica later fails. Without a
  // quorum, a read could rely on that replica in the meantime, so the write is queued now.
  const mayStraggle = targets.hasQuorum && !usesFallback
  const stragglers = lacking.filter((owner) => mayStraggle && owner.isUp && pending.includes(owner))
  for (const owner of lacking) if (!stragglers.includes(owner)) queueFor(attempt, owner)
  if (!needsNote(attempt.request)) return undefined
  const change = {
    key: attempt.write.key,
    version: attempt.version,
    storedOn: targets.stored,
    needed: targets.needed,
    lacking,
    stragglers: targets.answersOf(stragglers),
    route: usesFallback ? undefined : targets.route,
    required: attempt.request.awaitsFirstReplica ? preferUp(owners)[0] : undefined,
    counterReplica: attempt.request.mayResetCounter ? owners[0] : undefined,
  }
  return beforeAcknowledging(attempt.servers, change, attempt.call)
}

/**
 * Handles a write that reached some replicas but not its quorum. Queues it for the rest and, if necessary, tells
 * other clients that those are behind, so that all clients read the same value even after this one exits.
 */
export function spreadPartialWrite(attempt: SentWrite): void {
  const { lacking, stored } = attempt.targets
  for (const owner of lacking) queueFor(attempt, owner)
  if (!needsNote(attempt.request)) return
  const partialWrite = { lacking, storedOn: stored, needed: 1, time: timeOf(attempt.version) }
  attempt.servers.notePublisher.leave(partialWrite, attempt.servers.call())?.catch(() => undefined)
}

/**
 * Whether other clients must be told if a replica misses this write. That's unnecessary for a value that was loaded
 * for an absent key, because the replica has no stale value to serve. Requests with `isOrdered` are always reported.
 */
function needsNote({ kind, isNew, isOrdered }: WriteRequest): boolean {
  return kind !== 'fill' || !isNew || isOrdered === true
}

/**
 * Queues the write for a replica that missed it (hinted handoff). If the replica rejected the write, also reports the
 * error.
 */
export function queueFor(attempt: SentWrite, replica: Server, error = attempt.targets.errors.get(replica.id)): void {
  const { servers, request, version } = attempt
  const { lacking, asked, fallbackServers } = attempt.targets
  if (!lacking.includes(replica)) return
  if (error !== undefined && error.code !== 'CLOSED' && (!isTransient(error) || isWriteRefusal(error)))
    servers.reportRefusal(replica, error)
  if (request.isForAllServers) return request.queue?.(replica, version)
  const { key, envelope, expected } = attempt.write
  const entry = { space: request.space, name: request.name, key, isOriginal: attempt.call.isOriginal }
  const usedFallbacks = asked.filter((each) => fallbackServers.includes(each))
  const mode = isTombstone(envelope) && !expected ? 'deletion' : chooseDiscardMode(error)
  queueMissedWrite(servers, replica, entry, version, usedFallbacks, mode)
}
