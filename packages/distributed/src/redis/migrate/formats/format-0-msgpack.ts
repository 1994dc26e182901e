/**
 * Reads format 0's MessagePack, which msgpackr wrote with `structuredClone`. Maps decode to `Map`, and extensions hold
 * sets, errors, regular expressions, typed arrays, large BigInts, and repeated objects.
 *
 * We don't use msgpackr itself because it trusts the lengths that it reads. Without its native add-on, it also drops a
 * byte order mark at the start of a string.
 */
import { MsgpackReader } from '../../../codec/msgpack/msgpack-reader.js'
import {
  ARRAY16,
  ARRAY32,
  FIXARRAY,
  FIXEXT1,
  FIXEXT4,
  FIXMAP,
  FIXSTR,
  MAP16,
  MAP32,
} from '../../../codec/msgpack/msgpack-tokens.js'

const BIGINT = 0x42
const ERROR = 0x65
/** Gives the next value an id. */
const ID = 0x69
const POINTER = 0x70
const SET = 0x73
const TYPED_ARRAY = 0x74
const REGEXP = 0x78

const ERRORS = [Error, EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError]
/** Indexed by type code. */
const TYPED_ARRAYS: readonly (new (buffer: ArrayBuffer) => object)[] = [
  ...[Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array],
  ...[Float32Array, Float64Array, BigInt64Array, BigUint64Array],
]
const ARRAY_BUFFER = 16
const DATA_VIEW = 17

export class Format0Reader extends MsgpackReader {
  private readonly values = new Map<number, unknown>()
  /** The ids of the values that are being read. A pointer to one of them is a cycle. */
  private readonly unfinished = new Map<number, Cycle>()
  private readonly nameLists = new Map<number, readonly string[]>()

  protected map(entries: number, level: number): Map<unknown, unknown> {
    const map = new Map<unknown, unknown>()
    for (let i = 0; i < entries; i++) map.set(this.value(level), this.value(level))
    return map
  }

  /** When a record ID is redefined with the same names, they're stored as a pointer to the first list. */
  protected override names(): readonly string[] {
    if (this.bytes[this.at] !== FIXEXT4) return super.names()
    this.skip(1)
    const type = this.uint8()
    const id = this.uint32()
    if (type === ID) this.nameLists.set(id, super.names())
    const names = this.nameLists.get(id)
    if (names === undefined) throw new Error('a reference leads nowhere')
    return names
  }

  protected override extension(length: number, type: number, level: number): unknown {
    if (type === BIGINT) return bigintOf(this.binary(length))
    if (type === TYPED_ARRAY && length > 0) return viewOf(this.uint8(), this.binary(length - 1).buffer as ArrayBuffer)
    if (type === ID && length === 4) return this.identified(this.uint32(), level + 1)
    if (type === POINTER && length === 4) return this.pointedAt(this.uint32())
    if (type === SET && length === 1) return new Set(this.parts(level + 1))
    if (type === ERROR && length === 1) return errorOf(this.parts(level + 1))
    if (type === REGEXP && length === 1) return regExpOf(this.parts(level + 1))
    return super.extension(length, type, level)
  }

  /** Reads the array that follows a one-byte extension. */
  private parts(level: number): unknown[] {
    this.skip(1)
    this.open(1, level)
    const parts = this.value(level)
    if (Array.isArray(parts)) return parts
    throw new Error('an array is missing')
  }

  private identified(id: number, level: number): unknown {
    this.open(1, level)
    const cycle: Cycle = { start: this.at }
    this.unfinished.set(id, cycle)
    const read = this.value(level)
    this.unfinished.delete(id)
    const value = cycle.placeholder === undefined ? read : fill(cycle.placeholder, read)
    this.values.set(id, value)
    return value
  }

  private pointedAt(id: number): unknown {
    const cycle = this.unfinished.get(id)
    if (cycle !== undefined) {
      cycle.placeholder ??= emptyContainerAt(this.bytes, cycle.start)
      return cycle.placeholder
    }
    if (!this.values.has(id)) throw new Error('a reference leads nowhere')
    return this.values.get(id)
  }
}

/** A value that may contain itself. Pointers to it get a placeholder, which is populated afterward. */
interface Cycle {
  /** The offset of the value's first token. */
  readonly start: number
  placeholder?: object
}

function emptyContainerAt(bytes: Uint8Array, start: number): object {
  const first = bytes[start]!
  if ((first >= FIXARRAY && first < FIXSTR) || first === ARRAY16 || first === ARRAY32) return []
  if ((first >= FIXMAP && first < FIXARRAY) || first === MAP16 || first === MAP32) return new Map()
  return first === FIXEXT1 && bytes[start + 1] === SET ? new Set() : {}
}

function fill(placeholder: object, read: unknown): object {
  if (placeholder instanceof Map) for (const [key, value] of read as Map<unknown, unknown>) placeholder.set(key, value)
  else if (placeholder instanceof Set) for (const member of read as Set<unknown>) placeholder.add(member)
  else if (read instanceof Error) throw new Error('it has an error that contains itself')
  else Object.assign(placeholder, read)
  return placeholder
}

/** Big-endian two's complement. */
function bigintOf(bytes: Uint8Array): bigint {
  return BigInt.asIntN(8 * bytes.length, BigInt(`0x${Buffer.from(bytes).toString('hex')}`))
}

function viewOf(code: number, buffer: ArrayBuffer): object {
  if (code === ARRAY_BUFFER) return buffer
  const View = code === DATA_VIEW ? DataView : TYPED_ARRAYS[code]
  if (View === undefined) throw new Error('it has an unknown typed array')
  return new View(buffer)
}

function errorOf([name, message, cause]: unknown[]): Error {
  if (typeof name !== 'string' || typeof message !== 'string') throw new Error('an error has no name or message')
  const BuiltIn = ERRORS.find((candidate) => candidate.name === name)
  const error = new (BuiltIn ?? Error)(message, cause === undefined ? undefined : { cause })
  return BuiltIn === undefined ? Object.assign(error, { name }) : error
}

function regExpOf([source, flags]: unknown[]): RegExp {
  if (typeof source === 'string' && typeof flags === 'string') return new RegExp(source, flags)
  throw new Error('a regular expression has no source or flags')
}
