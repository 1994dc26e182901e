/**
 * The final work between a write reaching its quorum and its caller getting the result. The process may exit right
 * afterward and lose its retry queue, so any stale copies must first be removed or reported to the other clients.
 */
import { timeOf, type Version } from '../../format/version.js'
import type { Route } from '../../operations/routing.js'
import type { ServerSet } from '../../operations/server-set.js'
import { MAX_LEAD } from '../../per-server/clock/shared-clock.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import { MAX_AGE } from '../missed-write-notes/note-poller.js'
import { STRAGGLER_WAIT } from '../missed-write-notes/note-publisher.js'

export interface StoredChange {
  readonly key: string
  readonly version: Version
  /** The servers that have stored the change. Slower servers are appended as they acknowledge it. */
  readonly storedOn: readonly Server[]
  /** The number of servers required for the write quorum. */
  readonly needed: number
  /** The replicas that hadn't stored the change when it reached its quorum. */
  readonly lacking: readonly Server[]
  /**
   * The servers in `lacking` that may still respond, each with a promise for its response. The change is already queued
   * for the rest.
   */
  readonly stragglers: ReadonlyMap<Server, Promise<void>>
  /** The key's route, set if fallback servers may hold a copy from an earlier outage. */
  readonly route: Route | undefined
  /** A replica to wait for even if it's slow, for as long as a retry with a future version could reach it in time. */
  readonly required: Server | undefined
  /** If the change may reset a counter: the replica that runs its increments. */
  readonly counterReplica: Server | undefined
}

/**
 * Tells other clients if a replica missed the write, and removes the key from fallback servers that were used in an
 * earlier outage (sloppy quorum). Returns a promise if the caller must wait for either.
 *
 * @throws CacheQuorumError if the missed write couldn't be recorded on the servers.
 */
export function beforeAcknowledging(
  servers: ServerSet,
  change: StoredChange,
  call: OperationContext,
): Promise<unknown> | undefined {
  const noting = change.lacking.length === 0 ? undefined : leaveNoteIfNeeded(servers, change, call)
  const removing = change.route && removeFromFallbackServers(servers, change.key, change.route, call)
  return noting && removing ? Promise.all([noting, removing]) : (noting ?? removing)
}

async function leaveNoteIfNeeded(servers: ServerSet, change: StoredChange, call: OperationContext): Promise<void> {
  const { notePublisher, timers, deps } = servers
  const awaited = [...change.stragglers]
    .filter(([server]) => !notePublisher.isLate(server, change.storedOn.at(-1)!))
    .map(([, answered]) => answered)
  for (const [server, answered] of change.stragglers) notePublisher.expect(server, answered)
  const now = deps.clock.now()
  const after = (ms: number): number => now + Math.min(ms, (call.deadline - now) / 2)
  const required = change.required && change.stragglers.get(change.required)
  if (awaited.length > 0) await timers.until(after(STRAGGLER_WAIT), Promise.all(awaited), undefined)
  if (required !== undefined) await timers.until(after(MAX_LEAD), required, undefined)
  const lacking = change.lacking.filter((server) => !change.storedOn.includes(server))
  if (lacking.length > 0)
    await notePublisher.leave(
      { lacking, storedOn: [...change.storedOn], needed: change.needed, time: timeOf(change.version) },
      call,
    )
  const { counterReplica } = change
  if (counterReplica === undefined || !lacking.includes(counterReplica)) return
  await awaitNoteReaders(servers, counterReplica, change.stragglers.get(counterReplica), call)
}

/**
 * Waits until other clients are sure to know that `server` has missed a counter's reset. Until then, they would
 * increment the previous value there. Only the first changes of an outage wait, because the note then stays.
 *
 * @param answered - Resolves when the server responds, if the change is still on its way there.
 */
async function awaitNoteReaders(
  { notePublisher, timers, deps }: ServerSet,
  server: Server,
  answered: Promise<void> | undefined,
  call: OperationContext,
): Promise<void> {
  const timeLeft = (): number => {
    const namedAt = notePublisher.namedSince(server)
    return namedAt === undefined ? 0 : Math.min(namedAt + MAX_AGE, call.deadline) - deps.clock.now()
  }
  if (answered !== undefined && timeLeft() > 0) await timers.until(deps.clock.now() + timeLeft(), answered, undefined)
  if (server.retryQueue.size > 0 && timeLeft() > 0) await timers.pause(timeLeft())
}

function removeFromFallbackServers(
  servers: ServerSet,
  key: string,
  route: Route,
  call: OperationContext,
): Promise<unknown> | undefined {
  const { notes, timers, time } = servers
  const remove = (): Promise<unknown> | undefined => {
    const fallbackServers = route.all.filter((each) => notes.wasFallback(each) && !route.owners.includes(each))
    if (fallbackServers.length === 0) return undefined
    // Use a fresh version for the removal. The change's own version may derive from an old read, and so be lower than
    // that of the fallback server's record.
    const version = time.nextVersion()
    const removals = fallbackServers.map((each) => each.storeOrQueue(() => buildHardDelete(key, version)))
    return timers.until(call.deadline, Promise.all(removals), undefined)
  }
  return notes.whenKnown(call.deadline)?.then(remove) ?? remove()
}
