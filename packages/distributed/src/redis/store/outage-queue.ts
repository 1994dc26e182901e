/**
 * A deletion or invalidation that no node could take still rejects, and is queued: each node gets it as a hint, and is not read for what
 * it concerns until then. So is a write, as a deletion, because its caller has replaced the value at the source.
 */
import { CacheQuorumError } from '@mtaio/exceptions'
import { KeySpace, spareOf } from '../format/keys.js'
import type { Version } from '../format/version.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { PendingChange } from '../server/pending.js'
import type { Replica } from '../server/replica.js'
import { isTransient } from '../transport/errors.js'

/** Whether a call has failed because the nodes are away, and not because they refuse it. */
export function isOutage(error: unknown): boolean {
  // Some nodes have stored it, and the others have their hints already.
  return isTransient(error) && !(error instanceof CacheQuorumError)
}

/**
 * The version of a change that has just failed. It is newer than what was stored before the outage, whatever the clocks of other
 * clients, and older than what they store after it.
 *
 * @param ahead - ms
 */
export function versionOfFailure({ time }: ReplicaSet, ahead = 0): () => Version {
  if (time.isKnown) {
    const version = ahead === 0 ? time.nextVersion() : time.versionAhead(ahead)
    return () => version
  }
  const at = time.clock.now() + ahead
  return () => time.versionAt(at)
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
    const version = versionOfFailure(set)
    for (const replica of set.routeOf(name).owners) {
      replica.hints.add({ id: key, send: () => replica.store(() => deletionOf(set, key, version())) })
    }
  }
  change.end(false)
}

/** For a node that has missed more than can be queued: without the marker of the cache, none of its records is valid. */
export function forgetEverythingOn(set: ReplicaSet, replica: Replica): void {
  const { markers, clearSignal } = new KeySpace(set.parts.root)
  const send = async () => {
    const options = { deadline: replica.probeDeadline, background: true }
    const { error } = await replica.request(['DEL', markers[0]!, spareOf(markers[0]!)], options)
    if (error !== undefined) return error
    await replica.request(['SET', clearSignal, '', 'PX', '1000'], options)
    await replica.announcer.announce([clearSignal], options)
    return undefined
  }
  replica.hints.add({ id: 'everything', concerns: () => true, send })
}
