/**
 * Reads format 0 invalidations. A record is deleted or expired unless it's newer than the *registers* of its namespaces
 * and tags. Registers are permanent tombstones stored on every server, and are no longer written.
 *
 *     !cleared:mtaio/sessions    when the namespace was cleared or, if the edition isn't 0, its prefix list changed
 *     !prefixes:mtaio/sessions   that list, with the same version. Each item: 14-byte version, u16 length, UTF-8
 *     !tag:mtaio:3f2a            when this bucket's tags were deleted
 *     !stale:mtaio:3f2a          when they were expired. That time (u64, ms) and a checksum follow the envelope
 *     !newest:mtaio              the newest register
 *     !whole:mtaio, !members:mtaio   information about the servers
 *
 * Redis Cluster has 16 copies of each register, from `{0}!cleared:mtaio` to `{15}!cleared:mtaio`.
 */

import { RecentMap } from '@mtaio/core/engine'
import { murmur3 } from '../../../store/hash.js'
import { endOfText, textAt, VERSION_AT } from '../../format/envelope.js'
import { escapeGlob, type KeySpace } from '../../format/keys.js'
import type { Marker } from '../../format/marker.js'
import { isOldEnvelope } from '../../format/old-data.js'
import { compareVersions, copyVersion, NO_VERSION, newest, VERSION_BYTES, type Version } from '../../format/version.js'
import type { SlotStrategyChoice } from '../../per-server/slot-strategy.js'
import { decodeEnvelope } from './format-1-envelope.js'
import { bucketOf, markerOf, pathsOf } from './format-1-timestamps.js'

interface PrefixRule {
  readonly prefix: string
  readonly version: Version
}

/** A namespace's register and prefix list, as last read. */
interface Cleared {
  readonly version: Version
  /** `undefined` until the list has been read. A `clear` is a rule with the prefix `''`. */
  readonly rules: readonly PrefixRule[] | undefined
}

const REGISTER_BYTES = 28
const EXPIRED_AT_BYTES = 12
/** The size limit for cached prefixes. */
const MAX_CACHED_BYTES = 8 * 1024 * 1024
const ITEM_WEIGHT = 200
const KEY = /^(?:\{\d+\})?(!(cleared|prefixes|tag|stale|newest|whole|members):(.*))$/s

/** Returns a pattern that matches all permanent format 0 keys, and may also match unrelated keys. */
export function format0PatternOf(root: string): string {
  return `*!*:${escapeGlob(root)}*`
}

export function isFormat0Key(root: string, key: string): boolean {
  const path = KEY.exec(key)?.[3]
  return path?.startsWith(root) === true && /^(?:$|[/:])/.test(path.slice(root.length))
}

export class Format0Registers {
  /** True if a key specific to format 0 has been found. Otherwise, registers aren't read. */
  isPresent = false
  /** Keyed by namespace path. */
  readonly #known = new RecentMap<Cleared>(MAX_CACHED_BYTES)

  constructor(private readonly slotStrategies: SlotStrategyChoice) {}

  tagKeysToRead({ path }: KeySpace, tags: readonly string[]): string[] {
    if (!this.isPresent) return []
    return tags.flatMap((tag) => ['tag', 'stale'].map((kind) => this.#keyOf(kind, `${path}:${bucketOf(tag)}`)))
  }

  /** Returns the namespace registers that apply to a record, and the keys of any unread prefix lists. */
  rulingKeys(space: KeySpace, name: string, version: Version): string[] {
    if (!this.isPresent) return []
    return pathsOf(space).flatMap((path) => {
      const known = this.#known.get(path)
      const register = this.#keyOf('cleared', path)
      if (known === undefined || compareVersions(known.version, version) < 0) return register
      if (known.rules === undefined) return [register, this.#keyOf('prefixes', path)]
      return compareVersions(this.#deletedUpTo(space, path, name), version) >= 0 ? register : []
    })
  }

  /** Decodes a register as a marker without a stamp. Returns `undefined` if the key isn't a register's. */
  decode(key: string, bytes: Uint8Array | null): Marker | null | undefined {
    const match = this.isPresent ? KEY.exec(key) : null
    if (match === null) return undefined
    const [, name, kind, path] = match as unknown as [string, string, string, string]
    if (kind === 'prefixes') return this.#learnList(path, name, bytes)
    if (bytes === null || !isOldEnvelope(bytes.subarray(0, REGISTER_BYTES), name)) return null
    const version = copyVersion(bytes, VERSION_AT)
    if (kind === 'cleared') this.#learnRegister(path, version)
    if (kind !== 'stale') return markerOf({ version, deleted: version, expiredAt: undefined })
    // A register copied by a repair doesn't include the time, but its entries expired long before this read anyway.
    const isWhole = bytes.length === REGISTER_BYTES + EXPIRED_AT_BYTES
    const expiredAt = isWhole ? Number(Buffer.from(bytes).readBigUInt64BE(REGISTER_BYTES)) : 1
    return markerOf({ version, deleted: NO_VERSION, expiredAt })
  }

  /** Prefixes apply to the namespace's own entries. Only `''` also applies to nested namespaces. */
  #deletedUpTo(space: KeySpace, path: string, name: string): Version {
    const known = this.#known.get(path)
    if (known?.rules === undefined) return known?.version ?? NO_VERSION
    const own = path === space.path ? name : ''
    const rules = known.rules.filter(({ prefix }) => own.startsWith(prefix))
    return rules.reduce((found, { version }) => newest(found, version)!, NO_VERSION)
  }

  #learnRegister(path: string, version: Version): void {
    if (compareVersions(version, this.#known.get(path)?.version ?? NO_VERSION) <= 0) return
    const isAboutPrefixes = version[12] !== 0 || version[13] !== 0
    const rules = isAboutPrefixes ? undefined : [{ prefix: '', version }]
    this.#known.set(path, { version, rules }, path.length + ITEM_WEIGHT)
  }

  /** A register whose list is missing deletes everything, as it did in format 0. */
  #learnList(path: string, name: string, bytes: Uint8Array | null): null {
    const known = this.#known.get(path)
    if (known === undefined || bytes === null || !isOldEnvelope(bytes, name)) return null
    const { version, payload } = decodeEnvelope(bytes, name)
    if (compareVersions(version, known.version) < 0) return null
    this.#known.delete(path)
    this.#known.set(path, { version, rules: rulesIn(payload) }, path.length + ITEM_WEIGHT + 4 * payload.length)
    return null
  }

  /** A register and its list are read from the same copy. */
  #keyOf(kind: string, rest: string): string {
    const copy = this.slotStrategies.current.kind === 'slotted' ? `{${(murmur3(rest, 0) >>> 0) % 16}}` : ''
    return `${copy}!${kind}:${rest}`
  }
}

function rulesIn(list: Uint8Array): PrefixRule[] {
  const rules: PrefixRule[] = []
  for (let at = 0; at < list.length; at = endOfText(list, at + VERSION_BYTES)) {
    rules.push({ version: copyVersion(list, at), prefix: textAt(list, at + VERSION_BYTES) })
  }
  return rules
}
