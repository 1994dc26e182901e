import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import type { RemoveOptions } from '../../../store/cache-store.js'
import { DELETION, isGap, isTombstone, NUMBER_CODEC } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { hasSameVersion } from '../../format/record-status.js'
import { compareVersions, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { partOf } from '../../per-server/operation-context.js'
import { buildRecordWrite, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Write } from '../../per-server/write.js'
import type { EntryKind } from '../../servers/servers.js'
import { isTransient } from '../../transport/errors.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import { HEADER_ONLY, readEntry } from '../reads/read-entry.js'
import type { ServerSet } from '../server-set.js'
import { writeRecord } from '../writes/write-record.js'
import type { WriteRequest } from '../writes/write-request.js'
import type { RemovalContext } from './context.js'
import { isDeliverableLater, queueDeletion, queueForUnreachableOwners, queueTombstone } from './retry-deletions.js'

/**
 * The fraction of a deletion's remaining time that's reserved for writing the tombstone, unless a slow network needs
 * more.
 */
const WRITE_FRACTION = 1 / 8

type SendDeletion = (request: WriteRequest) => ReturnType<typeof writeRecord>

/** Implements `Servers.remove`. */
export function remove(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
  options: RemoveOptions | undefined,
  kind: EntryKind,
): Promise<boolean> {
  const { servers } = context
  if (options?.ignoresResult && !options.ifPresent) return deleteUnread(context, space, name, call, kind)
  if (!options?.ifPresent) return deleteEntry(context, space, name, call, kind)
  // `ifPresent` is set when deleting the previous value after a write that definitely wasn't applied. If there's no
  // time left, queue that deletion instead of sending it.
  if (call.deadline <= servers.deps.clock.now()) return deferRemoval(servers, space, name, call)
  return removeIfPresent(context, space, name, call, options)
}

/**
 * Implements `delete`. If the key is deleted but its read fails, neither result is safe: `false` would deny a deletion,
 * and `true` could accept a made-up token. Standalone replicas return `false`, because one failing server can cause that.
 *
 * @throws CacheConnectionError with the code `'UNKNOWN_OUTCOME'` in that case
 */
async function deleteEntry(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
  kind: EntryKind,
): Promise<boolean> {
  const onStored = (version: Version): void => remember(context.servers, space, name, version, kind)
  const wasLive = await removeEntry(context, space, name, call, undefined, onStored)
  if (wasLive !== undefined || context.servers.all.length > 1) return wasLive ?? false
  const text =
    'the key was deleted, but it is not known whether it had a value, because the read before the deletion failed; if the server is just slow, raise operationTimeout'
  throw new CacheConnectionError(text, { key: name, code: 'UNKNOWN_OUTCOME' })
}

/**
 * Deletes a key in one round trip, for a caller that doesn't need to know whether it had a value. It therefore returns
 * `false`. Only a read schedules the sweep that follows a tagged entry without a TTL, so one that's known of is read.
 *
 * If a server has a newer record, the key is read after all. A live value must be overtaken with a future version, but
 * racing deletions mustn't overtake each other (`../writes/overtaking.ts`), and only a read tells them apart.
 */
async function deleteUnread(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
  kind: EntryKind,
): Promise<boolean> {
  const { servers } = context
  const onStored = (version: Version): void => remember(servers, space, name, version, kind)
  // Unless any two write quorums overlap, the tombstone could miss the only replica with a newer record.
  const doQuorumsOverlap = 2 * call.quorums.write > call.quorums.replicationFactor
  if (doQuorumsOverlap && !servers.lastSeenTags.isLasting(space.keyOf(name))) {
    try {
      const ready = servers.readiness.wait(call)
      if (ready !== undefined) await ready
      const request = { ...deletionOf(servers, space, name), kind: 'change', isRepeatable: true } as const
      const result = await writeRecord(servers, request, call)
      if (result.kind === 'stored') onStored(result.version)
      if (result.kind === 'stored' && !result.isOvertaken) return false
    } catch (error) {
      await queueFailedDeletion(context, space, name, error, call)
      throw error
    }
  }
  await removeEntry(context, space, name, call, undefined, onStored)
  return false
}

/**
 * Deletes a key and returns whether it held a live entry. The key is read first, so that the result is correct even if
 * the write is retried. If only the read fails, the key is still deleted, but the result is `undefined`. If another write
 * changes the entry after their reads, concurrent deletions can all return `true`. Only `take` has one winner.
 *
 * @param isWanted - receives the result of the read, and returns `false` to skip the deletion
 * @param onStored - receives the version of each tombstone that's acknowledged
 */
export async function removeEntry(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
  isWanted?: (found: RedisLookup) => boolean | Promise<boolean>,
  onStored?: (version: Version) => void,
): Promise<boolean | undefined> {
  const { servers, sweeper } = context
  servers.deletionsWithRead++
  const send: SendDeletion = async (request) => {
    const result = await writeRecord(servers, request, call)
    if (result.kind === 'stored') onStored?.(result.version)
    return result
  }
  try {
    const forRead = { ...call, deadline: call.deadline - timeForWrite(servers, call) }
    // Wait for the servers' time, because a version based on the local clock could be off by hours.
    const ready = servers.readiness.wait(call)
    if (ready !== undefined) await ready
    const found = await readEntry(servers, space, name, HEADER_ONLY, forRead).catch(ignore)
    if (found === undefined) {
      await send(deletionOf(servers, space, name))
      return undefined
    }
    if (isWanted !== undefined && !(await isWanted(found))) return false
    sweeper.noteReplaced(space, found.entry)
    if (found.isLive) return await deleteLive(servers, space, name, found, call, send)
    await send({ ...deletionOf(servers, space, name), isAbsent: isAbsentEverywhere(found) })
    return found.error !== undefined
  } catch (error) {
    await queueFailedDeletion(context, space, name, error, call)
    throw error
  }
}

async function queueFailedDeletion(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  error: unknown,
  call: OperationContext,
): Promise<void> {
  const { servers } = context
  if (isFullOnlyServer(servers, error) && (await isGone(context, space, name, call))) {
    queueTombstone(servers, servers.all[0]!, space.keyOf(name))
  } else queueDeletion(servers, space, name, error, call)
}

/**
 * Deletes a key's previous value after a write to it was rejected. If the key has no value, no tombstone is written, so
 * that a server that's out of memory doesn't keep growing.
 */
async function removeIfPresent(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
  { onUnfenced }: RemoveOptions,
): Promise<boolean> {
  const { servers } = context
  // Without a tombstone, a running load could store the value that the rejected write has outdated. This goes first, so
  // that the read below finds any value that was stored in the meantime. If it fails, that value must still be deleted.
  const canFence = servers.all.length === 1 && servers.all[0]!.isUp && servers.time.isKnown
  const fenceError = canFence
    ? await context.keyFences.add(space, name, partOf(servers.deps.clock, call, 1 / 2))
    : undefined
  const wasLive = await removeEntry(context, space, name, call, (found) => {
    if (mayHoldValue(found)) return true
    if (!canFence || fenceError !== undefined) onUnfenced?.()
    // The server rejects every write, as with `MISCONF`, so a load can only store its value once that has ended.
    const isRejecting = isDeliverableLater(fenceError) && !isTransient(fenceError)
    if (isRejecting) queueTombstone(servers, servers.all[0]!, space.keyOf(name))
    queueForUnreachableOwners(servers, space, name, found)
    return false
  })
  return wasLive === true
}

/**
 * Whether the cache's only server is out of memory. In that state, Upstash deletes the value but rejects the tombstone.
 * That's only tolerable with a single server, because another replica would restore the value.
 */
function isFullOnlyServer({ all }: ServerSet, error: unknown): boolean {
  return all.length === 1 && error instanceof CacheConnectionError && error.code === 'OOM'
}

async function isGone(
  context: RemovalContext,
  space: KeySpace,
  name: string,
  call: OperationContext,
): Promise<boolean> {
  const found = await readEntry(context.servers, space, name, HEADER_ONLY, call).catch(ignore)
  return found !== undefined && !holdsValue(found)
}

/**
 * Returns how many ms of a deletion's timeout to reserve for writing the tombstone. The read that comes first gets all
 * the rest, so that it can wait out a server stall for as long as possible.
 */
function timeForWrite(servers: ServerSet, { deadline }: OperationContext): number {
  const left = deadline - servers.deps.clock.now()
  let time = left * WRITE_FRACTION
  for (const server of servers.all) time = Math.max(time, server.slowAfter())
  return Math.min(time, left / 2)
}

/**
 * Keeps an acknowledged deletion, in case its server loses it. That isn't safe for `originals` entries other than
 * sessions: another process may load one after the crash, and the late repeat would remove it.
 */
function remember(servers: ServerSet, space: KeySpace, name: string, version: Version, kind: EntryKind): void {
  if (kind === 'original') return
  const id = space.keyOf(name)
  const write = (): Write => buildTombstoneWrite(id, version)
  for (const { recentRemovals } of servers.routing.routeOf(name).owners)
    recentRemovals.add({ id, version, write }, kind)
}

function ignore(): undefined {}

/**
 * A shared error instance, because an overloaded client defers thousands of deletions and each stack trace takes
 * kilobytes.
 */
let noTimeError: CacheTimeoutError | undefined

/**
 * Queues the deletion of a key's previous value after a failed write, and rejects with a timeout. Used when the
 * deadline has already passed, since sending the deletion now would add to the overload that caused the delay.
 */
function deferRemoval(servers: ServerSet, space: KeySpace, name: string, call: OperationContext): Promise<never> {
  if (noTimeError === undefined) {
    noTimeError = new CacheTimeoutError('the deletion timed out before it could be sent, and was queued for retry')
    // The error is never freed, and its stack frames would keep the first caller's cache in memory, even after `close`.
    noTimeError.stack = String(noTimeError)
  }
  queueDeletion(servers, space, name, noTimeError, call)
  return Promise.reject(noTimeError)
}

/** Whether a read has found anything but a tombstone. */
function holdsValue({ record, error }: RedisLookup): boolean {
  return error !== undefined || record?.isTombstone === false
}

/**
 * Whether a read found a value or a *gap*: a placeholder for a value that's held by another, possibly unreachable,
 * server.
 */
function mayHoldValue(found: RedisLookup): boolean {
  return holdsValue(found) || (found.record !== undefined && isGap(found.record.bytes))
}

/**
 * Whether no replica that was read has a live value. Even an outdated one counts, because it can be incremented past the
 * others' tombstones.
 */
function isAbsentEverywhere({ state, record: newest, responses }: RedisLookup): boolean {
  const hasLapsed = state === 'stale' || state === 'expired' || state === 'invalidated'
  return responses.every((response) => {
    if (response.record === undefined) return true
    return isTombstone(response.record) ? !isGap(response.record) : hasLapsed && hasSameVersion(response, newest!)
  })
}

/** Returns a request that writes a tombstone with a new version. With `expected`, it fails if the key has changed. */
function deletionOf(servers: ServerSet, space: KeySpace, name: string, expected?: Version): WriteRequest {
  const key = space.keyOf(name)
  const make = (version: Version): Write => buildRecordWrite(servers, space, key, DELETION, version, { expected })
  return { kind: expected === undefined ? 'set' : 'change', space, name, version: servers.time.nextVersion(), make }
}

/** Returns `false` if another client has deleted the entry first. */
async function deleteLive(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
  call: OperationContext,
  send: SendDeletion,
): Promise<boolean> {
  const isNumber = found.entry!.codec === NUMBER_CODEC
  // Increments of a tagged number derive their version from the previous one, so they can't overtake the deletion.
  const isCounter = isNumber && found.entry!.tags.length === 0
  // Increments run on the first replica alone, so a counter's deletion needs its response even beyond the quorum.
  // After a conflict, that replica also goes first. Otherwise, the incrementing client could learn a retry's future
  // version from the others, and get past it before it arrives.
  const first = {
    ...deletionOf(servers, space, name, found.version),
    awaitsFirstReplica: isCounter,
    mayResetCounter: isNumber,
    isRepeatable: true,
  }
  const retry = (): WriteRequest => ({
    ...deletionOf(servers, space, name),
    awaitsFirstReplica: isCounter,
    mayResetCounter: isNumber,
    isOrdered: isCounter,
  })
  const { kind, version, isOvertaken } = await send(first)
  if (kind === 'stored') {
    if (isOvertaken) await send(retry())
    return true
  }
  const now = await readAllReplicas(servers, space, name, call)
  await send({ ...retry(), isAbsent: isAbsentEverywhere(now) })
  return now.state !== 'deleted' || compareVersions(now.version, version) === 0
}
