/**
 * Implements `deleteByTag`, `expireByTag`, and `clear`. Instead of changing the entries, each records the invalidation
 * on every server in the tag's or namespace's *marker*, which reads check. In a Redis Cluster, `clear` deletes the
 * namespace's marker in each slot.
 */

import { isPartTag, keyOfPart } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import type { StoreCall } from '../../../store/cache-store.js'
import type { KeySpace } from '../../format/keys.js'
import { versionOfFailure } from '../../per-server/clock/version-of-failure.js'
import type { MissedWrite } from '../../per-server/health/retry-queue.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { partOf } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { ClearProgress } from '../../per-server/slot-strategy.js'
import type { ServerSet } from '../server-set.js'
import { invalidateMarker, type MarkerTarget } from '../writes/invalidate-marker.js'
import type { RemovalContext } from './context.js'
import { type CallStart, leadLeftSince, RetryCutoff } from './retry-cutoff.js'
import { isDeliverableLater } from './retry-deletions.js'
import { ScanLease } from './running-scans.js'

/** The maximum number of tags invalidated per batch. Each batch gets the call's full timeout. */
const TAGS_PER_STEP = 4096

export async function invalidateTags(
  context: RemovalContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  call: StoreCall,
): Promise<void> {
  const { servers, sweeper } = context
  const start = { at: servers.time.clock.now() }
  const refusals: unknown[] = []
  for (let from = 0; from < tags.length; from += TAGS_PER_STEP) {
    const step = from === 0 ? servers.callOf(call) : servers.nextStepOf({ ...call, signal: undefined })
    const some = tags.slice(from, from + TAGS_PER_STEP)
    const early = context.inheritsTags ? servers.all.map((server) => earlyTagsOn(server, space, some)) : []
    try {
      const ready = servers.readiness.waitToInvalidate(step)
      if (ready !== undefined) await ready
      const version = servers.time.nextVersion()
      const targets = some.map((tag) => tagTarget(servers, space, tag, isExpiry))
      const results = await Promise.all(
        targets.map((target) => invalidateMarker(servers, space, target, version, step)),
      )
      if (results.includes(true)) sweeper.request(space)
    } catch (error) {
      if (isDeliverableLater(error)) {
        queueTags(context, space, tags.slice(from), isExpiry, start)
        throw error
      }
      // Save the error for the end, so that the remaining batches of tags are still invalidated.
      refusals.push(error)
    }
    for (const { server, tags: again } of early) {
      queuePartTags(context, space, again, isExpiry, [server])
      // The retry queue may have drained in the meantime, so start another delivery for the tags just queued.
      if (again.length > 0 && server.isUp && !server.retryQueue.hasEarlierWrites) server.retryQueue.deliver()
    }
  }
  if (refusals.length > 0) throw refusals[0]
}

/**
 * With `inheritTags`, an entry built from another entry (its child) carries an internal tag for that child. Returns
 * those internal tags whose child may still have a write in this server's retry queue. They must be invalidated again
 * afterward, because entries can be rebuilt from the stale child until then.
 */
function earlyTagsOn(server: Server, space: KeySpace, tags: readonly string[]): { server: Server; tags: string[] } {
  const { retryQueue } = server
  const isEarly = (tag: string): boolean => {
    const name = keyOfPart(tag)
    return name === undefined || retryQueue.concern(space.keyOf(name), [])
  }
  return { server, tags: retryQueue.hasEarlierWrites ? tags.filter(isPartTag).filter(isEarly) : [] }
}

export async function clear(context: RemovalContext, space: KeySpace, storeCall: StoreCall): Promise<void> {
  const { servers, sweeper } = context
  const call = servers.callOf(storeCall)
  const start = { at: servers.time.clock.now() }
  const progress: ClearProgress = {}
  let mayLeaveImmortals = true
  try {
    const ready = servers.readiness.waitToInvalidate(call)
    if (ready !== undefined) await ready
    mayLeaveImmortals = await clearNow(servers, space, progress, call)
  } catch (error) {
    if (isDeliverableLater(error)) queueClear(context, space, progress, start)
    throw error
  }
  sweeper.requestAfterClear(space, mayLeaveImmortals)
}

/**
 * Clears a namespace, and resolves to whether that may have invalidated records without a TTL. With hash slots, it takes
 * many commands, so it's listed as a scan. The log's shard may be down, which must not keep it from the healthy shards.
 */
async function clearNow(
  servers: ServerSet,
  space: KeySpace,
  progress: ClearProgress,
  call: OperationContext,
): Promise<boolean> {
  const { slotStrategy, all } = servers
  if (slotStrategy.kind !== 'slotted' || all.length > 1) return slotStrategy.clear(space, progress, call)
  const lease = new ScanLease(servers, space, undefined)
  await lease.hold(partOf(servers.deps.clock, call, 1 / 4).deadline)
  try {
    const mayLeaveImmortals = await slotStrategy.clear(space, progress, call)
    await lease.end(call.deadline)
    return mayLeaveImmortals
  } catch (error) {
    void lease.end()
    throw error
  }
}

/** Adds failed tag invalidations to every server's retry queue. */
function queueTags(
  context: RemovalContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  start: CallStart,
): void {
  const { servers, inheritsTags } = context
  if (inheritsTags) {
    const own = tags.filter((tag) => !isPartTag(tag))
    queueInheritedTags(context, space, own, isExpiry)
    queuePartTags(context, space, tags.filter(isPartTag), isExpiry, servers.all)
    return
  }
  const failed = new RetryCutoff(servers, start)
  for (const tag of tags) {
    const target = tagTarget(servers, space, tag, isExpiry)
    for (const server of servers.all) {
      const send = (): Promise<CacheError | undefined> => sendTag(context, server, space, target, failed)
      server.retryQueue.add(missedTag(servers, target, failed, send))
    }
  }
}

/**
 * Queues failed invalidations of user-defined tags in a cache with `inheritTags`.
 *
 * Until an invalidation arrives, other clients can build new entries from the stale ones. Its cutoff is therefore the
 * time of its first successful delivery, not the time of the failure. Deliveries to other servers, possibly hours
 * later, reuse that cutoff, so that they don't delete newer data such as sessions.
 */
function queueInheritedTags(
  context: RemovalContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
): void {
  const { servers } = context
  const failed = new RetryCutoff(servers)
  for (const tag of tags) {
    const target = tagTarget(servers, space, tag, isExpiry)
    let arrived: RetryCutoff | undefined
    for (const server of servers.all) {
      const send = async (): Promise<CacheError | undefined> => {
        const dated = arrived ?? new RetryCutoff(servers)
        const error = await sendTag(context, server, space, target, dated)
        if (error === undefined) arrived ??= dated
        return error
      }
      server.retryQueue.add({ ...missedTag(servers, target, failed, send), isLast: true })
    }
  }
}

/**
 * Queues invalidations of the internal tags that link an entry (the parent) to the entries it was built from (its
 * children). Other clients can build parents from stale children until a server has caught up, so these are sent last
 * and cover everything stored until then. Parents can be rebuilt, so the worst case is extra cache misses.
 */
function queuePartTags(
  context: RemovalContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  lagging: readonly Server[],
): void {
  if (tags.length === 0) return
  const { servers } = context
  const queued = new RetryCutoff(servers)
  const missedBy = (server: Server, tag: string): MissedWrite => {
    const target = tagTarget(servers, space, tag, isExpiry)
    const send = (): Promise<CacheError | undefined> =>
      sendTag(context, server, space, target, new RetryCutoff(servers))
    return { ...missedTag(servers, target, queued, send), isLast: true, isDatedWhenSent: true }
  }
  // Once a server has caught up, repeat the invalidation on the others, because they may hold entries that were built
  // from its stale data.
  const repeatOnOthers = (server: Server, tag: string): void => {
    for (const other of servers.all) {
      if (other === server) continue
      const write = missedBy(other, tag)
      other.retryQueue.add({ ...write, id: `again ${write.id}`, space })
      if (other.isUp) other.retryQueue.deliver()
    }
  }
  for (const tag of tags) {
    for (const server of lagging) {
      server.retryQueue.add({ ...missedBy(server, tag), onArrived: () => repeatOnOthers(server, tag) })
    }
  }
}

/**
 * Builds the retry queue item for a tag invalidation.
 *
 * @param queued - the invalidation's cutoff as of when it was queued; `send` may use a later one
 */
function missedTag(
  servers: ServerSet,
  { id, marker }: MarkerTarget,
  queued: RetryCutoff,
  send: MissedWrite['send'],
): MissedWrite {
  // The marker's name depends on the slot strategy, which is unknown until a server has responded.
  const blocked = servers.time.isKnown ? { marker } : { concerns: () => true }
  return { id, coversUpTo: queued.limit, ...blocked, send }
}

async function sendTag(
  { sweeper }: RemovalContext,
  server: Server,
  space: KeySpace,
  target: MarkerTarget,
  change: RetryCutoff,
): Promise<CacheError | undefined> {
  const outcome = await change.sendTo(server, target.write)
  if ('error' in outcome) return outcome.error
  if (outcome.kind === 'done' && outcome.isImmortal) sweeper.request(space)
  return undefined
}

/**
 * Queues a failed `clear` for retry. Its cutoff is `MAX_LEAD` ms after the call began, so that it keeps sessions
 * and counters that other clients store later. Unlike a tag invalidation, it uses that cutoff even with `inheritTags`. With
 * hash slots, there's no cutoff: the retry clears the whole namespace in each remaining slot.
 */
function queueClear(
  { servers, sweeper }: RemovalContext,
  space: KeySpace,
  progress: ClearProgress,
  start: CallStart,
): void {
  const version = versionOfFailure(servers.time, leadLeftSince(servers, start))
  const concerns = (key: string): boolean => space.contains(key) && !progress.hasReached?.(key)
  for (const server of servers.all) {
    const send = async (): Promise<CacheError | undefined> => {
      const error = await servers.slotStrategy.clearOn(server, space, progress, version())
      if (error !== undefined) return error
      sweeper.requestAfterClear(space, true)
      return undefined
    }
    server.retryQueue.add({ id: space.clearSignal, coversUpTo: version, concerns, send })
  }
}

/**
 * Describes a tag invalidation. `write` reads `servers.slotStrategy` on each call, because the invalidation may be
 * queued before the client knows whether the server uses hash slots, which affects key names.
 */
function tagTarget(servers: ServerSet, space: KeySpace, tag: string, isExpiry: boolean): MarkerTarget {
  return {
    id: space.tagSignalOf(isExpiry ? 'tag-expired' : 'tag-deleted', tag),
    marker: servers.slotStrategy.tagMarkersOf(space, [tag])[0]!,
    write: (version) => servers.slotStrategy.tagInvalidation(space, tag, isExpiry, version),
  }
}
