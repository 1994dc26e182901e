/**
 * A deletion or invalidation that reaches no server rejects, and is also queued for each server as a missed write.
 * Reads that it concerns skip a server until the server has it.
 */

import { CacheQuorumError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { Call } from '../server/call.js'
import type { RedisLookup } from '../server/found.js'
import { MAX_MISSED_WRITES } from '../server/health/missed-writes.js'
import type { Replica } from '../server/replica.js'
import { mayPass } from '../transport/errors.js'
import { FailedChange } from './failed-change.js'

/** How often a closing cache checks that a delivery still makes progress, ms. One write of a delivery may take as long. */
const CLOSING_PATIENCE = 5000

/** True if a deletion has failed because the servers are unreachable, or have refused it for a reason that may pass. */
export function isDeliverableLater(error: unknown): boolean {
  // After a quorum error some servers have stored the change, and it is already queued for the others.
  return !(error instanceof CacheQuorumError) && mayPass(error)
}

/** Queues a deletion that has failed, if it can be delivered later. */
export function queueDeletion(replicas: ReplicaSet, space: KeySpace, name: string, error: unknown): void {
  if (isDeliverableLater(error)) queueDeletionOn(replicas, replicas.routing.routeOf(name).owners, space.keyOf(name))
}

/**
 * Queues a deletion for the owners that a read couldn't reach, because they may hold a value that the other servers lack. A note
 * tells other clients not to trust those owners, even after this process exits. Returns a promise if the note has to be written.
 */
export function queueForUnreachableOwners(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
  call: Call,
): Promise<void> | undefined {
  const hasResponded = (replica: Replica): boolean => found.copyOn(replica) !== undefined
  // A read that finds a record may stop before it has asked every healthy owner.
  const wasSkipped = (replica: Replica): boolean => found.record !== undefined && replica.isAvailable
  const lacking = replicas.routing.routeOf(name).owners.filter((owner) => !hasResponded(owner) && !wasSkipped(owner))
  if (lacking.length === 0) return undefined
  queueDeletionOn(replicas, lacking, space.keyOf(name))
  const takers = replicas.all.filter(hasResponded)
  return replicas.ownNote.leave({ lacking, takers, needed: takers.length, time: replicas.time.now() }, call)
}

function queueDeletionOn(replicas: ReplicaSet, servers: readonly Replica[], key: string): void {
  const change = new FailedChange(replicas)
  for (const replica of servers) {
    replica.missedWrites.add({ id: key, lane: 'failed', send: () => change.deleteOn(replica, key) })
  }
}

/**
 * Queues the tombstone of a key whose value is gone already. It only keeps out the loads that are under way, so it holds back no read,
 * and is left out before it could make the queue overflow.
 */
export function queueTombstone(replicas: ReplicaSet, replica: Replica, key: string): void {
  if (replica.missedWrites.size >= MAX_MISSED_WRITES / 2) return
  const change = new FailedChange(replicas)
  replica.missedWrites.add({ id: `tombstone of ${key}`, send: () => change.deleteOn(replica, key) })
}

/**
 * Lets the deliveries to servers that are back run to their end, because the queue ends with this client. After an overflow a delivery
 * includes a scan, so only the time without progress is limited. Returns a promise if a delivery is under way.
 */
export function finishDeliveries({ withFormer, timers, deps }: ReplicaSet): Promise<unknown> | undefined {
  const finish = async ({ missedWrites }: Replica): Promise<void> => {
    let seen: number | undefined
    while (missedWrites.isDelivering && missedWrites.progress !== seen) {
      seen = missedWrites.progress
      await timers.until(deps.clock.now() + CLOSING_PATIENCE, missedWrites.flush(), undefined)
    }
  }
  const receiving = withFormer.filter(({ isUp, missedWrites }) => isUp && missedWrites.isDelivering)
  return receiving.length === 0 ? undefined : Promise.all(receiving.map(finish))
}
