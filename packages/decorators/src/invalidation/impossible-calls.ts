/**
 * Recognizes arguments that a memoized function is never called with, so that invalidating them would remove nothing.
 * The number of parameters proves nothing otherwise, because `find(id, session)` is usually called with one argument.
 */
import { quoted } from '@mtaio/core/engine'
import { CacheKeyError } from '@mtaio/exceptions'
import { countVisibleArguments, unwrapped } from '../keys/call.js'
import { firstDestructuredName } from '../keys/function-source.js'
import { nameOf } from '../messages.js'
import type { Decorated } from '../wrapper/decorated.js'

/** Whether the reader has only one result, because it can't read any argument. */
export function takesNothing({ options, original }: Decorated): boolean {
  return options.key === undefined && countVisibleArguments(original) === 0
}

/** Returns a property that the reader destructures from its first argument, if `first` is a number or string without it. */
export function propertyMissingFrom(reader: Decorated, first: unknown): string | undefined {
  const isId = typeof first === 'number' || typeof first === 'string' || typeof first === 'bigint'
  // An ID object, such as an `ObjectId`, has the same key as its text.
  if (!isId || reader.options.key !== undefined || reader.argumentKinds.has('id')) return undefined
  const name = firstDestructuredName(unwrapped(reader.original))
  // A writer's `key` may return an array that's the only argument, so `length` could be the array's.
  return name === undefined || name === 'length' || name in Object(first) ? undefined : name
}

/** Returns the call that a message recommends, such as `entryOf(self, 'find', { id })`. */
export function exampleEntryOf({ member, original }: Decorated, args: string): string {
  const target = member === undefined ? original.name || 'memoized' : `self, ${quoted(String(member))}`
  return `entryOf(${[target, args].filter(Boolean).join(', ')})`
}

/** @throws `CacheKeyError` if `invalidate` or `entryOf` got an ID, although the reader destructures an object. */
export function refuseIdForObject(reader: Decorated, [first]: unknown[], what: 'invalidate' | 'entryOf'): void {
  const name = propertyMissingFrom(reader, first)
  if (name === undefined) return
  throw new CacheKeyError(
    `${what} would miss the results of ${nameOf(reader)}, which takes an object, not a ${typeof first}: pass the ` +
      `same argument as its callers, as in invalidate({ ${name} }), or in a writer, ${exampleEntryOf(reader, `{ ${name} }`)}`,
  )
}
