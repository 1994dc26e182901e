/** A schema sees a value after the codec has stored it. If the codec changes the value so that the schema refuses it, every read misses. */

import type { StandardSchema } from '@mtaio/core'
import { andThen, type MaybePromise, parseStored, quoted } from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import type { ValueCodec } from '../codec/value-codec.js'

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
