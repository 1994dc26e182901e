/** Renders errors as text for people and logs, and wraps other errors in ours. */
import type { MTAIOError, MTAIOErrorOptions } from './mtaio-error.js'

const MAX_CAUSES = 8

/**
 * Renders an error and its causes, one line each, without stacks: `CacheQuorumError [QUORUM]: message`, then
 * `  caused by …`. Takes any value; follows at most 8 causes, so a circular chain ends.
 */
export function formatException(error: unknown): string {
  const lines = [headline(error)]
  let outer = error
  while (isError(outer) && outer.cause !== undefined && lines.length <= MAX_CAUSES) {
    outer = outer.cause
    lines.push(`  caused by ${headline(outer)}`)
  }
  return lines.join('\n')
}

/**
 * Wraps any thrown value in an error of `type`, keeping it as `cause`. An error that already is of that type is
 * returned as it is, so wrapping twice adds nothing.
 *
 * @param message - defaults to the original's message
 */
export function wrapException<E extends MTAIOError>(
  error: unknown,
  type: new (message: string, options?: MTAIOErrorOptions) => E,
  message?: string,
): E {
  if (error instanceof type && message === undefined) return error
  return new type(message ?? messageOf(error), { cause: error })
}

/** Under Jest, the errors of Node's modules come from another realm. */
function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]'
}

function headline(error: unknown): string {
  if (!isError(error)) return messageOf(error)
  const code = (error as { code?: unknown }).code
  return `${error.name}${typeof code === 'string' ? ` [${code}]` : ''}: ${error.message}`
}

function messageOf(error: unknown): string {
  if (isError(error)) return error.message
  try {
    return String(error)
  } catch {
    return Object.prototype.toString.call(error)
  }
}
