/** Whether a record is valid, by the markers that were read with it. `marker.ts` has the rule and its reasons. */
import { stampIn } from './envelope.js'
import { MAX_EXPIRATIONS, type Marker } from './marker.js'
import { instantOf, timeOf, type Version } from './version.js'

/** The markers that one server returned. */
export interface MarkerSource {
  /** `null`: the server has none. `undefined`: it was not read. */
  marker(key: string): Marker | null | undefined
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
  return isForgotten ? timeOf(version) : expirations[index]!.at
}
