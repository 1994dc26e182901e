/**
 * Implements `repair()`: waits for the server list to change and for missed changes to be resolved, compares every
 * entry's replicas, restores missing copies, and removes entries from servers where they don't belong. Once it
 * resolves, any one server can be stopped. If a server fails, it repairs the others and then rejects.
 */

import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { isGap } from '../../format/envelope.js'
import { KeySpace, mayBeInternalKey, parseKey, spaceAt } from '../../format/keys.js'
import { MIN_RECORD_RETENTION } from '../../format/note.js'
import { timeOf } from '../../format/version.js'
import { readAllReplicas } from '../../operations/reads/all-replicas.js'
import { readRecord } from '../../operations/reads/read-record.js'
import { pauseAfter, scan } from '../../operations/scans/scan.js'
import { splitForCopying } from '../../operations/scans/slices.js'
import type { ServerSet } from '../../operations/server-set.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import { buildCopyWrite } from '../reads/read-repair.js'
import { awaitOwnList, awaitUsableList } from './await-list.js'
import { awaitOtherClients, settleNotes } from './await-recovery.js'
import { repairAllReplicas } from './repair-all-replicas.js'

/** A summary of the work done by a completed `repair()` call. */
export interface RepairReport {
  /** The number of distinct keys whose replicas were compared. */
  readonly compared: number
  /**
   * The number of copies sent to replicas whose record was missing or outdated. Includes any read repairs that this
   * client made while `repair()` was running.
   */
  readonly copied: number
  /** The number of entries removed from servers that are no longer responsible for them. */
  readonly removed: number
}

/** An entry whose copies have to be compared. */
interface Task {
  readonly key: string
  readonly space: KeySpace
  readonly name: string
  /** Whether the entry was found on a server that isn't one of its replicas. */
  readonly isMisplaced: boolean
}

const UNCONFIRMED =
  "has an entry that can't be copied while a replica lags behind running processes, so pause their writes"

export async function repair(servers: ServerSet, signal?: AbortSignal): Promise<RepairReport> {
  await servers.readiness.wait(servers.call())?.catch((error) => {
    if (servers.lists.awaitedServer !== undefined) throw unfinished(error)
    return awaitUsableList(servers, error)
  })
  const before = servers.repairs
  const { root } = servers.deps
  let failure = (await awaitOwnList(servers, signal)) ?? (await settleNotes(servers, signal))
  const seen = new Set<string>()
  let removed = 0
  const taskFor = (replica: Server, key: string): Task | undefined => {
    const parsed = parseKey(root, key)
    if (parsed?.kind !== 'entry') return undefined
    const { owners } = servers.routing.routeOf(parsed.name)
    const isMisplaced = !owners.includes(replica)
    if (seen.has(key) && !isMisplaced) return undefined
    seen.add(key)
    return { key, space: spaceAt(root, parsed.path), name: parsed.name, isMisplaced }
  }
  const repairKey = async (replica: Server, { space, name, isMisplaced }: Task): Promise<void> => {
    const call = servers.backgroundCall()
    const found = await readAllReplicas(servers, space, name, call, true)
    // A possibly stale value is neither copied nor removed, so it may have only one copy.
    const error =
      (await repairAllReplicas(servers, space, name, call, found)) ??
      (found.isPossiblyStale ? replica.catchingUp(UNCONFIRMED) : undefined)
    failure ??= error
    // Keep a misplaced copy until all of the key's current replicas have the entry.
    if (!isMisplaced || error !== undefined) return
    const left = await handOffFromFormerOwner(servers, replica, space, name)
    if (left === true) removed++
    else if (left !== false) failure ??= left
  }
  const onMissed = (replica: Server): void => {
    failure ??= replica.catchingUp('has not listed all its keys')
  }
  for await (const { server: replica, keys } of scan(
    servers,
    new KeySpace(root).patternBelow,
    () => servers.call(),
    onMissed,
  )) {
    const tasks = keys.flatMap((key) => taskFor(replica, key) ?? [])
    for (const slice of await splitForCopying(servers, tasks, replica)) {
      if (signal?.aborted) throw signal.reason
      await Promise.all(slice.map((task) => repairKey(replica, task)))
    }
    await pauseAfter(servers, tasks.length)
  }
  await Promise.all(servers.all.map((replica) => replica.isUp && afterWrites(servers, replica)))
  // Check again, because a server may have restarted or missed changes during the scan.
  failure ??= await settleNotes(servers, signal)
  if (failure !== undefined) throw unfinished(failure)
  await awaitOtherClients(servers)
  return { compared: seen.size, copied: servers.repairs - before, removed }
}

function unfinished(cause: CacheError): CacheError {
  if (!(cause instanceof CacheConnectionError)) return cause
  const text = `repair() could not finish, so do not stop any server until you have rerun it successfully: ${cause.message}`
  return new CacheConnectionError(text, { node: cause.node, code: cause.code, cause })
}

/**
 * Waits until the server has applied the removals that read repair sent in the background. Commands run in order, so
 * the `PING` reply arrives after them.
 */
function afterWrites(servers: ServerSet, replica: Server): Promise<unknown> {
  replica.flushWrites()
  return replica.request(['PING'], servers.call())
}

/**
 * The result of removing a misplaced copy: `true` if it was removed, `false` if it was already gone or the key holds
 * something else, or the error that prevented the removal.
 */
type HandoffResult = boolean | CacheError

/**
 * Removes a copy from a server that no longer owns its key, first moving it to the current replicas if it can be
 * trusted.
 *
 * That server no longer receives updates to the key, so the copy is only moved if it's younger than
 * `MIN_RECORD_RETENTION`. It's never moved if another client has reported that the server may have missed a later write.
 */
export async function handOffFromFormerOwner(
  servers: ServerSet,
  from: Server,
  space: KeySpace,
  name: string,
): Promise<HandoffResult> {
  const { notes, time } = servers
  notes.refresh()
  await notes.whenKnown(servers.backgroundCall().deadline)
  const trustedFrom = time.now() - MIN_RECORD_RETENTION
  const upToDateFrom = notes.names(from) ? notes.missedUntil(from) + 1 : 0
  return handOffToOwners(servers, from, space, name, Math.max(trustedFrom, upToDateFrom))
}

/**
 * Removes a copy from a fallback server after one of the key's replicas has recovered. The copy is first moved to the
 * replicas if it's younger than `MIN_RECORD_RETENTION`. An older copy may have been superseded by a change whose record
 * has since expired.
 */
export function handOffFromFallback(
  servers: ServerSet,
  from: Server,
  space: KeySpace,
  name: string,
): Promise<HandoffResult> {
  return handOffToOwners(servers, from, space, name, servers.time.now() - MIN_RECORD_RETENTION)
}

/**
 * Moves an entry to its current replicas, without overwriting newer records.
 *
 * @param notBefore - Entries written before this time (ms since the epoch) are removed instead of moved.
 */
async function handOffToOwners(
  servers: ServerSet,
  from: Server,
  space: KeySpace,
  name: string,
  notBefore: number,
): Promise<HandoffResult> {
  const key = space.keyOf(name)
  const call = servers.backgroundCall()
  const found = await readRecord(servers, { space, name, key, from }, call)
  const { record, version } = found
  if (record === undefined && (found.responses[0]?.record === undefined || mayBeInternalKey(name))) return false
  if (record !== undefined && !record.isTombstone && record.rootLength !== space.rootLength) return false
  // Invalid or corrupt entries are removed without being copied.
  const isKept = found.entry !== undefined && found.by === undefined && timeOf(version) >= notBefore
  const isDeletion = record?.isTombstone === true && !isGap(record.bytes)
  if (isKept || isDeletion) {
    const make = () =>
      isKept
        ? { ...buildCopyWrite(servers, { space, name, key }, record!), flags: 0 }
        : buildTombstoneWrite(key, version)
    const errors = await Promise.all(
      servers.routing.routeOf(name).owners.map((owner) => (owner.isUp ? owner.store(make) : owner.failure)),
    )
    // Keep the source record unless every replica has received it, because it may be the only copy.
    const error = errors.find(Boolean)
    if (error !== undefined) return error
  }
  return (await from.store(() => buildHardDelete(key, version))) ?? true
}
