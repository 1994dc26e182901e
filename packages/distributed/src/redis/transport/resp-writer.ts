/** RESP as bytes: the commands of clients and the replies of nodes. */
import type { Command } from './reply.js'

export const [CR, LF, STAR, DOLLAR] = [13, 10, 0x2a, 0x24]
const FIRST_BYTES = 2 ** 16
/** Up to this length, copying in a loop is faster than creating a view. */
const MAX_LOOP_BYTES = 40
/** From here on a part of a command is sent as it is: copying it would cost more than another chunk. */
const LARGE = 4096
const encoder = new TextEncoder()

/** The other side does not speak RESP, or wants more than it may. Its message is what Redis replies. */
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

/** Writes one value after another into one buffer, so that many commands or replies are sent by one write. */
export class RespWriter {
  /** What the other side understands, which differs in nulls and maps. */
  protocol: 2 | 3 = 2
  /** Bytes written since the last `take`. */
  length = 0
  private buffer = new Uint8Array(FIRST_BYTES)
  /** What is sent before the buffer: large parts of commands, and what was written before them. */
  private chunks: Uint8Array[] = []

  /** @param maxBytes - between two calls of `take`; with more it throws a `ProtocolError` */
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

  /** The elements follow. */
  array(count: number): void {
    this.header(STAR, count)
  }

  /** Keys and values follow, one after the other. */
  map(count: number): void {
    this.header(this.protocol === 3 ? 0x25 : STAR, this.protocol === 3 ? count : 2 * count)
  }

  /** A message that answers no command, RESP3 only. The elements follow. */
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

  /** A string as UTF-8. */
  text(text: string): void {
    const start = this.length
    // One byte a character, unless it turns out otherwise.
    this.header(DOLLAR, text.length)
    if (this.raw(text)) return void this.raw('\r\n')
    this.length = start
    this.bulk(encoder.encode(text))
  }

  /** A command. Large parts are not copied, and must not change until they are sent. */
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

  /** The message begins with its kind: `ERR …`. */
  error(message: string): void {
    // A line break would end the reply, and the rest be read as another.
    this.raw(`-${message.replace(/[\r\n]/g, ' ')}\r\n`)
  }

  /** ASCII, as it is. Returns whether it was ASCII. */
  raw(text: string): boolean {
    this.reserve(text.length)
    const { buffer, length } = this
    let codes = 0
    for (let i = 0; i < text.length; i++) codes |= buffer[length + i] = text.charCodeAt(i)
    this.length += text.length
    return codes < 0x80
  }

  /** What was written, in a buffer of its own. */
  take(): Buffer {
    const taken = Buffer.allocUnsafe(this.length)
    copyBytes(this.buffer, 0, this.length, taken, 0)
    this.length = 0
    if (this.buffer.length > 16 * FIRST_BYTES) this.buffer = new Uint8Array(FIRST_BYTES)
    return taken
  }

  /** The same for commands. */
  takeCommands(): readonly Uint8Array[] {
    const all = [...this.chunks, this.take()]
    this.chunks = []
    return all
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
    const larger = new Uint8Array(Math.min(this.maxBytes, Math.max(this.length + bytes, this.buffer.length * 2)))
    larger.set(this.buffer.subarray(0, this.length))
    this.buffer = larger
  }
}
