/**
 * The result of a read: the entry for the caller, plus each server's response, which a subsequent conditional write
 * needs.
 */

import type { CacheSerializationError } from '@mtaio/exceptions'
import type { Lookup } from '../../store/cache-store.js'
import { NO_TAGS, type StoredRecord } from '../format/envelope.js'
import type { Marker, Markers } from '../format/marker.js'
import type { KeyState, MarkerSource } from '../format/verdict.js'
import type { Version } from '../format/version.js'
import { compareVersions, isWithinForcedLoads, isWithinRenewals } from '../format/version.js'
import type { Fetched } from './commands/fetch.js'
import type { RemoteServer } from './remote-server.js'

/** One server's copy of a record, with the invalidation markers read from that server. */
export class Copy<Server extends RemoteServer = RemoteServer> implements MarkerSource {
  /** Markers fetched in follow-up round trips, newest first. Each map is shared with other reads in the same tick. */
  #later: Markers[] | undefined

  /** @param record - `undefined` if the key is missing or holds another application's data */
  constructor(
    readonly server: Server,
    readonly fetched: Fetched,
    readonly record: Uint8Array | undefined,
  ) {}

  get hasSecondStep(): boolean {
    return this.#later !== undefined
  }

  marker(key: string): Marker | null | undefined {
    if (this.#later !== undefined) for (const markers of this.#later) if (markers.has(key)) return markers.get(key)
    return this.fetched.markers.get(key)
  }

  add(markers: Markers): void {
    this.#later = [markers, ...(this.#later ?? [])]
  }
}

export class RedisLookup implements Lookup {
  entry: StoredRecord | undefined = undefined
  staleSince: number | undefined = undefined
  error: CacheSerializationError | undefined = undefined
  /**
   * The key of the marker that invalidated or expired the record, or that's missing or doesn't match the record's
   * stamp.
   */
  by: string | undefined = undefined
  /**
   * True if the record is untrusted (`'unvouched'`) because the servers that hold it may have missed a change to the
   * key.
   */
  isDoubted = false
  /** The tags that the caller passed to the read. */
  tags = NO_TAGS
  /**
   * The value of `KnownInvalidations.learned` at the time of the read, so that a load can tell which invalidations
   * preceded it.
   */
  learned = 0
  /** For loads: the sequence number of the last `deleteByPrefix` that matched the key, per server. */
  prefixDeleted: ReadonlyMap<RemoteServer, number> | undefined = undefined

  /** True if this read started a forced load. `version` then marks the start of that load. */
  isForced = false
  /**
   * Why the servers rejected the write that starts a forced load, for example because they're out of memory. The load
   * then can't be ordered relative to others, so its result must not be stored.
   */
  startError: unknown = undefined

  /** When the key was last confirmed to be unchanged, in ms since the epoch. See `../store/slow-loads.ts`. */
  checkedAt: number

  /**
   * @param version - the newest version found for the key; a loaded value is stored only if no newer one exists
   * @param record - the record with that version, even if it's no longer valid
   * @param at - the time of the read, in ms since the epoch
   */
  constructor(
    readonly state: KeyState,
    public version: Version,
    readonly record: StoredRecord | undefined,
    readonly copies: readonly Copy[],
    readonly at: number,
  ) {
    this.checkedAt = at
  }

  get isLive(): boolean {
    return this.state === 'live'
  }

  /**
   * True if the entry's TTL has been renewed since the earlier read, and nothing else has changed. False if both reads
   * found the same version.
   */
  isRenewalOf(earlier: RedisLookup): boolean {
    const { record } = this
    if (record === undefined || earlier.entry === undefined || !isWithinRenewals(this.version, earlier.version))
      return false
    // Older clients don't mark TTL renewals in the version, so check the record too. Any other change that they make
    // either replaces the payload, or expires the entry and removes its sliding TTL.
    return record.payloadSum === earlier.entry.payloadSum && (this.isLive || record.sliding !== undefined)
  }

  /** True if the key was overwritten or deleted between the earlier read and this one. TTL renewals don't count. */
  showsWriteSince(earlier: RedisLookup): boolean {
    return compareVersions(this.version, earlier.version) > 0 && !this.isRenewalOf(earlier)
  }

  /**
   * True if the value is the same as in the earlier read, and only TTL renewals or forced loads have changed its
   * version.
   */
  showsSameValueAs(earlier: RedisLookup): boolean {
    if (!this.isRenewalOf(earlier) && !isWithinForcedLoads(this.version, earlier.version)) return false
    const [now, before] = [this.entry, earlier.entry]
    if (!this.isLive || !earlier.isLive) return this.isLive === earlier.isLive && this.error === undefined
    return (
      now!.payloadSum === before!.payloadSum &&
      Buffer.compare(now!.payload, before!.payload) === 0 &&
      now!.codec === before!.codec &&
      now!.fingerprint === before!.fingerprint &&
      JSON.stringify(now!.tags) === JSON.stringify(before!.tags)
    )
  }

  copyOn(server: RemoteServer): Copy | undefined {
    return this.copies.find((copy) => copy.server === server)
  }
}
