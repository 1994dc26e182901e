/** Writes record format 1, which the product only reads. `redis/migrate/formats/format-1-envelope.ts` describes the layout. */
import { crc32 } from '../src/codec/crc32.js'
import { checksumSeed } from '../src/redis/format/envelope.js'
import type { Version } from '../src/redis/format/version.js'
import type { WireRecord } from '../src/redis/migrate/formats/format-1-envelope.js'

export function tombstoneOf(version: Version, expiresAt: number, payload: Uint8Array = new Uint8Array(0)): WireRecord {
  const plain = { compressed: false, encrypted: false, codec: 0, grace: 0, tags: [] }
  return { version, tombstone: true, expiresAt, payload, ...plain }
}

export function encodeEnvelope(record: WireRecord, key: string): Uint8Array {
  const { tombstone, compressed, encrypted, codec, version, expiresAt, grace, tags, payload } = record
  const isTagged = tags.length > 0
  const flags = Number(tombstone) | (Number(compressed) << 1) | (Number(encrypted) << 2) | (Number(isTagged) << 3)
  const tagBytes = tags.flatMap((tag) => [integer(Buffer.byteLength(tag), 2), Buffer.from(tag)])
  const body = Buffer.concat([
    Buffer.of(1, flags | (codec << 4)),
    version,
    integer(grace, 2),
    integer(expiresAt, 6),
    ...(isTagged ? [integer(tags.length, 1), ...tagBytes] : []),
    payload,
  ])
  return Uint8Array.from(Buffer.concat([body, integer(crc32(body, checksumSeed(key), body.length), 4)]))
}

/** Encodes the invalidation of a tag or namespace. With `expiry`, it only expires the entries. */
export function encodeTimestamp(key: string, version: Version, expiry?: { deleted: Version; at: number }): Uint8Array {
  if (expiry === undefined) return encodeEnvelope(tombstoneOf(version, 0), key)
  const at = Buffer.alloc(8)
  at.writeDoubleBE(expiry.at)
  return encodeEnvelope(tombstoneOf(version, 0, Buffer.concat([expiry.deleted, at])), key)
}

function integer(value: number, length: number): Buffer {
  const bytes = Buffer.alloc(length)
  bytes.writeUIntBE(value, 0, length)
  return bytes
}
