/** Encodes entries as records and sends them to the replicas. */

import { CacheTransactionError } from '@mtaio/exceptions'
import type { StoredEntry } from '../../../store/cache-store.js'
import { DELETION, encodeRecord, NUMBER_CODEC, VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { INVALIDATION_TTL } from '../../format/marker.js'
import { Flag, NO_MARKERS, Opcode } from '../../format/script-arguments.js'
import { copyVersion, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { majorityOf } from '../../per-server/quorums.js'
import type { Write } from '../../per-server/write.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'
import { replicate, type WriteResult } from '../../replicas/writes/quorum-write.js'

/**
 * The write flags for `set`: `AS_COPY` for ordinary cached values, and `AS_ORIGINAL` for data that can't be reloaded,
 * such as sessions. `REPLACES_ANYWAY` overwrites the previous record even if the new one has already been invalidated.
 * `KEEPS_OLDER` keeps the previous record if the server has no memory for the new one.
 */
const AS_COPY = { flags: Flag.REPLACES_ANYWAY }
const AS_ORIGINAL = { flags: Flag.REPLACES_ANYWAY | Flag.KEEPS_OLDER }

/**
 * Encodes an entry or `DELETION` as a record with the given version, and returns the write that stores it.
 *
 * @param watched - for a loaded value, extra tags that aren't stored with the entry. The write is rejected if one of
 *   them was invalidated during the load.
 */
export function buildRecordWrite(
  replicas: ReplicaSet,
  space: KeySpace,
  key: string,
  entry: StoredEntry,
  version: Version,
  { expected, fence, flags }: Pick<Write, 'expected' | 'fence' | 'flags'>,
  watched?: readonly string[],
): Write {
  const isDeletion = entry === DELETION
  return {
    action: Opcode.store,
    key,
    envelope: encodeRecord(entry, version, space.placeOf(key)),
    ttl: isDeletion ? INVALIDATION_TTL : replicas.ttlOf(entry),
    markers: isDeletion ? NO_MARKERS : replicas.slotStrategy.markersOf(space, key, entry.tags, watched),
    expected,
    fence,
    flags,
  }
}

/**
 * Replicates a conditional write that one replica has already accepted. That replica has decided the outcome, so the
 * conditions (`expected` and `fence`) are removed for the others.
 */
export async function replicateFromCoordinator(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  write: Write,
  call: OperationContext,
): Promise<WriteResult | undefined> {
  if (replicas.all.length === 1) return undefined
  const version = copyVersion(write.envelope, VERSION_AT)
  const copy = { ...write, expected: undefined, fence: undefined, flags: Flag.REPLACES_ANYWAY, isCopy: true }
  return replicate(replicas, { kind: 'copy', space, name, version, make: () => copy }, call)
}

/**
 * Like `replicateFromCoordinator`, for the writes of a commit or a call that holds the commit lock. A majority must
 * store them, so that the lock's next holder is sure to see them.
 *
 * @throws CacheTransactionError with the code `'UNKNOWN_OUTCOME'` if too few replicas do
 */
export async function replicateToMajority(
  replicas: ReplicaSet,
  space: KeySpace,
  writes: readonly (Write & { readonly name: string })[],
  call: OperationContext,
): Promise<void> {
  const { quorums } = call
  const majority = majorityOf(quorums.replicationFactor)
  const most = { ...call, quorums: { ...quorums, write: Math.max(quorums.write, majority) } }
  // A sloppy quorum settles for one replica. That's only enough if every commit runs on the first.
  const fewest = majority < quorums.replicationFactor ? majority : 1
  let cause: unknown
  try {
    const results = await Promise.all(
      writes.map((each) => replicateFromCoordinator(replicas, space, each.name, each, most)),
    )
    if (results.every((result) => result === undefined || result.copies >= fewest)) return
  } catch (error) {
    cause = error
  }
  const text =
    'the change was applied, but too few replicas could be reached to copy it: read the keys before you repeat it'
  throw new CacheTransactionError(text, { code: 'UNKNOWN_OUTCOME', cause })
}

/**
 * Stores an entry or a tombstone under a new version, without reading the key first.
 *
 * @param isOriginal - if true, a full server that refuses the record keeps the key's old value
 */
export function overwrite(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  entry: StoredEntry,
  call: OperationContext,
  isOriginal = false,
): Promise<WriteResult> {
  const key = space.keyOf(name)
  const conditions = isOriginal ? AS_ORIGINAL : AS_COPY
  const make = (version: Version): Write => buildRecordWrite(replicas, space, key, entry, version, conditions)
  const version = replicas.time.nextVersion()
  const mayResetCounter = entry.codec === NUMBER_CODEC
  return replicate(replicas, { kind: 'set', space, name, version, make, mayResetCounter }, call)
}
