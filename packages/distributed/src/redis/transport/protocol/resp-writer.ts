/** Encodes client commands and server replies in RESP, the Redis protocol. */
import type { Command } from './reply.js'

export const [CR, LF, STAR, DOLLAR] = [13, 10, 0x2a, 0x24]
const FIRST_BYTES = 2 ** 16
/** A buffer that has grown beyond this isn't kept for the next write. */
const MAX_KEPT_BYTES = 16 * FIRST_BYTES
/** Up to 40 bytes, copying in a loop is faster than creating a view. */
const MAX_LOOP_BYTES = 40
/**
 * Binary arguments of 4,096 bytes or more are sent as separate chunks, which is cheaper than copying them into the
 * buffer.
 */
const LARGE = 4096

/**
 * Thrown if the peer does not speak RESP or exceeds a limit. The message is an error reply in the form that Redis uses.
 */
export class ProtocolError extends Error {
  constructor(what: string) {
    super(`ERR Protocol error: ${what}`)
  }
}

/** Copies bytes between buffers that do not overlap. */
export function copyBytes(from: Uint8Array, start: number, length: number, to: Uint8Array, at: number): void {
  if (length > MAX_LOOP_BYTES) to.set(length === from.length ? from : from.subarray(start, start + length), at)
  else for (let i = 0; i < length; i++) to[at + i] = from[start + i]!
}

/** Appends RESP values to one buffer, so that many commands or replies can be sent in a single socket write. */
export class RespWriter {
  /** The RESP version that the peer understands. The versions encode nulls and maps differently. */
  protocol: 2 | 3 = 2
  /** Bytes written since the last `take`. */
  length = 0
  private buffer = new Uint8Array(FIRST_BYTES)
  /** Chunks to send ahead of `buffer`: large command arguments, and everything that was written before them. */
  private chunks: Uint8Array[] = []
  /** The buffer as it was before `takeCommands` lent its beginning. */
  private lent: Uint8Array<ArrayBuffer> | undefined

  /**
   * @param maxBytes - The maximum number of bytes to buffer between calls to `take`. Writing more throws a
   *   `ProtocolError`.
   */
  constructor(private readonly maxBytes = Number.POSITIVE_INFINITY) {}

  ok(): void {
    this.raw('+OK\r\n')
  }

  null(): void {
    this.raw(this.protocol === 3 ? '_\r\n' : '$-1\r\n')
  }

  integer(value: number | bigint): void {
    this.header(0x3a, value)
  }

  /** Begins an array. The caller writes the elements next. */
  array(count: number): void {
    this.header(STAR, count)
  }

  /** Begins a map. The caller writes its keys and values next, alternating. */
  map(count: number): void {
    this.header(this.protocol === 3 ? 0x25 : STAR, this.protocol === 3 ? count : 2 * count)
  }

  /** Begins a push, which is an out-of-band RESP3 message. The caller writes the elements next. */
  push(count: number): void {
    this.header(0x3e, count)
  }

  bulk(bytes: Uint8Array, start = 0, length = bytes.length): void {
    this.header(DOLLAR, length)
    this.reserve(length + 2)
    copyBytes(bytes, start, length, this.buffer, this.length)
    this.length += length
    this.buffer[this.length++] = CR
    this.buffer[this.length++] = LF
  }

  /** Writes a bulk string in UTF-8. */
  text(text: string): void {
    const start = this.length
    // Assume ASCII, at one byte per character. If that's wrong, rewind and encode the text as UTF-8.
    this.header(DOLLAR, text.length)
    if (this.raw(text)) return void this.raw('\r\n')
    this.length = start
    this.bulk(Buffer.from(text))
  }

  /**
   * Writes a command. Binary arguments of 4,096 bytes or more aren't copied, so don't modify them until they've been
   * sent.
   */
  command(command: Command): void {
    this.array(command.length)
    for (const part of command) {
      if (typeof part === 'string') this.text(part)
      else if (part.length < LARGE) this.bulk(part)
      else {
        this.header(DOLLAR, part.length)
        this.chunks.push(this.take(), part)
        this.raw('\r\n')
      }
    }
  }

  /** Writes an error reply. The message must begin with its code, as in `ERR ...`. */
  error(message: string): void {
    // A line break would end the reply early, and the client would parse the rest as another reply.
    this.raw(`-${message.replace(/[\r\n]/g, ' ')}\r\n`)
  }

  /** Writes one byte per character, without framing. Returns whether the text was ASCII. */
  raw(text: string): boolean {
    this.reserve(text.length)
    const { buffer, length } = this
    let codes = 0
    for (let i = 0; i < text.length; i++) codes |= buffer[length + i] = text.charCodeAt(i)
    this.length += text.length
    return codes < 0x80
  }

  /** Returns a copy of the bytes in the buffer, and empties the buffer. */
  take(): Buffer {
    const taken = Buffer.allocUnsafe(this.length)
    copyBytes(this.buffer, 0, this.length, taken, 0)
    this.length = 0
    if (this.buffer.length > MAX_KEPT_BYTES) this.buffer = new Uint8Array(FIRST_BYTES)
    return taken
  }

  /**
   * Returns the written commands as chunks to send in order, and empties the writer. The last chunk is lent rather than
   * copied. Later commands are written behind it, so it stays valid until `reclaim` is called.
   */
  takeCommands(): readonly Uint8Array[] {
    const { buffer, length, chunks } = this
    chunks.push(buffer.subarray(0, length))
    this.chunks = []
    this.length = 0
    this.lent = buffer.length > MAX_KEPT_BYTES ? undefined : buffer
    this.buffer = this.lent?.subarray(length) ?? new Uint8Array(FIRST_BYTES)
    return chunks
  }

  /** Reuses the memory that the latest `takeCommands` lent. Nothing may read its chunks afterward. */
  reclaim(): void {
    if (this.lent !== undefined && this.length === 0) this.buffer = this.lent
    this.lent = undefined
  }

  private header(type: number, value: number | bigint): void {
    this.reserve(24)
    const { buffer } = this
    let at = this.length
    buffer[at++] = type
    if (value >= 0 && value < 10) buffer[at++] = 0x30 + Number(value)
    else {
      const digits = String(value)
      for (let i = 0; i < digits.length; i++) buffer[at++] = digits.charCodeAt(i)
    }
    buffer[at++] = CR
    buffer[at++] = LF
    this.length = at
  }

  private reserve(bytes: number): void {
    if (this.length + bytes <= this.buffer.length) return
    if (this.length + bytes > this.maxBytes) {
      this.length = 0
      throw new ProtocolError('too big reply: ask for fewer values at once')
    }
    const size = Math.max(FIRST_BYTES, this.length + bytes, this.buffer.length * 2)
    const larger = new Uint8Array(Math.min(this.maxBytes, size))
    larger.set(this.buffer.subarray(0, this.length))
    this.buffer = larger
  }
}
