/** `deleteByTag`, `expireByTag` and `clear`: one write to the marker on every server, whatever the number of entries. */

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

/**
 * A tag or namespace to invalidate. Its keys are computed on demand, because the layout is unknown until a server has
 * answered.
 */
interface Target {
  readonly id: string
  marker(): string
  write(version: Version): Write
  readonly subject: Subject
}

/** How far a `clear` in a Redis Cluster has come. */
interface SlotProgress {
  /** The slots that are not cleared yet; `undefined` until they are known. */
  left: Set<number> | undefined
}

/** The tags that are invalidated in one step. Each step gets the timeout of a call. */
const TAGS_PER_STEP = 4096
/** The version of a `clear` must exceed the versions that markers have reserved, even if clocks differ a little, ms. */
const CLEAR_AHEAD = RESERVED_MS + 100

export async function invalidateTags(
  context: RedisContext,
  space: KeySpace,
  tags: readonly string[],
  isExpiry: boolean,
  call: StoreCall,
): Promise<void> {
  const { replicas } = context
  const targets = tags.map((tag) => tagTarget(replicas, space, tag, isExpiry))
  for (let from = 0; from < targets.length; from += TAGS_PER_STEP) {
    const step = from === 0 ? callOf(replicas, call) : nextStepOf(replicas, { ...call, signal: undefined })
    const some = targets.slice(from, from + TAGS_PER_STEP)
    try {
      await invalidateWhenReady(
        replicas,
        space,
        some,
        isExpiry,
        step,
        async (version = replicas.time.nextVersion()) => {
          const results = await Promise.all(
            some.map((target) => invalidateMarker(replicas, space, target, version, step)),
          )
          if (results.includes(true)) context.sweeper.request(space)
        },
      )
    } catch (error) {
      if (isOutage(error)) queue(context, space, targets.slice(from), 0)
      throw error
    }
  }
}

export async function clear(context: RedisContext, space: KeySpace, storeCall: StoreCall): Promise<void> {
  const { replicas, sweeper } = context
  const call = callOf(replicas, storeCall)
  const target = clearTarget(space)
  const progress: SlotProgress = { left: undefined }
  try {
    await invalidateWhenReady(replicas, space, [target], false, call, async (version) => {
      if (!replicas.layout.isSlotted) {
        return void (await invalidateMarker(
          replicas,
          space,
          target,
          version ?? replicas.time.versionAhead(CLEAR_AHEAD),
          call,
        ))
      }
      const error = await clearSlots(replicas, space, progress, call)
      if (error !== undefined) throw error
    })
  } catch (error) {
    if (isOutage(error)) queueClear(context, space, target, progress)
    throw error
  }
  sweeper.request(space)
}

async function invalidateWhenReady(
  replicas: ReplicaSet,
  space: KeySpace,
  targets: readonly Target[],
  isExpiry: boolean,
  call: Call,
  writeMarkers: (version?: Version) => Promise<void>,
): Promise<void> {
  const ready = replicas.ready(call)
  if (ready !== undefined) await ready
  const subjects = targets.map(({ subject }) => subject)
  return replicas.formats.current.invalidations.invalidate({ space, subjects, isExpiry }, call, writeMarkers)
}

/** Returns true if the invalidation has hit records that never expire. */
async function invalidateMarker(
  replicas: ReplicaSet,
  space: KeySpace,
  target: Target,
  version: Version,
  call: Call,
): Promise<boolean> {
  const marker = target.marker()
  const change = replicas.pending.begin(marker, 'invalidation')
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
    const result = await writeRecord(replicas, request, call)
    replicas.known.learn(marker, instantOf(result.version))
    return result.isImmortal
  } finally {
    change.end(false)
  }
}

/** Deletes the namespace's marker in each remaining slot. If a slot fails, it returns that error. */
async function clearSlots(
  replicas: ReplicaSet,
  space: KeySpace,
  progress: SlotProgress,
  call: Call,
): Promise<CacheError | undefined> {
  const replica = replicas.replicas[0]!
  const unsent = replicas.pending.all().filter(({ kind }) => kind !== 'invalidation')
  const change = replicas.pending.begin(space.markers.at(-1)!, 'invalidation')
  try {
    // This client's earlier writes must not arrive after the `clear`.
    if (unsent.length > 0)
      await replicas.until(call.deadline, Promise.all(unsent.map((each) => each.ended())), undefined)
    replica.flushWrites()
    progress.left ??= new Set(await slotsOf(replicas, space, call))
    const remove = async (slot: number) => (await replica.request(['DEL', space.markersIn(slot).at(-1)!], call)).error
    const error = await forEachSlot(replicas, progress.left, call, remove)
    const signal = await replica.apply(
      markerStep(Action.delete, space.clearSignal, NO_VERSION, NO_MARKERS),
      call.deadline,
    )
    return error ?? ('error' in signal ? signal.error : undefined)
  } finally {
    change.end(false)
  }
}

/** Queues invalidations that have failed for all servers. @param ahead - how far their version has to be ahead, ms */
function queue({ replicas, sweeper }: RedisContext, space: KeySpace, targets: readonly Target[], ahead: number): void {
  const version = versionOfFailure(replicas.time, ahead)
  const deferred = replicas.formats.current.invalidations.defer(space, version)
  for (const replica of replicas.replicas) {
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
  const { replicas } = context
  if (replicas.time.isKnown && !replicas.layout.isSlotted) return queue(context, space, [target], CLEAR_AHEAD)
  const version = versionOfFailure(replicas.time, CLEAR_AHEAD)
  const deferred = replicas.formats.current.invalidations.defer(space, version)
  for (const replica of replicas.replicas) {
    const send = async (): Promise<CacheError | undefined> => {
      const error = replicas.layout.isSlotted
        ? await clearSlots(replicas, space, progress, replicas.call(undefined, undefined, 0))
        : await replica.store(() => target.write(version()))
      const rest = deferred.writeAfterMarker(target.subject)
      return error ?? (rest && replica.store(rest))
    }
    const concerns = (key: string): boolean =>
      space.contains(key) && (progress.left?.has(replicas.layout.slotOf(key)) ?? true)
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
      // The marker of the cache numbers the invalidations, if one script can use both markers.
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
