/** Finds and decodes the keys that may have invalidated a record: markers, format 1 timestamps, and format 0 registers. */

import type { StoredRecord } from '../../format/envelope.js'
import { KeySpace } from '../../format/keys.js'
import type { Markers } from '../../format/marker.js'
import { decodeMarkers } from '../../format/marker.js'
import { FORMAT_1 } from '../../format/old-data.js'
import { compareVersions, NO_VERSION, newest, type Version } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import { Format0Registers } from './format-0-registers.js'
import type { OldRecord } from './format-1-entries.js'
import { bucketKeyOf, clearedKeysOf, decodeTimestamp, markerOf, Origin, originOf } from './format-1-timestamps.js'

export class OldFormats {
  readonly format0: Format0Registers
  /** Old records below this version may have been invalidated by a 1.x client without a timestamp. */
  #floor = NO_VERSION
  /** Timestamps that a 1.x client wrote just in case. It also wrote a marker, which decides for format 2 records. */
  readonly #provisional = new Set<string>()

  constructor(private readonly servers: ServerSet) {
    this.format0 = new Format0Registers(servers.slotStrategies)
  }

  isBelowFloor(version: Version): boolean {
    return compareVersions(version, this.#floor) < 0
  }

  recordOf({ wire, entry }: OldRecord, bytes: Uint8Array): StoredRecord {
    const { rootLength } = new KeySpace(this.servers.deps.root)
    const facts = { format: FORMAT_1, version: wire.version, isTombstone: wire.tombstone, rootLength }
    return { ...entry, ...facts, bytes, hasPayload: true, payloadSum: 0 }
  }

  rulingKeys(space: KeySpace, key: string, record: StoredRecord, old: OldRecord | undefined): readonly string[] {
    const timestamps = [...clearedKeysOf(space), ...record.tags.map((tag) => bucketKeyOf(space, tag))]
    if (old === undefined) {
      const binding = timestamps.filter((each) => !this.#provisional.has(each))
      return [...this.servers.stampingKeys(space, key, record), ...binding]
    }
    if (old.format === 1) return timestamps
    const registers = this.format0.rulingKeys(space, space.nameOf(key)!, record.version)
    return [...timestamps, ...registers, ...this.format0.tagKeysToRead(space, record.tags)]
  }

  decodeMarkers(keys: readonly string[], values: readonly (Uint8Array | null)[]): Markers {
    const markers = decodeMarkers(this.servers.deps.root, keys, values)
    for (const [i, key] of keys.entries()) {
      const register = this.format0.decode(key, values[i]!)
      if (register !== undefined) markers.set(key, register)
      else if (key[this.servers.deps.root.length] === '/') {
        const timestamp = decodeTimestamp(key, values[i]!)
        const isFloor = timestamp !== undefined && originOf(timestamp.version) === Origin.floor
        if (timestamp !== undefined && originOf(timestamp.version) === Origin.provisional) this.#provisional.add(key)
        if (isFloor) this.#floor = newest(this.#floor, timestamp.version)!
        markers.set(key, timestamp === undefined || isFloor ? null : markerOf(timestamp))
      }
    }
    return markers
  }
}
