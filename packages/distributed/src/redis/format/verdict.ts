/** The verdict of a read: a pure function of the copies, their markers and the time. `marker.ts` has the rule and its reasons. */

import { isGap, keptUntil, type StoredRecord, stampIn, VERSION_AT } from './envelope.js'
import { MAX_EXPIRATIONS, type Marker } from './marker.js'
import { compareVersions, instantOf, timeOf, type Version } from './version.js'

/** The markers that one server returned. */
export interface MarkerSource {
  /** `null`: the server has none. `undefined`: it was not read. */
  marker(key: string): Marker | null | undefined
}

/**
 * Why a key has an entry or none.
 *
 * - `'stale'`: past its TTL or expired by a tag, and still kept. `'expired'`: no longer kept.
 * - `'deleted'`: by its key. `'invalidated'`: by a tag or by `clear`.
 * - `'unvouched'`: one of its markers was lost. `'unknown'`: one of them cannot be reached.
 */
export type KeyState =
  | 'live'
  | 'stale'
  | 'expired'
  | 'deleted'
  | 'invalidated'
  | 'unvouched'
  | 'unknown'
  | 'unreadable'
  | 'absent'

/** What one server returned for a read. */
export interface CopyWithMarkers extends MarkerSource {
  /** `undefined` if the server has no record. */
  readonly record: Uint8Array | undefined
}

/** The keys of a record's markers. */
export interface RecordMarkers {
  /** Those that must have stamped the record, in the order of its stamps. */
  readonly stamping: readonly string[]
  /** Those whose invalidations concern the record. */
  readonly ruling: readonly string[]
}

export interface Verdict {
  readonly state: KeyState
  /** The key of the marker that has invalidated or expired the record, or that does not vouch for it. */
  readonly by?: string | undefined
  /** For `'stale'`, ms since the epoch. */
  readonly staleSince?: number | undefined
  /** True if a server has lost a marker. It may have lost an invalidation with it, so the other replicas should be asked, too. */
  readonly isInDoubt?: boolean
}

/** Returns the copy with the newest record; `undefined` if none has a record. */
export function newestOf<Copy extends CopyWithMarkers>(copies: readonly Copy[]): Copy | undefined {
  let newest: Copy | undefined
  for (const copy of copies) {
    if (copy.record === undefined) continue
    if (newest === undefined || compareVersions(copy.record, newest.record!, VERSION_AT, VERSION_AT) > 0) newest = copy
  }
  return newest
}

/**
 * Judges the newest record of a key. One server that holds the record must vouch for it, and no server may have invalidated it.
 *
 * @param now - ms since the epoch
 */
export function verdictOn(
  record: StoredRecord,
  { stamping, ruling }: RecordMarkers,
  copies: readonly CopyWithMarkers[],
  now: number,
): Verdict {
  if (record.isTombstone) return { state: isGap(record.bytes) ? 'absent' : 'deleted' }
  const invalidated = invalidationOf(record.version, ruling, copies)
  const by = invalidated?.by
  if (invalidated !== undefined && invalidated.staleSince === undefined) return { state: 'invalidated', by }

  let isVouched = false
  let isComplete = true
  let lostMarker: string | undefined
  for (const copy of copies) {
    const isHolder = holds(copy, record)
    const lost = isHolder ? firstUnvouched(copy.record!, stamping, copy) : stamping.find((key) => !copy.marker(key))
    isVouched ||= isHolder && lost === undefined
    isComplete &&= hasRead(copy, ruling)
    lostMarker ??= lost
  }
  const isInDoubt = lostMarker !== undefined
  if (!isComplete) return { state: 'unknown', isInDoubt }
  if (!isVouched) return { state: 'unvouched', by: lostMarker, isInDoubt }

  if (invalidated === undefined && now < record.expiresAt) return { state: 'live', isInDoubt }
  // Servers keep every record for `MIN_TTL`, so a record can outlast its stale time.
  if (now >= keptUntil(record)) return { state: 'expired', by, isInDoubt }
  return { state: 'stale', by, staleSince: Math.min(invalidated?.staleSince ?? now, record.expiresAt, now), isInDoubt }
}

/** True if the copy is of this record. */
export function holds(copy: CopyWithMarkers, { bytes, version }: StoredRecord): boolean {
  return copy.record === bytes || (copy.record !== undefined && compareVersions(copy.record, version, VERSION_AT) === 0)
}

/** True if the server was asked for all these markers, and has answered. */
export function hasRead(server: MarkerSource, keys: readonly string[]): boolean {
  for (const key of keys) if (server.marker(key) === undefined) return false
  return true
}

/** The invalidation that concerns a record. */
export interface Invalidated {
  /** The key of the marker. */
  readonly by: string
  /** Since when the record is stale, ms since the epoch; `undefined` if it is deleted. */
  readonly staleSince: number | undefined
}

/**
 * The first of a record's markers that does not vouch for it on its server; `undefined` if all do.
 *
 * @param keys - of its markers, in the order of its stamps
 */
export function firstUnvouched(bytes: Uint8Array, keys: readonly string[], server: MarkerSource): string | undefined {
  for (let i = 0; i < keys.length; i++) {
    if (server.marker(keys[i]!)?.stamp !== stampIn(bytes, i)) return keys[i]
  }
  return undefined
}

/** What the markers of any of the servers say against a record of this version. A deletion goes before the earliest expiration. */
export function invalidationOf(
  version: Version,
  keys: readonly string[],
  servers: readonly MarkerSource[],
): Invalidated | undefined {
  const instant = instantOf(version)
  let earliest: Invalidated | undefined
  for (const server of servers) {
    for (const key of keys) {
      const marker = server.marker(key)
      if (!marker || marker.invalidated <= instant) continue
      if (marker.deleted > instant) return { by: key, staleSince: undefined }
      const staleSince = firstExpirationAfter(version, marker)
      if (earliest === undefined || staleSince < earliest.staleSince!) earliest = { by: key, staleSince }
    }
  }
  return earliest
}

/** A later expiration must not make a stale value younger. */
function firstExpirationAfter(version: Version, { expirations }: Marker): number {
  const instant = instantOf(version)
  const index = expirations.findIndex((expiration) => expiration.instant > instant)
  // The first one may have been dropped. It was not before the record was written.
  const isForgotten = index < 0 || (index === 0 && expirations.length === MAX_EXPIRATIONS)
  return (isForgotten ? 0 : expirations[index]!.at) || timeOf(version)
}
