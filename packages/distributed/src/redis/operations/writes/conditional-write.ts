/**
 * Conditional writes, such as `add` and transaction commits. One server acts as the *coordinator*: it
 * runs one script that checks all versions and writes either all records or none. Any other replicas receive the
 * records afterward.
 */

import { type CacheError, CacheTransactionError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import { Flag } from '../../format/script-arguments.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { Applied, Write, WriteOutcome } from '../../per-server/write.js'
import { canCoordinateNow, prepareCoordinator } from '../../replication/writes/coordinator.js'
import { tryServersInOrder } from '../retry.js'
import type { ServerSet } from '../server-set.js'

export interface ConditionalWriteRequest {
  /** The key or hash tag that selects the servers. */
  readonly place: string
  /** The script's operations: version checks first, followed by the records to store. */
  readonly writes: readonly Write[]
  /**
   * The servers that can coordinate the write, in preference order.
   *
   * @defaultValue the result of `Routing.coordinatorsOf`
   */
  readonly coordinators?: readonly Server[] | undefined
}

/** The outcome of each write, if one of them is in conflict; `undefined` if everything was written. */
export type Conflicts = readonly WriteOutcome[] | undefined

/**
 * Applies the writes atomically on the first coordinator that responds, and returns any conflicts.
 *
 * @throws CacheTransactionError with the code `'UNKNOWN_OUTCOME'` if a response was lost and no server can confirm the
 *   outcome.
 */
export async function applyOnCoordinator(
  servers: ServerSet,
  request: ConditionalWriteRequest,
  call: OperationContext,
): Promise<Conflicts> {
  const { place, writes } = request
  const route = servers.routing.routeOf(place)
  const coordinators = request.coordinators ?? servers.routing.coordinatorsOf(route, writes[0]!.key, call)
  let isUncertain = false
  let cause: unknown
  let appliedOn: Server | undefined
  try {
    const conflicts = await tryServersInOrder(servers, coordinators, call, async (server) => {
      if (!canCoordinateNow(servers, server, call)) {
        const keys = writes.map(({ key }) => key)
        const unprepared = await prepareCoordinator(servers, server, keys, call)
        if (appliedOn === server) return undefined
        if (unprepared !== undefined) return unprepared
      }
      const own = route.owners.includes(server)
        ? writes
        : writes.map((each) => servers.fallbackServers.prepare(server, each))
      const outcome = await applyAtomically(server, own, call, () => {
        appliedOn = server
      })
      // A late response may have confirmed that an earlier attempt succeeded. In that case, ignore any conflict that
      // this retry found, because it arose after the write.
      if (appliedOn === server) return undefined
      isUncertain ||= outcome.mayHaveRun === true
      return outcome.error ?? outcome.conflicts
    })
    // A conflict is inconclusive if an earlier response was lost: that attempt may have succeeded and since been
    // overwritten.
    if (conflicts === undefined || !isUncertain) return conflicts
  } catch (error) {
    if (!isUncertain) throw markRefused(error as Error)
    cause = error
  }
  const text =
    'the connection was lost before the server responded, so the change may or may not have been applied; read the keys before retrying'
  throw new CacheTransactionError(text, { code: 'UNKNOWN_OUTCOME', keys: writes.map(({ key }) => key), cause })
}

/** The minimum timeout for one attempt, in ms, to allow for high-latency connections. */
const MIN_ATTEMPT_TIME = 500
/**
 * An attempt also gets the time to upload its records at this many bytes per ms (2 Mbit/s). If it timed out during the
 * upload, each retry would queue behind it and time out too. Half of the call's time stays in reserve, in case the
 * connection is dead.
 */
const SLOW_UPLOAD = 250

interface CoordinatorResult {
  readonly conflicts?: Conflicts
  readonly error?: CacheError | undefined
  readonly mayHaveRun?: boolean
}

/**
 * Runs the conditional write script on one server.
 *
 * @param onApplied - Called if the server applied every write, even if its response arrives after it was marked as
 *   down.
 */
export function applyAtomically(
  server: Server,
  writes: readonly Write[],
  { deadline }: OperationContext,
  onApplied?: () => void,
): Promise<CoordinatorResult> {
  const { clock } = server.deps
  // `once` below disables transport-level retries, which would report only the last attempt's outcome.
  const now = clock.now()
  // With `Flag.ONCE`, a retry would treat this attempt's own record as a conflict, so this attempt gets all the
  // remaining time.
  const isOnce = writes.some(({ flags = 0 }) => (flags & Flag.ONCE) !== 0)
  const bytes = writes.reduce((sum, { envelope }) => sum + envelope.length, 0)
  const left = deadline - now
  const time = Math.max(MIN_ATTEMPT_TIME, left / 4, Math.min(bytes / SLOW_UPLOAD, left / 2))
  const options = { deadline: isOnce ? deadline : Math.min(deadline, now + time), once: true }
  const answered: Promise<Applied> = server.untilDown((onSlow) => {
    const applying = server.commit(writes, { ...options, onSlow })
    void applying.then(
      (answer) => isAllDone(answer) && onApplied?.(),
      () => undefined,
    )
    return applying
  })
  return answered.then(resultOf)
}

function resultOf(applied: Applied): CoordinatorResult {
  if (applied.error !== undefined) return applied
  return { conflicts: isAllDone(applied) ? undefined : applied.outcomes }
}

function isAllDone(applied: Applied): boolean {
  return applied.error === undefined && applied.outcomes.every(({ kind }) => kind === 'done')
}
