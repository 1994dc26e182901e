/**
 * When a deletion or invalidation can't reach any server, the call rejects and the change is added to each server's
 * retry queue. Reads of the affected keys skip a server until it has received the change.
 */

import { CacheConnectionError, type CacheError, CacheQuorumError } from '@mtaio/exceptions'
import { LAST_ATTEMPT } from '../../../store/lost-removals.js'
import type { KeySpace } from '../../format/keys.js'
import { sendInBackground } from '../../per-server/commands/send-in-background.js'
import { MAX_MISSED_WRITES } from '../../per-server/health/retry-queue.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Replica } from '../../per-server/replica.js'
import { isOutOfSpace, isTransient, mayEventuallySucceed } from '../../transport/errors.js'
import type { ReplicaSet } from '../replica-set.js'
import { makeLastAttempt, reportLostRemovals, undeliveredRemovals } from './last-attempt.js'
import { RetryCutoff } from './retry-cutoff.js'

/** How long `close` waits for the retry queue to make progress, in ms. A single queued write can take this long. */
const CLOSING_PATIENCE = 5000

/** True if a deletion failed because the servers are unreachable or rejected it for a possibly temporary reason. */
export function isDeliverableLater(error: unknown): boolean {
  // After a quorum error some servers have stored the change, and it is already queued for the others.
  return !(error instanceof CacheQuorumError) && mayEventuallySucceed(error)
}

/**
 * Whether a removal failed only because servers are unavailable or full. It's then queued for those that lack it.
 * `READONLY` and `PASSWORD` can pass too, but not if the address is a replica's, or the `password` function is broken.
 */
export function isQueuedByOutage(error: unknown): boolean {
  if (!(error instanceof CacheConnectionError) || error.code === 'READONLY' || error.code === 'PASSWORD') return false
  return (isTransient(error) || isOutOfSpace(error)) && [...error.causes.values()].every(isQueuedByOutage)
}

/** Queues a deletion that has failed, if it can be delivered later. */
export function queueDeletion(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  error: unknown,
  call: OperationContext,
): void {
  if (!isDeliverableLater(error)) return
  const key = space.keyOf(name)
  const { time, deps } = replicas
  const waited = Math.max(0, deps.clock.now() - (call.startedAt ?? Number.POSITIVE_INFINITY))
  // The call may have waited for this client's earlier writes to the key, but later ones are still waiting for it.
  const version = time.isKnown ? time.nextVersion() : undefined
  const cutoff = new RetryCutoff(replicas, { at: time.clock.now() - waited, version })
  for (const replica of replicas.routing.routeOf(name).owners) {
    replica.retryQueue.add({ id: key, lane: 'failed', send: () => cutoff.deleteOn(replica, key) })
  }
}

/**
 * Queues a deletion for the key's replicas that a read couldn't reach, because they may hold a value that the others
 * lack. Other clients aren't told that those replicas missed a write, because they would then discard every entry that
 * only those replicas hold, including sessions.
 */
export function queueForUnreachableOwners(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
): void {
  const { owners } = replicas.routing.routeOf(name)
  // A read can stop as soon as it finds a record, so a healthy replica without a response may simply not have been
  // queried.
  const wasSkipped = (owner: Replica): boolean => found.record !== undefined && owner.isAvailable
  const unreachable = owners.filter((owner) => found.responseFrom(owner) === undefined && !wasSkipped(owner))
  if (unreachable.length === 0) return
  const key = space.keyOf(name)
  const cutoff = new RetryCutoff(replicas)
  for (const replica of unreachable) {
    const send = async (): Promise<CacheError | undefined> => {
      const hadRecord = await mayHaveRecord(replica, key)
      const error = await cutoff.deleteOn(replica, key)
      // Repeat the deletion on the other replicas only if this one had a record. Otherwise, a replica that's out of
      // memory would gain a tombstone for every new key that it rejected.
      if (error !== undefined || !hadRecord) return error
      await repeatOnOtherOwners(replicas, replica, space, name, cutoff)
      return undefined
    }
    replica.retryQueue.add({ id: key, lane: 'failed', send })
  }
}

/**
 * Repeats a deletion that `replica` has received late on the key's other replicas, because another client's read repair
 * may have copied the stale value there.
 */
export async function repeatOnOtherOwners(
  replicas: ReplicaSet,
  replica: Replica,
  space: KeySpace,
  name: string,
  cutoff: RetryCutoff,
): Promise<void> {
  const key = space.keyOf(name)
  const repeatOn = async (owner: Replica): Promise<void> => {
    if (!owner.isUp || (await cutoff.deleteOn(owner, key)) !== undefined) queueTombstone(replicas, owner, key, cutoff)
  }
  const { owners } = replicas.routing.routeOf(name)
  await Promise.all(owners.filter((owner) => owner !== replica).map(repeatOn))
}

async function mayHaveRecord(replica: Replica, key: string): Promise<boolean> {
  const { reply } = await sendInBackground(replica, ['GETRANGE', key, '0', '0'])
  return !(reply instanceof Uint8Array) || reply.length > 0
}

/**
 * Queues a tombstone for a server that had no value for the key, to stop in-flight loads and read repairs from storing
 * a stale one. It's only a precaution, so it doesn't block reads, and it's skipped if the queue is half full.
 *
 * @param earlier - the original deletion, whose cutoff time is reused so that newer values survive
 */
export function queueTombstone(replicas: ReplicaSet, replica: Replica, key: string, earlier?: RetryCutoff): void {
  if (replica.retryQueue.size >= MAX_MISSED_WRITES / 2) return
  const cutoff = earlier ?? new RetryCutoff(replicas)
  replica.retryQueue.add({ id: `tombstone of ${key}`, send: () => cutoff.deleteOn(replica, key) })
}

/**
 * Before the client closes and loses its retry queues, makes a last attempt to deliver failed removals, and waits for
 * deliveries in progress to reachable servers. A delivery can include a long scan, so that wait only times out if
 * progress stops. Returns `undefined` if there's nothing to wait for.
 */
export function finishDeliveries(replicas: ReplicaSet): Promise<unknown> | undefined {
  const { all, timers, deps } = replicas
  // A server that has just restarted only gets the recent removals once there's a new connection.
  const reconnects = all.flatMap(({ recentRemovals }) => recentRemovals.reconnectIfDue() ?? [])
  // The last attempt for failed removals reconnects anyway.
  if (reconnects.length === 0 || undeliveredRemovals(replicas).count > 0) return finishQueues(replicas)
  const reconnected = timers.until(deps.clock.now() + LAST_ATTEMPT, Promise.all(reconnects), undefined)
  return reconnected.then(() => finishQueues(replicas))
}

function finishQueues(replicas: ReplicaSet): Promise<unknown> | undefined {
  const { all, timers, deps } = replicas
  const { servers: owed } = undeliveredRemovals(replicas)
  const isReceiving = ({ isUp, retryQueue }: Replica): boolean => isUp && retryQueue.isDelivering
  const finish = async (replica: Replica): Promise<void> => {
    const { retryQueue } = replica
    const wasReceiving = isReceiving(replica)
    const progressBefore = retryQueue.progress
    if (owed.includes(replica)) await makeLastAttempt(replicas, replica)
    if (!wasReceiving && retryQueue.progress === progressBefore) return
    let seen: number | undefined
    while (retryQueue.isDelivering && retryQueue.progress !== seen) {
      seen = retryQueue.progress
      await timers.until(deps.clock.now() + CLOSING_PATIENCE, retryQueue.flush(), undefined)
    }
  }
  const awaited = all.filter((replica) => isReceiving(replica) || owed.includes(replica))
  return awaited.length === 0 ? undefined : Promise.all(awaited.map(finish)).then(() => reportLostRemovals(replicas))
}

/**
 * Before the client closes, waits for it to copy the values that servers have missed. A delivery only discards the old
 * values, and no other client knows that the new ones are missing. They can add up to gigabytes, so they only get as much
 * time again as closing has taken so far, plus `CLOSING_PATIENCE`. Returns `undefined` if there's nothing to wait for.
 *
 * @param closingSince - when `close` was called, in ms on the monotonic clock
 */
export function finishTransfers(
  { transfers, timers, deps }: ReplicaSet,
  closingSince: number,
): Promise<void> | undefined {
  const finished = transfers.finish()
  const now = deps.clock.now()
  return finished && timers.until(now + (now - closingSince) + CLOSING_PATIENCE, finished, undefined)
}

/**
 * Emits an error if the closing client leaves values uncopied, because only a read or `repair` would restore them.
 *
 * @param droppedBefore - the number of transfers that had been dropped when `close` was called
 */
export function reportUnfinishedTransfers({ transfers, deps }: ReplicaSet, droppedBefore: number): void {
  if (transfers.isEmpty && transfers.dropped === droppedBefore) return
  const text =
    'the cache closed before it could copy all the values that a server missed, so some entries may lack a replica; run repair() from another client once all servers are healthy'
  deps.events.onError(new CacheConnectionError(text, { code: 'CATCHING_UP' }))
}
