/**
 * Record format 1. Big endian.
 *
 *   0        format, 0x01
 *   1        flags: bit 0 tombstone, bit 1 compressed, bit 2 encrypted, bit 3 tagged, bits 4–7 codec
 *   2–15     version
 *   16–17    how long servers keep the record after it expires, in minutes
 *   18–23    expiry, ms since the epoch; 0 = never
 *   24…      if tagged: u8 count, then for each tag u16 length and UTF-8
 *   …        payload
 *   last 4   CRC-32 of the preceding bytes, seeded with a hash of the key
 *
 * The checksum detects corruption, other applications' values, and records that belong to another key.
 */
import { endOfText, invalidRecordError, NO_TAGS, textAt, VERSION_AT, viewOf } from '../../format/envelope.js'
import { isOldEnvelope } from '../../format/old-data.js'
import { copyVersion, type Version, wordAt } from '../../format/version.js'

/** An immutable format 1 record. */
export interface WireRecord {
  readonly version: Version
  /** True if the key was deleted. If `expiresAt` is 0, this is an invalidation timestamp, which may have a payload. */
  readonly tombstone: boolean
  readonly compressed: boolean
  /** Encryption is applied after compression. */
  readonly encrypted: boolean
  /** The payload's codec ID, from 0 to 15. */
  readonly codec: number
  /** When the value expires, ms since the epoch; 0 = never. */
  readonly expiresAt: number
  /** How many minutes servers keep the expired value, for readers that accept stale values. At most 65,535. */
  readonly grace: number
  readonly tags: readonly string[]
  readonly payload: Uint8Array
}

const TOMBSTONE = 1
const COMPRESSED = 2
const ENCRYPTED = 4
const TAGGED = 8
export const GRACE_AT = 16
const BODY_AT = 24
export const CHECKSUM_BYTES = 4

/**
 * Decodes a record in O(size) time. Its payload is a view into `bytes`, but its version is a copy.
 *
 * @param node - The server that returned the bytes, for the error message.
 * @throws CacheSerializationError naming the key and server, if the bytes aren't a valid envelope for this key.
 */
export function decodeEnvelope(bytes: Uint8Array, key: string, node?: string): WireRecord {
  const end = bytes.length - CHECKSUM_BYTES
  if (!isOldEnvelope(bytes, key)) throw invalidRecordError(bytes, key, node)
  const flags = bytes[1]!
  let tags = NO_TAGS
  let at = BODY_AT
  if ((flags & TAGGED) !== 0) {
    tags = Array.from({ length: bytes[at++]! }, () => {
      const start = at
      at = endOfText(bytes, start)
      if (!(at <= end)) throw invalidRecordError(bytes, key, node)
      return textAt(bytes, start)
    })
  }
  const high = wordAt(bytes, GRACE_AT)
  return {
    version: copyVersion(bytes, VERSION_AT),
    tombstone: (flags & TOMBSTONE) !== 0,
    compressed: (flags & COMPRESSED) !== 0,
    encrypted: (flags & ENCRYPTED) !== 0,
    codec: flags >>> 4,
    expiresAt: (high & 0xffff) * 0x1_0000_0000 + wordAt(bytes, GRACE_AT + 4),
    grace: high >>> 16,
    tags,
    payload: viewOf(bytes, at, end),
  }
}
