/** Changes to the cache after a write to the source. Each change that is skipped would leave an old result behind. */
import type { Cache } from '@mtaio/core'
import { findNamespace, IGNORES_RESULT, scopes } from '@mtaio/core/engine'

/**
 * Begins all steps at once, so that in an outage each is queued and none waits for the timeout of another.
 *
 * @throws the error of the first step that has failed, once all steps are over
 */
export async function takeAllSteps(steps: readonly (() => unknown)[]): Promise<void> {
  const outcomes = await Promise.allSettled(steps.map(async (step) => step()))
  const failure = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failure !== undefined) throw failure.reason
}

/** Whether the caller is within `aroundTransaction`, where every write is a deletion. */
export function isInTransaction(cache: Cache): boolean {
  const namespace = scopes.transactions > 0 ? findNamespace(cache) : undefined
  return namespace !== undefined && scopes.transactionOver?.(namespace) !== undefined
}

/** Returns the steps that delete the keys. Within a transaction they read nothing, so a cache that is down cannot hold it up. */
export function deletionsOf(cache: Cache, keys: Iterable<string>): (() => unknown)[] {
  if (isInTransaction(cache))
    return [() => cache.deleteMany(keys, { each: false, [IGNORES_RESULT]: true } as { each: false })]
  return Array.from(keys, (key) => () => cache.delete(key))
}
