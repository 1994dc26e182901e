/**
 * Decides whether the old value is deleted after a change has failed. Every failed change of the front comes through
 * here.
 *
 * A change was *refused* if the store has certainly changed nothing. Its outcome is *unknown* if it may have been
 * applied, or may still arrive. A *partial* change, which too few replicas have, needs no clean-up, because the store
 * passes it on.
 *
 * | the change                                          | refused                  | unknown                  |
 * | --------------------------------------------------- | ------------------------ | ------------------------ |
 * | `'outdates-old'`: `set`, `expire`, a forced load    | the old value is deleted | the old value is deleted |
 * | `'deletion'`: `delete`                              | it is tried again        | it is tried again        |
 * | `'commit'`: a transaction, `take`                   | nothing changes          | its keys are deleted     |
 * | `'keeps-old'`: `add`, `increment`, `touch`, a load  | nothing changes          | nothing is deleted       |
 *
 * A *copy* is a value that can be loaded again. It is written because its source has changed, so the old value is
 * wrong, and deleting that costs one load. An *original*, such as a session, has no source, so deleting it loses data:
 * every change of an original, except a deletion, is treated as `'keeps-old'`.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import type { StoreCall, StoreNamespace } from '../store/cache-store.js'
import { outcomeOf } from '../store/outcome.js'

/**
 * Selects a row of the table above. Changes of originals have the kind `'outdates-old'` too, and `outdatesOldValue`
 * exempts them.
 */
export type ChangeKind = 'outdates-old' | 'deletion' | 'commit' | 'keeps-old'

/** Whether the old value has to be deleted after a change has failed with `error`. */
export function outdatesOldValue(kind: ChangeKind, call: Pick<StoreCall, 'isOriginal'>, error: unknown): boolean {
  const outcome = outcomeOf(error)
  if (outcome === 'partial') return false
  if (kind === 'deletion') return true
  if (kind === 'keeps-old' || call.isOriginal) return false
  return kind === 'outdates-old' || outcome === 'unknown'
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
  // After a refusal by the server, only keys that hold a value are deleted: tombstones for absent keys would make a
  // full server grow. After any other failure the tombstone is needed. It refuses the failed write if that still
  // arrives, and it refuses loads that read the source before its change.
  const ifPresent = error instanceof CacheConnectionError && outcomeOf(error) === 'refused'
  const call = cleanUpCall(failed)
  await Promise.allSettled(keys.map(async (key) => store.remove(key, call, { ifPresent })))
}

/**
 * Returns the limits for a clean-up. It has the time that the failed call has left, ignores that call's signal, and
 * does not wait for a store that is down.
 */
export function cleanUpCall(failed: StoreCall): StoreCall {
  return { ...failed, isOptional: true, signal: undefined }
}
