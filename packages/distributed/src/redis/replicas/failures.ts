/** The errors of calls that too few servers have answered. */
import {
  CacheClosedError,
  CacheConfigError,
  CacheConnectionError,
  type CacheError,
  CacheQuorumError,
  CacheTimeoutError,
  CacheValueError,
} from '@mtaio/exceptions'

/** The error of each server that has failed, by the server's id. */
export type ServerErrors = ReadonlyMap<string, CacheError>

interface Closable {
  readonly isClosed: boolean
}

/** Returns the error of a call that no server could answer. */
export function unreachable({ isClosed }: Closable, errors: ServerErrors): CacheError {
  if (isClosed) return new CacheClosedError('the cache was closed during this call')
  const [cause] = errors.values()
  // This is no outage: the value is too large, or the cache cannot use these servers.
  if (cause instanceof CacheValueError || cause instanceof CacheConfigError) return cause
  const isLate = [...errors.values()].every((error) => error instanceof CacheTimeoutError)
  const Type = isLate ? CacheTimeoutError : CacheConnectionError
  const others = errors.size > 1 ? `none of ${errors.size} nodes could answer; the first: ` : ''
  const node = errors.size === 1 ? cause?.node : undefined
  const facts = { node, causes: errors, cause, code: isLate ? undefined : cause?.code }
  return new Type(`${others}${cause?.message ?? 'no node answered in time'}`, facts)
}

/** Returns the error of a call that needed more answers than it got. @param text - what has happened */
export function tooFew(
  replicas: Closable,
  text: string,
  required: number,
  acknowledged: number,
  causes: ServerErrors,
): CacheError {
  if (acknowledged === 0) return unreachable(replicas, causes)
  const [cause] = causes.values()
  const why = cause === undefined ? '' : `; the first error: ${cause.message}`
  return new CacheQuorumError(text + why, { required, acknowledged, causes, cause })
}
