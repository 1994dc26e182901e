/** Decides the conflicts of a forced load (`forced-loads.ts`) from what it has read, without sending anything. */
import { isGap, NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import {
  compareVersions,
  instantOf,
  isBeyondRenewals,
  isLoadedOver,
  isWithinRenewals,
  kindOf,
  type Version,
} from '../format/version.js'
import type { RedisLookup } from '../per-server/redis-lookup.js'
import type { ReplicaSet } from '../replicas/replica-set.js'

/** An in-flight load. `found` is the result of the cache read that preceded it. */
export interface BegunLoad {
  readonly space: KeySpace
  readonly name: string
  readonly found: RedisLookup
}

/**
 * Decides what a forced load does with the record that the read `later` found:
 *
 * - `'replace'`: the key wasn't written or deleted during the load, and no later forced load has finished.
 * - `'keep'`: the record holds no value from before the load.
 * - `'delete'`: neither is certain. This costs a miss, but can't leave a stale value.
 */
export function verdictOn(
  replicas: ReplicaSet,
  { space, name, found }: BegunLoad,
  later: RedisLookup,
): 'replace' | 'keep' | 'delete' {
  const { version, entry, record } = later
  if (compareVersions(version, found.version) <= 0) return 'replace'
  const kind = kindOf(version)
  const isEarlier = !isAfterTicket(found, version)
  const holdsOldValue = entry !== undefined && entry.payloadSum === found.entry?.payloadSum
  // An increment can advance the version as little as a renewal does.
  const isIncrement = kind === 'write' && entry !== undefined && !holdsOldValue
  if (isEarlier && !isIncrement && isLoadedOver(version, found.version)) return 'replace'
  // A gap stands in for a record on an unreachable replica, so its kind means nothing.
  if (record !== undefined && isGap(record.bytes)) return 'delete'
  if (kind === 'refresh') return isEarlier ? 'replace' : 'keep'
  // Increments can add up to zero, so an unchanged value alone doesn't suggest a renewal.
  const mayBeRenewal = holdsOldValue && !isBeyondRenewals(version, found.version)
  if (kind === 'write') return isEarlier && (mayBeRenewal || found.mayLackWrite) ? 'delete' : 'keep'
  if (later.state === 'deleted') return 'keep'
  if (isEarlier || kind === 'expiry') return 'delete'
  // An ordinary load's value is dated by the record or invalidation that it read. It's from a later load if that can't
  // have escaped this load's read.
  if (kind === 'load') return found.mayLackWrite ? 'delete' : 'keep'
  const format = replicas.format
  const markers = [...format.keysToRead(space, space.keyOf(name)), ...format.tagKeysToRead(space, tagsReadBy(found))]
  const isOrigin = (key: string): boolean =>
    later.responses.some((response) => response.marker(key)?.invalidated === instantOf(version))
  return markers.some(isOrigin) ? 'keep' : 'delete'
}

export function tagsReadBy({ tags, record }: RedisLookup): string[] {
  return [...tags, ...(record?.tags ?? NO_TAGS)]
}

/** Whether a version is newer than the load's ticket, and isn't that of its own earlier attempt. */
export function isAfterTicket({ ticket }: RedisLookup, version: Version): boolean {
  return compareVersions(version, ticket!) > 0 && !isWithinRenewals(version, ticket!)
}
