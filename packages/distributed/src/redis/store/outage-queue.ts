/**
 * A deletion or invalidation that reaches no server rejects, and is also queued for each server as a missed write.
 * Reads that it concerns skip a server until the server has it. A failed write is queued as a deletion, because its
 * caller has replaced the value at the source.
 */

import { CacheQuorumError } from '@mtaio/exceptions'
import { KeySpace } from '../format/keys.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { Replica } from '../server/replica.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { isTransient } from '../transport/errors.js'

/** True if a call has failed because the servers are unreachable, and not because they refuse it. */
export function isOutage(error: unknown): boolean {
  // After a quorum error some servers have stored the change, and it is already queued for the others.
  return isTransient(error) && !(error instanceof CacheQuorumError)
}

/** Queues a deletion that has failed, if the cause is an outage. */
export function queueDeletion(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,

  error: unknown,
): void {
  if (isOutage(error)) {
    const key = space.keyOf(name)
    const version = versionOfFailure(replicas.time)
    for (const replica of replicas.routing.routeOf(name).owners) {
      replica.missedWrites.add({ id: key, send: () => replica.store(() => deletionOf(replicas, key, version())) })
    }
  }
}

/**
 * Invalidates all records on a server that has missed more writes than its queue holds. @param evidence - the keys that
 * vouch for them
 */
export function forgetEverythingOn(replicas: ReplicaSet, replica: Replica, evidence: readonly string[]): void {
  const { clearSignal } = new KeySpace(replicas.deps.root)
  const send = async () => {
    const options = { deadline: replica.probeDeadline, background: true }
    const { error } = await replica.request(['DEL', ...evidence], options)
    if (error !== undefined) return error
    await replica.request(['SET', clearSignal, '', 'PX', '1000'], options)
    await replica.announcer.announce([clearSignal], options)
    return undefined
  }
  replica.missedWrites.add({ id: 'everything', concerns: () => true, send })
}
