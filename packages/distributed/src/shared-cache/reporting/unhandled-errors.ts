/** Turns the errors that no `'error'` listener receives into process warnings. */
import { warn, withoutArguments } from '@mtaio/core/engine'
import { CacheSerializationError, CacheValueError } from '@mtaio/exceptions'
import { Refusal } from '../../codec/refusal.js'

/** Limits the warnings about values, because each key may have a different prefix, such as a username. */
const MAX_SOURCES = 10
const knownSources = new Set<string>()
const NUMBERS_AND_UUIDS = /[\da-f-]{8,}|\d+/g

/** Warns once per kind of error, because an outage causes thousands. */
export function warnOfUnhandled(error: unknown): void {
  const { code = '', message = error, key } = error as { code?: string; message?: unknown; key?: unknown }
  warn(
    `cluster ${code} ${sourceOfValue(error)}`,
    `${withoutArguments(String(message), key)}. Further errors like this are not shown: cache.on('error', listener) receives them`,
    'MTAIO_CACHE_ERROR',
  )
}

/** Whether the error is about one entry, rather than about the store. */
export function isAboutValue(error: unknown): error is CacheSerializationError | CacheValueError {
  return error instanceof CacheSerializationError || error instanceof CacheValueError
}

/**
 * Identifies the function behind an unstorable value by its key prefix and the problem, because each function needs its
 * own fix. Returns `''` for other errors.
 */
function sourceOfValue(error: unknown): string {
  if (!isAboutValue(error)) return ''
  const prefix = /^[^:]*:/.exec(error.key ?? '')?.[0] ?? ''
  const reason = error.cause instanceof Refusal ? error.cause.reason : ''
  // Leave out IDs, because one function may have a prefix per tenant.
  const source = (prefix + reason).replace(NUMBERS_AND_UUIDS, '')
  if (knownSources.size < MAX_SOURCES) knownSources.add(source)
  return knownSources.has(source) ? source : ''
}
