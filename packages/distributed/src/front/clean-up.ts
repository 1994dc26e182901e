/**
 * Decides what becomes of the old value after a change has failed. Every failed change of the front comes through here.
 *
 * | the change                                          | refused                  | unknown                  |
 * | --------------------------------------------------- | ------------------------ | ------------------------ |
 * | `'copy'`: `set`, `expire`, a forced load            | the old value is deleted | the old value is deleted |
 * | `'deletion'`: `delete`                              | it is tried again        | it is tried again        |
 * | `'commit'`: a transaction, `take`                   | nothing changes          | its keys are deleted     |
 * | `'keeps-old'`: `add`, `increment`, `touch`, a load  | nothing changes          | nothing is deleted       |
 *
 * A copy is written because its source has changed, so the old value is wrong, and deleting it costs one load. An original has no
 * source, so deleting it loses data: every change of an original, except a deletion, is treated as `'keeps-old'`.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import type { StoreCall, StoreNamespace } from '../store/cache-store.js'
import { outcomeOf } from '../store/outcome.js'

export type ChangeKind = 'copy' | 'deletion' | 'commit' | 'keeps-old'

/** Whether the old value has to be deleted after a change has failed with `error`. */
export function outdatesOldValue(kind: ChangeKind, call: Pick<StoreCall, 'isOriginal'>, error: unknown): boolean {
  const outcome = outcomeOf(error)
  if (outcome === 'partial') return false
  if (kind === 'deletion') return true
  if (kind === 'keeps-old' || call.isOriginal) return false
  return kind === 'copy' || outcome === 'unknown'
}

/**
 * Deletes the old values of a failed change. To be called before any later change of the keys reaches the store. Never rejects: a
 * store that cannot take the deletions queues them.
 */
export async function deleteOldValues(
  store: StoreNamespace,
  keys: readonly string[],
  failed: StoreCall,
  error: unknown,
): Promise<void> {
  // A full server would grow with each refusal if absent keys got tombstones. After any other failure the tombstone is needed: it
  // keeps out the write if that still arrives, and the loads that have read the source before its change.
  const ifPresent = error instanceof CacheConnectionError && outcomeOf(error) === 'refused'
  const call = cleanUpCall(failed)
  await Promise.allSettled(keys.map(async (key) => store.remove(key, call, { ifPresent })))
}

/** The limits of a clean-up: it has the time that the failed call has left, and does not wait for a store that is down. */
export function cleanUpCall(failed: StoreCall): StoreCall {
  return { ...failed, isOptional: true, signal: undefined }
}
