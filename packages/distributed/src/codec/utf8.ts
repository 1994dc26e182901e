/** Helpers for lossless UTF-8 conversion, in which no characters are replaced or dropped. */
import { isAscii } from 'node:buffer'
import { allocatePayload, LARGE_PAYLOAD_BYTES } from './headroom.js'

/** From this length on, checking for ASCII and reading it as Latin-1 is faster than decoding it as UTF-8. */
const WORTH_CHECKING = 1024

/** Whether the text is free of lone surrogates, which UTF-8 can't encode. */
export function isWellFormed(text: string): boolean {
  return text.isWellFormed()
}

/** Encodes well-formed text as a payload. */
export function encodeUtf8(text: string): Buffer {
  if (text.length < LARGE_PAYLOAD_BYTES) return Buffer.from(text)
  const bytes = allocatePayload(Buffer.byteLength(text))
  bytes.write(text)
  return bytes
}

/** Decodes UTF-8. Unlike a default `TextDecoder`, it preserves a leading byte order mark. */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  const isLongAscii = end - start >= WORTH_CHECKING && isAscii(bytes.subarray(start, end))
  return asBuffer(bytes).toString(isLongAscii ? 'latin1' : 'utf8', start, end)
}

/** Returns a `Buffer` over the same memory. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return bytes instanceof Buffer ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}
