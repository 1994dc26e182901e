/**
 * Supports `maxValueBytes` and the deprecated forms of `codec` and `encryption`. Only caches that use them run this
 * code.
 */
import { checkBoolean, checkInteger, checkKnownOptions, isRecord } from '@mtaio/core/engine'
import { CacheConfigError, CacheValueError } from '@mtaio/exceptions'
import { CUSTOM_BYTES, CUSTOM_TEXT } from '../../../codec/encoded.js'
import { Encryption, type EncryptionKey, type ValueKeys } from '../../../codec/encryption.js'
import { type CodecChoice, type CodecOptions, type Encoded, ValueCodec } from '../../../codec/value-codec.js'
import { removedError } from '../../../shared-cache/removed-features.js'
import type { StoredEntry } from '../../../store/cache-store.js'
import type { EncryptionOptions } from './types.js'

/** Encodes with the first codec in a list, decodes with any of them, and rejects values larger than `maxValueBytes`. */
export class CodecList extends ValueCodec {
  readonly #custom: ValueCodec | undefined
  readonly #maxBytes: number

  /** @throws `CacheConfigError` if an option is invalid or there's more than one custom codec. */
  constructor(codecs: readonly CodecChoice[], maxBytes: number | undefined, options: CodecOptions) {
    super({ ...options, codec: codecs[0] })
    if (codecs.length === 0) throw new CacheConfigError('codec is an empty array: specify a codec')
    const [custom, ...others] = codecs.filter((codec) => codec !== 'msgpack' && codec !== 'json')
    // Records don't identify which custom codec wrote them, so one codec could be asked to decode another's output.
    if (others.length > 0) {
      throw removedError(
        'support for a second custom codec',
        'pass only one, and use a new `namespace` when you switch codecs',
      )
    }
    this.#custom = custom === undefined ? undefined : new ValueCodec({ codec: custom })
    this.#maxBytes = maxBytes === undefined ? Number.POSITIVE_INFINITY : checkInteger(maxBytes, 'maxValueBytes', 1)
  }

  override encode(key: string, value: unknown): Encoded {
    const encoded = super.encode(key, value)
    if (encoded.payload.length <= this.#maxBytes) return encoded
    const size = `the value of '${key}' is ${encoded.payload.length} bytes when encoded`
    throw new CacheValueError(`${size}, but the limit is ${this.#maxBytes}: raise maxValueBytes, or store less`, {
      key,
    })
  }

  override decode(key: string, encoded: Encoded): unknown {
    const isCustom = encoded.codec === CUSTOM_BYTES || encoded.codec === CUSTOM_TEXT
    return isCustom && this.#custom !== undefined ? this.#custom.decode(key, encoded) : super.decode(key, encoded)
  }
}

/** Encrypts new entries but still reads unencrypted ones, for the deprecated `acceptPlain` option. */
export class EncryptionWithFallback extends Encryption {
  override verify(key: string, entry: StoredEntry): ValueKeys | undefined {
    return entry.seal === undefined ? undefined : super.verify(key, entry)
  }
}

/**
 * Whether the `encryption` option has the deprecated `{ keys }` form. `isRecord` excludes arrays and buffers, which
 * have a `keys` method.
 */
export function isEncryptionOptions(encryption: unknown): encryption is EncryptionOptions {
  return isRecord(encryption) && 'keys' in encryption
}

/**
 * Returns the encryption keys without their IDs. @throws `CacheConfigError` if an option is invalid. The message never
 * includes a key.
 */
export function secretsOf(options: EncryptionOptions): EncryptionKey[] {
  checkKnownOptions(options, ['keys', 'acceptPlain'], 'encryption')
  const { keys } = options
  if (Array.isArray(keys) && keys.every(isRecord)) return options.keys.map(({ key }) => key)
  throw new CacheConfigError(
    'encryption.keys must be an array of { id, key }: use encryption: [newKey, oldKey] instead',
  )
}

/** @throws CacheConfigError unless `acceptPlain` is a boolean or left out */
export function acceptsUnencrypted({ acceptPlain = false }: EncryptionOptions): boolean {
  return checkBoolean(acceptPlain, 'encryption.acceptPlain')
}
