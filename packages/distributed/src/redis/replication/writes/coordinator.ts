/**
 * Prepares the *coordinator*: the server that first applies an increment or a conditional write. The script relies on
 * that server's data alone, and its result overwrites the other replicas. After a restart, however, the server may hold
 * a stale value, an old tombstone, or nothing.
 *
 * A read from a restarted server can be discarded afterward, but a write can't. The connection is therefore opened and
 * checked for a restart before the write is sent. Until a restarted server is resynced, it also receives the newest
 * copy of each key first.
 *
 * An exclusive call (`one-winner.ts`) also waits for those copies if the server has missed writes, and fails if another
 * replica can't be asked for them.
 */
import type { CacheError } from '@mtaio/exceptions'
import { parseKey, spaceAt } from '../../format/keys.js'
import { readAllReplicas } from '../../operations/reads/all-replicas.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { isTransient } from '../../transport/errors.js'
import { isUndecided } from '../reads/undecided.js'
import { needsOneWinner } from './one-winner.js'

/**
 * Whether the server can coordinate a write without `prepareCoordinator`, which is normally true of a healthy server.
 */
export function canCoordinateNow(servers: ServerSet, server: Server, call: OperationContext): boolean {
  if (needsPing(servers, server, call)) return false
  return !server.isReplicated || (isChecked(server) && !mayBeIncomplete(servers, server, call))
}

/**
 * Checks the server for a restart and repairs its copies of `keys` if needed. Resolves with an error if the server can't
 * coordinate. The caller must flush the repair writes.
 *
 * @throws CacheConnectionError if a key can't be read from any replica.
 */
export async function prepareCoordinator(
  servers: ServerSet,
  server: Server,
  keys: readonly string[],
  call: OperationContext,
): Promise<CacheError | undefined> {
  const { root } = servers.deps
  const error = isChecked(server) && !needsPing(servers, server, call) ? undefined : await check(servers, server, call)
  if (error !== undefined || !mayBeIncomplete(servers, server, call)) return error
  const { connection } = server.restartCheck
  const entries = [...new Set(keys)].flatMap((key) => parseKey(root, key) ?? [])
  const repair = async ({ path, name }: (typeof entries)[number]): Promise<boolean> => {
    const found = await readAllReplicas(servers, spaceAt(root, path), name, call)
    const { owners } = servers.routing.routeOf(name)
    return owners.every((owner) => found.responseFrom(owner)) && !isUndecided(servers.notes, found, owners)
  }
  const isRepaired = (await Promise.all(entries.map(repair))).every(Boolean)
  if (!isRepaired && call.isExclusive) {
    // After a reconnect, only the server's notes show whether it has really restarted.
    await servers.timers.until(halfOf(servers, call), servers.notes.pollNow([server]), undefined)
    if (mayBeIncomplete(servers, server, call))
      return server.catchingUp("has restarted or missed writes, and the other replicas can't confirm its data")
  }
  return isChecked(server) && server.restartCheck.connection === connection ? undefined : uncheckedError(server)
}

/** A server that's marked as down may be back. But if it still hangs, a write's outcome would be unknown. */
function needsPing(servers: ServerSet, server: Server, call: OperationContext): boolean {
  return !server.isUp && needsOneWinner(servers, call)
}

function mayBeIncomplete({ notes }: ServerSet, server: Server, { isExclusive }: OperationContext): boolean {
  return notes.mayAwaitResync(server) || (isExclusive === true && notes.names(server))
}

function isChecked(server: Server): boolean {
  return server.restartCheck.isDone && server.hasLiveConnection
}

async function check(servers: ServerSet, server: Server, call: OperationContext): Promise<CacheError | undefined> {
  const { error } = await server.untilDown((onSlow) => server.request(['PING'], { deadline: call.deadline }, onSlow))
  if (isTransient(error)) return error
  return servers.timers.until(halfOf(servers, call), server.restartCheck.run(), uncheckedError(server))
}

/** Returns when half of the call's remaining time is over, which leaves the rest for a retry or the next server. */
function halfOf({ deps }: ServerSet, { deadline }: OperationContext): number {
  return (deps.clock.now() + deadline) / 2
}

function uncheckedError(server: Server): CacheError {
  return server.catchingUp('has just been connected, and may have restarted with old data')
}
