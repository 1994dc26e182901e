/**
 * Queues the removal of the stale record on a replica that missed a write. The new value is copied from the other
 * servers afterward.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../../format/keys.js'
import { predecessorOf, type Version } from '../../format/version.js'
import type { Write } from '../../server/format.js'
import type { Replica } from '../../server/replica.js'
import { lacksRoom } from '../../transport/errors.js'
import { compareCopies } from '../reads/read.js'
import { deletionOf, gapOf, removalOf } from '../removal.js'
import type { ReplicaSet } from '../replica-set.js'
import { leaveStandIn } from './repair.js'

/**
 * What to send to a replica that missed a write: a tombstone, a gap (a tombstone that makes reads query other
 * replicas), or a plain removal of its old record.
 */
type News = 'deletion' | 'gap' | 'removal'

/**
 * Chooses how to discard the old record on a replica that didn't store a new value. It's normally replaced with a
 * tombstone (`'gap'`), but on a full server it's simply deleted, because tombstones would use even more memory.
 */
export function newsAfter(error: CacheError | undefined): News {
  return error !== undefined && lacksRoom(error) ? 'removal' : 'gap'
}

/**
 * Queues a missed write for a replica. This is a separate function so that the queued closure doesn't retain the value.
 *
 * @param standIns - The fallback servers that received the write instead of the key's replicas.
 */
export function queueMissed(
  replicas: ReplicaSet,
  replica: Replica,
  { space, name, key }: { readonly space: KeySpace; readonly name: string; readonly key: string },
  version: Version,
  standIns: readonly Replica[],
  news: News,
): void {
  const onArrived = (): void => {
    for (const standIn of standIns) leaveStandIn(replicas, standIn, space, name).catch(() => undefined)
    if (standIns.length === 0 && replica.hasCopies) compareInBackground(replicas, space, name)
  }
  const make = (): Write => {
    if (news === 'deletion') return deletionOf(replicas, key, version)
    return (news === 'gap' ? gapOf : removalOf)(replicas, key, predecessorOf(version))
  }
  replica.queue(make, onArrived)
}

export function compareInBackground(replicas: ReplicaSet, space: KeySpace, name: string): void {
  compareCopies(replicas, space, name).catch(() => undefined)
}
