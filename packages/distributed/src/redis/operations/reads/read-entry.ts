/** Reads entries for the cache's calls. It guesses each entry's tags, so that their markers come in the same round trip. */

import type { BatchReader, ReadOptions } from '../../../store/cache-store.js'
import { NO_TAGS } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import { confirmAbsence } from '../../replication/reads/absence.js'
import type { OnMiss } from '../../servers/requests.js'
import type { ServerSet } from '../server-set.js'
import { askingAll } from './all-replicas.js'
import { readRecord, startRead } from './read-record.js'
import type { ReadRequest } from './read-request.js'

export const HEADER_ONLY: ReadOptions = { withValue: false, purpose: 'look' }
const WHOLE_ENTRY: ReadOptions = { withValue: true, purpose: 'look' }

export function readEntry(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  options: ReadOptions,
  call: OperationContext,
  onMiss?: OnMiss,
): Promise<RedisLookup> {
  const request = requestFor(servers, space, name, options, call)
  return readRecord(servers, request, call, (found) => {
    recordRead(servers, request, options, found)
    if (options.confirmsAbsence && request.mustConfirm && found.record === undefined)
      return confirmAbsence(servers, name, found, call)
    return found.isLive || onMiss === undefined ? found : onMiss(found, request.key)
  })
}

/**
 * Reads an entry for a forced load. An earlier load may have read a write that's still on its way to some replicas. If
 * this load missed that write, it would yield to it, and the earlier load would then replace it. So it asks them all.
 */
export async function readEntryFromAll(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  options: ReadOptions,
  call: OperationContext,
  onMiss?: OnMiss,
): Promise<RedisLookup> {
  const found = await readEntry(servers, space, name, options, askingAll(call), onMiss)
  // Data that can't be reloaded isn't deleted on a suspicion.
  found.mayLackWrite = !call.isOriginal && hasTooFewResponses(servers, name, found, call)
  return found
}

/** Whether a completed write may be only on replicas that didn't respond to the read. */
function hasTooFewResponses(
  servers: ServerSet,
  name: string,
  found: RedisLookup,
  { quorums }: OperationContext,
): boolean {
  const responders = servers.routing.routeOf(name).owners.filter((owner) => found.responseFrom(owner))
  const needed = isStrictMajority(quorums) ? quorums.read : Math.min(quorums.replicationFactor, servers.all.length)
  return responders.length < needed
}

/** Implements `Servers.readEach`. */
export function readEachEntry(
  servers: ServerSet,
  space: KeySpace,
  names: readonly string[],
  call: OperationContext,
  reader: BatchReader<RedisLookup>,
): void {
  for (const [index, name] of names.entries()) {
    const request = requestFor(servers, space, name, WHOLE_ENTRY, call)
    const onFound = (found: RedisLookup): void => {
      recordRead(servers, request, WHOLE_ENTRY, found)
      reader.onRead(index, found)
    }
    startRead(servers, request, call, onFound, (error) => reader.onError(index, error))
  }
}

function requestFor(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  { withValue, purpose, tags }: ReadOptions,
  call: OperationContext,
): ReadRequest {
  const key = space.keyOf(name)
  return {
    space,
    name,
    key,
    tags: expectedTags(tags, servers.lastSeenTags.of(key)),
    isHeaderOnly: !withValue,
    // An entry looks like a miss while its tag's shard is down. That's only harmless if the entry can be reloaded.
    mustKnow: purpose === 'change' || call.isOriginal,
    mustConfirm: call.mustConfirm && servers.deps.quorums.replicationFactor > 1,
  }
}

/** Remembers the key's tags for its next read, and adds to `found` what a later conditional write needs. */
function recordRead(
  servers: ServerSet,
  { key }: ReadRequest,
  { tags, guardsCommit }: ReadOptions,
  found: RedisLookup,
): void {
  // Keep the remembered tags after a deletion, because the key is likely to get the same ones again.
  if (found.record?.isTombstone === false) servers.lastSeenTags.noteEntry(key, found.record)
  // If the load stores nothing, later misses shouldn't keep fetching the tags that an earlier loader added.
  else if (tags?.length && servers.lastSeenTags.of(key) !== undefined) servers.lastSeenTags.note(key, tags)
  found.tags = tags ?? NO_TAGS
  found.learned = servers.known.learned
  found.guardsCommit = guardsCommit === true
}

/**
 * Chooses the tags whose markers to fetch along with an entry. A wrong choice only costs a second round trip.
 *
 * - If the key's remembered tags start with the call's, they win. An entry's tags start with those of the call that
 *   loaded it, and its loader may have added more. This includes a call without tags.
 * - Otherwise, the call's tags win, because the key is new to this client, or its next load will store other tags.
 */
function expectedTags(
  ofCall: readonly string[] | undefined,
  lastSeen: readonly string[] | undefined,
): readonly string[] | undefined {
  return ofCall?.some((tag, index) => tag !== lastSeen?.[index]) ? ofCall : lastSeen
}
