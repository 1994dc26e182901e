/**
 * How a change that has failed has ended. The error classes say why a call failed, and not whether it took effect: a
 * `CacheConnectionError` stands for a full server as well as for a lost answer. So a store marks the errors after which it knows
 * that nothing was changed.
 */
import { CacheConnectionError, CacheError, CacheQuorumError } from '@mtaio/exceptions'

/**
 * - `'refused'`: nothing was changed, because the store said no or nothing was sent.
 * - `'partial'`: too few replicas have the change, and the store passes it on to the others.
 * - `'unknown'`: the change may have been applied, or may still arrive.
 */
export type FailedOutcome = 'refused' | 'partial' | 'unknown'

/** Registered, because a user's store may mark its errors with the CommonJS build while the cache is from the ES module. */
const REFUSED = Symbol.for('@mtaio/refused')

/** Says that the call which fails with this error has changed nothing. Calls with other outcomes must not share the error object. */
export function markRefused<E extends Error>(error: E): E {
  return Object.defineProperty(error, REFUSED, { value: true })
}

/** A connection error without a mark counts as unknown, so a store that marks nothing is safe. */
export function outcomeOf(error: unknown): FailedOutcome {
  if (!(error instanceof CacheError) || REFUSED in error) return 'refused'
  if (error.code === 'UNKNOWN_OUTCOME') return 'unknown'
  if (error instanceof CacheQuorumError) return 'partial'
  return error instanceof CacheConnectionError ? 'unknown' : 'refused'
}

/** The codes with which a store that works says no at once. Hosted services say `ERR` when they are full. */
const REFUSALS = new Set(['OOM', 'MISCONF', 'DISK_FULL', 'ERR', 'NOPERM', 'UNKNOWN_COMMAND', 'CROSSSLOT'])

/** Whether the store has answered the call that fails with this error. A refusal is an answer, and so is no sign of an outage. */
export function isAnswer(error: unknown): boolean {
  if (!(error instanceof CacheConnectionError)) return true
  return error.causes.size > 0 ? [...error.causes.values()].every(isAnswer) : REFUSALS.has(error.code)
}
