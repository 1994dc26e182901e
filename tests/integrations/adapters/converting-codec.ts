/** Custom codecs that return another type than they were given, as many serialization libraries do. */
import { deserialize, serialize } from 'node:v8'
import type { Codec } from '@mtaio/distributed'

/** Returns a codec that stores the result of `bytesTo` for each `Uint8Array`, and that of `mapTo` for each `Map`. */
export function convertingCodec(
  bytesTo: (bytes: Buffer) => unknown,
  mapTo = (entries: [string, unknown][]): unknown => new Map(entries),
): Codec {
  const convertEach = (entries: [string, unknown][]) =>
    entries.map(([key, value]): [string, unknown] => [key, convert(value)])
  function convert(value: unknown): unknown {
    if (value instanceof Uint8Array) return bytesTo(Buffer.from(value))
    if (value instanceof Map) return mapTo(convertEach([...value]))
    if (Array.isArray(value)) return value.map(convert)
    const isObject = typeof value === 'object' && value !== null
    return isObject ? Object.fromEntries(convertEach(Object.entries(value))) : value
  }
  return { encode: (value) => serialize(convert(value)), decode: deserialize }
}
