/**
 * Decodes format 0 values for migration. They must already be decrypted.
 *
 * The codecs are 0 (bytes), 1 (UTF-8), 2 (MessagePack with msgpackr's structured clone extensions), 3 (JSON), 4
 * (float64), 5 (Latin-1), and 8–15 (custom).
 *
 * A compressed payload holds the algorithm (1 for deflate or 2 for Brotli), the 32-bit uncompressed length, and the
 * stream.
 */

import { CacheSerializationError } from '@mtaio/exceptions'
import { builtin } from '../../../builtins.js'
import { type Encoded, MAX_BYTES } from '../../../codec/encoded.js'
import { fromJson } from '../../../codec/json-text.js'
import { messageOf } from '../../../codec/refusal.js'
import { asBuffer, decodeUtf8 } from '../../../codec/utf8.js'
import { Format0Reader } from './format-0-msgpack.js'

/** A decoded value, or decompressed bytes that only the custom codec that wrote them can decode. */
export type Format0Value =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'custom'; readonly codecId: number; readonly bytes: Uint8Array }

const FIRST_CUSTOM_ID = 8
const COMPRESSION_HEADER_BYTES = 5

const DECODERS: Readonly<Record<number, (payload: Buffer) => unknown>> = {
  0: (payload) => new Uint8Array(payload),
  1: (payload) => decodeUtf8(payload),
  2: (payload) => new Format0Reader(payload).whole(),
  3: (payload) => fromJson(decodeUtf8(payload)),
  4: (payload) => {
    if (payload.length !== 8) throw new Error('a number has 8 bytes')
    return payload.readDoubleBE()
  },
  5: (payload) => payload.toString('latin1'),
}
const DECOMPRESSORS: Readonly<Record<number, 'inflateRawSync' | 'brotliDecompressSync'>> = {
  1: 'inflateRawSync',
  2: 'brotliDecompressSync',
}

/**
 * Decodes a payload as a format 0 client would. The result doesn't share memory with the payload.
 *
 * As in format 0, a `Buffer` is returned as a `Uint8Array`. The value may be circular, which later formats reject.
 *
 * @throws CacheSerializationError if the bytes aren't valid in format 0, or decompress to more than 64 MiB.
 */
export function decodeFormat0Value(key: string, { codec, compressed, payload }: Encoded): Format0Value {
  try {
    const bytes = compressed ? decompress(asBuffer(payload)) : asBuffer(payload)
    if (codec >= FIRST_CUSTOM_ID) return { kind: 'custom', codecId: codec, bytes: new Uint8Array(bytes) }
    const decode = DECODERS[codec]
    if (decode === undefined) throw new Error(`format 0 has no codec ${codec}`)
    return { kind: 'value', value: decode(bytes) }
  } catch (cause) {
    const message = `cannot read '${key}' of format 0: ${messageOf(cause)}; delete the key or set it again`
    throw new CacheSerializationError(message, { key, cause })
  }
}

function decompress(payload: Buffer): Buffer {
  if (payload.length < COMPRESSION_HEADER_BYTES) throw new Error('it is cut short')
  const decompressor = DECOMPRESSORS[payload[0]!]
  if (decompressor === undefined) throw new Error(`format 0 has no compression ${payload[0]}`)
  const length = payload.readUInt32BE(1)
  if (length > MAX_BYTES) throw new Error(`it has ${length} bytes when inflated, and at most ${MAX_BYTES} are stored`)
  const compressed = payload.subarray(COMPRESSION_HEADER_BYTES)
  const bytes = builtin('node:zlib')[decompressor](compressed, { maxOutputLength: Math.max(1, length) })
  if (bytes.length !== length) throw new Error('it is not as long as it says')
  return bytes
}
