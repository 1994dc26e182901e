/** The input and the result of a write (`write-record.ts`). */
import type { KeySpace } from '../../format/keys.js'
import type { Version } from '../../format/version.js'
import type { Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'

export interface WriteRequest {
  /**
   * Selects the rule for conflicts (`conflicts.ts`):
   *
   * - `'set'` replaces any older record, with a value or a tombstone.
   * - `'change'` has an expected version.
   * - `'fill'` is a `'change'` that stores a loaded value.
   * - `'copy'` forwards a record that one replica has stored to the others.
   * - `'invalidation'` updates a namespace's or tag's marker.
   */
  readonly kind: 'set' | 'change' | 'fill' | 'copy' | 'invalidation'
  readonly space: KeySpace
  /** The key within its namespace. It selects the servers, unless `isForAllServers` is set. */
  readonly name: string
  readonly isForAllServers?: boolean | undefined
  /** The version of the first attempt. */
  readonly version: Version
  /** Builds the write. It is called for each attempt, with that attempt's version. */
  make(version: Version): Write

  /**
   * When storing a loaded value, whether the read before the load found no value. If so, a conflicting record derived
   * from the same version comes from a concurrent load.
   */
  readonly isNew?: boolean | undefined
  /**
   * Sends the record to the other replicas only after the first has accepted it. Otherwise, concurrent conditional
   * writes can reach the replicas in different orders and all be rejected. This costs an extra round trip if there are
   * several replicas.
   */
  readonly isOrdered?: boolean | undefined
  /** Waits for the first replica even if the others form the quorum, to learn whether it has a newer record. */
  readonly awaitsFirstReplica?: boolean | undefined
  /** Whether the write may reset a counter, so that other clients must not increment the previous value afterward. */
  readonly mayResetCounter?: boolean | undefined
  /** For a `'change'`: its caller follows it with a `'set'` if the result has `isOvertaken`. */
  readonly isRepeatable?: boolean | undefined
  /** For a `'change'`: it only changes the lifetime, so it may not carry the value to a replica that lacks it. */
  readonly isRenewal?: boolean | undefined
  /** For a deletion: the key has no live value, so a retry doesn't need a future version. */
  readonly isAbsent?: boolean | undefined
  /** For a `'copy'`, the coordinator: the replica that already has the record. */
  readonly coordinator?: Server | undefined
  /** With `isForAllServers`: queues the write for a server that has missed it. */
  readonly queue?: ((server: Server, version: Version) => void) | undefined
}

export interface WriteResult {
  /**
   * `'changed'` means that the key holds a newer record than expected. `'invalidated'` means that an invalidation
   * blocked the write.
   */
  readonly kind: 'stored' | 'changed' | 'invalidated'
  /** The version of the last attempt. */
  readonly version: Version
  /** Whether the write changes only the header of a record, and a server did not have that record. */
  readonly isPartial: boolean
  /** Whether an invalidation affected records that never expire. */
  readonly isImmortal: boolean
  /** Whether a replica reported a newer record or ticket after the others had formed the quorum. */
  readonly isOvertaken: boolean
  /** How many servers have stored the last attempt so far. */
  readonly copies: number
}
