/** Reads MySQL protocol fields sequentially from a buffer. Reading past the end throws a `RangeError`. */

/** Made on first use, so that the module loads under jsdom, which has no `TextDecoder`. */
let utf8: { decode(bytes: Uint8Array): string } | undefined
/**
 * Maps the first byte of a length-encoded integer to the number of bytes that follow. A smaller first byte is the value
 * itself.
 */
const PACKED_LENGTHS: Readonly<Record<number, number>> = { 252: 2, 253: 3, 254: 8 }

export class Bytes {
  constructor(
    private readonly bytes: Uint8Array,
    private at = 0,
    private readonly end = bytes.length,
  ) {}

  get left(): number {
    return this.end - this.at
  }

  skip(length: number): void {
    if (!(length >= 0 && length <= this.left)) throw new RangeError('an event of the binary log is cut short')
    this.at += length
  }

  /** Returns a view, not a copy. */
  take(length: number): Uint8Array {
    this.skip(length)
    return this.bytes.subarray(this.at - length, this.at)
  }

  text(length = this.left): string {
    utf8 ??= new TextDecoder('utf-8', { ignoreBOM: true })
    return utf8.decode(this.take(length))
  }

  /** Reads an unsigned little-endian integer. */
  integer(length: number): number {
    this.skip(length)
    let value = 0
    for (let back = 1; back <= length; back++) value = value * 256 + this.bytes[this.at - back]!
    return value
  }

  /** Reads what the protocol calls a length-encoded integer. */
  packedInteger(): number {
    const first = this.integer(1)
    const length = PACKED_LENGTHS[first]
    return length === undefined ? first : this.integer(length)
  }

  /** Reads a bit for each of `count` columns. */
  bitmap(count: number): Uint8Array {
    return this.take(Math.ceil(count / 8))
  }
}

export function isSet(bitmap: Uint8Array, index: number): boolean {
  return ((bitmap[index >> 3]! >> (index & 7)) & 1) === 1
}
