/**
 * Replaces an entry without waiting for another read, as a session's save does. The entry must still be live, and its
 * version must not have advanced further than TTL renewals take it.
 *
 * The entry's version derives from the one that was read, as in `replace`, so a late removal still beats it.
 *
 * Another client's save counts as a conflict. Its version looks like that of an `expire`, and if it didn't conflict, a
 * save that arrives late would undo a later one.
 */

import type { Replacer } from '../../../store/cache-store.js'
import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import { predecessorOf, successorOf, timeOf } from '../../format/version.js'
import { ServerSideFence } from '../../per-server/fence.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Applied } from '../../per-server/write.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'
import { buildRecordWrite } from './new-record.js'

export function replacerOf(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
): Replacer | undefined {
  const server = replicas.all[0]!
  const key = space.keyOf(name)
  // A replica that missed a write would accept the condition. The script doesn't check the old entry's tags.
  if (replicas.all.length > 1 || found.entry?.tags.length !== 0) return undefined
  // After a `clear`, versions can be a second ahead. If the key were lost, its deletion could get an older version.
  if (timeOf(found.version) > found.at) return undefined
  if (!server.isUp || server.refusalOf(key, replicas.slotStrategy.keysToRead(space, key)) !== undefined)
    return undefined
  return async (entry, { deadline }) => {
    const pastRenewals = successorOf(found.version, 0, 'fill')
    const version = successorOf(found.version, replicas.deps.random(), 'change')
    replicas.time.observe(version)
    const fence = new ServerSideFence(found, space, name, replicas.known, deadline)
    const conditions = { expected: predecessorOf(pastRenewals), fence, flags: Flag.NEEDS_VALUE | Flag.KEEPS_OLDER }
    const writes = [buildRecordWrite(replicas, space, key, entry, version, conditions)]
    server.flushWrites()
    // Send it with this tick's batches, so that a render before the flush doesn't count as the server's silence.
    const applied = await new Promise<Applied>((resolve) =>
      server.deps.transport.beforeFlush(() => resolve(server.applyNow(writes, { deadline, isSplittable: true }))),
    )
    // After any failure, the caller's ordinary read and write handle it: an outage, a full server, or a moving slot.
    if (applied.error === undefined) return applied.outcomes[0]!.kind === 'done'
    return applied.mayHaveRun ? undefined : false
  }
}
