/**
 * The format for a key space that may hold old records or timestamps. Every read also fetches the timestamps, which
 * apply to records in all formats.
 */

import { type Encryption, SOURCE_BYTES } from '../../codec/encryption.js'
import type { StoredEntry } from '../../store/cache-store.js'
import { hasVersion, NO_TAGS, type RecordPlace, SEAL_BYTES, type StoredRecord, VERSION_AT } from '../format/envelope.js'
import { KeySpace } from '../format/keys.js'
import type { Marker, Markers } from '../format/marker.js'
import { keysOf, type MarkerGroup, NO_MARKERS, Opcode } from '../format/script-arguments.js'
import { compareVersions, NO_VERSION, newest, type Version } from '../format/version.js'
import type { Format0Registers } from '../legacy/format-0-registers.js'
import { decodeOldRecord, encodeFormat1, type OldRecord } from '../legacy/format-1-entries.js'
import { FORMAT_1 } from '../legacy/format-1-envelope.js'
import {
  bucketKeyOf,
  clearedKeysOf,
  decodeTimestamp,
  loadsKeyOf,
  markerOf,
  Origin,
  originOf,
} from '../legacy/format-1-timestamps.js'
import {
  applyFormat1,
  incrementFormat1,
  newestTimestamp,
  type OldServers,
  withTimestamps,
} from '../legacy/format-1-writes.js'
import {
  type Applied,
  type ApplyOptions,
  DONE,
  type Failure,
  type Incremented,
  type IncrementRequest,
  type RecordFormat,
  type Write,
} from '../per-server/format.js'
import { Format2 } from '../per-server/format-2.js'
import type { InvalidationFormat } from '../per-server/invalidation-format.js'
import type { RemoteServer } from '../per-server/remote-server.js'
import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'

export interface MixedFormatDependencies {
  readonly root: string
  readonly slotStrategies: SlotStrategyChoice
  readonly encryption: Encryption
  /** True if the cache has `codec: 'json'`. */
  readonly writesJson: boolean
  readonly oldServers: OldServers
  readonly invalidations: InvalidationFormat
  readonly format0: Format0Registers
  /** Old records below this version may have been invalidated without a timestamp. */
  readonly history: { floor: Version }
}

/**
 * - `'mixed'` writes format 1, because old clients can't read format 2.
 * - `'migrating'` writes format 2.
 * - `'unconfirmed'` writes format 2 and treats old records as absent, because the key space isn't yet known to be mixed.
 */
export type Mode = 'mixed' | 'migrating' | 'unconfirmed'

/** A format 2 write's markers, and the timestamps that it must be newer than. */
interface BothMarkers extends MarkerGroup {
  readonly timestamps?: MarkerGroup
}

export class MixedFormat implements RecordFormat {
  readonly hasHeaders = false
  readonly invalidations: InvalidationFormat
  readonly #format2: Format2
  readonly #writer: Format2
  readonly #owner: number
  readonly #withTimestamps = new WeakMap<readonly string[], readonly string[]>()
  /** Records that format 0 registers don't apply to. */
  readonly #surelyFormat1 = new WeakSet<StoredRecord>()

  /** @param writer - Sends format 2 writes. */
  constructor(
    private readonly deps: MixedFormatDependencies,
    private readonly mode: Mode,
    writer?: Format2,
  ) {
    this.invalidations = deps.invalidations
    this.#format2 = new Format2(deps.root, deps.slotStrategies)
    this.#writer = writer ?? this.#format2
    this.#owner = new KeySpace(deps.root).owner
  }

  keysToRead(space: KeySpace, key: string): readonly string[] {
    const { format0 } = this.deps
    const markers = this.#format2.keysToRead(space, key)
    let keys = this.#withTimestamps.get(markers)
    if (keys === undefined) {
      keys = [...markers, ...clearedKeysOf(space), loadsKeyOf(space)]
      this.#withTimestamps.set(markers, keys)
    }
    return format0.isPresent ? [...keys, ...format0.keysToRead(space)] : keys
  }

  tagKeysToRead(space: KeySpace, tags: readonly string[]): readonly string[] {
    const registers = this.deps.format0.tagKeysToRead(space, tags)
    return [...this.#format2.tagKeysToRead(space, tags), ...bucketsOf(space, tags), ...registers]
  }

  decodeMarkers(keys: readonly string[], values: readonly (Uint8Array | null)[]): Markers {
    const { root, format0 } = this.deps
    const markers = this.#format2.decodeMarkers(keys, values)
    for (const [i, key] of keys.entries()) {
      const register = format0.decode(key, values[i]!)
      if (register !== undefined) markers.set(key, register)
      else if (key[root.length] === '/') markers.set(key, this.#decodeTimestamp(key, values[i]!))
    }
    return markers
  }

  #decodeTimestamp(key: string, bytes: Uint8Array | null): Marker | null {
    const timestamp = decodeTimestamp(key, bytes)
    if (timestamp === undefined) return null
    if (originOf(timestamp.version) !== Origin.floor) return markerOf(timestamp)
    // The floor doesn't apply to format 2, whose markers reflect every invalidation.
    const { history } = this.deps
    history.floor = newest(history.floor, timestamp.version)!
    return null
  }

  decode(bytes: Uint8Array, key: string, node: string): StoredRecord {
    if (bytes[0] !== FORMAT_1 || this.mode === 'unconfirmed') return this.#format2.decode(bytes, key, node)
    const { encryption, format0, writesJson } = this.deps
    const ambiguous = writesJson || format0.isPresent ? undefined : 'buffer'
    return this.recordOf(decodeOldRecord(bytes, key, node, { encryption, ambiguous }), bytes, key)
  }

  /**
   * Converts an old record to the form that reads evaluate. An untrusted record is treated as expired, so it's a miss
   * until a write replaces it.
   */
  recordOf(old: OldRecord, bytes: Uint8Array, key: string): StoredRecord {
    const { wire, obstacle } = old
    let { entry } = old
    if (obstacle === 'key') entry = { ...entry, seal: brokenSealOf(wire.payload) }
    else if (wire.encrypted) entry = this.deps.encryption.encrypt(key, entry)
    const isUnreadable = obstacle !== undefined && obstacle !== 'key'
    if (isUnreadable || this.isBelowFloor(wire.version)) entry = { ...entry, expiresAt: 1, staleFor: 0 }
    const facts = { format: FORMAT_1, version: wire.version, isTombstone: wire.tombstone, owner: this.#owner }
    const record = { ...entry, ...facts, bytes, hasPayload: true, payloadSum: 0 }
    if (old.format === 1 && this.deps.format0.isPresent) this.#surelyFormat1.add(record)
    return record
  }

  isBelowFloor(version: Version): boolean {
    return compareVersions(version, this.deps.history.floor) < 0
  }

  stampingKeys(space: KeySpace, key: string, record: StoredRecord): readonly string[] {
    return record.format === FORMAT_1 ? NO_TAGS : this.#format2.stampingKeys(space, key, record)
  }

  rulingKeys(space: KeySpace, key: string, record: StoredRecord): readonly string[] {
    const { format0 } = this.deps
    const keys = [...this.stampingKeys(space, key, record), ...clearedKeysOf(space), ...bucketsOf(space, record.tags)]
    if (!format0.isPresent || record.format !== FORMAT_1 || this.#surelyFormat1.has(record)) return keys
    const registers = format0.rulingKeys(space, space.nameOf(key)!, record.version)
    return [...keys, ...registers, ...format0.tagKeysToRead(space, record.tags)]
  }

  encode(entry: StoredEntry, version: Version, place: RecordPlace): Uint8Array {
    if (this.mode !== 'mixed') return this.#format2.encode(entry, version, place)
    return encodeFormat1(entry, version, place.key, this.deps.encryption, this.deps.format0.isPresent)
  }

  markersForWrite(space: KeySpace, key: string, tags: readonly string[], watched?: readonly string[]): BothMarkers {
    const timestamps = {
      spaces: clearedKeysOf(space),
      tags: bucketsOf(space, tags),
      watched: watched === undefined ? NO_TAGS : [loadsKeyOf(space), ...bucketsOf(space, watched)],
    }
    if (this.mode === 'mixed') return timestamps
    return { ...this.#format2.markersForWrite(space, key, tags, watched), timestamps }
  }

  markersForLoad(space: KeySpace, key: string): readonly string[] {
    return this.mode === 'mixed' ? NO_TAGS : this.#format2.markersForLoad(space, key)
  }

  canPatch(record: StoredRecord): boolean {
    return this.mode !== 'mixed' && this.#format2.canPatch(record)
  }

  markersForCopy(space: KeySpace, key: string, record: StoredRecord): MarkerGroup {
    return record.format === FORMAT_1 ? NO_MARKERS : this.#format2.markersForCopy(space, key, record)
  }

  async apply(node: RemoteServer, writes: readonly Write[], options: ApplyOptions): Promise<Applied> {
    const { oldServers } = this.deps
    if (writes[0]!.envelope[0] === FORMAT_1) return applyFormat1(node, writes, options, oldServers)
    if (this.mode === 'mixed' && oldServers.has(node)) {
      // An old server has neither markers nor format 2 records for them to invalidate.
      return { outcomes: writes.map(({ action }) => (action >= Opcode.claim ? DONE : { kind: 'format-changed' })) }
    }
    // The format 2 script doesn't check timestamps.
    const run = (some: readonly Write[]): Promise<Applied> => this.#writer.apply(node, some, options)
    return withTimestamps(node, writes, options, run, timestampsOfFormat2)
  }

  async increment(
    node: RemoteServer,
    request: IncrementRequest,
    deadline: number,
    mayStart: boolean,
  ): Promise<Incremented> {
    if (this.mode !== 'mixed') {
      return (
        (await this.#refusalOf(node, request, deadline)) ?? this.#writer.increment(node, request, deadline, mayStart)
      )
    }
    if (request.touches) return { kind: 'read-and-replace' }
    const deleted = this.deps.format0.isPresent ? await this.#deletedByFormat0(node, request, deadline) : undefined
    if (deleted !== undefined && 'error' in deleted) return { kind: 'failed', ...deleted }
    const decode = (bytes: Uint8Array): StoredRecord => this.decode(bytes, request.key, node.id)
    return incrementFormat1(node, request, { deadline, mayStart, deleted, decode })
  }

  /**
   * Makes the caller replace a counter that was cleared only by a timestamp, because the format 2 script would add to
   * its old value.
   */
  async #refusalOf(node: RemoteServer, request: IncrementRequest, deadline: number): Promise<Incremented | undefined> {
    const [cleared, header] = await Promise.all([
      newestTimestamp(node, clearedKeysOf(request.space), { deadline }),
      node.request(['GETRANGE', request.key, '0', '15'], { deadline }),
    ])
    if (cleared === undefined) return undefined
    if ('error' in cleared) return { kind: 'failed', ...cleared }
    node.deps.time.observe(cleared)
    const { reply, error } = header
    const isOlder = reply instanceof Uint8Array && hasVersion(reply) && compareVersions(reply, cleared, VERSION_AT) < 0
    return isOlder || error !== undefined ? { kind: 'read-and-replace' } : undefined
  }

  async #deletedByFormat0(
    node: RemoteServer,
    { space, name }: IncrementRequest,
    deadline: number,
  ): Promise<Version | undefined | Failure> {
    const { format0 } = this.deps
    for (const unread of [() => format0.keysToRead(space), () => format0.unreadLists(space)]) {
      for (const key of unread()) {
        const { reply, error } = await node.request(['GET', key], { deadline })
        if (error !== undefined) return { error, mayHaveRun: false }
        format0.decode(key, reply instanceof Uint8Array ? reply : null)
      }
    }
    const deleted = format0.deletedUpTo(space, name)
    return deleted === NO_VERSION ? undefined : deleted
  }
}

function timestampsOfFormat2({ markers, isCopy }: Write): readonly string[] {
  const { timestamps = NO_MARKERS } = markers as BothMarkers
  return isCopy ? NO_TAGS : keysOf(timestamps)
}

function bucketsOf(space: KeySpace, tags: readonly string[]): string[] {
  return [...new Set(tags.map((tag) => bucketKeyOf(space, tag)))]
}

/**
 * Returns a seal that fails to decrypt, just as the payload did. This defers the error until a caller receives the
 * entry, so an invalidated entry is an ordinary miss.
 */
function brokenSealOf(payload: Uint8Array): Uint8Array {
  const seal = new Uint8Array(SEAL_BYTES)
  seal.set(payload.subarray(0, SOURCE_BYTES))
  return seal
}
