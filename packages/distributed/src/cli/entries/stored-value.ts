/** Decodes values without the application's classes and codec, and shows them as text and as JSON. */
import { inspect, types } from 'node:util'
import { typeTagOf } from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import { isTemporal } from '../../codec/built-ins/temporal.js'
import { ClassRegistry, isPlainObject } from '../../codec/classes.js'
import { BYTES, type Encoded, MSGPACK_CLASSES } from '../../codec/encoded.js'
import { messageOf } from '../../codec/refusal.js'
import { ValueCodec } from '../../codec/value-codec.js'
import { ValueReader } from '../../codec/value-reader.js'
import { printable } from '../terminal.js'
import { formatCount } from '../units.js'

/** An instance of a registered class: the name of the class, and its properties or what its `encode` returned. */
class Instance {
  constructor(
    readonly name: string,
    readonly data: unknown,
  ) {}

  [inspect.custom](_depth: number, options: object): string {
    const [name, data] = [printable(this.name), inspect(this.data, options)]
    return isPlainObject(this.data) ? `${name} ${data}` : `${name}(${data})`
  }
}

class AnyClass extends ClassRegistry {
  override restore(_kind: string, content: unknown): Instance {
    const [name, data] = content as [unknown, unknown]
    return new Instance(String(name), data)
  }
}

/** A pass-through codec, which returns the raw string or bytes for values written by a custom codec. */
const CODEC = new ValueCodec({ codec: { encode: String, decode: (encoded) => encoded } })

/** @throws CacheSerializationError if the bytes are damaged */
export async function decodeStored(key: string, encoded: Encoded): Promise<unknown> {
  if (encoded.codec !== MSGPACK_CLASSES) return CODEC.decode(key, encoded)
  const payload = (await CODEC.decode(key, { ...encoded, codec: BYTES })) as Uint8Array
  try {
    return new ValueReader(payload, new AnyClass()).whole()
  } catch (cause) {
    throw new CacheSerializationError(`cannot read '${key}': ${messageOf(cause)}`, { key, cause })
  }
}

/**
 * Formats a value without truncating it: strings as plain text, bytes like `redis-cli`, and everything else like
 * `console.log`.
 */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') return printable(value)
  if (value instanceof Uint8Array) return `${formatCount(value.length, 'byte')}: "${escapeBytes(value)}"`
  return inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: 100 })
}

function escapeBytes(bytes: Uint8Array): string {
  const text = Buffer.from(bytes).toString('latin1')
  return text.replace(/[^ -~]|["\\]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`)
}

/** Prepares a value for `JSON.stringify`. Types that JSON can't represent become `{ $type, value }`. */
export function toJsonValue(value: unknown): unknown {
  const typed = ($type: string, content?: unknown): object => ({ $type, value: content })
  if (value === undefined) return typed('undefined')
  if (typeof value === 'bigint') return typed('BigInt', String(value))
  if (typeof value === 'number' && !Number.isFinite(value)) return typed('Number', String(value))
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return Array.from(value, toJsonValue)
  if (value instanceof Instance) return typed(value.name, toJsonValue(value.data))
  if (value instanceof Date) return typed('Date', value.toJSON())
  if (value instanceof RegExp || value instanceof URL || isTemporal(value))
    return typed(typeTagOf(value), String(value))
  if (value instanceof Map || value instanceof Set) return typed(value.constructor.name, toJsonValue([...value]))
  if (types.isArrayBuffer(value)) return typed('ArrayBuffer', Buffer.from(value).toString('base64'))
  if (ArrayBuffer.isView(value)) {
    const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength)
    return typed(value.constructor.name, bytes.toString('base64'))
  }
  const properties = Object.getOwnPropertyNames(value).map((name) => [name, toJsonValue(Reflect.get(value, name))])
  if (value instanceof DOMException) properties.unshift(['name', value.name], ['message', value.message])
  return value instanceof Error ? typed('Error', Object.fromEntries(properties)) : Object.fromEntries(properties)
}
