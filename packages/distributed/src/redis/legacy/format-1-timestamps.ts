/**
 * How format 1 invalidates: a record that is older than the *timestamp* of its namespace or of one of its tags is deleted, or has
 * expired. A timestamp is a tombstone that never expires, on every server.
 *
 *   mtaio//cleared     when the namespace was cleared
 *   mtaio//loads       loads that began before this are not stored (`deleteByPrefix`)
 *   mtaio//tag/3f2a    when the tags of this bucket were invalidated: all tags share 65,536 buckets
 *   mtaio//latest      the newest of these timestamps, for all namespaces
 *   mtaio//nodes       the servers that its clients use; it ends 150 s after their last call
 *
 * A missing timestamp means "never invalidated", so a server that evicts one brings entries back.
 */
import { murmur3 } from '../format/hash.js'
import { type KeySpace, TAG_SEED } from '../format/keys.js'
import type { Marker } from '../format/marker.js'
import { instantOf, timeOf, VERSION_BYTES, type Version, writerOf } from '../format/version.js'
import { decodeEnvelope, encodeEnvelope, tombstoneOf, type WireRecord } from './format-1-envelope.js'

/** How far timestamps are ahead of the shared time, ms: more than clients can be apart. Later writes move past them. */
export const AHEAD = 10_000

/**
 * The TTL of the presence key, ms. A client of format 1 renews the key with a call, unless it has done so in the last
 * 60 s.
 */
export const PRESENCE_TTL = 150_000

/** Who has written a timestamp: the edition of its version. */
export const Origin = {
  oldClient: 0,
  /** A client of today, in a mixed key space. */
  mixed: 1,
  /** A client that does not know yet whether the key space is mixed. */
  provisional: 2,
  /** The client that has made the key space mixed: see `../negotiation/detection.ts`. */
  floor: 3,
} as const
export type Origin = (typeof Origin)[keyof typeof Origin]

export interface Timestamp {
  readonly version: Version
  /** Older entries are deleted. Those from here to `version` have expired. */
  readonly deleted: Version
  /** ms since the epoch. */
  readonly expiredAt: number | undefined
}

const EXPIRY_BYTES = VERSION_BYTES + 8

export function originOf(version: Version): number {
  return version[VERSION_BYTES - 1]!
}

export function withOrigin(version: Version, origin: Origin): Version {
  return Uint8Array.of(...version.subarray(0, -2), 0, origin)
}

/** The paths of the namespace and of those above it, the cache itself first. */
export function pathsOf({ root, names }: KeySpace): string[] {
  return [root, ...names].map((_, depth) => [root, ...names.slice(0, depth)].join('/'))
}

export function clearedKeysOf(space: KeySpace): string[] {
  return pathsOf(space).map((path) => `${path}//cleared`)
}

export function loadsKeyOf({ path }: KeySpace): string {
  return `${path}//loads`
}

export function bucketKeyOf({ path }: KeySpace, tag: string): string {
  return `${path}//tag/${bucketOf(tag)}`
}

export function bucketOf(tag: string): string {
  return (murmur3(tag, TAG_SEED) & 0xffff).toString(16).padStart(4, '0')
}

export function latestKeyOf(root: string): string {
  return `${root}//latest`
}

/** The key that shows that a client of format 1 is running. */
export function presenceKeyOf(root: string): string {
  return `${root}//nodes`
}

/** The kind of a timestamp of the cache `root`, and the names of its namespace joined by `/`; `undefined` for any other key. */
export function parseTimestampKey(root: string, key: string): { kind: string; path: string } | undefined {
  const match =
    key.startsWith(root) && /^((?:\/[^/:]+)*)\/\/(cleared$|loads$|tag(?=\/[\da-f]{4}$))/.exec(key.slice(root.length))
  return match ? { kind: match[2]!, path: match[1]!.slice(1) } : undefined
}

/** @param expiry - makes it end the TTL of older entries instead of deleting them; those up to `deleted` stay deleted */
export function encodeTimestamp(
  key: string,
  version: Version,
  expiry?: { readonly deleted: Version; readonly at: number },
): Uint8Array {
  const payload = new Uint8Array(expiry === undefined ? 0 : EXPIRY_BYTES)
  if (expiry !== undefined) {
    payload.set(expiry.deleted)
    new DataView(payload.buffer).setFloat64(VERSION_BYTES, expiry.at)
  }
  return encodeEnvelope(tombstoneOf(version, 0, payload), key)
}

/** Returns `undefined` if there is none, or it is damaged. */
export function decodeTimestamp(key: string, bytes: Uint8Array | null): Timestamp | undefined {
  let record: WireRecord
  try {
    if (bytes === null) return undefined
    record = decodeEnvelope(bytes, key)
  } catch {
    return undefined
  }
  const { version, payload } = record
  if (payload.length !== EXPIRY_BYTES) return { version, deleted: version, expiredAt: undefined }
  const expiredAt = new DataView(payload.buffer, payload.byteOffset).getFloat64(VERSION_BYTES)
  return { version, deleted: payload.slice(0, VERSION_BYTES), expiredAt }
}

/** A timestamp as a marker that stamps nothing, so that one rule judges the records of both formats. */
export function markerOf({ version, deleted, expiredAt }: Timestamp): Marker {
  const instant = instantOf(version)
  return {
    ...{ sweep: 0, stamp: 0, run: 0, keptUntil: Number.POSITIVE_INFINITY, sequence: 0, prefixed: 0 },
    writer: writerOf(version),
    newest: instant,
    invalidated: instant,
    deleted: instantOf(deleted),
    changed: (timeOf(version) - AHEAD) * 1000,
    expirations: expiredAt === undefined ? [] : [{ instant, at: expiredAt }],
  }
}
