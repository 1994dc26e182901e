/** Custom codecs that return another type than they were given, as many serialization libraries do. */
import { deserialize, serialize } from 'node:v8'
import type { Codec } from '@mtaio/distributed'

type Entry = [key: string, value: unknown]

/** Returns a function that copies a value, but passes each `Uint8Array` to `bytesTo`, and each `Map` to `mapTo`. */
export function converter(
  bytesTo: (bytes: Buffer) => unknown,
  mapTo = (entries: Entry[]): unknown => new Map(entries),
): (value: unknown) => unknown {
  const convertEach = (entries: Entry[]) => entries.map(([key, value]): Entry => [key, convert(value)])
  function convert(value: unknown): unknown {
    if (value instanceof Uint8Array) return bytesTo(Buffer.from(value))
    if (value instanceof Map) return mapTo(convertEach([...value]))
    if (Array.isArray(value)) return value.map(convert)
    const isObject = typeof value === 'object' && value !== null
    return isObject ? Object.fromEntries(convertEach(Object.entries(value))) : value
  }
  return convert
}

export function convertingCodec(...conversions: Parameters<typeof converter>): Codec {
  const convert = converter(...conversions)
  return { encode: (value) => serialize(convert(value)), decode: deserialize }
}
