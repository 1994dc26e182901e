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
import type { Server } from '../../per-server/server.js'
import { isOutOfSpace, isTransient, mayEventuallySucceed } from '../../transport/errors.js'
import type { ServerSet } from '../server-set.js'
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
  servers: ServerSet,
  space: KeySpace,
  name: string,
  error: unknown,
  call: OperationContext,
): void {
  if (!isDeliverableLater(error)) return
  const key = space.keyOf(name)
  const { time, deps } = servers
  const waited = Math.max(0, deps.clock.now() - (call.startedAt ?? Number.POSITIVE_INFINITY))
  // The call may have waited for this client's earlier writes to the key, but later ones are still waiting for it.
  const version = time.isKnown ? time.nextVersion() : undefined
  const cutoff = new RetryCutoff(servers, { at: time.clock.now() - waited, version })
  for (const server of servers.routing.routeOf(name).owners) {
    server.retryQueue.add({ id: key, lane: 'failed', send: () => cutoff.deleteOn(server, key) })
  }
}

/**
 * Queues a deletion for the key's replicas that a read couldn't reach, because they may hold a value that the others
 * lack. Other clients aren't told that those replicas missed a write, because they would then discard every entry that
 * only those replicas hold, including sessions.
 */
export function queueForUnreachableOwners(servers: ServerSet, space: KeySpace, name: string, found: RedisLookup): void {
  const { owners } = servers.routing.routeOf(name)
  // A read can stop as soon as it finds a record, so a healthy replica without a response may simply not have been
  // queried.
  const wasSkipped = (owner: Server): boolean => found.record !== undefined && owner.isAvailable
  const unreachable = owners.filter((owner) => found.responseFrom(owner) === undefined && !wasSkipped(owner))
  if (unreachable.length === 0) return
  const key = space.keyOf(name)
  const cutoff = new RetryCutoff(servers)
  for (const server of unreachable) {
    const send = async (): Promise<CacheError | undefined> => {
      const hadRecord = await mayHaveRecord(server, key)
      const error = await cutoff.deleteOn(server, key)
      // Repeat the deletion on the other replicas only if this one had a record. Otherwise, a replica that's out of
      // memory would gain a tombstone for every new key that it rejected.
      if (error !== undefined || !hadRecord) return error
      await repeatOnOtherOwners(servers, server, space, name, cutoff)
      return undefined
    }
    server.retryQueue.add({ id: key, lane: 'failed', send })
  }
}

/**
 * Repeats a deletion that `server` has received late on the key's other replicas, because another client's read repair
 * may have copied the stale value there.
 */
export async function repeatOnOtherOwners(
  servers: ServerSet,
  server: Server,
  space: KeySpace,
  name: string,
  cutoff: RetryCutoff,
): Promise<void> {
  const key = space.keyOf(name)
  const repeatOn = async (owner: Server): Promise<void> => {
    if (!owner.isUp || (await cutoff.deleteOn(owner, key)) !== undefined) queueTombstone(servers, owner, key, cutoff)
  }
  const { owners } = servers.routing.routeOf(name)
  await Promise.all(owners.filter((owner) => owner !== server).map(repeatOn))
}

async function mayHaveRecord(server: Server, key: string): Promise<boolean> {
  const { reply } = await sendInBackground(server, ['GETRANGE', key, '0', '0'])
  return !(reply instanceof Uint8Array) || reply.length > 0
}

/**
 * Queues a tombstone for a server that had no value for the key, to stop in-flight loads and read repairs from storing
 * a stale one. It's only a precaution, so it doesn't block reads, and it's skipped if the queue is half full.
 *
 * @param earlier - the original deletion, whose cutoff time is reused so that newer values survive
 */
export function queueTombstone(servers: ServerSet, server: Server, key: string, earlier?: RetryCutoff): void {
  if (server.retryQueue.size >= MAX_MISSED_WRITES / 2) return
  const cutoff = earlier ?? new RetryCutoff(servers)
  server.retryQueue.add({ id: `tombstone of ${key}`, send: () => cutoff.deleteOn(server, key) })
}

/**
 * Before the client closes and loses its retry queues, makes a last attempt to deliver failed removals, and waits for
 * deliveries in progress to reachable servers. A delivery can include a long scan, so that wait only times out if
 * progress stops. Returns `undefined` if there's nothing to wait for.
 */
export function finishDeliveries(servers: ServerSet): Promise<unknown> | undefined {
  const { all, timers, deps } = servers
  // A server that has just restarted only gets the recent removals once there's a new connection.
  const reconnects = all.flatMap(({ recentRemovals }) => recentRemovals.reconnectIfDue() ?? [])
  // The last attempt for failed removals reconnects anyway.
  if (reconnects.length === 0 || undeliveredRemovals(servers).count > 0) return finishQueues(servers)
  const reconnected = timers.until(deps.clock.now() + LAST_ATTEMPT, Promise.all(reconnects), undefined)
  return reconnected.then(() => finishQueues(servers))
}

function finishQueues(servers: ServerSet): Promise<unknown> | undefined {
  const { all, timers, deps } = servers
  const { servers: owed } = undeliveredRemovals(servers)
  const isReceiving = ({ isUp, retryQueue }: Server): boolean => isUp && retryQueue.isDelivering
  const finish = async (server: Server): Promise<void> => {
    const { retryQueue } = server
    const wasReceiving = isReceiving(server)
    const progressBefore = retryQueue.progress
    if (owed.includes(server)) await makeLastAttempt(servers, server)
    if (!wasReceiving && retryQueue.progress === progressBefore) return
    let seen: number | undefined
    while (retryQueue.isDelivering && retryQueue.progress !== seen) {
      seen = retryQueue.progress
      await timers.until(deps.clock.now() + CLOSING_PATIENCE, retryQueue.flush(), undefined)
    }
  }
  const awaited = all.filter((server) => isReceiving(server) || owed.includes(server))
  return awaited.length === 0 ? undefined : Promise.all(awaited.map(finish)).then(() => reportLostRemovals(servers))
}

/**
 * Before the client closes, waits for it to copy the values that servers have missed. A delivery only discards the old
 * values, and no other client knows that the new ones are missing. They can add up to gigabytes, so they only get as much
 * time again as closing has taken so far, plus `CLOSING_PATIENCE`. Returns `undefined` if there's nothing to wait for.
 *
 * @param closingSince - when `close` was called, in ms on the monotonic clock
 */
export function finishTransfers(
  { transfers, timers, deps }: ServerSet,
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
export function reportUnfinishedTransfers({ transfers, deps }: ServerSet, droppedBefore: number): void {
  if (transfers.isEmpty && transfers.dropped === droppedBefore) return
  const text =
    'the cache closed before it could copy all the values that a server missed, so some entries may lack a replica; run repair() from another client once all servers are healthy'
  deps.events.onError(new CacheConnectionError(text, { code: 'CATCHING_UP' }))
}
