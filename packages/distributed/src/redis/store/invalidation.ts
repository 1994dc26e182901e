/** `deleteByTag`, `expireByTag` and `clear`: one write to the marker on every server, whatever the number of entries. */

import type { CacheError } from '@mtaio/exceptions'
import type { StoreCall } from '../../store/cache-store.js'
import type { KeySpace } from '../format/keys.js'
import type { Version } from '../format/version.js'
import { invalidateMarker, type MarkerTarget } from '../replicas/invalidate-marker.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { Call } from '../server/call.js'
import { MAX_LEAD } from '../server/cluster-clock.js'
import type { InvalidationRequest, Subject } from '../server/invalidation-format.js'
import type { ClearProgress } from '../server/layout.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { callOf, nextStepOf, type RedisContext } from './context.js'
import { FailedChange } from './failed-change.js'
import { isDeliverableLater } from './outage-queue.js'

/** The tags that are invalidated in one step. Each step gets the timeout of a call. */
const TAGS_PER_STEP = 4096
const CLEAR: Subject = { kind: 'clear' }

export async function invalidateTags(
  context: RedisContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  call: StoreCall,
): Promise<void> {
  const { replicas, sweeper } = context
  const refusals: unknown[] = []
  for (let from = 0; from < tags.length; from += TAGS_PER_STEP) {
    const step = from === 0 ? callOf(replicas, call) : nextStepOf(replicas, { ...call, signal: undefined })
    const some = tags.slice(from, from + TAGS_PER_STEP)
    const writeMarkers = async (version = replicas.time.nextVersion()): Promise<void> => {
      const targets = some.map((tag) => tagTarget(replicas, space, tag, isExpiry))
      const results = await Promise.all(
        targets.map((target) => invalidateMarker(replicas, space, target, version, step)),
      )
      if (results.includes(true)) sweeper.request(space)
    }
    try {
      const subjects = some.map((tag): Subject => ({ kind: 'tag', tag }))
      await invalidateWhenReady(replicas, { space, subjects, isExpiry }, step, writeMarkers)
    } catch (error) {
      if (isDeliverableLater(error)) {
        queueTags(context, space, tags.slice(from), isExpiry)
        throw error
      }
      // The remaining tags are still tried.
      refusals.push(error)
    }
  }
  if (refusals.length > 0) throw refusals[0]
}

export async function clear(context: RedisContext, space: KeySpace, storeCall: StoreCall): Promise<void> {
  const { replicas, sweeper } = context
  const call = callOf(replicas, storeCall)
  const progress: ClearProgress = {}
  let mayLeaveImmortals = true
  const writeMarkers = async (version?: Version): Promise<void> => {
    mayLeaveImmortals = await replicas.layout.clear(space, progress, call, version)
  }
  try {
    await invalidateWhenReady(replicas, { space, subjects: [CLEAR], isExpiry: false }, call, writeMarkers)
  } catch (error) {
    if (isDeliverableLater(error)) queueClear(context, space, progress)
    throw error
  }
  sweeper.requestAfterClear(space, mayLeaveImmortals)
}

async function invalidateWhenReady(
  replicas: ReplicaSet,
  request: InvalidationRequest,
  call: Call,
  writeMarkers: (version?: Version) => Promise<void>,
): Promise<void> {
  const ready = replicas.readiness.wait(call)
  if (ready !== undefined) await ready
  return replicas.formats.current.invalidations.invalidate(request, call, writeMarkers)
}

/** Queues invalidations that have failed for all servers. */
function queueTags(
  { replicas, sweeper }: RedisContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
): void {
  const change = new FailedChange(replicas)
  const deferred = replicas.formats.current.invalidations.defer(space, change.limit)
  for (const tag of tags) {
    const { id, marker, write } = tagTarget(replicas, space, tag, isExpiry)
    for (const replica of replicas.all) {
      const send = async (): Promise<CacheError | undefined> => {
        const outcome = await change.sendTo(replica, write)
        if ('error' in outcome) return outcome.error
        if (outcome.kind === 'format-changed') return send()
        if (outcome.kind === 'done' && outcome.isImmortal) sweeper.request(space)
        const rest = deferred.writeAfterMarker({ kind: 'tag', tag })
        return rest && replica.store(rest)
      }
      replica.missedWrites.add({ id, ...deferred.blockedReads(() => marker), send })
    }
  }
}

function queueClear({ replicas, sweeper }: RedisContext, space: KeySpace, progress: ClearProgress): void {
  const version = versionOfFailure(replicas.time, MAX_LEAD)
  const deferred = replicas.formats.current.invalidations.defer(space, version)
  const concerns = (key: string): boolean => space.contains(key) && !progress.hasReached?.(key)
  for (const replica of replicas.all) {
    const send = async (): Promise<CacheError | undefined> => {
      const error = await replicas.layout.clearOn(replica, space, progress, version())
      if (error !== undefined) return error
      sweeper.requestAfterClear(space, true)
      const rest = deferred.writeAfterMarker(CLEAR)
      return rest && replica.store(rest)
    }
    replica.missedWrites.add({ id: space.clearSignal, concerns, send })
  }
}

/** `write` asks for the layout each time, because an invalidation can be queued before any server has answered. */
function tagTarget(replicas: ReplicaSet, space: KeySpace, tag: string, isExpiry: boolean): MarkerTarget {
  return {
    id: space.tagSignalOf(isExpiry ? 'tag-expired' : 'tag-deleted', tag),
    marker: replicas.layout.tagMarkersOf(space, [tag])[0]!,
    write: (version) => replicas.layout.tagInvalidation(space, tag, isExpiry, version),
  }
}
