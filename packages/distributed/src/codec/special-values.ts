/**
 * Serializes *special values*, which plain MessagePack would change or lose, such as `Buffer`, `Set`, `Map`, errors,
 * large BigInts, −0, arrays with named properties, and objects without a prototype. Each is written as a single-entry
 * map from its kind to its content. Plain objects are never written as maps, so this is unambiguous.
 */
import types from 'node:util/types'
import { quoted } from '@mtaio/core/engine'

/** The stored form of a value that plain MessagePack can't represent. */
export type Special = readonly [kind: keyof typeof KINDS, content: unknown]

/** The supported global error classes and `ArrayBuffer` views. Instances are stored with their class name. */
const ERRORS = ['Error', 'EvalError', 'RangeError', 'ReferenceError', 'SyntaxError', 'TypeError', 'URIError']
const VIEWS = [
  ...['Int8Array', 'Uint8ClampedArray', 'Int16Array', 'Uint16Array', 'Int32Array', 'Uint32Array'],
  ...['Float32Array', 'Float64Array', 'BigInt64Array', 'BigUint64Array', 'DataView'],
]

/** The decoder for each kind of value. The content comes from the server, so it's untrusted. */
const KINDS = {
  zero: () => -0,
  bigint: ([digits, isNegative]: [string, boolean]) => BigInt(`0x${digits}`) * (isNegative ? -1n : 1n),
  text: (bytes: unknown) => Buffer.from(memoryOf(bytes)).toString('utf16le'),
  buffer: (bytes: unknown) => Buffer.from(memoryOf(bytes)),
  arrayBuffer: memoryOf,
  view: ([name, bytes]: [string, unknown]) => new (classNamed(name, VIEWS))(memoryOf(bytes)),
  map: (entries: [unknown, unknown][]) => new Map(entries),
  set: (values: unknown[]) => new Set(values),
  bare: (properties: unknown) => Object.setPrototypeOf(recordOf(properties), null),
  list: ([items, properties]: [unknown, unknown]) => {
    // A `length` property would make a few bytes decode to an array of any size.
    if (!Array.isArray(items) || 'length' in recordOf(properties)) throw new Error('an array is malformed')
    return Object.assign(items, properties)
  },
  regexp: ([source, flags]: [string, string]) => new RegExp(String(source), String(flags)),
  error: ([name, properties]: [string, [string, unknown, boolean][]]) => {
    const error = new (classNamed(name, ERRORS))()
    for (const [key, value, enumerable] of properties) {
      Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true })
    }
    return error
  },
}

/**
 * Restores a value from its stored kind and content. @throws Error if the kind is unknown or the content can't be
 * decoded
 */
export function restoreSpecial(kind: string, content: unknown): unknown {
  if (!Object.hasOwn(KINDS, kind)) throw new Error('it has an unknown kind of value')
  return KINDS[kind as keyof typeof KINDS](content as never)
}

/** Returns the stored form of −0, a BigInt that exceeds 64 bits, or a string with a lone surrogate. */
export function specialOfPrimitive(value: number | bigint | string): Special {
  if (typeof value === 'number') return ['zero', null]
  if (typeof value === 'bigint') return ['bigint', [(value < 0n ? -value : value).toString(16), value < 0n]]
  return ['text', bytesOf(Buffer.from(value, 'utf16le'))]
}

/** Returns the stored form of binary data or a regular expression, or `undefined` for other objects. */
export function specialOfObject(value: object): Special | undefined {
  if (Buffer.isBuffer(value)) return ['buffer', bytesOf(value)]
  if (ArrayBuffer.isView(value)) {
    const name = Object.prototype.toString.call(value).slice(8, -1)
    return VIEWS.includes(name) ? ['view', [name, bytesOf(value)]] : undefined
  }
  if (types.isArrayBuffer(value)) return ['arrayBuffer', new Uint8Array(value)]
  const isRegExp = types.isRegExp(value) && isOfBaseClass(Object.getPrototypeOf(value))
  return isRegExp ? ['regexp', [value.source, value.flags]] : undefined
}

export function isBuiltInError(value: object): value is Error {
  return types.isNativeError(value) && ERRORS.includes(value.constructor?.name)
}

/** Whether the prototype belongs to a class that doesn't extend another class. */
export function isOfBaseClass(prototype: object): boolean {
  return Object.getPrototypeOf(Object.getPrototypeOf(prototype)) === null
}

function bytesOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength)
}

/**
 * Returns the underlying `ArrayBuffer`, which the reader allocates separately for each binary value. The type check
 * matters because a typed array constructor would treat a number as a size to allocate.
 */
function memoryOf(bytes: unknown): ArrayBuffer {
  if (types.isUint8Array(bytes)) return bytes.buffer as ArrayBuffer
  throw new Error('bytes are missing')
}

function recordOf(properties: unknown): object {
  if (properties && Object.getPrototypeOf(properties) === Object.prototype) return properties as object
  throw new Error('properties are missing')
}

function classNamed(name: string, known: readonly string[]): new (content?: ArrayBuffer) => object {
  if (known.includes(name)) return (globalThis as never)[name]
  throw new Error(`it has an unknown type, ${quoted(name)}`)
}
