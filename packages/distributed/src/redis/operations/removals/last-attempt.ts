/** When the cache closes, tries to deliver the failed removals that only this client knows about, and reports the rest. */
import { LAST_ATTEMPT, lostRemovalsError } from '../../../store/lost-removals.js'
import type { MissedWrite } from '../../per-server/health/retry-queue.js'
import type { Server } from '../../per-server/server.js'
import type { ServerSet } from '../server-set.js'

/** The pause between attempts, in ms. An attempt fails immediately while the connection is waiting to be reopened. */
const PAUSE = 100

/**
 * Counts the queued removals that no replica has received, and returns the servers that are owed them. A removal
 * that only some replicas have missed isn't lost, because other clients repair those.
 */
export function undeliveredRemovals({ all, deps }: ServerSet): { count: number; servers: Server[] } {
  const idsByServer = all.map(({ retryQueue }) => new Set(retryQueue.list().filter(isFailedRemoval).map(idOf)))
  const copies = Math.min(deps.quorums.replicationFactor, all.length)
  const ids = new Set(idsByServer.flatMap((each) => [...each]))
  const lost = [...ids].filter((id) => idsByServer.filter((each) => each.has(id)).length >= copies)
  return { count: lost.length, servers: all.filter((_, index) => lost.some((id) => idsByServer[index]!.has(id))) }
}

/** Keeps sending a server its retry queue, for `LAST_ATTEMPT` at most. It returns early if the server rejects that. */
export async function makeLastAttempt({ timers, deps }: ServerSet, { retryQueue }: Server): Promise<void> {
  const deadline = deps.clock.now() + LAST_ATTEMPT
  for (;;) {
    await timers.until(deadline, retryQueue.flush(), undefined)
    if (retryQueue.size === 0 || retryQueue.isRefused || deps.clock.now() + PAUSE > deadline) return
    await timers.pause(PAUSE)
  }
}

export function reportLostRemovals(servers: ServerSet): void {
  const { count, servers: owed } = undeliveredRemovals(servers)
  const [first] = owed
  if (first === undefined) return
  const cause = first.retryQueue.failure ?? first.failure
  servers.deps.events.onError(lostRemovalsError(count, owed.map(({ id }) => id).join(', '), cause))
}

/** Matches failed deletions of keys, tags, prefixes, and namespaces. The queue also holds leases and other upkeep. */
function isFailedRemoval({ lane, coversUpTo, concerns }: MissedWrite): boolean {
  return lane === 'failed' || coversUpTo !== undefined || concerns !== undefined
}

function idOf({ id }: MissedWrite): string {
  return id
}
