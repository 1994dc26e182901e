/**
 * Decides whether to delete a key's previous value after a change fails. Every failed change goes through this policy.
 *
 * A change was *refused* if it definitely had no effect. Its outcome is *unknown* if it may have been applied or may
 * still arrive. A *partial* change, which reached too few replicas, needs no cleanup because the store propagates it.
 *
 * | Change                                             | Refused                   | Unknown                   |
 * | -------------------------------------------------- | ------------------------- | ------------------------- |
 * | `'outdates-old'`: `set`, `expire`, a forced load   | Delete the previous value | Delete the previous value |
 * | `'deletion'`: `delete`                             | Retry                     | Retry                     |
 * | `'commit'`: a transaction, `take`                  | Do nothing                | Delete its keys           |
 * | `'keeps-old'`: `add`, `increment`, `touch`, a load | Do nothing                | Do nothing                |
 *
 * A cached value is normally written because its source changed, so the previous value is stale, and deleting it costs
 * only a reload. Data in an `originals` namespace, such as a session, can't be reloaded. In those namespaces, every
 * change except a deletion is treated as `'keeps-old'`.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import type { StoreCall, StoreNamespace } from '../store/cache-store.js'
import { outcomeOf } from '../store/outcome.js'

/**
 * The cleanup policy for a failed change: a row of the table in this file's header. Writes to `originals` namespaces
 * also use `'outdates-old'`, but `outdatesOldValue` exempts them.
 */
export type ChangeKind = 'outdates-old' | 'deletion' | 'commit' | 'keeps-old'

/** Whether the key's previous value must be deleted after a change fails with `error`. */
export function outdatesOldValue(kind: ChangeKind, call: Pick<StoreCall, 'isOriginal'>, error: unknown): boolean {
  const outcome = outcomeOf(error)
  if (outcome === 'partial') return false
  if (kind === 'deletion') return true
  if (kind === 'keeps-old' || call.isOriginal) return false
  return kind === 'outdates-old' || outcome === 'unknown'
}

/**
 * Deletes the previous values after a failed change. Call this before any later change to these keys reaches the store.
 * It never rejects, because the store queues deletions that it can't apply.
 */
export async function deleteOldValues(
  store: StoreNamespace,
  keys: readonly string[],
  failed: StoreCall,
  error: unknown,
): Promise<void> {
  // If the server rejected the write, delete only existing keys, because tombstones for missing keys would use more
  // memory on a full server. Any other failure needs the tombstone. It blocks the failed write if that arrives late, as
  // well as loads that read the data source before it changed.
  const ifPresent = error instanceof CacheConnectionError && outcomeOf(error) === 'refused'
  const call = cleanUpCall(failed)
  await Promise.allSettled(keys.map(async (key) => store.remove(key, call, { ifPresent })))
}

/**
 * Returns the `StoreCall` for cleaning up after a failed operation. It keeps the original deadline, ignores the abort
 * signal, and doesn't wait for a store that's down.
 */
export function cleanUpCall(failed: StoreCall): StoreCall {
  return { ...failed, isOptional: true, signal: undefined }
}
