/** The serialization options and their validation. */
import { valid } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { type Classes, ClassRegistry } from './classes.js'

/** A custom codec that serializes values to bytes. Every client of the cache must use the same codec. */
export interface Codec {
  /** Serializes a value to bytes. It isn't called if the whole value is a number, so that `increment` can update it. */
  encode(value: unknown): Uint8Array
  /** Deserializes the output of `encode`. `bytes` is a copy, so you can keep or modify it. */
  decode(bytes: Uint8Array): unknown
}

/**
 * A custom codec that serializes values to text, such as `{ encode: superjson.stringify, decode: superjson.parse }`.
 * Every client of the cache must use the same codec.
 */
export interface TextCodec {
  /**
   * Serializes a value to a string, which must not contain lone surrogates. It isn't called if the whole value is a
   * number.
   */
  encode(value: unknown): string
  /** Deserializes the output of `encode`. */
  decode(text: string): unknown
}

/**
 * A custom codec that produces either bytes ({@link Codec}) or text ({@link TextCodec}). It isn't a union of those
 * types because TypeScript couldn't then infer the parameter type of an inline `decode` function.
 */
export interface CustomCodec {
  /**
   * Serializes a value to bytes or text. It isn't called if the whole value is a number, so that `increment` can update
   * it.
   */
  encode(value: unknown): Uint8Array | string
  /** Deserializes a value. It receives bytes if `encode` returned bytes, and a string if `encode` returned a string. */
  decode(encoded: Uint8Array & string): unknown
}

/** The type of the `codec` option: the name of a built-in format, or a custom codec. */
export type CodecChoice = 'msgpack' | 'json' | CustomCodec

/** Options that control how values are serialized. */
export interface CodecOptions {
  /**
   * The serialization format: `'msgpack'`, `'json'`, or a custom codec that returns bytes or text. `'json'` uses
   * `JSON.stringify`, so it calls `toJSON` methods.
   * @defaultValue 'msgpack', which preserves `Date`, Temporal values, `Map`, `Set`, `URL`, and binary data
   */
  codec?: CodecChoice | undefined
  /**
   * Classes whose instances are restored with their methods, keyed by the name to store them under: `{ User, Money }`.
   * Requires the default codec. @defaultValue none
   */
  classes?: Classes | undefined
  /**
   * Compresses values of 1 KiB or more. Clients can read compressed values without this option.
   * @defaultValue false
   */
  compression?: boolean | undefined
}

export interface CheckedCodecOptions {
  readonly codec: CodecChoice
  readonly classes: ClassRegistry
  readonly compression: boolean
}

/** Validates the serialization options and applies defaults. @throws CacheConfigError for an invalid option */
export function checkCodecOptions({
  codec = 'msgpack',
  classes,
  compression = false,
}: CodecOptions): CheckedCodecOptions {
  if (Array.isArray(codec)) {
    throw new CacheConfigError(
      'codec must be one codec, not a list: pass the first. If a later one is a custom codec, first rewrite your entries as the upgrade guide shows',
    )
  }
  const isCodec = typeof codec === 'string' ? codec === 'msgpack' || codec === 'json' : isCustomCodec(codec)
  valid(isCodec, 'codec', "'msgpack', 'json' or an object with encode and decode", codec)
  // Records don't say which custom codec wrote them, so a number can't keep two codecs apart.
  if (typeof Object(codec).id === 'number') {
    throw new CacheConfigError("codec has no option 'id': remove it, and use one codec per `namespace`")
  }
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
