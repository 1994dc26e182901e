/**
 * Tells the records of format 0 from those of format 1, and decrypts them. Both have the same envelope and the same first byte.
 * They differ in:
 *
 * - bytes 16 and 17: in format 0 the stale time in seconds and the time of the load in ms, each as a coarse number
 * - encryption: u8 length and id of the secret, 16 bytes salt, 12 nonce, the ciphertext, 16 tag; the key is HKDF-SHA-256 of the salt
 * - compression and codecs: see `format-0-values.ts`
 */

import { createDecipheriv, hkdfSync } from 'node:crypto'
import { BUFFER, CUSTOM_BYTES, CUSTOM_TEXT, type Encoded, MSGPACK } from '../../codec/encoded.js'
import * as token from '../../codec/msgpack-tokens.js'
import { asBuffer, decodeUtf8, isWellFormed } from '../../codec/utf8.js'
import { CHECKSUM_BYTES, GRACE_AT } from './format-1-envelope.js'

/** `'json-or-buffer'`: the codec 3 is JSON in format 0 and a `Buffer` in format 1, and the bytes are JSON. */
export type PayloadKind = 'format-0' | 'format-1' | 'alike' | 'json-or-buffer'

const SALT = 16
const NONCE = 12
const TAG = 16
const LAST_SHARED_CODEC = 5
const JSON_STARTS = Buffer.from('{["tfn')
const SHARED_EXTENSIONS = [token.UNDEFINED_EXTENSION, token.RECORD_EXTENSION, token.TIMESTAMP_EXTENSION]

/**
 * Which format has written a payload that is not encrypted. `'alike'` if it means the same in both.
 *
 * @param isJsonLikely - whether to find out if a `Buffer` could be JSON, which takes as long as parsing it
 */
export function kindOf({ codec, compressed, payload }: Encoded, isJsonLikely: boolean): PayloadKind {
  // No deflate stream that is shorter than its content begins with one of these.
  if (compressed) return payload[0] === 1 || payload[0] === 2 ? 'format-0' : 'format-1'
  if (codec === MSGPACK) return hasStructuredClone(payload) ? 'format-0' : 'alike'
  if (codec === BUFFER) return kindOfCodec3(payload, isJsonLikely)
  if (codec <= LAST_SHARED_CODEC || codec === CUSTOM_BYTES) return 'alike'
  return codec >= CUSTOM_TEXT ? 'format-0' : 'format-1'
}

/** Format 0 stored neither numbers nor well-formed strings as JSON, and all other strings under any codec. */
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

/** Whether MessagePack has a map or an extension of structured clones. Format 1 has neither under this codec. */
function hasStructuredClone(payload: Uint8Array): boolean {
  const bytes = asBuffer(payload)
  const sizeAt = (at: number, width: number): number => (at + width > bytes.length ? 0 : bytes.readUIntBE(at, width))
  for (let at = 0; at < bytes.length; ) {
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
      // The only shared one is a date of twelve bytes.
      if (first !== token.EXT8 || bytes[at + 1] !== token.TIMESTAMP_EXTENSION) return true
      at += 2 + bytes[at]!
    } else if (first >= token.BIN8) at += (1 << (first - token.BIN8)) + sizeAt(at, 1 << (first - token.BIN8))
  }
  return false
}

/** How long format 0 keeps a record after its expiry, ms. */
export function format0StaleFor(envelope: Uint8Array): number {
  const code = envelope[GRACE_AT]!
  return 1000 * (code < 8 ? code : (8 + (code & 7)) * 2 ** ((code >>> 3) - 1))
}

/**
 * Returns the plain payload; `undefined` if none of the secrets has encrypted it under this key in format 0.
 *
 * @param payload - the part of `envelope` that holds it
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
      // The ids of that time were names, which today's option does not have: the next secret may be the one.
    }
  }
  return undefined
}
