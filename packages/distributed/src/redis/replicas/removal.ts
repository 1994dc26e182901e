/** The writes that take a record away. Each is made when it is sent, in the format of that moment. */

import type { StoredEntry } from '../../store/cache-store.js'
import { DELETION, GAP } from '../format/envelope.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { Action, NO_MARKERS } from '../format/plan.js'
import type { Version } from '../format/version.js'
import type { Write } from '../server/format.js'
import type { ReplicaSet } from './replica-set.js'

/** A tombstone, which replaces all older records and keeps late ones out. */
export function deletionOf(replicas: ReplicaSet, key: string, version: Version, expected?: Version): Write {
  return tombstone(replicas, Action.store, DELETION, key, version, expected)
}

/** The same, but a read goes on to ask the other replicas. */
export function gapOf(replicas: ReplicaSet, key: string, version: Version, expected?: Version): Write {
  return tombstone(replicas, Action.store, GAP, key, version, expected)
}

/** Leaves nothing, unless there is a newer record than `expected` that is not of this version. */
export function removalOf(replicas: ReplicaSet, key: string, version: Version, expected?: Version): Write {
  return tombstone(replicas, Action.remove, DELETION, key, version, expected)
}

function tombstone(
  replicas: ReplicaSet,
  action: Action,
  entry: StoredEntry,
  key: string,
  version: Version,
  expected: Version | undefined,
): Write {
  const envelope = replicas.formats.current.encode(entry, version, { key, owner: 0, depth: 0 })
  return { action, key, envelope, ttl: INVALIDATION_TTL, markers: NO_MARKERS, expected }
}
