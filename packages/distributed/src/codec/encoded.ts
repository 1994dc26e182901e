/** The serialized form of a value, the format IDs, and the limits shared by encoders and decoders. */

/** A serialized value and its format. */
export interface Encoded {
  /** The format ID, from 0 to 15. */
  readonly codec: number
  readonly compressed: boolean
  readonly payload: Uint8Array
}

// These format IDs are stored with entries, so their meanings must never change. IDs 10 to 14 are unused.
export const BYTES = 0
export const TEXT = 1
export const MSGPACK = 2
export const BUFFER = 3
/** A big-endian 64-bit float. Counters use this format so that servers can increment them. */
export const NUMBER = 4
export const ASCII = 5
/** MessagePack that contains types such as `Map` or `Set` (see special-values.ts). */
export const MSGPACK_SPECIAL = 6
export const JSON_TEXT = 7
/** Text returned by a custom codec, encoded as UTF-8. */
export const CUSTOM_TEXT = 8
/** Like `MSGPACK_SPECIAL`, but also contains instances of registered classes. */
export const MSGPACK_CLASSES = 9
export const CUSTOM_BYTES = 15

/** The maximum size of a value before compression. Sending a large value delays the server and its other clients. */
export const MAX_BYTES = 64 * 1024 * 1024
/** The maximum nesting depth of objects and arrays. */
export const MAX_DEPTH = 1000
/** The maximum number of objects and arrays in a value. Each one takes far more memory than its serialized size. */
export const MAX_CONTAINERS = 2_000_000
