/** Classifies shared cache errors, so that locks know when to retry or clean up. */
import { CacheConnectionError, CacheQuorumError, CacheTransactionError } from '@mtaio/exceptions'
import { isConflict } from '../isolation/transaction.js'

/** Stores set this property on an error to indicate that the failed operation didn't change anything. */
const REFUSED: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/refused')

/** Whether a later attempt may succeed. */
export function isTransient(error: unknown): boolean {
  return error instanceof CacheConnectionError || isUnconfirmed(error) || isConflict(error)
}

/** Whether a commit that has failed with this error is known to have changed nothing. */
export function isRefusal(error: unknown): boolean {
  return isConflict(error) || (error instanceof CacheConnectionError && REFUSED in error)
}

/**
 * Rewrites a commit error's message in terms of the lock, because `withLock` callers don't know that it uses
 * transactions. The error's class and fields don't change.
 */
export function rewordForLock(error: unknown): void {
  if (error instanceof CacheQuorumError) {
    const facts = `a lock needs ${error.required} of its servers, and ${error.acknowledged} can be reached`
    setMessage(error, `${facts}: try again when they are back. With replicationFactor: 3, one server may be down`)
  } else if (isUnconfirmed(error)) {
    setMessage(error, 'the cache did not confirm a lock update: the lock will be released when the cache recovers')
  }
}

function isUnconfirmed(error: unknown): error is CacheTransactionError {
  return error instanceof CacheTransactionError && error.code === 'UNKNOWN_OUTCOME'
}

function setMessage(error: Error, message: string): void {
  if (error.stack !== undefined) error.stack = error.stack.replace(error.message, message)
  error.message = message
}
