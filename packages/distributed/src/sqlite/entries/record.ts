/**
 * The binary format of an entry in the `record` column. Numbers are big-endian:
 *
 *   u32      CRC-32 of the remaining bytes, seeded with a hash of the key
 *   u8       the codec in bits 0–3; bit 4: compressed; bit 5: has details
 *   float64  expiresAt
 *   u32, …   the length and JSON text of the details, if present
 *   …        the payload
 *
 * SQLite doesn't checksum database pages, so without our own checksum, a corrupt page or index could return a wrong
 * value.
 */

import { crc32 } from '../../codec/crc32.js'
import { withRoomForHeader } from '../../codec/headroom.js'
import { asBuffer } from '../../codec/utf8.js'
import type { StoredEntry } from '../../store/cache-store.js'

/** Optional metadata that most entries don't have. It's stored as JSON, where `null` represents `Infinity`. */
interface Details {
  readonly staleFor?: number | null | undefined
  readonly sliding?: { readonly window: number; readonly limit: number | null } | undefined
  /** The authentication data of an encrypted entry, in base64. */
  readonly seal?: string | undefined
  readonly tags?: readonly string[] | undefined
  readonly fingerprint?: string | undefined
  readonly loadedTtl?: number | undefined
}

const FLAGS_AT = 4
const EXPIRY_AT = 5
const HEADER_BYTES = 13
const DETAILS_AT = HEADER_BYTES + 4
const CODEC_BITS = 0x0f
const IS_COMPRESSED = 0x10
const HAS_DETAILS = 0x20
const NO_DETAILS: Details = {}
const NO_TAGS: readonly string[] = []

export function encodeRecord(key: string, entry: StoredEntry): Uint8Array {
  const details = detailsOf(entry)
  const payloadAt = details === undefined ? HEADER_BYTES : DETAILS_AT + Buffer.byteLength(details)
  const record = withRoomForHeader(payloadAt, entry.payload)
  record[FLAGS_AT] = entry.codec | (entry.compressed ? IS_COMPRESSED : 0) | (details === undefined ? 0 : HAS_DETAILS)
  record.writeDoubleBE(entry.expiresAt, EXPIRY_AT)
  if (details !== undefined) record.writeUInt32BE(record.write(details, DETAILS_AT), HEADER_BYTES)
  record.writeUInt32BE(checksumOf(key, record))
  return record
}

/** Decodes a record. Returns `undefined` if it's corrupt or was written for a different key. */
export function decodeRecord(key: string, bytes: unknown): StoredEntry | undefined {
  if (!ArrayBuffer.isView(bytes) || bytes.byteLength < HEADER_BYTES) return undefined
  const record = asBuffer(bytes as Uint8Array)
  if (record.readUInt32BE() !== checksumOf(key, record)) return undefined
  const flags = record[FLAGS_AT]!
  const payloadAt = flags & HAS_DETAILS ? DETAILS_AT + record.readUInt32BE(HEADER_BYTES) : HEADER_BYTES
  const details: Details = flags & HAS_DETAILS ? JSON.parse(record.toString('utf8', DETAILS_AT, payloadAt)) : NO_DETAILS
  const { staleFor = 0, sliding, seal, tags = NO_TAGS, fingerprint, loadedTtl } = details
  return {
    codec: flags & CODEC_BITS,
    compressed: (flags & IS_COMPRESSED) !== 0,
    payload: record.subarray(payloadAt),
    expiresAt: record.readDoubleBE(EXPIRY_AT),
    staleFor: staleFor ?? Number.POSITIVE_INFINITY,
    sliding: sliding && { window: sliding.window, limit: sliding.limit ?? Number.POSITIVE_INFINITY },
    seal: seal === undefined ? undefined : Buffer.from(seal, 'base64'),
    tags,
    fingerprint,
    loadedTtl,
  }
}

function detailsOf({ staleFor, sliding, seal, tags, fingerprint, loadedTtl }: StoredEntry): string | undefined {
  if (staleFor === 0 && tags.length === 0 && (sliding ?? seal ?? fingerprint ?? loadedTtl) === undefined) {
    return undefined
  }
  return JSON.stringify({
    staleFor: staleFor === 0 ? undefined : staleFor,
    sliding,
    seal: seal && asBuffer(seal).toString('base64'),
    tags: tags.length === 0 ? undefined : tags,
    fingerprint,
    loadedTtl,
  } satisfies Details)
}

function checksumOf(key: string, record: Uint8Array): number {
  // Hash the key's UTF-16 code units with FNV-1a, which avoids encoding it as UTF-8.
  let seed = 0x811c9dc5
  for (let at = 0; at < key.length; at++) seed = Math.imul(seed ^ key.charCodeAt(at), 0x01000193)
  return crc32(record, seed >>> 0, record.length, FLAGS_AT)
}
