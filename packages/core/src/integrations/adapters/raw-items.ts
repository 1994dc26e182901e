/**
 * Keeps unstorage's binary items intact in a cache whose codec converts bytes, as JSON does. They may be the only copy,
 * so unlike an HTTP response, they can't just be a miss.
 */

import type { Cache } from '../../api/cache.js'
import { typeTagOf } from '../../input/realms.js'
import { internalsOf } from '../../interop/internals.js'

/** A codec that treats bytes as text loses this one. */
const NOT_UTF_8 = 0xff

/** The form that JSON gives a `Buffer`, so items from earlier releases are restored too. */
interface JsonBuffer {
  type: 'Buffer'
  data: number[]
}

/** Returns whether bytes come back from the cache as anything else. A codec that rejects them can't return wrong ones. */
export function convertsBytes(cache: Cache): boolean {
  return keepsBytes(cache, new Uint8Array(1)) === false
}

/** Converts bytes to a form that survives the codec. Returns any other value unchanged. */
export function toJsonBuffer(cache: Cache, value: unknown): unknown {
  const type = typeTagOf(value)
  if (type !== 'Uint8Array' && type !== 'ArrayBuffer') return value
  // Keyv's serializer, for example, loses a plain `Uint8Array` but keeps a `Buffer`, in far less space than this form.
  // The sample must be a copy, and a Buffer's own `slice` shares the item's memory.
  if (type === 'Uint8Array' && keepsBytes(cache, Uint8Array.prototype.slice.call(value, 0, 1))) return value
  return { type: 'Buffer', data: [...new Uint8Array(value as ArrayBuffer)] } satisfies JsonBuffer
}

/** Reverses `toJsonBuffer`. The bytes are a `Buffer` if the runtime has that class. */
export function fromJsonBuffer(stored: unknown): unknown {
  const { type, data } = Object(stored) as Partial<JsonBuffer>
  if (type !== 'Buffer' || !Array.isArray(data)) return stored
  const { Buffer } = globalThis as { Buffer?: { from(data: number[]): Uint8Array } }
  return Buffer?.from(data) ?? new Uint8Array(data)
}

/**
 * Whether bytes of the same class as `sample` survive the codec, or `undefined` if the cache has no codec or the codec
 * throws. It overwrites `sample`.
 */
function keepsBytes(cache: Cache, sample: Uint8Array): boolean | undefined {
  const { codec } = internalsOf(cache).namespace.shared
  if (codec === undefined) return undefined
  try {
    const read = codec.decode('', codec.encode('', sample.fill(NOT_UTF_8)))
    return typeTagOf(read) === 'Uint8Array' && (read as Uint8Array).every((byte) => byte === NOT_UTF_8)
  } catch {
    return undefined
  }
}
