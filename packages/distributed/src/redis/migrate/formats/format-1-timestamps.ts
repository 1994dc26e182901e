/**
 * Format 1 invalidation. A record is deleted or expired if it's older than the *timestamp* of its namespace or one of
 * its tags. A timestamp is a permanent tombstone stored on every server.
 *
 *     mtaio//cleared     when the namespace was cleared
 *     mtaio//loads       loads that began before this time aren't stored (`deleteByPrefix`)
 *     mtaio//tag/3f2a    when this bucket's tags were invalidated; all tags share 65,536 buckets
 *     mtaio//latest      the newest of these timestamps across all namespaces
 *     mtaio//nodes       the servers that format 1 clients use; expires 150 seconds after its last renewal
 *
 * A missing timestamp means "never invalidated," so evicting one restores invalidated entries.
 */
import { murmur3 } from '../../../store/hash.js'
import { type KeySpace, TAG_SEED } from '../../format/keys.js'
import type { Marker } from '../../format/marker.js'
import { clientIdOf, instantOf, timeOf, VERSION_BYTES, type Version } from '../../format/version.js'
import { decodeEnvelope, type WireRecord } from './format-1-envelope.js'

/**
 * How far timestamps are ahead of the shared time, in milliseconds. This exceeds the possible clock skew between
 * clients. Later writes get versions past the timestamp.
 */
export const AHEAD = 10_000

/** The kind of client that wrote a timestamp, stored in its version's edition field. */
export const Origin = {
  oldClient: 0,
  /** A current client in a mixed key space. */
  mixed: 1,
  /** A client that does not know yet whether the key space is mixed. */
  provisional: 2,
  /** The client that has made the key space mixed. */
  floor: 3,
} as const
export type Origin = (typeof Origin)[keyof typeof Origin]

export interface Timestamp {
  readonly version: Version
  /** Entries older than this are deleted, and those between this and `version` are expired. */
  readonly deleted: Version
  /** ms since the epoch. */
  readonly expiredAt: number | undefined
}

const EXPIRY_BYTES = VERSION_BYTES + 8

export function originOf(version: Version): number {
  return version[VERSION_BYTES - 1]!
}

/** Returns the paths of the namespace and its ancestors, starting with the root. */
export function pathsOf({ root, names }: KeySpace): string[] {
  return [root, ...names].map((_, depth) => [root, ...names.slice(0, depth)].join('/'))
}

export function clearedKeysOf(space: KeySpace): string[] {
  return pathsOf(space).map((path) => `${path}//cleared`)
}

export function bucketKeyOf({ path }: KeySpace, tag: string): string {
  return `${path}//tag/${bucketOf(tag)}`
}

export function bucketOf(tag: string): string {
  return (murmur3(tag, TAG_SEED) & 0xffff).toString(16).padStart(4, '0')
}

/**
 * Returns a timestamp key's kind and `/`-separated namespace path, or `undefined` if the key isn't a timestamp under
 * `root`.
 */
export function parseTimestampKey(root: string, key: string): { kind: string; path: string } | undefined {
  const match =
    key.startsWith(root) && /^((?:\/[^/:]+)*)\/\/(cleared$|loads$|tag(?=\/[\da-f]{4}$))/.exec(key.slice(root.length))
  return match ? { kind: match[2]!, path: match[1]!.slice(1) } : undefined
}

/** Returns `undefined` if the timestamp is missing or corrupt. */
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

/** Converts a timestamp to a marker without a stamp, so that the same code can classify records in both formats. */
export function markerOf({ version, deleted, expiredAt }: Timestamp): Marker {
  const instant = instantOf(version)
  return {
    ...{ sweep: 0, stamp: 0, run: 0, keptUntil: Number.POSITIVE_INFINITY, sequence: 0, prefixed: 0 },
    clientId: clientIdOf(version),
    newest: instant,
    invalidated: instant,
    deleted: instantOf(deleted),
    changed: (timeOf(version) - AHEAD) * 1000,
    expirations: expiredAt === undefined ? [] : [{ instant, at: expiredAt }],
  }
}
