/**
 * Makes an in-memory cache treat values as Redis and SQLite do: it keeps only their bytes, and each reader decodes its
 * own copy. `shared-cache/loading/fills.ts` has the rules that loads follow here.
 */
import type { StandardSchema } from '@mtaio/core'
import {
  andThen,
  type MaybePromise,
  type SerializedLoad,
  type Serializer,
  type SerializingNamespace,
  type Storing,
} from '@mtaio/core/engine'
import { asBuffer } from '../codec/utf8.js'
import type { Encoded, ValueCodec } from '../codec/value-codec.js'
import { copierOf } from '../shared-cache/loading/copies.js'
import { hideKeys } from '../shared-cache/reporting/key-redaction.js'
import { warnOfUnhandled } from '../shared-cache/reporting/unhandled-errors.js'
import { checkReadable } from '../shared-cache/validation.js'

/**
 * The stored form of an object. Its bytes are a Latin-1 string, because a small `Buffer` either keeps a block of Node.js's
 * pool in memory or costs about 200 bytes of its own.
 */
class StoredObject {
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

/** A value in the form that a hit would return, with its bytes and stored form if it could be encoded. */
interface Converted<T> extends SerializedLoad<T> {
  readonly encoded?: Encoded
}

export class MemorySerializer<T> implements Serializer<T> {
  constructor(private readonly codec: ValueCodec) {}

  serialize(namespace: SerializingNamespace<T>, key: string, value: T): T {
    // Every codec returns a number unchanged.
    return typeof value === 'number' ? value : (this.#convert(namespace, key, value).stored as T)
  }

  deserialize<V>(key: string, stored: V): V {
    return stored instanceof StoredObject ? (this.codec.decode(key, stored.toEncoded()) as V) : stored
  }

  checkReadable(schema: StandardSchema, key: string, given: T, stored: T): MaybePromise<void> {
    const { codec } = this
    return codec.convertsValues ? checkReadable(schema, codec, key, given, this.deserialize(key, stored)) : undefined
  }

  serializeLoaded(
    namespace: SerializingNamespace<T>,
    key: string,
    loaded: T,
    storing: Storing,
    isWanted: boolean,
  ): MaybePromise<SerializedLoad<T>> {
    const { codec } = this
    const converted = this.#convertLoaded(namespace, key, loaded, isWanted)
    const { value, encoded } = converted
    // A copy loses whatever the codec drops. That's only acceptable if a hit would lose it too.
    const mustBeExact = value === loaded && !storing.isStored
    storing.createCopier = () => copierOf(codec, key, value, encoded, mustBeExact, storing.batch)
    return andThen(storing.schema && checkReadable(storing.schema, codec, key, loaded, value), () => converted)
  }

  /** Converts a loaded value even if it won't be stored, so that misses and hits have the same shape. */
  #convertLoaded(namespace: SerializingNamespace<T>, key: string, loaded: T, isWanted: boolean): Converted<T> {
    try {
      const isNeeded = loaded !== undefined && (isWanted || this.codec.convertsValues)
      if (isNeeded) return this.#convert(namespace, key, loaded)
    } catch (error) {
      if (namespace.events.handlesErrors) namespace.events.emit('error', error)
      else warnOfUnhandled(error)
    }
    return { value: loaded, stored: undefined }
  }

  #convert(namespace: SerializingNamespace<T>, key: string, given: T): Converted<T> {
    const { codec } = this
    try {
      const encoded = codec.encode(key, given)
      const value = codec.asRead(key, given, encoded) as T
      if (Object(value) === value || value === undefined)
        return { value, encoded, stored: new StoredObject(encoded) as T }
      // Readers can share a primitive. Decoding frees a string from any larger one that it was cut from.
      return { value, encoded, stored: codec.decode(key, encoded) as T }
    } catch (error) {
      if (namespace.isOriginal) hideKeys(error)
      throw error
    }
  }
}
