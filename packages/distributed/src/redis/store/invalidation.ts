/** `deleteByTag`, `expireByTag` and `clear`: one write to the marker on every node, whatever the number of entries. */

import type { CacheError } from '@mtaio/exceptions'
import type { StoreCall } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { Action, markerStep, NO_MARKERS, RESERVED_MS } from '../format/plan.js'
import { instantOf, NO_VERSION, type Version } from '../format/version.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { writeRecord } from '../replicas/write.js'
import type { Write } from '../server/format.js'
import type { Subject } from '../server/invalidation-format.js'
import type { Replica } from '../server/replica.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { callOf, nextStepOf, type RedisContext } from './context.js'
import { isOutage } from './outage-queue.js'
import { forEachSlot, slotsOf } from './slots.js'

/** What is invalidated. Its keys are named when they are needed: they depend on a layout that is known once a node has answered. */
interface Target {
  readonly id: string
  marker(): string
  write(version: Version): Write
  readonly subject: Subject
}

/** Of a `clear` in a Redis Cluster. */
interface SlotProgress {
  /** The slots that are still to do, once they are known. */
  left: Set<number> | undefined
}

/** So many tags are one step of a call, with the time of a call. */
const TAGS_PER_STEP = 4096
/** `clear` goes past the versions that markers have reserved, by clocks that differ a little. */
const CLEAR_AHEAD = RESERVED_MS + 100

export async function invalidateTags(
  context: RedisContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  call: StoreCall,
): Promise<void> {
  const { set } = context
  const targets = tags.map((tag) => tagTarget(set, space, tag, isExpiry))
  for (let from = 0; from < targets.length; from += TAGS_PER_STEP) {
    const step = from === 0 ? callOf(set, call) : nextStepOf(set, { ...call, signal: undefined })
    const some = targets.slice(from, from + TAGS_PER_STEP)
    try {
      await invalidateWhenReady(set, space, some, isExpiry, step, async (version = set.time.nextVersion()) => {
        const results = await Promise.all(some.map((target) => invalidateMarker(set, space, target, version, step)))
        if (results.includes(true)) context.sweeper.request(space)
      })
    } catch (error) {
      if (isOutage(error)) queue(context, space, targets.slice(from), 0)
      throw error
    }
  }
}

export async function clear(context: RedisContext, space: KeySpace, storeCall: StoreCall): Promise<void> {
  const { set, sweeper } = context
  const call = callOf(set, storeCall)
  const target = clearTarget(space)
  const progress: SlotProgress = { left: undefined }
  try {
    await invalidateWhenReady(set, space, [target], false, call, async (version) => {
      if (!set.layout.isSlotted) {
        return void (await invalidateMarker(set, space, target, version ?? set.time.versionAhead(CLEAR_AHEAD), call))
      }
      const error = await clearSlots(set, space, progress, call)
      if (error !== undefined) throw error
    })
  } catch (error) {
    if (isOutage(error)) queueClear(context, space, target, progress)
    throw error
  }
  sweeper.request(space)
}

async function invalidateWhenReady(
  set: ReplicaSet,
  space: KeySpace,
  targets: readonly Target[],
  isExpiry: boolean,
  call: Call,
  writeMarkers: (version?: Version) => Promise<void>,
): Promise<void> {
  const ready = set.ready(call)
  if (ready !== undefined) await ready
  const subjects = targets.map(({ subject }) => subject)
  return set.formats.current.invalidations.invalidate({ space, subjects, isExpiry }, call, writeMarkers)
}

/** Returns whether it has hit records that never expire. */
async function invalidateMarker(
  set: ReplicaSet,
  space: KeySpace,
  target: Target,
  version: Version,
  call: Call,
): Promise<boolean> {
  const marker = target.marker()
  const change = set.pending.begin(marker, 'invalidation')
  const hint = (replica: Replica, missed: Version): void => {
    replica.hints.add({ id: target.id, marker, version: missed, send: () => replica.store(() => target.write(missed)) })
  }
  try {
    const request = {
      kind: 'invalidation',
      isForAllNodes: true,
      space,
      name: '',
      version,
      make: target.write,
      change,
      hint,
    } as const
    const result = await writeRecord(set, request, call)
    set.known.learn(marker, instantOf(result.version))
    return result.isImmortal
  } finally {
    change.end(false)
  }
}

/** Deletes the namespace's marker in each slot that is left. Returns the error of one that is still left then. */
async function clearSlots(
  set: ReplicaSet,
  space: KeySpace,
  progress: SlotProgress,
  call: Call,
): Promise<CacheError | undefined> {
  const replica = set.replicas[0]!
  const unsent = set.pending.all().filter(({ kind }) => kind !== 'invalidation')
  const change = set.pending.begin(space.markers.at(-1)!, 'invalidation')
  try {
    // Earlier writes of this client must not arrive after it.
    if (unsent.length > 0) await set.until(call.deadline, Promise.all(unsent.map((each) => each.ended())), undefined)
    replica.flushWrites()
    progress.left ??= new Set(await slotsOf(set, space, call))
    const remove = async (slot: number) => (await replica.request(['DEL', space.markersIn(slot).at(-1)!], call)).error
    const error = await forEachSlot(set, progress.left, call, remove)
    const signal = await replica.apply(
      markerStep(Action.delete, space.clearSignal, NO_VERSION, NO_MARKERS),
      call.deadline,
    )
    return error ?? ('error' in signal ? signal.error : undefined)
  } finally {
    change.end(false)
  }
}

/** @param ahead - how far the version has to be ahead, ms */
function queue({ set, sweeper }: RedisContext, space: KeySpace, targets: readonly Target[], ahead: number): void {
  const version = versionOfFailure(set.time, ahead)
  const deferred = set.formats.current.invalidations.defer(space, version)
  for (const replica of set.replicas) {
    for (const target of targets) {
      const send = async (): Promise<CacheError | undefined> => {
        const outcome = await replica.apply(target.write(version()))
        if ('error' in outcome) return outcome.error
        if (outcome.kind === 'format-changed') return send()
        if (outcome.kind === 'done' && outcome.isImmortal) sweeper.request(space)
        const rest = deferred.writeAfterMarker(target.subject)
        return rest && replica.store(rest)
      }
      replica.hints.add({ id: target.id, ...deferred.blockedReads(target.marker), send })
    }
  }
}

function queueClear(context: RedisContext, space: KeySpace, target: Target, progress: SlotProgress): void {
  const { set } = context
  if (set.time.isKnown && !set.layout.isSlotted) return queue(context, space, [target], CLEAR_AHEAD)
  const version = versionOfFailure(set.time, CLEAR_AHEAD)
  const deferred = set.formats.current.invalidations.defer(space, version)
  for (const replica of set.replicas) {
    const send = async (): Promise<CacheError | undefined> => {
      const error = set.layout.isSlotted
        ? await clearSlots(set, space, progress, set.call(undefined, undefined, 0))
        : await replica.store(() => target.write(version()))
      const rest = deferred.writeAfterMarker(target.subject)
      return error ?? (rest && replica.store(rest))
    }
    const concerns = (key: string): boolean =>
      space.contains(key) && (progress.left?.has(set.layout.slotOf(key)) ?? true)
    replica.hints.add({ id: `${target.id} in slots`, concerns, send })
  }
}

function tagTarget({ layout }: ReplicaSet, space: KeySpace, tag: string, isExpiry: boolean): Target {
  const kind = isExpiry ? 'tag-expired' : 'tag-deleted'
  const marker = (): string => layout.tagMarkersOf(space, [tag])[0]!
  return {
    id: space.tagSignalOf(kind, tag, false),
    marker,
    write: (version) => {
      // The marker of the cache numbers the invalidations, where one script can use both.
      const markers = {
        spaces: layout.isSlotted ? NO_TAGS : space.markers.slice(0, 1),
        tags: [marker()],
        watched: NO_TAGS,
      }
      return markerStep(
        isExpiry ? Action.expire : Action.delete,
        layout.tagSignalOf(space, kind, tag),
        version,
        markers,
      )
    },
    subject: { kind: 'tag', tag },
  }
}

function clearTarget(space: KeySpace): Target {
  const markers = { spaces: [space.markers[0]!, space.markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
  return {
    id: space.clearSignal,
    marker: () => space.markers.at(-1)!,
    write: (version) => markerStep(Action.delete, space.clearSignal, version, markers),
    subject: { kind: 'clear' },
  }
}
