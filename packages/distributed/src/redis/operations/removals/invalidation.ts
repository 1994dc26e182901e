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
import type { Replica } from '../../per-server/replica.js'
import type { ClearProgress } from '../../per-server/slot-strategy.js'
import type { ReplicaSet } from '../replica-set.js'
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
  const { replicas, sweeper } = context
  const start = { at: replicas.time.clock.now() }
  const refusals: unknown[] = []
  for (let from = 0; from < tags.length; from += TAGS_PER_STEP) {
    const step = from === 0 ? replicas.callOf(call) : replicas.nextStepOf({ ...call, signal: undefined })
    const some = tags.slice(from, from + TAGS_PER_STEP)
    const early = context.inheritsTags ? replicas.all.map((replica) => earlyTagsOn(replica, space, some)) : []
    try {
      const ready = replicas.readiness.waitToInvalidate(step)
      if (ready !== undefined) await ready
      const version = replicas.time.nextVersion()
      const targets = some.map((tag) => tagTarget(replicas, space, tag, isExpiry))
      const results = await Promise.all(
        targets.map((target) => invalidateMarker(replicas, space, target, version, step)),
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
    for (const { replica, tags: again } of early) {
      queuePartTags(context, space, again, isExpiry, [replica])
      // The retry queue may have drained in the meantime, so start another delivery for the tags just queued.
      if (again.length > 0 && replica.isUp && !replica.retryQueue.hasEarlierWrites) replica.retryQueue.deliver()
    }
  }
  if (refusals.length > 0) throw refusals[0]
}

/**
 * With `inheritTags`, an entry built from another entry (its child) carries an internal tag for that child. Returns
 * those internal tags whose child may still have a write in this server's retry queue. They must be invalidated again
 * afterward, because entries can be rebuilt from the stale child until then.
 */
function earlyTagsOn(replica: Replica, space: KeySpace, tags: readonly string[]): { replica: Replica; tags: string[] } {
  const { retryQueue } = replica
  const isEarly = (tag: string): boolean => {
    const name = keyOfPart(tag)
    return name === undefined || retryQueue.concern(space.keyOf(name), [])
  }
  return { replica, tags: retryQueue.hasEarlierWrites ? tags.filter(isPartTag).filter(isEarly) : [] }
}

export async function clear(context: RemovalContext, space: KeySpace, storeCall: StoreCall): Promise<void> {
  const { replicas, sweeper } = context
  const call = replicas.callOf(storeCall)
  const start = { at: replicas.time.clock.now() }
  const progress: ClearProgress = {}
  let mayLeaveImmortals = true
  try {
    const ready = replicas.readiness.waitToInvalidate(call)
    if (ready !== undefined) await ready
    mayLeaveImmortals = await clearNow(replicas, space, progress, call)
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
  replicas: ReplicaSet,
  space: KeySpace,
  progress: ClearProgress,
  call: OperationContext,
): Promise<boolean> {
  const { slotStrategy, all } = replicas
  if (slotStrategy.kind !== 'slotted' || all.length > 1) return slotStrategy.clear(space, progress, call)
  const lease = new ScanLease(replicas, space, undefined)
  await lease.hold(partOf(replicas.deps.clock, call, 1 / 4).deadline)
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
  const { replicas, inheritsTags } = context
  if (inheritsTags) {
    const own = tags.filter((tag) => !isPartTag(tag))
    queueInheritedTags(context, space, own, isExpiry)
    queuePartTags(context, space, tags.filter(isPartTag), isExpiry, replicas.all)
    return
  }
  const failed = new RetryCutoff(replicas, start)
  for (const tag of tags) {
    const target = tagTarget(replicas, space, tag, isExpiry)
    for (const replica of replicas.all) {
      const send = (): Promise<CacheError | undefined> => sendTag(context, replica, space, target, failed)
      replica.retryQueue.add(missedTag(replicas, target, failed, send))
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
  const { replicas } = context
  const failed = new RetryCutoff(replicas)
  for (const tag of tags) {
    const target = tagTarget(replicas, space, tag, isExpiry)
    let arrived: RetryCutoff | undefined
    for (const replica of replicas.all) {
      const send = async (): Promise<CacheError | undefined> => {
        const dated = arrived ?? new RetryCutoff(replicas)
        const error = await sendTag(context, replica, space, target, dated)
        if (error === undefined) arrived ??= dated
        return error
      }
      replica.retryQueue.add({ ...missedTag(replicas, target, failed, send), isLast: true })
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
  servers: readonly Replica[],
): void {
  if (tags.length === 0) return
  const { replicas } = context
  const queued = new RetryCutoff(replicas)
  const missedBy = (replica: Replica, tag: string): MissedWrite => {
    const target = tagTarget(replicas, space, tag, isExpiry)
    const send = (): Promise<CacheError | undefined> =>
      sendTag(context, replica, space, target, new RetryCutoff(replicas))
    return { ...missedTag(replicas, target, queued, send), isLast: true, isDatedWhenSent: true }
  }
  // Once a server has caught up, repeat the invalidation on the others, because they may hold entries that were built
  // from its stale data.
  const repeatOnOthers = (replica: Replica, tag: string): void => {
    for (const other of replicas.all) {
      if (other === replica) continue
      const write = missedBy(other, tag)
      other.retryQueue.add({ ...write, id: `again ${write.id}`, space })
      if (other.isUp) other.retryQueue.deliver()
    }
  }
  for (const tag of tags) {
    for (const replica of servers) {
      replica.retryQueue.add({ ...missedBy(replica, tag), onArrived: () => repeatOnOthers(replica, tag) })
    }
  }
}

/**
 * Builds the retry queue item for a tag invalidation.
 *
 * @param queued - the invalidation's cutoff as of when it was queued; `send` may use a later one
 */
function missedTag(
  replicas: ReplicaSet,
  { id, marker }: MarkerTarget,
  queued: RetryCutoff,
  send: MissedWrite['send'],
): MissedWrite {
  // The marker's name depends on the slot strategy, which is unknown until a server has responded.
  const blocked = replicas.time.isKnown ? { marker } : { concerns: () => true }
  return { id, coversUpTo: queued.limit, ...blocked, send }
}

async function sendTag(
  { sweeper }: RemovalContext,
  replica: Replica,
  space: KeySpace,
  target: MarkerTarget,
  change: RetryCutoff,
): Promise<CacheError | undefined> {
  const outcome = await change.sendTo(replica, target.write)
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
  { replicas, sweeper }: RemovalContext,
  space: KeySpace,
  progress: ClearProgress,
  start: CallStart,
): void {
  const version = versionOfFailure(replicas.time, leadLeftSince(replicas, start))
  const concerns = (key: string): boolean => space.contains(key) && !progress.hasReached?.(key)
  for (const replica of replicas.all) {
    const send = async (): Promise<CacheError | undefined> => {
      const error = await replicas.slotStrategy.clearOn(replica, space, progress, version())
      if (error !== undefined) return error
      sweeper.requestAfterClear(space, true)
      return undefined
    }
    replica.retryQueue.add({ id: space.clearSignal, coversUpTo: version, concerns, send })
  }
}

/**
 * Describes a tag invalidation. `write` reads `replicas.slotStrategy` on each call, because the invalidation may be
 * queued before the client knows whether the server uses hash slots, which affects key names.
 */
function tagTarget(replicas: ReplicaSet, space: KeySpace, tag: string, isExpiry: boolean): MarkerTarget {
  return {
    id: space.tagSignalOf(isExpiry ? 'tag-expired' : 'tag-deleted', tag),
    marker: replicas.slotStrategy.tagMarkersOf(space, [tag])[0]!,
    write: (version) => replicas.slotStrategy.tagInvalidation(space, tag, isExpiry, version),
  }
}
