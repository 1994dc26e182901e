/**
 * A deletion or invalidation that no node could take still rejects, and is queued: each node gets it as a hint, and is not read for what
 * it concerns until then. So is a write, as a deletion, because its caller has replaced the value at the source.
 */

import { CacheQuorumError } from '@mtaio/exceptions'
import { KeySpace } from '../format/keys.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { PendingChange } from '../server/pending.js'
import type { Replica } from '../server/replica.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { isTransient } from '../transport/errors.js'

/** Whether a call has failed because the nodes are away, and not because they refuse it. */
export function isOutage(error: unknown): boolean {
  // Some nodes have stored it, and the others have their hints already.
  return isTransient(error) && !(error instanceof CacheQuorumError)
}

/** Ends a write or deletion that has failed. */
export function queueDeletion(
  set: ReplicaSet,
  space: KeySpace,
  name: string,
  change: PendingChange,
  error: unknown,
): void {
  if (isOutage(error) && change.renew()) {
    const key = space.keyOf(name)
    const version = versionOfFailure(set.time)
    for (const replica of set.routeOf(name).owners) {
      replica.hints.add({ id: key, send: () => replica.store(() => deletionOf(set, key, version())) })
    }
  }
  change.end(false)
}

/** For a node that has missed more than can be queued: without the marker of the cache, none of its records is valid. */
export function forgetEverythingOn(set: ReplicaSet, replica: Replica, evidence: readonly string[]): void {
  const { clearSignal } = new KeySpace(set.parts.root)
  const send = async () => {
    const options = { deadline: replica.probeDeadline, background: true }
    const { error } = await replica.request(['DEL', ...evidence], options)
    if (error !== undefined) return error
    await replica.request(['SET', clearSignal, '', 'PX', '1000'], options)
    await replica.announcer.announce([clearSignal], options)
    return undefined
  }
  replica.hints.add({ id: 'everything', concerns: () => true, send })
}
