/**
 * Distinguishes format 0 records from format 1 records, and decrypts them. The formats have the same envelope and first
 * byte, but differ in these ways:
 *
 * - In format 0, bytes 16 and 17 hold the approximate stale time in seconds and load time in milliseconds.
 * - An encrypted format 0 payload holds the secret's ID with a u8 length, a 16-byte salt, a 12-byte nonce, the
 *   ciphertext, and a 16-byte tag. The key is derived with HKDF-SHA-256 using the salt.
 * - Compression and codecs differ, as described in `format-0-values.ts`.
 */

import { createDecipheriv, hkdfSync } from 'node:crypto'
import { BUFFER, CUSTOM_BYTES, CUSTOM_TEXT, type Encoded, MSGPACK } from '../../../codec/encoded.js'
import * as token from '../../../codec/msgpack/msgpack-tokens.js'
import { asBuffer, decodeUtf8, isWellFormed } from '../../../codec/utf8.js'
import { CHECKSUM_BYTES, GRACE_AT } from './format-1-envelope.js'

/** `'json-or-buffer'` means valid JSON with codec 3, which is JSON in format 0 but a `Buffer` in format 1. */
export type PayloadKind = 'format-0' | 'format-1' | 'alike' | 'json-or-buffer'

const SALT = 16
const NONCE = 12
const TAG = 16
const LAST_SHARED_CODEC = 5
const JSON_STARTS = Buffer.from('{["tfn')
const SHARED_EXTENSIONS = [token.UNDEFINED_EXTENSION, token.RECORD_EXTENSION, token.TIMESTAMP_EXTENSION]

/**
 * Returns the format of an unencrypted payload, or `'alike'` if it means the same in both.
 *
 * @param isJsonLikely - Whether to check if a `Buffer` could be JSON, which requires parsing it.
 */
export function kindOf({ codec, compressed, payload }: Encoded, isJsonLikely: boolean): PayloadKind {
  // A deflate stream that's shorter than its content never starts with 1 or 2.
  if (compressed) return payload[0] === 1 || payload[0] === 2 ? 'format-0' : 'format-1'
  if (codec === MSGPACK) return hasStructuredClone(payload) ? 'format-0' : 'alike'
  if (codec === BUFFER) return kindOfCodec3(payload, isJsonLikely)
  if (codec <= LAST_SHARED_CODEC || codec === CUSTOM_BYTES) return 'alike'
  return codec >= CUSTOM_TEXT ? 'format-0' : 'format-1'
}

/** Format 0 never stored numbers or well-formed strings as JSON, but used JSON for other strings with any codec. */
function kindOfCodec3(payload: Uint8Array, isJsonLikely: boolean): PayloadKind {
  if (!JSON_STARTS.includes(payload[0] ?? 0)) return 'format-1'
  if (!isJsonLikely && payload[0] !== JSON_STARTS[2]) return 'alike'
  try {
    const text = decodeUtf8(payload)
    const value: unknown = JSON.parse(text)
    if (JSON.stringify(value) !== text) return 'format-1'
    if (typeof value === 'string') return isWellFormed(value) ? 'format-1' : 'format-0'
    return 'json-or-buffer'
  } catch {
    return 'format-1'
  }
}

/** Checks for a MessagePack map or structured clone extension. Format 1 uses neither with this codec. */
function hasStructuredClone(payload: Uint8Array): boolean {
  const bytes = asBuffer(payload)
  const sizeAt = (at: number, width: number): number => (at + width > bytes.length ? 0 : bytes.readUIntBE(at, width))
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at++]!
    if (first < token.FIXMAP || first >= token.NEGATIVE_FIXINT) continue
    if (first < token.FIXARRAY || first >= token.MAP16) return true
    if (first < token.FIXSTR) continue
    if (first < token.NIL) at += first - token.FIXSTR
    else if (first >= token.ARRAY16) at += 2 << (first - token.ARRAY16)
    else if (first >= token.STR8) at += (1 << (first - token.STR8)) + sizeAt(at, 1 << (first - token.STR8))
    else if (first >= token.FIXEXT1) {
      if (!SHARED_EXTENSIONS.includes(bytes[at]!)) return true
      at += 1 + (1 << (first - token.FIXEXT1))
    } else if (first >= token.UINT8) at += 1 << ((first - token.UINT8) % 4)
    else if (first === token.FLOAT64) at += 8
    else if (first >= token.EXT8) {
      // The only such extension in both formats is a 12-byte date.
      if (first !== token.EXT8 || bytes[at + 1] !== token.TIMESTAMP_EXTENSION) return true
      at += 2 + bytes[at]!
    } else if (first >= token.BIN8) at += (1 << (first - token.BIN8)) + sizeAt(at, 1 << (first - token.BIN8))
  }
  return false
}

/** Returns how long format 0 keeps a record after it expires, in milliseconds. */
export function format0StaleFor(envelope: Uint8Array): number {
  const code = envelope[GRACE_AT]!
  return 1000 * (code < 8 ? code : (8 + (code & 7)) * 2 ** ((code >>> 3) - 1))
}

/**
 * Decrypts a format 0 payload. Returns `undefined` if none of the secrets works for this key.
 *
 * @param payload - The encrypted part of `envelope`.
 */
export function decryptFormat0(
  key: string,
  envelope: Uint8Array,
  payload: Uint8Array,
  secrets: Iterable<Uint8Array>,
): Uint8Array | undefined {
  const nonceAt = 1 + (payload[0] ?? 0) + SALT
  if (payload.length < nonceAt + NONCE + TAG) return undefined
  const keyLength = Buffer.alloc(4)
  keyLength.writeUInt32BE(Buffer.byteLength(key))
  const header = envelope.subarray(0, envelope.length - CHECKSUM_BYTES - payload.length)
  const context = Buffer.concat([keyLength, Buffer.from(key), header, payload.subarray(0, nonceAt)])
  for (const secret of secrets) {
    const derived = hkdfSync('sha256', secret, payload.subarray(nonceAt - SALT, nonceAt), 'mtaio/envelope/1', 32)
    const nonce = payload.subarray(nonceAt, nonceAt + NONCE)
    const decipher = createDecipheriv('aes-256-gcm', new Uint8Array(derived), nonce, { authTagLength: TAG })
    decipher.setAAD(context).setAuthTag(payload.subarray(-TAG))
    try {
      return Buffer.concat([decipher.update(payload.subarray(nonceAt + NONCE, -TAG)), decipher.final()])
    } catch {
      // Format 0 identified secrets by name, but the current option doesn't have names, so try each secret.
    }
  }
  return undefined
}
