/** Utilities for formatting errors and wrapping them in mtaio's error classes. */
import type { MTAIOError, MTAIOErrorOptions } from './mtaio-error.js'

const MAX_CAUSES = 8

/**
 * Formats an error and its causes without stack traces, as `CacheQuorumError [QUORUM]: message` followed by a
 * `caused by …` line for each cause. Accepts any thrown value. It follows at most eight causes, so circular chains are
 * safe.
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
 * Wraps any thrown value in an error of the given `type`, with the original as its `cause`. If the error already has
 * that type and you don't pass `message`, it's returned unchanged.
 *
 * @param message - Defaults to the original error's message.
 */
export function wrapException<E extends MTAIOError>(
  error: unknown,
  type: new (message: string, options?: MTAIOErrorOptions) => E,
  message?: string,
): E {
  if (error instanceof type && message === undefined) return error
  return new type(message ?? messageOf(error), { cause: error })
}

/** `instanceof Error` isn't enough, because under Jest, errors from Node.js modules come from another realm. */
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
