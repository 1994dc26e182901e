/**
 * Finds the keys that a write must remove besides its own. A subclass has its own results, so a writer and a reader
 * with the same `namespace` option get different key prefixes if only one of them is inherited.
 */
import type { Cache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { type ClassReader, classReadersOf, type Write } from '../invalidation/readers.js'
import { namingOf } from '../names/namespace.js'
import type { Decorated } from '../wrapper/decorated.js'

/** Returns the writer's keys or key prefixes, followed by the forms that they have for its readers. */
export function withReaderKeys(writer: Decorated, { cache, self }: Write, keys: readonly string[]): readonly string[] {
  if (self === undefined || keys.length === 0) return keys
  const own = `${namingOf(writer, cache, self).namespace}:`
  const suffixes = keys.filter((key) => key.startsWith(own)).map((key) => key.slice(own.length))
  const plain = writer.options.namespace!
  const readers = classReadersOf(self, plain)
  // If the class has no reader, the reader is elsewhere, and its keys don't have the name of the writer's subclass.
  const namespaces = readers.length === 0 ? [plain] : readers.flatMap((each) => namespaceIfAny(each, cache) ?? [])
  const ofReaders = namespaces.flatMap((namespace) => suffixes.map((suffix) => `${namespace}:${suffix}`))
  return [...new Set([...keys, ...ofReaders])]
}

function namespaceIfAny({ reader, calledOn }: ClassReader, cache: Cache): string | undefined {
  try {
    return namingOf(reader, cache, calledOn).namespace
  } catch (error) {
    // Without a unique name, the reader can't store results in this cache. That's no reason to fail the write.
    if (error instanceof CacheConfigError) return undefined
    throw error
  }
}
