/** Builds the errors for operations that didn't get responses from enough servers. */
import {
  CacheClosedError,
  CacheConfigError,
  CacheConnectionError,
  type CacheError,
  CacheQuorumError,
  CacheTimeoutError,
  CacheValueError,
} from '@mtaio/exceptions'
import { markRefused } from '../../store/outcome.js'

/** The error from each failed server, keyed by server ID. */
export type ServerErrors = ReadonlyMap<string, CacheError>

interface Closable {
  readonly isClosed: boolean
}

export function closedDuringCallError(): CacheError {
  return new CacheClosedError('the cache was closed during this call')
}

/** Creates the error for an operation that failed on every server. */
export function allServersFailedError({ isClosed }: Closable, errors: ServerErrors): CacheError {
  if (isClosed) return closedDuringCallError()
  const [cause] = errors.values()
  // These errors mean an oversized value or a misconfiguration, so don't report them as an outage.
  if (cause instanceof CacheValueError || cause instanceof CacheConfigError) return cause
  const isLate = [...errors.values()].every((error) => error instanceof CacheTimeoutError)
  const Type = isLate ? CacheTimeoutError : CacheConnectionError
  const others = errors.size > 1 ? `none of ${errors.size} nodes could answer; the first failure: ` : ''
  const node = errors.size === 1 ? cause?.node : undefined
  const facts = { node, causes: errors, cause, code: isLate ? undefined : cause?.code }
  return new Type(`${others}${cause?.message ?? 'no node answered in time'}`, facts)
}

/** Creates the error for an operation that didn't reach its quorum. `text` describes what happened. */
export function quorumError(
  servers: Closable,
  text: string,
  required: number,
  acknowledged: number,
  causes: ServerErrors,
): CacheError {
  if (acknowledged === 0) return allServersFailedError(servers, causes)
  const [cause] = causes.values()
  const why = cause === undefined ? '' : `; the first error: ${cause.message}`
  return new CacheQuorumError(text + why, { required, acknowledged, causes, cause })
}

/**
 * Creates the error for an operation that has changed nothing, because the replicas can't give a certain answer. It's a
 * connection error, so `getOrSet` and the adapters treat it as an outage.
 *
 * @param text - What's uncertain, and what the caller can do about it.
 * @param causes - The errors of the servers whose answer is missing.
 */
export function unconfirmedError(text: string, causes: ServerErrors = new Map()): CacheError {
  const [cause] = causes.values()
  const why = cause === undefined ? '' : ` (${cause.message})`
  const node = causes.size === 1 ? cause?.node : undefined
  return markRefused(new CacheConnectionError(text + why, { code: 'UNCONFIRMED', node, causes, cause }))
}
