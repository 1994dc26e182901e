/**
 * Runs the cache updates that follow a database write. All of them must be attempted, because skipping one would leave
 * a stale result.
 */
import type { Cache } from '@mtaio/core'
import { IGNORES_RESULT, internalsOf, scopes } from '@mtaio/core/engine'

/**
 * Runs all steps concurrently, so that during an outage, each is queued for retry without waiting for another to time
 * out.
 *
 * @throws The first failed step's error, after all steps have settled.
 */
export async function takeAllSteps(steps: readonly (() => unknown)[]): Promise<void> {
  const outcomes = await Promise.allSettled(steps.map(async (step) => step()))
  const failure = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failure !== undefined) throw failure.reason
}

/** Whether the caller is inside `aroundTransaction`, which turns every cache write into a delete. */
export function isInTransaction(cache: Cache): boolean {
  const namespace = scopes.transactions > 0 ? internalsOf(cache).namespace : undefined
  return namespace !== undefined && scopes.transactionOver?.(namespace) !== undefined
}

/**
 * Returns the steps that delete the keys. Inside a transaction, they skip checking whether the keys exist, so a cache
 * outage can't delay the transaction.
 */
export function deletionsOf(cache: Cache, keys: Iterable<string>): (() => unknown)[] {
  if (isInTransaction(cache))
    return [() => cache.deleteMany(keys, { each: false, [IGNORES_RESULT]: true } as { each: false })]
  return Array.from(keys, (key) => () => cache.delete(key))
}
