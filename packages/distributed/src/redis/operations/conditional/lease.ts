/**
 * A lease lets one client load a key on behalf of all clients, which prevents cache stampedes. It's a record on the
 * key's first reachable server that only one client can create. It isn't replicated, because losing it only causes a
 * duplicate load.
 */

import { MAX_MISSED_WRITES } from '../../../store/overflow.js'
import type { KeySpace } from '../../format/keys.js'
import { NO_VERSION, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import { preferUp, type Server } from '../../per-server/server.js'
import { tryServersInOrder } from '../retry.js'
import type { ServerSet } from '../server-set.js'

/**
 * Returns a function that releases the lease, or `undefined` if another client holds it.
 *
 * @param ttl - the lease duration, in ms
 */
export async function takeLease(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  ttl: number,
  call: OperationContext,
): Promise<(() => Promise<void>) | undefined> {
  const key = space.leaseOf(name)
  const version = servers.time.nextVersion()
  /** The servers that may have granted the lease. */
  const grantors = new Set<Server>()
  const release = async (): Promise<void> => {
    await Promise.all([...grantors].map((server) => releaseOn(server, key, version)))
  }
  try {
    const outcome = await tryServersInOrder(
      servers,
      preferUp(servers.routing.routeOf(name).all),
      call,
      async (server) => {
        // Send batched writes first, because they may include the release of this client's previous lease on the key.
        server.flushWrites()
        const write = { ...buildTombstoneWrite(key, version, NO_VERSION), ttl: Math.ceil(ttl) }
        // If this command were repeated and arrived after the release, it would hold the lease for its whole TTL.
        const options = { deadline: call.deadline, once: true }
        const applied = await server.untilDown((onSlow) => server.applyNow([write], { ...options, onSlow }))
        const mayBeGranted = applied.error === undefined ? applied.outcomes[0]!.kind === 'done' : applied.mayHaveRun
        if (mayBeGranted) grantors.add(server)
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
async function releaseOn(server: Server, key: string, version: Version): Promise<void> {
  // The removal is conditional, so it won't release a lease that another client now holds.
  const send = () => server.store(() => buildHardDelete(key, version, NO_VERSION))
  if (server.isUp && (await send()) === undefined) return
  // The key can't be the ID, or an unanswered request for the same lease would replace the holder's release.
  if (server.retryQueue.size < MAX_MISSED_WRITES / 2) server.retryQueue.add({ id: `lease ${version}`, send })
}
