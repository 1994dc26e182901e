/**
 * Gives `add`, `take`, and `increment` one winner on standalone servers, or rejects them with `UNCONFIRMED`.
 *
 * Clients disagree about which servers are down, and can't tell a crash from a partition. If each moved on to the next
 * server, two of them could win. So only the key's first replica decides, and only while it's known to have every
 * earlier change (`coordinator.ts`). With three or more replicas, `add` and `take` use the commit lock instead, because
 * they must also exclude commits, which don't need the first replica.
 */

import { type CacheError, CacheQuorumError, CacheTimeoutError } from '@mtaio/exceptions'
import { outcomeOf } from '../../../store/outcome.js'
import { isGap } from '../../format/envelope.js'
import { unconfirmedError } from '../../operations/failures.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import { isTransient, isWriteRefusal } from '../../transport/errors.js'
import { isUndecided } from '../reads/undecided.js'

const ADVICE =
  "Nothing was changed. Retry when the servers have recovered, or use cache.with({ consistency: 'one' }) to fail over, at the risk of a second winner or lost increments"

/** Whether the call must have one winner, and there are several servers that could each pick their own. */
export function needsOneWinner(servers: ServerSet, call: OperationContext): boolean {
  return call.isExclusive === true && servers.all.length > 1
}

/**
 * Checks that a read which found no value can be relied on.
 *
 * @throws CacheConnectionError with the code `'UNCONFIRMED'` if the read found the trace of a value, and a replica that
 *   may hold it didn't respond, or if missed writes have yet to show whether the value is valid.
 */
export function confirmMiss(servers: ServerSet, name: string, found: RedisLookup): void {
  const { owners } = servers.routing.routeOf(name)
  if (isUndecided(servers.notes, found, owners))
    throw unconfirmedError(`this key's replicas have yet to receive writes that they missed. ${ADVICE}`)
  const hasTrace = found.state === 'unvouched' || (found.record?.isTombstone && isGap(found.record.bytes))
  const silent = owners.find((owner) => found.responseFrom(owner) === undefined)
  if (hasTrace && silent) throw unconfirmedError(`only ${silent.id} may have this key's latest value. ${ADVICE}`)
}

/**
 * Returns the error to report for a failed call. It's `UNCONFIRMED` if the call lacked a server that it needs for a
 * certain answer, and another one could have taken over.
 */
export function explainFailure(servers: ServerSet, name: string, error: unknown): unknown {
  const { owners, all } = servers.routing.routeOf(name)
  const first = owners[0]!
  if (!isTransient(error) || outcomeOf(error) !== 'refused') return error
  const failure = error as CacheError & { readonly causes: ReadonlyMap<string, CacheError> }
  const isJustLate = failure instanceof CacheTimeoutError && first.isUp
  if (failure.code === 'UNCONFIRMED' || isWriteRefusal(failure) || isJustLate) return error
  if (!all.some(({ isUp }) => isUp)) return error
  const needed = failure instanceof CacheQuorumError ? 'a majority of its replicas' : `its first replica, ${first.id}`
  return unconfirmedError(`a change to this key must be confirmed by ${needed}. ${ADVICE}`, failure.causes)
}
