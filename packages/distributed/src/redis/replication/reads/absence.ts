/** Checks that a key which has no record can't come back with a replica that didn't respond. */

import { unconfirmedError } from '../../operations/failures.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'

/**
 * Returns `found` if all of the key's replicas responded, or one that should have every entry.
 *
 * @throws CacheConnectionError with the code `'UNCONFIRMED'` otherwise.
 */
export async function confirmAbsence(
  { routing, notes, timers }: ServerSet,
  name: string,
  found: RedisLookup,
  call: OperationContext,
): Promise<RedisLookup> {
  const { owners } = routing.routeOf(name)
  const answered = owners.filter((owner) => found.responseFrom(owner) !== undefined)
  const silent = owners.find((owner) => !answered.includes(owner))
  const isIntact = (owner: Server): boolean => !notes.mayLackEntries(owner) && !notes.mayHaveBeenEmptied(owner)
  if (silent === undefined || answered.some(isIntact)) return found
  // After a new connection, a server only counts as intact once its notes have been read.
  await timers.until(call.deadline, notes.pollNow(answered), undefined)
  if (answered.some(isIntact)) return found
  const text = `the replicas that responded may have lost or missed the entry, so only ${silent.id} can tell whether it exists; retry when all replicas are back`
  // Name one server even if more are silent, because `SessionStore` counts its wait per server.
  throw unconfirmedError(text, new Map([[silent.id, silent.failure ?? silent.catchingUp('has not responded')]]))
}
