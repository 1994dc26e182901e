/** Requests out of bytes. Opens no socket. */
import { CR, DOLLAR, LF, ProtocolError, STAR } from '../redis/transport/resp-writer.js'

/** The longest request, and the longest before the client has shown the password. */
const MAX_REQUEST_BYTES = 128 * 2 ** 20
const MAX_LOGIN_BYTES = 16 * 2 ** 10
const MAX_PARTS = 2 ** 20
/** A longer buffer for requests that come in pieces is not kept: the client may be idle from now on. */
const MAX_KEPT_BYTES = 2 ** 18
/** The longest line that is a length or an inline command. */
const MAX_LINE_BYTES = 2 ** 16
/** From this length on, the runtime's decoder is faster than single characters. */
const LONG_TEXT = 16

/** The requests of one connection, one at a time, read where their bytes lie. */
export class RequestReader {
  /** The request that was read last: `count` parts in `bytes`, the command's name first. Valid until the next call. */
  bytes: Uint8Array = new Uint8Array(0)
  count = 0
  readonly starts: number[] = []
  readonly lengths: number[] = []
  /** Where the request under way begins, how far it has been read, and where the bytes received so far end. */
  private from = 0
  private at = 0
  private end = 0
  /** Parts of it that are still missing; 0 between requests. */
  private missing = 0
  /** For requests that come in pieces. */
  private joined: Uint8Array = new Uint8Array(0)

  /** Adds received bytes. They may change after {@link keep}. */
  push(chunk: Uint8Array): void {
    const end = chunk.length
    const rest = this.end - this.from
    if (rest === 0) {
      this.bytes = chunk
      this.end = end
    } else {
      this.join(rest + end)
      this.joined.set(chunk, rest)
      this.end = rest + end
    }
    this.at -= this.from
    this.from = 0
  }

  /** Copies the rest of what was received, if that is not done yet. */
  keep(): void {
    const { from, end, at } = this
    if (from === end && this.joined.length > MAX_KEPT_BYTES) this.bytes = this.joined = new Uint8Array(0)
    if (from === end || this.bytes === this.joined) return
    this.join(end - from)
    this.at = at - from
    this.end = end - from
    this.from = 0
  }

  /** Moves what was received and not read to the start of `joined`, which gets room for `length` bytes. */
  private join(length: number): void {
    const { bytes, from, end } = this
    // Memory grows with what has come, not with what the client has announced.
    const target = length > this.joined.length ? new Uint8Array(2 * length) : this.joined
    if (target !== bytes || from > 0) target.set(bytes.subarray(from, end))
    // Only parts that were read: a request of many comes in many pieces.
    if (from > 0) for (let i = 0; i < this.count - this.missing; i++) this.starts[i]! -= from
    this.bytes = this.joined = target
  }

  /** Reads the next request, which is small before the password. False when it has not come whole. @throws ProtocolError */
  next(isTrusted = true): boolean {
    while (this.missing === 0) {
      this.from = this.at
      if (this.at === this.end) return false
      if (this.bytes[this.at] !== STAR) {
        if (!this.readLine()) return false
        if (this.count > 0) return true
        continue
      }
      const count = this.readNumber('invalid multibulk length')
      if (count < 0) return false
      if (count > (isTrusted ? MAX_PARTS : 10)) throw new ProtocolError('invalid multibulk length')
      this.missing = this.count = count
    }
    const { bytes, end } = this
    while (this.missing > 0) {
      const start = this.at
      if (start === end) return false
      if (bytes[start] !== DOLLAR) throw new ProtocolError(`expected '$', got '${String.fromCharCode(bytes[start]!)}'`)
      const length = this.readNumber('invalid bulk length')
      if (length < 0) return false
      const stop = this.at + length
      if (stop - this.from > (isTrusted ? MAX_REQUEST_BYTES : MAX_LOGIN_BYTES)) {
        throw new ProtocolError('invalid bulk length')
      }
      if (stop + 2 > end) {
        this.at = start
        return false
      }
      const part = this.count - this.missing
      this.starts[part] = this.at
      this.lengths[part] = length
      this.at = stop + 2
      this.missing--
    }
    return true
  }

  /** A copy that stays valid. */
  copy(): RequestReader {
    const copy = new RequestReader()
    copy.push(this.bytes.slice(this.from, this.at))
    copy.next()
    return copy
  }

  part(i: number): Uint8Array {
    return this.bytes.subarray(this.starts[i]!, this.starts[i]! + this.lengths[i]!)
  }

  /** A character for each byte, so that no two keys become the same. */
  text(i: number): string {
    return latin1(this.bytes, this.starts[i]!, this.lengths[i]!)
  }

  /** In upper case: options and subcommands. */
  word(i: number): string {
    return this.text(i).toUpperCase()
  }

  /** A decimal integer that a number holds exactly, else `NaN`. */
  integer(i: number): number {
    const length = this.lengths[i]!
    let at = this.starts[i]!
    const end = at + length
    const isNegative = this.bytes[at] === 0x2d
    if (isNegative) at++
    if (at === end || length > 16 || (this.bytes[at] === 0x30 && length > 1)) return Number.NaN
    let value = 0
    for (; at < end; at++) {
      const digit = this.bytes[at]! - 0x30
      if (digit < 0 || digit > 9) return Number.NaN
      value = value * 10 + digit
    }
    return value > Number.MAX_SAFE_INTEGER ? Number.NaN : isNegative ? -value : value
  }

  /** The number of a line such as `$12`; −1, and nothing is read, where the line has not come whole. */
  private readNumber(otherwise: string): number {
    const { bytes, end } = this
    let at = this.at + 1
    let value = 0
    for (let digit = bytes[at]! - 0x30; at < end && digit >= 0 && digit <= 9; digit = bytes[++at]! - 0x30) {
      value = value * 10 + digit
    }
    if (at - this.at > 16) throw new ProtocolError(otherwise)
    if (at + 1 >= end && (at === end || bytes[at] === CR)) return -1
    if (at === this.at + 1 || bytes[at] !== CR || bytes[at + 1] !== LF) throw new ProtocolError(otherwise)
    this.at = at + 2
    return value
  }

  /** An inline command: words between blanks, as typed into a terminal. */
  private readLine(): boolean {
    const { bytes, from, end } = this
    // The first byte of a TLS handshake, which has no line that would end.
    if (bytes[from] === 0x16) throw new ProtocolError('this port speaks no TLS')
    const stop = bytes.indexOf(LF, from)
    if (stop < 0 || stop >= end) {
      if (end - from > MAX_LINE_BYTES) throw new ProtocolError('too big inline request')
      return false
    }
    this.count = 0
    for (let at = from; at < stop; at++) {
      if (bytes[at]! <= 0x20) continue
      const start = at
      while (at < stop && bytes[at]! > 0x20) at++
      this.starts[this.count] = start
      this.lengths[this.count++] = at - start
    }
    this.at = stop + 1
    return true
  }
}

function latin1(bytes: Uint8Array, start: number, length: number): string {
  if (length >= LONG_TEXT) return Buffer.from(bytes.buffer, bytes.byteOffset + start, length).toString('latin1')
  let text = ''
  for (let at = start; at < start + length; at++) text += String.fromCharCode(bytes[at]!)
  return text
}
