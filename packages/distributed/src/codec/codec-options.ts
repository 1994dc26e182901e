/** The options that say how values become bytes, and their checks. */
import { valid } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { type Classes, ClassRegistry } from './classes.js'

/** A codec of your own that returns bytes. All clients of a cache need it. */
export interface Codec {
  /** @deprecated Has no effect. */
  readonly id?: number | undefined
  encode(value: unknown): Uint8Array
  /** The bytes are yours to keep. */
  decode(bytes: Uint8Array): unknown
}

/** A codec of your own that returns text, such as `{ encode: superjson.stringify, decode: superjson.parse }`. */
export interface TextCodec {
  encode(value: unknown): string
  decode(text: string): unknown
}

/**
 * A {@link Codec} or a {@link TextCodec}: `decode` gets what `encode` returned. It is one type, because with a union
 * TypeScript would not infer the parameter of a `decode` that is written in place.
 */
export interface CustomCodec {
  /** @deprecated Has no effect. */
  readonly id?: number | undefined
  encode(value: unknown): Uint8Array | string
  decode(encoded: Uint8Array & string): unknown
}

/** The value of the option `codec`. */
export type CodecChoice = 'msgpack' | 'json' | CustomCodec

/** How values become bytes. */
export interface CodecOptions {
  /**
   * `'json'` stores what `JSON.stringify` makes of a value, so `toJSON` counts. A codec of your own returns bytes or text.
   * @defaultValue 'msgpack', which keeps `Date`, `Map`, `Set` and bytes, but not `URL` or `AggregateError`
   */
  codec?: CodecChoice | undefined
  /** Classes whose instances come back as instances, by the names that they are stored under: `{ User, Money }`. @defaultValue none */
  classes?: Classes | undefined
  /** Compresses values from 1 KiB on, off the main thread. Readers need no setting. @defaultValue false */
  compression?: boolean | undefined
}

export interface CheckedCodecOptions {
  readonly codec: CodecChoice
  readonly classes: ClassRegistry
  readonly compression: boolean
}

/** @throws CacheConfigError naming the option and its value */
export function checkCodecOptions({
  codec = 'msgpack',
  classes,
  compression = false,
}: CodecOptions): CheckedCodecOptions {
  const isCodec = typeof codec === 'string' ? codec === 'msgpack' || codec === 'json' : isCustomCodec(codec)
  valid(isCodec, 'codec', "'msgpack', 'json' or an object with encode and decode", codec)
  valid(typeof compression === 'boolean', 'compression', 'true or false', compression)
  const registry = new ClassRegistry(classes)
  if (registry.size > 0 && codec !== 'msgpack') {
    throw new CacheConfigError('`classes` works with the built-in codec only: leave out `codec` or `classes`')
  }
  return { codec, classes: registry, compression }
}

function isCustomCodec(codec: Partial<CustomCodec> | null): boolean {
  return typeof codec?.encode === 'function' && typeof codec.decode === 'function'
}
