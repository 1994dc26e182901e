/**
 * Validates values against a schema before they're stored. Reads validate the deserialized value, so the schema must
 * accept that form too. Otherwise, the write would succeed but every read would miss.
 */
import type { StandardSchema } from '@mtaio/core'
import { andThen, inParallel, isPromise, type MaybePromise, parseStored, parseValue, quoted } from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import type { ValueCodec } from '../codec/value-codec.js'
import type { NewValue } from './writes.js'

/**
 * Validates each value both as given and as a read would return it. Returns a promise only if the schema is
 * asynchronous.
 *
 * @throws `CacheValueError` if a value is invalid, or `CacheSerializationError` if serialization makes it invalid.
 */
export function validateValues<T>(
  schema: StandardSchema,
  codec: ValueCodec,
  values: readonly (readonly [key: string, NewValue<T>])[],
): Promise<unknown> | undefined {
  const validate = ([key, { value, encoded }]: (typeof values)[number]): MaybePromise<void> =>
    andThen(parseValue(schema, key, value), () =>
      checkReadable(schema, codec, key, value, codec.asRead(key, value, encoded)),
    )
  const checks = inParallel(values, validate)
  return isPromise(checks) ? checks : undefined
}

/**
 * Checks that a valid value still passes the schema after serialization.
 *
 * @param asRead - The result of encoding and then decoding `given`.
 * @throws `CacheSerializationError` if the schema rejects `asRead`.
 */
export function checkReadable(
  schema: StandardSchema,
  codec: ValueCodec,
  key: string,
  given: unknown,
  asRead: unknown,
): MaybePromise<void> {
  if (Object.is(given, asRead)) return undefined
  return andThen(parseStored(schema, asRead), (output) => {
    if (output !== undefined) return
    const [cause, wayOut] = codec.writesJson
      ? [
          "codec: 'json' changes the value (a Date becomes a string)",
          'use the default codec, or a schema that takes JSON, such as z.coerce.date()',
        ]
      : ['the codec or classes option changes the value', 'make the schema accept the decoded value']
    const text = `cannot store ${quoted(key)}: ${cause}, and the schema would reject it on every read; ${wayOut}`
    throw new CacheSerializationError(text, { key })
  })
}
