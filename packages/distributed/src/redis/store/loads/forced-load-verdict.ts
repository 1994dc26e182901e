/** Decides the conflicts of a forced load (`forced-loads.ts`) from what it has read, without sending anything. */

import { isGap, NO_TAGS } from '../../format/envelope.js'
import {
  compareVersions,
  instantOf,
  isBeyondRenewals,
  isLoadedOver,
  isWithinRenewals,
  kindOf,
  type Version,
} from '../../format/version.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { ReadKey } from '../../servers/requests.js'
import type { Servers } from '../../servers/servers.js'

/**
 * What a forced load does with the record that it finds when it has finished:
 *
 * - `'replace'`: the key wasn't written or deleted during the load, and no later forced load has finished.
 * - `'keep'`: the record holds no value from before the load.
 * - `'delete'`: neither is certain. This costs a miss, but can't leave a stale value.
 *
 * *Earlier* and *later* compare the record's version with the load's ticket.
 */
const VERDICTS = {
  unchanged: 'replace',
  'earlier load over the record that was read': 'replace',
  'earlier forced load': 'replace',

  'later forced load': 'keep',
  'later load': 'keep',
  write: 'keep',
  deletion: 'keep',

  // A gap stands in for a record on an unreachable replica, so its kind means nothing.
  gap: 'delete',
  'write that may hold a value from before the load': 'delete',
  expiry: 'delete',
  'load that may have begun earlier': 'delete',
} as const

type Case = keyof typeof VERDICTS

/** @param later - A read that followed the load. */
export function verdictOn(servers: Servers, load: ReadKey, later: RedisLookup): (typeof VERDICTS)[Case] {
  return VERDICTS[caseOf(servers, load, later)]
}

/** The first case that applies wins. */
function caseOf(servers: Servers, load: ReadKey, later: RedisLookup): Case {
  const { found } = load
  const { version, entry, record } = later
  if (compareVersions(version, found.version) <= 0) return 'unchanged'
  const kind = kindOf(version)
  const isEarlier = !isAfterTicket(found, version)
  const holdsOldValue = entry !== undefined && entry.payloadSum === found.entry?.payloadSum
  // An increment can advance the version as little as a renewal does.
  const isIncrement = kind === 'write' && entry !== undefined && !holdsOldValue
  if (isEarlier && !isIncrement && isLoadedOver(version, found.version))
    return 'earlier load over the record that was read'
  if (record !== undefined && isGap(record.bytes)) return 'gap'
  if (kind === 'refresh') return isEarlier ? 'earlier forced load' : 'later forced load'
  if (kind === 'write') {
    // Increments can add up to zero, so an unchanged value alone doesn't suggest a renewal.
    const mayBeRenewal = holdsOldValue && !isBeyondRenewals(version, found.version)
    const mayBeOld = isEarlier && (mayBeRenewal || found.mayLackWrite)
    return mayBeOld ? 'write that may hold a value from before the load' : 'write'
  }
  if (later.state === 'deleted') return 'deletion'
  if (kind === 'expiry') return 'expiry'
  return !isEarlier && isFromLaterLoad(servers, load, later) ? 'later load' : 'load that may have begun earlier'
}

/**
 * An ordinary load's value is dated by the record or invalidation that it read. It's from a later load if that can't
 * have escaped this load's read.
 */
function isFromLaterLoad({ slotStrategy }: Servers, { space, name, found }: ReadKey, later: RedisLookup): boolean {
  if (kindOf(later.version) === 'load') return !found.mayLackWrite
  const markers = [
    ...slotStrategy.keysToRead(space, space.keyOf(name)),
    ...slotStrategy.tagMarkersOf(space, tagsReadBy(found)),
  ]
  const isOrigin = (key: string): boolean =>
    later.responses.some((response) => response.marker(key)?.invalidated === instantOf(later.version))
  return markers.some(isOrigin)
}

export function tagsReadBy({ tags, record }: RedisLookup): string[] {
  return [...tags, ...(record?.tags ?? NO_TAGS)]
}

/** Whether a version is newer than the load's ticket, and isn't that of its own earlier attempt. */
export function isAfterTicket({ ticket }: RedisLookup, version: Version): boolean {
  return compareVersions(version, ticket!) > 0 && !isWithinRenewals(version, ticket!)
}
