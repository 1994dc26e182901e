/** Reads for the calls of a cache: in the order of this client's changes, and with what a load needs afterwards. */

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

/** In a Redis Cluster a load begins only if the markers of its slot are kept for so long, ms. */
const MARKER_MARGIN = 30_000

export function readEntry(
  context: RedisContext,
  space: KeySpace,
  name: string,
  { withValue, purpose, tags }: ReadOptions,
  call: Call,
): Promise<Found> {
  const { set, tagHints } = context
  const { pending } = set
  const key = space.keyOf(name)
  const hinted = tagHints.of(key)
  const request = {
    space,
    name,
    key,
    tags: tags === undefined || tags.length === 0 ? hinted : tags,
    isHeadOnly: !withValue,
    mustKnow: purpose === 'change',
  }
  const earlier = pending.of(key)
  const { order } = pending
  const finish = (found: Found): Found | Promise<Found> => {
    // After a deletion the key is likely to get the same tags again.
    if (found.record?.isTombstone === false) tagHints.note(key, found.record.tags)
    found.tags = tags ?? NO_TAGS
    found.learned = set.known.learned
    return purpose === 'load' && !found.isLive ? prepareLoad(context, request, found, call) : found
  }
  if (earlier === undefined && !pending.hasInvalidations) return readRecord(set, request, call, finish)
  return readRecord(set, request, call, (found) => {
    const overtaken = [...overtakenWrite(set, found, earlier), ...overtakenInvalidations(set, request, found, order)]
    if (overtaken.length === 0) return finish(found)
    const ended = Promise.all(overtaken.map((change) => change.ended()))
    return set.until(call.deadline, ended, undefined).then(() => readRecord(set, request, call, finish))
  })
}

/** The earlier write of this client, if the read may not show it. */
function overtakenWrite(set: ReplicaSet, found: Found, earlier: PendingChange | undefined): PendingChange[] {
  if (earlier === undefined) return []
  const order = earlier.version === undefined ? -1 : compareVersions(found.version, earlier.version)
  // A record that is invalid as soon as it is stored may be sent again with a newer version.
  const isShown = order === 0 ? found.by === undefined : order > 0 && writerOf(found.version) === set.time.writer
  return isShown ? [] : [earlier]
}

/** The earlier invalidations of this client that concern the entry, and that the read does not show. */
function overtakenInvalidations(set: ReplicaSet, request: ReadRequest, found: Found, order: number): PendingChange[] {
  const { space, key } = request
  if (found.entry === undefined) return []
  const keys = new Set([...space.markers, ...set.formats.current.rulingKeys(space, key, found.entry)])
  return [...keys].flatMap((marker) => {
    const change = set.pending.of(marker)
    if (change === undefined || change.order > order) return []
    const instant = change.version === undefined ? Number.POSITIVE_INFINITY : instantOf(change.version)
    return found.copies.some((copy) => (copy.marker(marker)?.invalidated ?? 0) >= instant) ? [] : change
  })
}

function prepareLoad(context: RedisContext, request: ReadRequest, found: Found, call: Call): Found | Promise<Found> {
  const { set } = context
  const markers = set.formats.current.markersForLoad(request.space, request.key)
  const [copy] = found.copies
  const isKept = (key: string): boolean => (copy!.marker(key)?.keptUntil ?? 0) > found.at + MARKER_MARGIN
  if (set.layout.isSlotted && !markers.every(isKept)) {
    return claimMarkers(set, markers, found, call).then(() => withPrefixDeletions(set, request, found, call))
  }
  return withPrefixDeletions(set, request, found, call)
}

/** In a Redis Cluster `clear` deletes the markers that exist. A load can only notice that if its own ones did. */
async function claimMarkers(set: ReplicaSet, spaces: readonly string[], found: Found, call: Call): Promise<void> {
  const [copy] = found.copies
  const markers = { spaces, tags: NO_TAGS, watched: NO_TAGS }
  const claim = markerStep(Action.claim, unusedKeyBeside(spaces[0]!), set.time.nextVersion(), markers, INVALIDATION_TTL)
  const outcome = await (copy!.node as Replica).apply(claim, call.deadline)
  if ('error' in outcome) throw outcome.error
  if (outcome.kind === 'done' && outcome.markers !== undefined) copy!.add(outcome.markers)
}

/** Notes the last `deleteByPrefix` of the key, if there was any recently: a caller must not share a load from before it. */
function withPrefixDeletions(
  set: ReplicaSet,
  { space, name, key }: ReadRequest,
  found: Found,
  call: Call,
): Found | Promise<Found> {
  const marker = set.layout.spaceMarkersOf(space, key).at(-1)!
  const since = (found.at - INVALIDATION_TTL) * 1000
  const copies = found.copies.filter((copy) => (copy.marker(marker)?.prefixed ?? 0) > since)
  if (copies.length === 0) return found
  const deletions = copies.map(async (copy): Promise<[RemoteNode, number]> => {
    const log = await set.known.prefixLogOn(copy.node, space, copy.marker(marker)!.prefixed, call.deadline)
    return [copy.node, log.lastDeletionOf(name)]
  })
  return Promise.all(deletions).then((pairs) => {
    found.prefixDeleted = new Map(pairs)
    return found
  })
}

/** Whether the later read shows that the key was written, deleted or invalidated since the earlier one. */
export function hasChanged(set: ReplicaSet, space: KeySpace, name: string, earlier: Found, later: Found): boolean {
  if (compareVersions(later.version, earlier.version) > 0) return true
  const key = space.keyOf(name)
  const fence = new Fence(earlier, space, name, set.known, 0)
  const own = set.layout.spaceMarkersOf(space, key).at(-1)!
  const { spaces, ...tags } = set.formats.current.markersForWrite(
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
      const first = set.layout.isSlotted && !spaces.includes(marker) ? marker : spaces[0]!
      return now !== undefined && fence.isBrokenBy(node, first, marker, now)
    })
  })
}
