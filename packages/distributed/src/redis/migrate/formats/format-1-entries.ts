/**
 * Decodes format 0 and 1 records into entries.
 *
 * - Format 1 doesn't have fields for a sliding expiration, fingerprint, or loaded TTL. They're stored in an extra tag,
 *   which old clients preserve and ignore. That tag also proves that a record isn't in format 0.
 * - Format 1 encryption binds the payload to the rest of the record, so converting in either direction requires
 *   re-encrypting it. The layout is an 8-byte secret ID, a 16-byte salt, the ciphertext, and a 16-byte tag.
 */
import { FOREVER } from '@mtaio/core/engine'
import { crc32 } from '../../../codec/crc32.js'
import { CUSTOM_BYTES, type Encoded } from '../../../codec/encoded.js'
import { decryptBytes, type Encryption, SOURCE_BYTES } from '../../../codec/encryption.js'
import { ValueCodec } from '../../../codec/value-codec.js'
import type { StoredEntry } from '../../../store/cache-store.js'
import { checksumSeed } from '../../format/envelope.js'
import { putWord, timeOf } from '../../format/version.js'
import { decryptFormat0, format0StaleFor, kindOf, type PayloadKind } from './format-0-records.js'
import { decodeFormat0Value } from './format-0-values.js'
import { CHECKSUM_BYTES, decodeEnvelope, type WireRecord } from './format-1-envelope.js'

/**
 * Why an old record can't be read: its secret is missing, it could be JSON or a `Buffer`, its codec is unknown, or its
 * value is unsupported.
 */
export type Obstacle = 'key' | 'ambiguous' | 'codec' | 'value' | 'doubt'

/** A record of format 0 or 1. */
export interface OldRecord {
  readonly wire: WireRecord
  /** The decrypted entry in the current encoding, unless there's an obstacle. */
  readonly entry: StoredEntry
  /** `undefined` if the record could be in either format. */
  readonly format: 0 | 1 | undefined
  readonly obstacle: Obstacle | undefined
}

export interface OldRecordOptions {
  readonly encryption: Encryption
  /** How to read a payload that's JSON in format 0 but a `Buffer` in format 1, or `undefined` if unknown. */
  readonly ambiguous: 'json' | 'buffer' | undefined
  /** The format 0 codec IDs, other than 15, that the cache's `codec` can decode. */
  readonly codecIds?: readonly number[] | undefined
}

const EXTENSION_TAG = '\u0000mtaio:'
const MINUTE = 60_000

type Extension = Pick<StoredEntry, 'sliding' | 'fingerprint' | 'loadedTtl'>

/** @throws CacheSerializationError if the bytes aren't a valid record for this key. */
export function decodeOldRecord(bytes: Uint8Array, key: string, node: string, options: OldRecordOptions): OldRecord {
  const wire = decodeEnvelope(bytes, key, node)
  const { codec, compressed, expiresAt, grace, tags, payload } = wire
  const isExtended = tags.at(-1)?.startsWith(EXTENSION_TAG) === true
  let entry: StoredEntry = {
    codec,
    compressed,
    payload,
    expiresAt: expiresAt || FOREVER,
    staleFor: grace * MINUTE,
    seal: undefined,
    tags: isExtended ? tags.slice(0, -1) : tags,
    ...(isExtended ? extensionIn(tags.at(-1)!.slice(EXTENSION_TAG.length)) : NO_EXTENSION),
  }
  // Only format 1 gives a loaded value a version without a time.
  let kind: PayloadKind | undefined = isExtended || timeOf(wire.version) === 0 ? 'format-1' : undefined
  if (wire.encrypted) {
    const plain = decryptFormat1(bytes, wire, key, options.encryption)
    const either = plain ?? decryptFormat0(key, bytes, payload, options.encryption.secrets)
    if (either === undefined) return { wire, entry, format: kind && 1, obstacle: 'key' }
    entry = { ...entry, payload: either }
    kind = plain === undefined ? 'format-0' : 'format-1'
  }
  kind ??= wire.tombstone ? 'alike' : kindOf(entry, options.ambiguous !== 'buffer')
  if (kind === 'alike' || kind === 'format-1') {
    return { wire, entry, format: kind === 'alike' ? undefined : 1, obstacle: undefined }
  }
  if (kind === 'json-or-buffer' && options.ambiguous === undefined) {
    return { wire, entry, format: undefined, obstacle: 'ambiguous' }
  }
  const format = kind === 'format-0' ? 0 : undefined
  const value = reencode(key, entry, options.codecIds ?? [])
  entry = { ...entry, staleFor: format0StaleFor(bytes) }
  return typeof value === 'string'
    ? { wire, entry, format, obstacle: value }
    : { wire, entry: { ...entry, ...value }, format, obstacle: undefined }
}

function decryptFormat1(
  bytes: Uint8Array,
  record: WireRecord,
  key: string,
  encryption: Encryption,
): Uint8Array | undefined {
  try {
    const keys = encryption.keysFrom(record.payload.subarray(0, SOURCE_BYTES), key)
    return decryptBytes(keys, record.payload.subarray(SOURCE_BYTES), contextOf(bytes, record, key), key)
  } catch {
    return undefined
  }
}

/** Converts a format 0 value to the current encoding, without compression. */
function reencode(key: string, encoded: Encoded, codecIds: readonly number[]): Encoded | Obstacle {
  try {
    const decoded = decodeFormat0Value(key, encoded)
    if (decoded.kind === 'value') return new ValueCodec().encode(key, decoded.value)
    const isKnown = decoded.codecId === CUSTOM_BYTES || codecIds.includes(decoded.codecId)
    return isKnown ? { codec: CUSTOM_BYTES, compressed: false, payload: decoded.bytes } : 'codec'
  } catch {
    return 'value'
  }
}

const NO_EXTENSION: Extension = { sliding: undefined, fingerprint: undefined, loadedTtl: undefined }

function extensionIn(text: string): Extension {
  try {
    const [window, limit, fingerprint, loadedTtl] = JSON.parse(text) as [number?, number?, string?, number?]
    const sliding = window ? { window, limit: limit ?? FOREVER } : undefined
    return { sliding, fingerprint: fingerprint ?? undefined, loadedTtl: loadedTtl ?? undefined }
  } catch {
    return NO_EXTENSION
  }
}

/** Returns the additional authenticated data: the rest of the envelope, and the key. */
function contextOf(bytes: Uint8Array, { payload }: WireRecord, key: string): Uint8Array {
  const end = bytes.length - CHECKSUM_BYTES - payload.length
  const context = Buffer.concat([bytes.subarray(0, end + CHECKSUM_BYTES), Buffer.from(key)])
  putWord(context, end, crc32(context, checksumSeed(key), end))
  return context
}
