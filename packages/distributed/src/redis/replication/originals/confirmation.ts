/**
 * Confirms an entry that no single replica can vouch for, by checking that all of them still have it.
 *
 * A restart from an append-only file advances the root marker's stamp, which makes every record on the server invalid.
 * Such a *restored* record is usually current. But the file may be a backup, or the server may have been away for longer
 * than a tombstone lasts, and nothing on the server reveals either. A deletion that another replica remembers has left
 * that replica without the entry. So a restored record only counts if every replica has the entry, and then only in a
 * namespace for data that can't be reloaded (`flags.ts`). Read repair gives it the current stamp.
 *
 * A resync removes the restored records that some replica lacks. Otherwise, a later restore of that replica would
 * confirm them.
 */
import { isPromptGap, isTombstone, type StoredRecord, stampIn, VERSION_AT } from '../../format/envelope.js'
import { stepsBetween } from '../../format/marker.js'
import {
  findLostMarker,
  hasSameVersion,
  lacksOnlyRenewal,
  type ResponseWithMarkers,
} from '../../format/record-status.js'
import { copyVersion, instantOf, kindOf } from '../../format/version.js'
import type { ServerResponse } from '../../per-server/redis-lookup.js'
import type { RemoteServer } from '../../per-server/remote-server.js'

/** How many restarts a record can survive without a resync. Any larger distance means that the marker was recreated. */
const MAX_RESTARTS = 256

/**
 * Whether the server's record is from before a restart from its append-only file.
 *
 * @param markers - The keys of the record's markers, root first.
 */
export function isRestored(response: ResponseWithMarkers, markers: readonly string[]): boolean {
  const { record } = response
  const root = response.marker(markers[0]!)
  if (record === undefined || isTombstone(record) || !root) return false
  const restarts = stepsBetween(stampIn(record, 0), root.stamp)
  return restarts > 0 && restarts <= MAX_RESTARTS
}

/** Returns the responses as they would have been without any restarts from an append-only file. */
export function beforeRestarts<Source extends RemoteServer>(
  responses: readonly ServerResponse<Source>[],
  markers: readonly string[],
): readonly ServerResponse<Source>[] {
  const root = markers[0]!
  return responses.map((response) =>
    isRestored(response, markers)
      ? response.withMarker(root, { ...response.marker(root)!, stamp: stampIn(response.record!, 0) })
      : response,
  )
}

/** Whether every one of the key's replicas has responded, and shows that it hasn't seen `record` removed or replaced. */
export function isOnAllReplicas(
  key: string,
  record: StoredRecord,
  markers: readonly string[],
  responses: readonly ServerResponse[],
  owners: readonly RemoteServer[],
): boolean {
  return owners.every((owner) =>
    responses.some((response) => response.server === owner && stillHas(response, key, record, markers)),
  )
}

/** An older copy counts too, because the server may just have missed the newest write. A deletion would have removed it. */
function stillHas(response: ServerResponse, key: string, record: StoredRecord, markers: readonly string[]): boolean {
  const own = response.record
  if (own === undefined) return false
  // A server that has lost a marker may have lost an invalidation with it.
  const isIntact = isTombstone(own)
    ? isPromptGap(own) && markers.every((marker) => response.marker(marker))
    : findLostMarker(own, markers, response) === undefined
  if (!isIntact) return false
  return hasSameVersion(response, record) || lacksOnlyRenewal(response, record, key) || !mayBeLoaded(response, markers)
}

/**
 * Whether the server's record may derive from the load of an absent key. Such a load starts from zero or from the last
 * invalidation, so it can follow a deletion and still look older than the deleted record.
 */
function mayBeLoaded(response: ServerResponse, markers: readonly string[]): boolean {
  const version = copyVersion(response.record!, VERSION_AT)
  const invalidated = Math.max(...markers.map((marker) => response.marker(marker)?.invalidated ?? 0))
  return instantOf(version) <= invalidated || kindOf(version) === 'load' || kindOf(version) === 'raised-load'
}
