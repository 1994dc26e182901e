/** The form in which memory holds a value, both in a near cache and in `createCache`'s in-memory cache. */
import { unpooled } from '../../codec/unpooled.js'
import { asBuffer } from '../../codec/utf8.js'
import type { Encoded, ValueCodec } from '../../codec/value-codec.js'

/**
 * An object's bytes. They're a Latin-1 string, because a small `Buffer` either keeps a block of Node.js's pool in memory
 * or costs about 200 bytes of its own.
 */
class KeptBytes {
  readonly format: number
  readonly bytes: string

  constructor({ codec, payload }: Encoded) {
    this.format = codec
    this.bytes = asBuffer(payload).toString('latin1')
  }

  toEncoded(): Encoded {
    return { codec: this.format, compressed: false, payload: Buffer.from(this.bytes, 'latin1') }
  }
}

/**
 * A decoded value, and the unencrypted, uncompressed bytes that it came from. Copies are decoded from those bytes,
 * because cloning the value or encoding it again could change it or fail, as when another client's codec wrote it.
 */
export interface Decoded<T> {
  readonly value: T
  readonly bytes: Encoded
}

/** The options that determine whether readers get copies, and how those are made. */
export interface Copying {
  readonly codec: ValueCodec
  readonly copiesOnRead: boolean
}

/** Whether memory holds the decoded value itself, so that its readers share it. Nobody can change a primitive. */
export function isKeptDecoded({ copiesOnRead }: Copying, value: unknown): boolean {
  // A custom codec may decode to `undefined`, which can't be stored as it is.
  return value !== undefined && (!copiesOnRead || Object(value) !== value)
}

/** Returns what to hold in memory for a value. */
export function keptForm(copying: Copying, { value, bytes }: Decoded<unknown>): unknown {
  return isKeptDecoded(copying, value) ? unpooled(value) : new KeptBytes(bytes)
}

/** Returns one reader's value for a result of `keptForm`. Any other value is returned unchanged. */
export function readKept<T>({ codec }: Copying, key: string, kept: unknown): T {
  return (kept instanceof KeptBytes ? codec.decode(key, kept.toEncoded()) : kept) as T
}
