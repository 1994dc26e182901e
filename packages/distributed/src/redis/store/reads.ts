/**
 * Reads entries. A read reflects this client's earlier changes, and collects what a load needs to store its value
 * afterwards.
 */

import type { ReadOptions } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { keysOf } from '../format/plan.js'
import { compareVersions, instantOf, writerOf } from '../format/version.js'
import { type ReadRequest, readRecord } from '../replicas/read.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { Call } from '../server/call.js'
import { Fence } from '../server/fence.js'
import type { Found } from '../server/found.js'
import type { PendingChange } from '../server/pending.js'
import type { RemoteServer } from '../server/remote-server.js'
import type { RedisContext } from './context.js'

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
    return replicas.timers
      .until(call.deadline, ended, undefined)
      .then(() => readRecord(replicas, request, call, finish))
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
  const finish = (): Found | Promise<Found> => withPrefixDeletions(replicas, request, found, call)
  return replicas.layout.prepareLoad(markers, found, call)?.then(finish) ?? finish()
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
  const deletions = copies.map(async (copy): Promise<[RemoteServer, number]> => {
    const log = await replicas.known.prefixLogOn(copy.server, space, copy.marker(marker)!.prefixed, call.deadline)
    return [copy.server, log.lastDeletionOf(name)]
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
  const group = replicas.formats.current.markersForWrite(space, key, later.tags, earlier.record?.tags ?? NO_TAGS)
  const keys = keysOf(group)
  return later.copies.some((copy) => {
    const { server } = copy
    if ((later.prefixDeleted?.get(server) ?? 0) > fence.prefixedOn(server, own)) return true
    return keys.some((marker) => {
      const now = copy.marker(marker)
      const first = replicas.layout.counterOf(group, marker)
      return now !== undefined && fence.isBrokenBy(server, first, marker, now)
    })
  })
}
