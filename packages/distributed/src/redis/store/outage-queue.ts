/**
 * A deletion or invalidation that reaches no server rejects, and is also queued for each server as a missed write.
 * Reads that it concerns skip a server until the server has it.
 */

import { type CacheError, CacheQuorumError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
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
  if (!isDeliverableLater(error)) return
  const key = space.keyOf(name)
  const change = new FailedChange(replicas)
  for (const replica of replicas.routing.routeOf(name).owners) {
    replica.missedWrites.add({ id: key, lane: 'failed', send: () => change.deleteOn(replica, key) })
  }
}

/**
 * Queues a deletion for the owners that a read couldn't reach, because they may hold a value that the other servers lack.
 * It leaves no note, because other clients would then discard every entry that only those owners hold, including sessions.
 */
export function queueForUnreachableOwners(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
): void {
  const { owners } = replicas.routing.routeOf(name)
  // A read that finds a record may stop before it has asked every healthy owner.
  const wasSkipped = (owner: Replica): boolean => found.record !== undefined && owner.isAvailable
  const unreachable = owners.filter((owner) => found.copyOn(owner) === undefined && !wasSkipped(owner))
  if (unreachable.length === 0) return
  const key = space.keyOf(name)
  const change = new FailedChange(replicas)
  const repeatOn = async (owner: Replica): Promise<void> => {
    if (!owner.isUp || (await change.deleteOn(owner, key)) !== undefined) queueTombstone(replicas, owner, key, change)
  }
  for (const replica of unreachable) {
    const send = async (): Promise<CacheError | undefined> => {
      const [hadRecord, error] = await Promise.all([mayHaveRecord(replica, key), change.deleteOn(replica, key)])
      // Without this check, a full server would get a tombstone for every new key that it rejected.
      if (error !== undefined || !hadRecord) return error
      // A client that reconnected sooner may have copied the value to the other owners, or may be about to.
      await Promise.all(owners.filter((owner) => owner !== replica).map(repeatOn))
      return undefined
    }
    replica.missedWrites.add({ id: key, lane: 'failed', send })
  }
}

async function mayHaveRecord(replica: Replica, key: string): Promise<boolean> {
  const options = { deadline: replica.probeDeadline, background: true }
  const { reply } = await replica.request(['GETRANGE', key, '0', '0'], options)
  return !(reply instanceof Uint8Array) || reply.length > 0
}

/**
 * Queues a tombstone for a server that was last seen without a value for the key. It only guards against in-flight loads and read
 * repairs, so it doesn't block reads, and it's skipped before it could make the queue overflow.
 *
 * @param earlier - the deletion that the tombstone repeats, so that values written since then survive
 */
export function queueTombstone(replicas: ReplicaSet, replica: Replica, key: string, earlier?: FailedChange): void {
  if (replica.missedWrites.size >= MAX_MISSED_WRITES / 2) return
  const change = earlier ?? new FailedChange(replicas)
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
