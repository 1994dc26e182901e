/**
 * Decodes and validates MessagePack in a single pass. Subclasses define how maps and additional extensions are decoded.
 *
 * Input from a server is untrusted: a five-byte header can declare an array with millions of elements, and so can each
 * nested array. Every value takes at least one byte, so the total number of declared elements must not exceed the input
 * length. The reader also limits the depth and number of containers, and rejects tokens that we never write. Time and
 * memory are O(bytes).
 */
import { MAX_CONTAINERS, MAX_DEPTH } from '../encoded.js'
import { asBuffer, decodeUtf8 } from '../utf8.js'
import * as token from './msgpack-tokens.js'
import { namesAt } from './property-names.js'

/**
 * The nesting limit for encoded data. It exceeds `MAX_DEPTH` because types such as `Map` add up to two wrapper levels.
 */
const MAX_LEVELS = 2 * MAX_DEPTH + 2
/**
 * ASCII strings up to this length are sliced from a predecoded chunk (`window`), which saves a native call per string.
 */
const SHORT_STRING = 128
/** The size of a predecoded chunk. It's small because a string sliced from it keeps the whole chunk in memory. */
const WINDOW_BYTES = 4096

export abstract class MsgpackReader {
  protected readonly bytes: Buffer
  protected at = 0
  /** The total number of elements declared by the container headers read so far. */
  private announced = 0
  private containers = 0
  /**
   * The lists of property names read so far, by record ID. Later objects with the same properties refer to the ID
   * instead of repeating the names.
   */
  private readonly records: (readonly string[])[] = []
  /** A chunk of the input that begins at `windowStart`, decoded as Latin-1. Short strings are sliced from it. */
  private window = ''
  private windowStart = 0

  constructor(payload: Uint8Array) {
    this.bytes = asBuffer(payload)
  }

  /** Decodes the whole payload. The result shares no memory with it. @throws Error if the payload is malformed */
  whole(): unknown {
    const value = this.value(0)
    if (this.at !== this.bytes.length) throw new Error('it has extra bytes after the value')
    return value
  }

  /** Reads a map's keys and values. `open` has already checked its size against the limits. */
  protected abstract map(entries: number, level: number): unknown

  /** @param level - The current nesting depth. */
  protected value(level: number): unknown {
    const first = this.bytes[this.skip(1)]!
    if (first < token.FIRST_RECORD_ID) return first
    if (first < token.FIXMAP) return this.record(this.records[first - token.FIRST_RECORD_ID], level + 1)
    if (first < token.FIXARRAY) return this.openMap(first - token.FIXMAP, level + 1)
    if (first < token.FIXSTR) return this.array(first - token.FIXARRAY, level + 1)
    if (first < token.NIL) return this.string(first - token.FIXSTR)
    if (first >= token.NEGATIVE_FIXINT) return first - 0x100
    const { bytes } = this
    switch (first) {
      case token.NIL:
        return null
      case token.FALSE:
        return false
      case token.TRUE:
        return true
      case token.UINT8:
        return this.uint8()
      case token.UINT16:
        return this.uint16()
      case token.UINT32:
        return this.uint32()
      case token.INT8:
        return bytes.readInt8(this.skip(1))
      case token.INT16:
        return bytes.readInt16BE(this.skip(2))
      case token.INT32:
        return bytes.readInt32BE(this.skip(4))
      case token.INT64:
        return bytes.readBigInt64BE(this.skip(8))
      case token.FLOAT64:
        return bytes.readDoubleBE(this.skip(8))
      case token.STR8:
      case token.STR16:
      case token.STR32:
        return this.string(this.size(first - token.STR8))
      case token.BIN8:
      case token.BIN16:
      case token.BIN32:
        return this.binary(this.size(first - token.BIN8))
      case token.ARRAY16:
        return this.array(this.uint16(), level + 1)
      case token.ARRAY32:
        return this.array(this.uint32(), level + 1)
      case token.UINT64:
        return bytes.readBigUInt64BE(this.skip(8))
      case token.MAP16:
        return this.openMap(this.uint16(), level + 1)
      case token.MAP32:
        return this.openMap(this.uint32(), level + 1)
      case token.FIXEXT1:
      case token.FIXEXT2:
      case token.FIXEXT4:
      case token.FIXEXT8:
      case token.FIXEXT16:
        return this.extension(1 << (first - token.FIXEXT1), this.uint8(), level)
      case token.EXT8:
      case token.EXT16:
      case token.EXT32:
        return this.extension(this.size(first - token.EXT8), this.uint8(), level)
      default:
        throw new Error(`the token 0x${first.toString(16)} is not supported`)
    }
  }

  private array(length: number, level: number): unknown[] {
    this.open(length, level)
    const array = new Array<unknown>(length)
    for (let i = 0; i < length; i++) array[i] = this.value(level)
    return array
  }

  private record(names: readonly string[] | undefined, level: number): object {
    if (names === undefined) throw new Error('an object has no property names')
    this.open(names.length, level)
    const object: Record<string, unknown> = {}
    for (let i = 0; i < names.length; i++) object[names[i]!] = this.value(level)
    return object
  }

  private openMap(entries: number, level: number): unknown {
    this.open(2 * entries, level)
    return this.map(entries, level)
  }

  /** Reads the content of an extension, which has `length` bytes. */
  protected extension(length: number, type: number, level: number): unknown {
    if (type === token.RECORD_EXTENSION && length === 1) {
      const index = this.uint8() % token.RECORD_IDS
      this.records[index] = this.names()
      return this.record(this.records[index], level + 1)
    }
    if (type === token.TIMESTAMP_EXTENSION) return new Date(this.time(length))
    if (type !== token.UNDEFINED_EXTENSION || length !== 1) throw new Error('it has an unknown extension')
    this.skip(1)
    return undefined
  }

  /** Reads the list of property names that precedes an object's values. */
  protected names(): readonly string[] {
    const first = this.uint8()
    let count: number
    if (first >= token.FIXARRAY && first < token.FIXSTR) count = first - token.FIXARRAY
    else if (first === token.ARRAY16 || first === token.ARRAY32) count = this.size(first - token.ARRAY16 + 1)
    else throw new Error('an object has no property names')
    const start = this.at
    for (let i = 0; i < count; i++) this.skip(this.nameLength())
    return namesAt(this.bytes, start, this.at, () => this.decodeNames(start, count))
  }

  private decodeNames(start: number, count: number): string[] {
    this.at = start
    const names: string[] = []
    for (let i = 0; i < count; i++) {
      const from = this.skip(this.nameLength())
      // Property names are cached, so don't slice them from `window`: that would keep the whole chunk in memory.
      names.push(decodeUtf8(this.bytes, from, this.at))
    }
    if (names.includes('__proto__')) throw new Error('it has a property called __proto__')
    return names
  }

  private nameLength(): number {
    const first = this.uint8()
    if (first >= token.FIXSTR && first < token.NIL) return first - token.FIXSTR
    if (first >= token.STR8 && first <= token.STR32) return this.size(first - token.STR8)
    throw new Error('a property name is not a string')
  }

  private string(length: number): string {
    const { bytes } = this
    const start = this.skip(length)
    const end = start + length
    if (length > SHORT_STRING || !isAscii(bytes, start, end)) return decodeUtf8(bytes, start, end)
    if (end > this.windowStart + this.window.length) {
      this.window = bytes.toString('latin1', start, start + WINDOW_BYTES)
      this.windowStart = start
    }
    return this.window.slice(start - this.windowStart, end - this.windowStart)
  }

  /** Returns a copy: a view of a network buffer would keep all of it in memory. */
  protected binary(length: number): Uint8Array {
    const start = this.skip(length)
    return new Uint8Array(this.bytes.subarray(start, start + length))
  }

  /** Reads a timestamp, in ms since the epoch. A one-byte timestamp represents an invalid date. */
  private time(length: number): number {
    if (length === 4) return this.uint32() * 1000
    // The 8-byte format has 30 bits of nanoseconds and 34 bits of seconds. We can skip the top two bits of the seconds,
    // because our writer uses the 12-byte format for dates that would need them.
    if (length === 8) return (this.uint32() >>> 2) / 1e6 + this.uint32() * 1000
    if (length === 12) return this.uint32() / 1e6 + Number(this.bytes.readBigInt64BE(this.skip(8))) * 1000
    if (length !== 1) throw new Error(`it has a date of ${length} bytes`)
    this.skip(1)
    return Number.NaN
  }

  /** Counts a container against the size and depth limits before it's allocated. */
  protected open(values: number, level: number): void {
    this.announced += values
    if (this.announced > this.bytes.length) throw cutShort()
    if (++this.containers > MAX_CONTAINERS) throw new Error(`it has more than ${MAX_CONTAINERS} objects`)
    if (level > MAX_LEVELS) throw new Error(`it is nested more than ${MAX_DEPTH} deep`)
  }

  /** @param width - 0, 1 or 2, for a size of 8, 16 or 32 bits */
  private size(width: number): number {
    return width === 0 ? this.uint8() : width === 1 ? this.uint16() : this.uint32()
  }

  protected uint8(): number {
    return this.bytes[this.skip(1)]!
  }

  private uint16(): number {
    const at = this.skip(2)
    return (this.bytes[at]! << 8) | this.bytes[at + 1]!
  }

  protected uint32(): number {
    return this.uint16() * 0x10000 + this.uint16()
  }

  /** Advances by `length` bytes and returns the previous offset. */
  protected skip(length: number): number {
    const { at } = this
    if (length > this.bytes.length - at) throw cutShort()
    this.at = at + length
    return at
  }
}

function isAscii(bytes: Uint8Array, start: number, end: number): boolean {
  let allBits = 0
  for (let i = start; i < end; i++) allBits |= bytes[i]!
  return allBits < 0x80
}

function cutShort(): Error {
  return new Error('it is cut short')
}
