/**
 * Implements `deleteByPrefix`. It first logs the prefix on every server, which stops matching in-flight loads from
 * caching their results, and then scans for the entries and deletes them.
 *
 * A scan leaves no tombstone for an entry that it doesn't see, and any standalone server may hold an entry's only copy.
 * So if the call misses a server, it finishes on the others, queues a retry, and rejects.
 */

import { CacheConnectionError, type CacheError, CacheQuorumError } from '@mtaio/exceptions'
import type { Invalidation, InvalidationProgress, StoreCall } from '../../../store/cache-store.js'
import { isTombstone } from '../../format/envelope.js'
import { type KeySpace, mayBeInternalKey } from '../../format/keys.js'
import { MAX_DISAGREEMENT } from '../../per-server/clock/shared-clock.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { quorumError } from '../failures.js'
import { askingAll } from '../reads/all-replicas.js'
import { readRecord } from '../reads/read-record.js'
import { tryServersInOrder } from '../retry.js'
import { scan, scanServer } from '../scans/scan.js'
import { belongsToAnotherCache, readHeaderDirectly } from '../scans/scanned-keys.js'
import type { ServerSet } from '../server-set.js'
import type { RemovalContext } from './context.js'
import { removeEntry } from './deletion.js'
import { fenceLoadsOn } from './load-fences.js'
import { type CallStart, RetryCutoff } from './retry-cutoff.js'
import { isDeliverableLater, repeatOnOtherOwners } from './retry-deletions.js'
import { ScanLease } from './running-scans.js'

/** The servers that a call has missed so far, and the function that adds one and queues the call for it. */
interface MissedServers {
  readonly away: ReadonlySet<Server>
  onMissed(server: Server): void
}

export async function deleteByPrefix(
  context: RemovalContext,
  space: KeySpace,
  { prefix, onDeleted }: Extract<Invalidation, { kind: 'prefix' }>,
  call: StoreCall,
  progress: InvalidationProgress | undefined,
): Promise<void> {
  const { servers } = context
  // An unreachable server may hold the only copy of an entry, so it must be scanned when it recovers.
  const away = new Set<Server>()
  const { time } = servers
  const start = { at: time.clock.now(), version: time.isKnown ? time.nextVersion() : undefined }
  const onMissed = (server: Server): void => {
    if (!away.has(server)) queueOn(servers, server, space, prefix, start)
    away.add(server)
  }
  const remove = async (name: string, hasStrayCopy: boolean, step: OperationContext): Promise<void> => {
    const isWanted = (found: RedisLookup): boolean | Promise<boolean> =>
      needsTombstone(space, name, found, away.size > 0 || hasStrayCopy) ||
      mayHideValue(servers, space, name, found, step)
    if (await removeEntry(context, space, name, step, isWanted)) onDeleted(name)
  }
  const walk = async (visit: ReturnType<InvalidationProgress['beginWalk']>): Promise<ReadonlySet<Server>> => {
    const seen = new Set<string>()
    for await (const { server, keys } of scan(
      servers,
      space.patternOf(prefix),
      () => servers.nextStepOf(call),
      onMissed,
    )) {
      // A fallback server or former owner isn't read, but may still hand its copy to the key's replicas.
      const isStray = (name: string): boolean => !servers.routing.routeOf(name).owners.includes(server)
      const listed = [...new Set(keys.flatMap((key) => space.nameOf(key) ?? []))]
      const names = listed.filter((name) => !seen.has(name) || isStray(name))
      // Deduplicating only pays off with multiple standalone servers, where the scan returns an entry once per replica.
      if (servers.all.length > 1) for (const name of names) seen.add(name)
      if (!servers.lists.isUsable) await servers.lists.whenUsable(servers.nextStepOf(call).deadline)
      const step = servers.nextStepOf(call)
      await Promise.all(names.map((name) => visit(name, () => remove(name, isStray(name), step))))
    }
    return away
  }
  const missed = { away, onMissed }
  let lease: ScanLease | undefined
  try {
    const first = servers.callOf(call)
    await servers.readiness.waitToInvalidate(first)
    lease = new ScanLease(servers, space, prefix)
    await updateLease(servers, lease, 'hold', first, missed)
    // A server that hangs may have used up the first step's time.
    await fenceLoads(servers, space, prefix, away.size > 0 ? servers.nextStepOf(call) : first, missed)
    lease.markVisible()
    const visit = progress?.beginWalk() ?? ((_name, run) => run())
    const id = `${call.timeout} ${call.consistency} ${space.keyOf(prefix)}`
    // A signal must only stop its own call.
    const unscanned = await (call.signal ? walk(visit) : context.walks.run(id, () => walk(visit)))
    for (const server of unscanned) onMissed(server)
    // While the scan is listed, other clients' commits may delete entries for it, so that must end before the call does.
    await updateLease(servers, lease, 'end', servers.nextStepOf({ ...call, signal: undefined }), missed)
  } catch (error) {
    void lease?.end()
    // Other operations aren't queued again after a quorum error, because the servers that responded have applied them.
    // Here the error aborts the scan, so every server needs a retry.
    const isUnfinished = isDeliverableLater(error) || error instanceof CacheQuorumError
    if (isUnfinished) for (const server of servers.all) onMissed(server)
    throw error
  }
  if (away.size === 0) return
  // A server that the call missed may have received a renewal of the lease.
  void lease.end(undefined, [...away])
  const storedOn = servers.all.filter((server) => !away.has(server))
  const partialWrite = { lacking: [...away], storedOn, needed: storedOn.length, time: servers.time.now() }
  await servers.notePublisher.leave(partialWrite, servers.nextStepOf(call))
  // Until then, the retry couldn't tell other clients' writes from those before this call.
  await servers.timers.pause(Math.max(0, start.at + 2 * MAX_DISAGREEMENT - time.clock.now()))
  const { isStrict, write } = servers.callOf(call).quorums
  const hasSeenEveryEntry = isStrict && away.size < write
  // The CLI reports the servers that it has missed itself.
  if (!hasSeenEveryEntry && !servers.deps.isVisitor) throw unscannedError([...away])
}

function unscannedError(servers: readonly Server[]): CacheError {
  const { id: node, failure: cause } = servers[0]!
  const text = `deleteByPrefix could not scan ${servers.map(({ id }) => id).join(', ')}, which may hold the only copy of an entry; it has deleted the other servers' entries, and will finish when it reconnects, so keep this process running, repeat the call later, or use deleteByTag`
  return new CacheConnectionError(text, { code: 'UNCONFIRMED', node, cause })
}

/**
 * Whether a key found by the scan needs a tombstone. One that's already deleted normally doesn't, because in-flight
 * loads for the prefix were blocked before the scan. Other caches' keys are left alone.
 *
 * @param mayHaveNewer - true if a server that wasn't read may hold a value that's newer than the existing tombstone
 */
function needsTombstone(space: KeySpace, name: string, { record, error }: RedisLookup, mayHaveNewer: boolean): boolean {
  if (error !== undefined) return !mayBeInternalKey(name)
  // Delete the key even if no record was found, because the server that listed it may have just failed.
  if (record === undefined) return !mayBeInternalKey(name)
  return record.isTombstone ? mayHaveNewer && !mayBeInternalKey(name) : record.rootLength === space.rootLength
}

/**
 * Whether the read found a tombstone, but another replica may still have a value. A deletion that missed a server
 * leaves no note if it came from `mtaio del`, or if its process exited first.
 */
async function mayHideValue(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
  call: OperationContext,
): Promise<boolean> {
  if (!found.record?.isTombstone || mayBeInternalKey(name)) return false
  const { replicationFactor } = call.quorums
  const key = space.keyOf(name)
  const request = { space, name, key, isHeaderOnly: true, skipsRepair: true }
  const { responses } =
    found.responses.length < replicationFactor ? await readRecord(servers, request, askingAll(call)) : found
  const values = responses.flatMap(({ record }) => (record === undefined || isTombstone(record) ? [] : [record]))
  if (values.some((record) => belongsToAnotherCache(space, key, record))) return false
  return values.length > 0 || responses.length < replicationFactor
}

function updateLease(
  servers: ServerSet,
  lease: ScanLease,
  update: 'hold' | 'end',
  call: OperationContext,
  missed: MissedServers,
): Promise<void> {
  return sendToServers(servers, call, missed, (server) => lease[update](call.deadline, [server]))
}

/**
 * Stops in-flight loads of matching keys from caching their results, by adding the prefix to each server's log of
 * `deleteByPrefix` calls. Servers that miss it receive it when they recover.
 */
function fenceLoads(
  servers: ServerSet,
  space: KeySpace,
  prefix: string,
  call: OperationContext,
  missed: MissedServers,
): Promise<void> {
  // Use the same sequence number on all servers, so that a load that saw this deletion on one recognizes it on the
  // others.
  const number = servers.time.now() * 1000
  const fence = (server: Server): Promise<CacheError | undefined> =>
    fenceLoadsOn(servers, server, space, prefix, number, call)
  return sendToServers(servers, call, missed, fence)
}

/**
 * Runs one step of the call on every server that hasn't missed an earlier one. This needs one server, or with a strict
 * quorum, as many as other invalidations.
 *
 * @param send - Resolves to an error on failure, and can be repeated.
 * @throws CacheError if too few servers remain
 */
async function sendToServers(
  servers: ServerSet,
  call: OperationContext,
  { away, onMissed }: MissedServers,
  send: (server: Server) => Promise<CacheError | undefined>,
): Promise<void> {
  const { read, write, isStrict } = call.quorums
  const needed = isStrict ? servers.all.length - Math.min(read, write) + 1 : 1
  const remaining = servers.all.filter((server) => !away.has(server))
  const errors = new Map<string, CacheError>()
  const sendTo = async (server: Server): Promise<void> => {
    try {
      if (!server.isUp && needed === 1 && remaining.some(({ isUp }) => isUp)) throw server.failure
      const maxWaitWhileDown = remaining.length > needed ? 0 : call.maxWaitWhileDown
      await tryServersInOrder(servers, [server], { ...call, maxWaitWhileDown }, send)
    } catch (error) {
      errors.set(server.id, error as CacheError)
      onMissed(server)
    }
  }
  await Promise.all(remaining.map(sendTo))
  const done = remaining.length - errors.size
  if (done >= needed) return
  throw quorumError(servers, `deleteByPrefix reached only ${done} of ${needed} required servers`, needed, done, errors)
}

/**
 * Queues a `deleteByPrefix` for a server that missed it, to run when the server recovers. Entries written after
 * the call began are kept.
 */
function queueOn(servers: ServerSet, server: Server, space: KeySpace, prefix: string, began: CallStart): void {
  const cutoff = new RetryCutoff(servers, began, began.at)
  const start = space.keyOf(prefix)
  const callNow = (): OperationContext => ({ ...servers.backgroundCall(), maxWaitWhileDown: 0 })
  const remove = async (key: string): Promise<void> => {
    const header = await readHeaderDirectly(server, key, callNow())
    if (belongsToAnotherCache(space, key, header)) return
    const error = await cutoff.deleteOn(server, key)
    if (error !== undefined) throw error
    const name = space.nameOf(key)
    if (name !== undefined && header !== null && !isTombstone(header))
      await repeatOnOtherOwners(servers, server, space, name, cutoff)
  }
  const send = async (): Promise<CacheError | undefined> => {
    try {
      const unfenced = await fenceLoadsOn(servers, server, space, prefix, servers.time.now() * 1000, callNow())
      if (unfenced !== undefined) return unfenced
      for await (const keys of scanServer(servers, server, space.patternOf(prefix), callNow)) {
        await Promise.all(keys.map(remove))
      }
      return undefined
    } catch (error) {
      return error as CacheError
    }
  }
  server.retryQueue.add({
    id: `${space.prefixLog}:${prefix}`,
    beganAt: began.at,
    space,
    concerns: (key) => key.startsWith(start),
    send,
  })
}
