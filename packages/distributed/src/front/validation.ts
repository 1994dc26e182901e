/**
 * Checks values against a schema before they are stored. On a read the schema sees what the codec has made of a value, so it has to
 * accept that form, too: otherwise the write would succeed and every read would miss.
 */
import type { StandardSchema } from '@mtaio/core'
import { andThen, isPromise, type MaybePromise, parseStored, parseValue, quoted } from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import type { ValueCodec } from '../codec/value-codec.js'
import type { NewValue } from './key-changes.js'

/** Returns a promise only for an asynchronous schema. @throws CacheValueError, or as `checkReadable` */
export function validateValues<T>(
  schema: StandardSchema,
  codec: ValueCodec,
  values: readonly (readonly [key: string, NewValue<T>])[],
): Promise<unknown> | undefined {
  const validate = ([key, { value, encoded }]: (typeof values)[number]): MaybePromise<void> =>
    andThen(parseValue(schema, key, value), () =>
      checkReadable(schema, codec, key, value, codec.asRead(key, value, encoded)),
    )
  const checks: Promise<unknown>[] = []
  for (const each of values) {
    const check = validate(each)
    if (!isPromise(check)) continue
    // Nobody waits for this check if a later one throws.
    check.catch(() => undefined)
    checks.push(check)
  }
  return checks.length === 0 ? undefined : Promise.all(checks)
}

/**
 * Checks that the schema, which has accepted `given`, also accepts what a read would return.
 *
 * @param asRead - what the codec makes of `given`
 * @throws CacheSerializationError that names the codec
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
      : ['the option codec or classes changes the value', 'let the schema accept what they decode']
    const text = `cannot store ${quoted(key)}: ${cause}, and the schema would refuse it on every read; ${wayOut}`
    throw new CacheSerializationError(text, { key })
  })
}
