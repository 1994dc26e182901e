/**
 * Decodes RESP replies from a byte stream that may be split at any point. All sizes are bounded, and invalid input
 * throws immediately. It supports only the RESP3 types that this package needs: nulls, maps, and pushes.
 *
 * Decoded byte strings are views into the input chunks, so callers must not modify those chunks. An incomplete line or
 * string is buffered in pieces and concatenated once it's complete.
 */

import { decodeUtf8 } from '../../../codec/utf8.js'
import { type Reply, ReplyError } from './reply.js'
import { CR, DOLLAR, LF, STAR } from './resp-writer.js'

/** Matches the default `proto-max-bulk-len` in Redis, 512 MiB. */
const MAX_STRING_BYTES = 512 * 1024 * 1024
const MAX_LINE_BYTES = 64 * 1024
const MAX_ELEMENTS = 1024 * 1024
const MAX_DEPTH = 16

const [MINUS, ZERO, MAP, PUSH] = [45, 48, 0x25, 0x3e]

interface Aggregate {
  readonly isPush: boolean
  readonly elements: Reply[]
  readonly wanted: number
}

/**
 * After decoding, the decoder drops its reference to an input buffer larger than this, so that an idle connection
 * doesn't retain it.
 */
const MAX_KEPT_BYTES = 2 ** 20
const NOTHING = new Uint8Array(0)

export class ReplyDecoder {
  private bytes: Uint8Array = NOTHING
  private at = 0
  private pieces: Uint8Array[] = []
  /** The minimum number of bytes that must still arrive to complete the next line or string. */
  private missing = 0
  private readonly open: Aggregate[] = []

  constructor(
    private readonly onReply: (reply: Reply) => void,
    private readonly onPush: (push: readonly Reply[]) => void = () => undefined,
  ) {}

  /** @throws Error if the bytes are not a valid reply or exceed a limit. The decoder cannot be used afterwards. */
  write(chunk: Uint8Array): void {
    this.bytes = plain(chunk)
    if (this.pieces.length > 0) {
      this.pieces.push(chunk)
      this.missing -= chunk.length
      if (this.missing > 0) return
      this.bytes = plain(Buffer.concat(this.pieces))
      this.pieces = []
    }
    this.at = 0
    while (this.at < this.bytes.length) {
      const start = this.at
      this.missing = this.readNext()
      if (this.missing > 0) {
        this.pieces = [this.bytes.subarray(start)]
        return
      }
    }
    // Release a large buffer now, because the connection may go idle. Smaller buffers are kept until the next chunk
    // arrives, which makes 10 kB reads twice as fast.
    if (this.bytes.length > MAX_KEPT_BYTES) this.bytes = NOTHING
  }

  /**
   * Reads one line and, if it's a bulk string header, the string that follows. Returns 0 on success. If the input is
   * incomplete, consumes nothing and returns the minimum number of missing bytes.
   */
  private readNext(): number {
    const { bytes, at: start } = this
    const type = bytes[start]!
    const isNegative = bytes[start + 1] === MINUS
    const first = isNegative ? start + 2 : start + 1
    let at = first
    let number = 0
    let isNumber = true
    for (let byte = bytes[at]; byte !== undefined && byte !== LF; byte = bytes[++at]) {
      if (byte >= ZERO && byte <= ZERO + 9) number = number * 10 + (byte - ZERO)
      else if (byte !== CR) isNumber = false
    }
    if (at - start > MAX_LINE_BYTES) throw new Error(`a line is longer than ${MAX_LINE_BYTES} bytes`)
    if (at >= bytes.length) return 1
    if (bytes[at - 1] !== CR) throw new Error('a line does not end in CR LF')
    this.at = at + 1
    if (isNumber && at - 1 > first) {
      if (type === DOLLAR) return isNegative ? this.complete(null) : this.readString(number, start)
      if (type === STAR || type === MAP || type === PUSH) {
        return isNegative ? this.complete(null) : this.openAggregate(type, number)
      }
      if (type === 0x3a) return this.complete(isNegative ? -number : number)
    }
    const text = decodeUtf8(bytes, start + 1, at - 1)
    if (type === 0x2b) return this.complete(text)
    if (type === MINUS) return this.complete(new ReplyError(text))
    if (type === 0x5f && text === '') return this.complete(null)
    throw new Error(`a reply cannot be ${JSON.stringify((String.fromCharCode(type) + text).slice(0, 40))}`)
  }

  private readString(length: number, start: number): number {
    if (length > MAX_STRING_BYTES) throw new Error(`a string has ${length} bytes, more than ${MAX_STRING_BYTES}`)
    const { bytes, at } = this
    const end = at + length
    if (end + 2 > bytes.length) {
      this.at = start
      return end + 2 - bytes.length
    }
    if (bytes[end] !== CR || bytes[end + 1] !== LF) throw new Error('a string does not end where its length says')
    this.at = end + 2
    return this.complete(bytes.subarray(at, end))
  }

  private openAggregate(type: number, count: number): number {
    if (count > MAX_ELEMENTS) throw new Error(`a reply has ${count} elements, more than ${MAX_ELEMENTS}`)
    if (this.open.length === MAX_DEPTH) throw new Error(`replies nest deeper than ${MAX_DEPTH}`)
    if (type === PUSH && this.open.length > 0) throw new Error('a push message is nested within a reply')
    if (count === 0) return this.complete([])
    this.open.push({ isPush: type === PUSH, elements: [], wanted: type === MAP ? count * 2 : count })
    return 0
  }

  private complete(reply: Reply): 0 {
    const outer = this.open[this.open.length - 1]
    if (outer === undefined) this.onReply(reply)
    else if (outer.elements.push(reply) === outer.wanted) {
      this.open.pop()
      if (!outer.isPush) return this.complete(outer.elements)
      this.onPush(outer.elements)
    }
    return 0
  }
}

/** Returns a plain `Uint8Array` view, so that callers can copy with `slice`. On a `Buffer`, `slice` doesn't copy. */
function plain(bytes: Uint8Array): Uint8Array {
  // Reading `buffer` makes V8 move a small array's bytes out of its heap, which costs more than decoding a short reply.
  return Buffer.isBuffer(bytes) ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length) : bytes
}
