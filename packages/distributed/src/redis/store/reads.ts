/**
 * Reads entries. A read reflects this client's earlier changes, and collects what a load needs to store its value
 * afterwards.
 */

import type { ReadOptions } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import { type KeySpace, unusedKeyBeside } from '../format/keys.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { Action, keysOf, markerStep } from '../format/plan.js'
import { compareVersions, instantOf, writerOf } from '../format/version.js'
import { type ReadRequest, readRecord } from '../replicas/read.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { Fence } from '../server/fence.js'
import type { Found } from '../server/found.js'
import type { PendingChange } from '../server/pending.js'
import type { RemoteNode } from '../server/remote-node.js'
import type { Replica } from '../server/replica.js'
import type { RedisContext } from './context.js'

/** In a Redis Cluster a load begins only if the markers of its slot will last at least this long, ms. */
const MIN_MARKER_LIFE = 30_000

export function readEntry(
  context: RedisContext,
  space: KeySpace,
  name: string,
  { withValue, purpose, tags }: ReadOptions,
  call: Call,
): Promise<Found> {
  const { replicas, lastSeenTags } = context
  const { pending } = replicas
  const key = space.keyOf(name)
  const lastSeen = lastSeenTags.of(key)
  const request = {
    space,
    name,
    key,
    tags: tags === undefined || tags.length === 0 ? lastSeen : tags,
    isHeadOnly: !withValue,
    mustKnow: purpose === 'change',
  }
  const earlier = pending.of(key)
  const { order } = pending
  const finish = (found: Found): Found | Promise<Found> => {
    // After a deletion the key is likely to get the same tags again.
    if (found.record?.isTombstone === false) lastSeenTags.note(key, found.record.tags)
    found.tags = tags ?? NO_TAGS
    found.learned = replicas.known.learned
    return purpose === 'load' && !found.isLive ? prepareLoad(context, request, found, call) : found
  }
  if (earlier === undefined && !pending.hasInvalidations) return readRecord(replicas, request, call, finish)
  return readRecord(replicas, request, call, (found) => {
    const overtaken = [
      ...overtakenWrite(replicas, found, earlier),
      ...overtakenInvalidations(replicas, request, found, order),
    ]
    if (overtaken.length === 0) return finish(found)
    const ended = Promise.all(overtaken.map((change) => change.ended()))
    return replicas.until(call.deadline, ended, undefined).then(() => readRecord(replicas, request, call, finish))
  })
}

/** Returns this client's earlier write of the key, if the read may have overtaken it. */
function overtakenWrite(replicas: ReplicaSet, found: Found, earlier: PendingChange | undefined): PendingChange[] {
  if (earlier === undefined) return []
  const order = earlier.version === undefined ? -1 : compareVersions(found.version, earlier.version)
  // A record that is invalid as soon as it is stored may be sent again with a newer version.
  const isShown = order === 0 ? found.by === undefined : order > 0 && writerOf(found.version) === replicas.time.writer
  return isShown ? [] : [earlier]
}

/** Returns this client's earlier invalidations of the entry that the read has overtaken. */
function overtakenInvalidations(
  replicas: ReplicaSet,
  request: ReadRequest,
  found: Found,
  order: number,
): PendingChange[] {
  const { space, key } = request
  if (found.entry === undefined) return []
  const keys = new Set([...space.markers, ...replicas.formats.current.rulingKeys(space, key, found.entry)])
  return [...keys].flatMap((marker) => {
    const change = replicas.pending.of(marker)
    if (change === undefined || change.order > order) return []
    const instant = change.version === undefined ? Number.POSITIVE_INFINITY : instantOf(change.version)
    return found.copies.some((copy) => (copy.marker(marker)?.invalidated ?? 0) >= instant) ? [] : change
  })
}

function prepareLoad(context: RedisContext, request: ReadRequest, found: Found, call: Call): Found | Promise<Found> {
  const { replicas } = context
  const markers = replicas.formats.current.markersForLoad(request.space, request.key)
  const [copy] = found.copies
  const isKept = (key: string): boolean => (copy!.marker(key)?.keptUntil ?? 0) > found.at + MIN_MARKER_LIFE
  if (replicas.layout.isSlotted && !markers.every(isKept)) {
    return claimMarkers(replicas, markers, found, call).then(() => withPrefixDeletions(replicas, request, found, call))
  }
  return withPrefixDeletions(replicas, request, found, call)
}

/**
 * In a Redis Cluster `clear` deletes the markers that exist. A load notices the `clear` only if its markers existed
 * before it.
 */
async function claimMarkers(replicas: ReplicaSet, spaces: readonly string[], found: Found, call: Call): Promise<void> {
  const [copy] = found.copies
  const markers = { spaces, tags: NO_TAGS, watched: NO_TAGS }
  const claim = markerStep(
    Action.claim,
    unusedKeyBeside(spaces[0]!),
    replicas.time.nextVersion(),
    markers,
    INVALIDATION_TTL,
  )
  const outcome = await (copy!.node as Replica).apply(claim, call.deadline)
  if ('error' in outcome) throw outcome.error
  if (outcome.kind === 'done' && outcome.markers !== undefined) copy!.add(outcome.markers)
}

/**
 * Notes the last recent `deleteByPrefix` of the key, because a caller must not share a load that began before that
 * deletion.
 */
function withPrefixDeletions(
  replicas: ReplicaSet,
  { space, name, key }: ReadRequest,
  found: Found,
  call: Call,
): Found | Promise<Found> {
  const marker = replicas.layout.spaceMarkersOf(space, key).at(-1)!
  const since = (found.at - INVALIDATION_TTL) * 1000
  const copies = found.copies.filter((copy) => (copy.marker(marker)?.prefixed ?? 0) > since)
  if (copies.length === 0) return found
  const deletions = copies.map(async (copy): Promise<[RemoteNode, number]> => {
    const log = await replicas.known.prefixLogOn(copy.node, space, copy.marker(marker)!.prefixed, call.deadline)
    return [copy.node, log.lastDeletionOf(name)]
  })
  return Promise.all(deletions).then((pairs) => {
    found.prefixDeleted = new Map(pairs)
    return found
  })
}

/** True if the later read shows that the key was written, deleted or invalidated since the earlier read. */
export function hasChanged(replicas: ReplicaSet, space: KeySpace, name: string, earlier: Found, later: Found): boolean {
  if (compareVersions(later.version, earlier.version) > 0) return true
  const key = space.keyOf(name)
  const fence = new Fence(earlier, space, name, replicas.known, 0)
  const own = replicas.layout.spaceMarkersOf(space, key).at(-1)!
  const { spaces, ...tags } = replicas.formats.current.markersForWrite(
    space,
    key,
    later.tags,
    earlier.record?.tags ?? NO_TAGS,
  )
  const keys = keysOf({ spaces, ...tags })
  return later.copies.some((copy) => {
    const { node } = copy
    if ((later.prefixDeleted?.get(node) ?? 0) > fence.prefixedOn(node, own)) return true
    return keys.some((marker) => {
      const now = copy.marker(marker)
      const first = replicas.layout.isSlotted && !spaces.includes(marker) ? marker : spaces[0]!
      return now !== undefined && fence.isBrokenBy(node, first, marker, now)
    })
  })
}
