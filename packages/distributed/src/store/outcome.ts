/**
 * Determines whether a failed change took effect. The error class isn't enough, because a `CacheConnectionError` can
 * mean either a full server or a lost reply. A store therefore marks an error when it knows that nothing changed.
 */
import { CacheConnectionError, CacheError, CacheQuorumError } from '@mtaio/exceptions'

/**
 * The outcome of a failed change.
 *
 * - `'refused'`: Nothing changed, because the store rejected the change or it was never sent.
 * - `'partial'`: Too few replicas have the change, and the store will propagate it to the others.
 * - `'unknown'`: The change may have been applied, or may still arrive.
 */
export type FailedOutcome = 'refused' | 'partial' | 'unknown'

/** A global symbol, because a custom store may use the CommonJS build while the cache uses the ES module build. */
const REFUSED = Symbol.for('@mtaio/refused')

/**
 * For custom stores: marks an error to tell the cache that the failed operation changed nothing, and returns that
 * error. Don't reuse the error object for operations that may have taken effect.
 */
export function markRefused<E extends Error>(error: E): E {
  return Object.defineProperty(error, REFUSED, { value: true })
}

/**
 * Classifies a failure. Unmarked connection errors count as `'unknown'`, which is safe for stores that never call
 * `markRefused`.
 */
export function outcomeOf(error: unknown): FailedOutcome {
  if (!(error instanceof CacheError) || REFUSED in error) return 'refused'
  if (error.code === 'UNKNOWN_OUTCOME') return 'unknown'
  if (error instanceof CacheQuorumError) return 'partial'
  return error instanceof CacheConnectionError ? 'unknown' : 'refused'
}

/** Error codes with which a reachable store rejects a command. Hosted services reply with `ERR` when they're full. */
const REFUSALS = new Set(['OOM', 'MISCONF', 'DISK_FULL', 'ERR', 'NOPERM', 'UNKNOWN_COMMAND', 'CROSSSLOT'])

const answers = new WeakSet<Error>()

/** Marks a store's own rejection whose code doesn't show that, such as `FULL`, and returns that error. */
export function markAnswered<E extends Error>(error: E): E {
  answers.add(error)
  return error
}

/**
 * Whether the store responded to the operation that failed. A rejection is a response, so it doesn't indicate an
 * outage.
 */
export function isAnswer(error: unknown): boolean {
  if (!(error instanceof CacheConnectionError) || answers.has(error)) return true
  return error.causes.size > 0 ? [...error.causes.values()].every(isAnswer) : REFUSALS.has(error.code)
}
