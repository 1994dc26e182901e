/** Turns the problems that no `'error'` listener receives into process warnings. */
import { warn, withoutArguments } from '@mtaio/core/engine'
import { CacheSerializationError, CacheValueError } from '@mtaio/exceptions'
import { messageOf, Refusal } from '../../codec/refusal.js'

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

/**
 * Warns once per function that callers repeat its load. It isn't an `'error'` event, because no operation has failed.
 *
 * @param key - Omit it if it may be a secret.
 */
export function warnOfRepeatedLoad(key: string | undefined, error: unknown): void {
  const cause = error instanceof CacheSerializationError ? error.cause : error
  // The error for an oversized value has no cause, and its message contains the key.
  const reason = cause instanceof CacheValueError ? 'it is too large' : messageOf(cause)
  const subject = key === undefined ? 'a load' : withoutArguments(`the load of '${key}'`, key)
  warn(
    `repeated load ${sourceOf(key, cause)}`,
    `each caller that waited for ${subject} runs it again, because its result can't be copied: ${reason}. To share one load, return plain data, or pass copyOnRead: false to the cache if nobody changes the result`,
    'MTAIO_REPEATED_LOAD',
  )
}

/** Whether the error is about one entry, rather than about the store. */
export function isAboutValue(error: unknown): error is CacheSerializationError | CacheValueError {
  return error instanceof CacheSerializationError || error instanceof CacheValueError
}

/** Identifies the function behind an unstorable value. Returns `''` for other errors. */
function sourceOfValue(error: unknown): string {
  return isAboutValue(error) ? sourceOf(error.key, error.cause) : ''
}

/** Identifies a function by its key prefix and its value's problem, because each function needs its own fix. */
function sourceOf(key: string | undefined, cause: unknown): string {
  const prefix = /^[^:]*:/.exec(key ?? '')?.[0] ?? ''
  const reason = cause instanceof Refusal ? cause.reason : ''
  // Leave out IDs, because one function may have a prefix per tenant.
  const source = (prefix + reason).replace(NUMBERS_AND_UUIDS, '')
  if (knownSources.size < MAX_SOURCES) knownSources.add(source)
  return knownSources.has(source) ? source : ''
}
