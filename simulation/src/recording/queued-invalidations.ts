/**
 * With `resolveQueuedInvalidations`, a call can resolve although its removal is only queued. A history records that call
 * as it would without the option, so the rules hold it to the guarantees of a queued removal, and no others.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Cache } from '@mtaio/core'
import { stateOf } from '../../../packages/distributed/src/shared-cache/interop/internals.js'

/** The errors that the option has hidden from the current call. */
const hiddenErrors = new AsyncLocalStorage<unknown[]>()

/** Lets `rejectIfQueued` see the errors that the option hides from this cache's callers. */
export function watchQueuedInvalidations(cache: Cache): void {
  const { entries, reporter } = stateOf(cache, 'watchQueuedInvalidations')
  const { dependencies } = entries.client
  const { isQueuedByOutage } = dependencies
  const watched = (error: unknown): boolean => {
    if (!isQueuedByOutage?.(error)) return false
    hiddenErrors.getStore()?.push(error)
    // The changes at the end of `aroundTransaction` are judged by events, and the cache omits those of repeated errors.
    reporter.reportError(error)
    return true
  }
  Object.assign(dependencies, { isQueuedByOutage: watched })
}

/** Returns how many errors the option has hidden in a shared cache's namespace. */
export function countHiddenErrors(cache: Cache): number {
  return stateOf(cache, 'countHiddenErrors').loads.queuedRemovals
}

/** Runs a call, and rejects with the first error that the option has hidden from it. */
export async function rejectIfQueued<R>(call: () => Promise<R>): Promise<R> {
  const errors: unknown[] = []
  const result = await hiddenErrors.run(errors, call)
  if (errors.length > 0) throw errors[0]
  return result
}
