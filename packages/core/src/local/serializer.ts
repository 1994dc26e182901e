/** The interface through which `createCache` makes an in-memory cache keep bytes instead of its callers' objects. */

import type { CacheEvents } from '../api/events.js'
import type { StandardSchema } from '../api/schema.js'
import type { Emitter } from '../async/events.js'
import type { MaybePromise } from '../async/maybe-promise.js'
import type { Storing } from '../loading/load-target.js'

/** The namespace that a value is serialized for. */
export interface SerializingNamespace<T> {
  /** Whether it holds data such as sessions (`originals: true`), whose keys are secrets. */
  readonly isOriginal: boolean
  readonly events: Emitter<CacheEvents<T>>
}

export interface SerializedLoad<T> {
  /** The result for the caller whose loader ran. */
  readonly value: T
  /** The stored form, or `undefined` if the value can't be stored or isn't wanted. */
  readonly stored: T | undefined
}

/** Converts values to their stored form and back. That form is opaque, and is typed as `T` to pass through the store. */
export interface Serializer<T> {
  /** @throws CacheSerializationError or CacheValueError if the value can't be stored */
  serialize(namespace: SerializingNamespace<T>, key: string, value: T): T
  /** Returns a new copy of a stored value. Anything else, such as a loader's result, is returned unchanged. */
  deserialize<V>(key: string, stored: V): V
  /** @throws CacheSerializationError if serialization has changed a valid value so that the schema would reject it */
  checkReadable(schema: StandardSchema, key: string, given: T, stored: T): MaybePromise<void>
  /** Serializes a loader's result, and sets `storing.createCopier`. A failure is reported instead of thrown. */
  serializeLoaded(
    namespace: SerializingNamespace<T>,
    key: string,
    loaded: T,
    storing: Storing,
    isWanted: boolean,
  ): MaybePromise<SerializedLoad<T>>
}
