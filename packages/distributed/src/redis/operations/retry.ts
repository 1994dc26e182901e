/** Decides whether to retry an operation after server failures, and how long to back off. */
import { CacheError } from '@mtaio/exceptions'
import { type OperationContext, RETRY_PAUSES } from '../per-server/operation-context.js'
import type { Server } from '../per-server/server.js'
import { backoffDelay } from '../transport/backoff.js'
import { isTransient, isWriteRefusal } from '../transport/errors.js'
import { allServersFailedError, type ServerErrors } from './failures.js'
import type { ServerSet } from './server-set.js'

/**
 * Starts the backoff before a retry if a server failed with a transient error and is still worth waiting for.
 *
 * @param hasAnswer - Whether the operation could finish with the responses that it has. If so, it doesn't wait for
 *   servers that are down.
 * @returns A promise for the delay, or `undefined` if the operation shouldn't be retried.
 */
export function pauseBeforeRetry(
  servers: ServerSet,
  errors: ServerErrors,
  call: OperationContext,
  retries: number,
  hasAnswer: boolean,
): Promise<void> | undefined {
  const { clock, random } = servers.deps
  const now = clock.now()
  const maxWait = hasAnswer ? 0 : call.maxWaitWhileDown
  const pause = backoffDelay(retries, RETRY_PAUSES, random)
  const { sendBy = call.deadline } = call
  const canHelp = [...errors].some(([id, error]) => {
    const server = servers.byId(id)
    if (server === undefined || !isTransient(error)) return false
    if (maxWait === 0 && servers.slotStrategy.meansOutage(error, retries)) return false
    // The retry needs time for a response, or the caller would get a timeout instead of the server's reason.
    const hasReason = isWriteRefusal(error) || error.code === 'CLUSTERDOWN'
    if (hasReason && now + pause + Math.min(server.slowAfter(), pause) >= sendBy) return false
    // `READONLY` and `NOREPLICAS` errors are worth retrying, because a failover may put another server behind the same
    // address.
    return isWriteRefusal(error) ? maxWait > 0 : server.isUp || now - server.downSince < maxWait
  })
  const shouldRetry = canHelp && !servers.isClosed && now + pause < sendBy
  return shouldRetry ? endEarlyIfCaughtUp(servers, errors, servers.timers.pause(pause)) : undefined
}

/**
 * Ends a pause once a reconnected server has the removals that held the call back. A test's manual clock can cause that
 * reconnect, and would never end the pause.
 */
function endEarlyIfCaughtUp(servers: ServerSet, errors: ServerErrors, pause: Promise<void>): Promise<void> {
  const server = servers.all.find(
    ({ id, recentRemovals, retryQueue }) => errors.has(id) && recentRemovals.areQueued && retryQueue.isDelivering,
  )
  if (server === undefined) return pause
  const caughtUp = server.retryQueue.flush().then(() => (server.recentRemovals.areQueued ? pause : undefined))
  return Promise.race([pause, caughtUp])
}

/**
 * Tries each candidate in turn until one succeeds, and repeats with backoff while a retry could help.
 *
 * @param ask - Returns the result, or an error to move on to the next candidate.
 * @throws CacheConnectionError with every candidate's error.
 */
export async function tryServersInOrder<R>(
  servers: ServerSet,
  candidates: Iterable<Server>,
  call: OperationContext,
  ask: (server: Server) => Promise<R | CacheError>,
): Promise<R> {
  const { clock } = servers.deps
  const { sendBy = call.deadline } = call
  let timeForAnswer: number | undefined
  for (let retries = 0; ; retries++) {
    const errors = new Map<string, CacheError>()
    for (const server of candidates) {
      const answer = await ask(server)
      if (!(answer instanceof CacheError)) return answer
      errors.set(server.id, answer)
      // This server may just have had too little time. The next could accept a write that another client has won here.
      if (clock.now() >= call.deadline) break
    }
    const pause = pauseBeforeRetry(servers, errors, call, retries, false)
    if (pause === undefined) throw allServersFailedError(servers, errors)
    timeForAnswer ??= Math.min(Math.max(...[...candidates].map((each) => each.slowAfter())), (sendBy - clock.now()) / 2)
    await pause
    // Don't retry without enough time for a response. A timeout would turn a definite failure into an unknown outcome,
    // after which a transaction has to delete its keys to be safe.
    if (sendBy - clock.now() < timeForAnswer) throw allServersFailedError(servers, errors)
  }
}
