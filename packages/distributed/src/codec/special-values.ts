/**
 * What MessagePack would change or lose: `Buffer`, `Set`, `Map`, errors, large BigInts, −0, … Each is written as a map with
 * one entry, its kind and its content. No other value is written as a map.
 */
import types from 'node:util/types'
import { quoted } from '@mtaio/core/engine'

/** A special value as it is stored. */
export type Special = readonly [kind: keyof typeof KINDS, content: unknown]

/** Global classes of errors and of views, which are written with their names. */
const ERRORS = ['Error', 'EvalError', 'RangeError', 'ReferenceError', 'SyntaxError', 'TypeError', 'URIError']
const VIEWS = [
  ...['Int8Array', 'Uint8ClampedArray', 'Int16Array', 'Uint16Array', 'Int32Array', 'Uint32Array'],
  ...['Float32Array', 'Float64Array', 'BigInt64Array', 'BigUint64Array', 'DataView'],
]

/** How each kind is restored. The contents come from the server, so they may be anything. */
const KINDS = {
  zero: () => -0,
  bigint: ([digits, isNegative]: [string, boolean]) => BigInt(`0x${digits}`) * (isNegative ? -1n : 1n),
  text: (bytes: unknown) => Buffer.from(memoryOf(bytes)).toString('utf16le'),
  buffer: (bytes: unknown) => Buffer.from(memoryOf(bytes)),
  arrayBuffer: memoryOf,
  view: ([name, bytes]: [string, unknown]) => new (classNamed(name, VIEWS))(memoryOf(bytes)),
  map: (entries: [unknown, unknown][]) => new Map(entries),
  set: (values: unknown[]) => new Set(values),
  regexp: ([source, flags]: [string, string]) => new RegExp(String(source), String(flags)),
  error: ([name, properties]: [string, [string, unknown, boolean][]]) => {
    const error = new (classNamed(name, ERRORS))()
    for (const [key, value, enumerable] of properties) {
      Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true })
    }
    return error
  },
}

/** Returns the value that a kind and a content stand for. @throws Error on what is never written */
export function restoreSpecial(kind: string, content: unknown): unknown {
  if (!Object.hasOwn(KINDS, kind)) throw new Error('it has an unknown kind of value')
  return KINDS[kind as keyof typeof KINDS](content as never)
}

/** Returns how −0, a BigInt beyond 64 bits or a string with half of a surrogate pair is stored. */
export function specialOfPrimitive(value: number | bigint | string): Special {
  if (typeof value === 'number') return ['zero', null]
  if (typeof value === 'bigint') return ['bigint', [(value < 0n ? -value : value).toString(16), value < 0n]]
  return ['text', bytesOf(Buffer.from(value, 'utf16le'))]
}

/** Returns how bytes and regular expressions are stored, or `undefined` for other objects. */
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

/** Whether the class of a prototype extends no other. */
export function isOfBaseClass(prototype: object): boolean {
  return Object.getPrototypeOf(Object.getPrototypeOf(prototype)) === null
}

function bytesOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength)
}

/** The reader gives each run of bytes an `ArrayBuffer` of its own. A number in its place would be taken for a size. */
function memoryOf(bytes: unknown): ArrayBuffer {
  if (types.isUint8Array(bytes)) return bytes.buffer as ArrayBuffer
  throw new Error('bytes are missing')
}

function classNamed(name: string, known: readonly string[]): new (content?: ArrayBuffer) => object {
  if (known.includes(name)) return (globalThis as never)[name]
  throw new Error(`it has an unknown type, ${quoted(name)}`)
}
