/**
 * A lease lets one client load a key on behalf of all clients, which prevents cache stampedes. It's a record on the
 * first reachable replica that only one client can create. It isn't replicated, because losing it only causes a
 * duplicate load.
 */

import { MAX_MISSED_WRITES } from '../../../store/overflow.js'
import type { KeySpace } from '../../format/keys.js'
import { NO_VERSION, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import { preferUp, type Replica } from '../../per-server/replica.js'
import type { ReplicaSet } from '../replica-set.js'
import { tryServersInOrder } from '../retry.js'

/**
 * Returns a function that releases the lease, or `undefined` if another client holds it.
 *
 * @param ttl - the lease duration, in ms
 */
export async function takeLease(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  ttl: number,
  call: OperationContext,
): Promise<(() => Promise<void>) | undefined> {
  const key = space.leaseOf(name)
  const version = replicas.time.nextVersion()
  /** The servers that may have granted the lease. */
  const grantors = new Set<Replica>()
  const release = async (): Promise<void> => {
    await Promise.all([...grantors].map((replica) => releaseOn(replica, key, version)))
  }
  try {
    const outcome = await tryServersInOrder(
      replicas,
      preferUp(replicas.routing.routeOf(name).all),
      call,
      async (replica) => {
        // Send batched writes first, because they may include the release of this client's previous lease on the key.
        replica.flushWrites()
        const write = { ...buildTombstoneWrite(key, version, NO_VERSION), ttl: Math.ceil(ttl) }
        // If this command were repeated and arrived after the release, it would hold the lease for its whole TTL.
        const options = { deadline: call.deadline, once: true }
        const applied = await replica.untilDown((onSlow) => replica.applyNow([write], { ...options, onSlow }))
        const mayBeGranted = applied.error === undefined ? applied.outcomes[0]!.kind === 'done' : applied.mayHaveRun
        if (mayBeGranted) grantors.add(replica)
        return applied.error ?? applied.outcomes[0]!
      },
    )
    if (outcome.kind === 'done') return release
    // An earlier attempt may have been granted without a response.
    void release()
    return undefined
  } catch (error) {
    void release()
    throw error
  }
}

/**
 * Releases a lease, or queues the release so that the lease doesn't block its key after an outage. Deletions matter more,
 * so it isn't queued if the queue is half full.
 */
async function releaseOn(replica: Replica, key: string, version: Version): Promise<void> {
  // The removal is conditional, so it won't release a lease that another client now holds.
  const send = () => replica.store(() => buildHardDelete(key, version, NO_VERSION))
  if (replica.isUp && (await send()) === undefined) return
  // The key can't be the ID, or an unanswered request for the same lease would replace the holder's release.
  if (replica.retryQueue.size < MAX_MISSED_WRITES / 2) replica.retryQueue.add({ id: `lease ${version}`, send })
}
