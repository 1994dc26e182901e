/**
 * Decides whether to delete a key's previous value after a write or deletion fails. The code calls this deletion a
 * *cleanup*.
 *
 * An application normally writes to the cache because the data source changed. If the write fails, the previous value
 * is stale, and deleting it costs only a reload. The decision depends on the operation, and on whether it definitely
 * had no effect (*refused*) or may have been applied or still arrive (*unknown*):
 *
 * | Operation                                             | Refused                   | Unknown                   |
 * | ----------------------------------------------------- | ------------------------- | ------------------------- |
 * | `'outdates-old'`: `set`, `expire`, loads with `force` | Delete the previous value | Delete the previous value |
 * | `'deletion'`: `delete`                                | Retry                     | Retry                     |
 * | `'commit'`: a transaction, `take`                     | Do nothing                | Delete its keys           |
 * | `'keeps-old'`: `add`, `increment`, `touch`, loads     | Do nothing                | Do nothing                |
 *
 * There are two exceptions. If a write reached some replicas but too few, nothing is deleted, because the store
 * propagates it to the rest. For data that can't be reloaded, such as sessions (`originals: true`), every operation
 * except `delete` is treated as `'keeps-old'`.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import type { StoreCall, StoreNamespace } from '../store/cache-store.js'
import { outcomeOf } from '../store/outcome.js'

/**
 * Whether a key's previous value is deleted when an operation fails: yes for `'outdates-old'` and `'deletion'`, no for
 * `'keeps-old'`, and for `'commit'` only if the operation may have taken effect. `outdatesOldValue` applies the
 * exceptions.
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
 * Deletes the stale values that a failed write left behind. Call this before sending any later write to these keys, or
 * it could delete the newer value. It never rejects, because the store queues failed deletions for retry.
 *
 * @param isRequested - Whether the operation that failed was itself a `delete`.
 * @returns Whether the values are gone, and no in-flight load can bring them back.
 */
export async function deleteOldValues(
  store: StoreNamespace,
  keys: readonly string[],
  failed: StoreCall,
  error: unknown,
  isRequested: boolean,
): Promise<boolean> {
  // Deleting a missing key normally writes a tombstone. That blocks the failed write if it arrives late, and stops
  // in-flight loads from caching stale data. But a server that rejected the write may be out of memory, so in that
  // case, delete only keys that exist.
  const ifPresent = error instanceof CacheConnectionError && outcomeOf(error) === 'refused'
  const call = cleanUpCall(failed)
  let isFenced = true
  const onUnfenced = (): void => {
    isFenced = false
  }
  const options = { ifPresent, isRequested, onUnfenced }
  const removals = await Promise.allSettled(keys.map(async (key) => store.remove(key, call, options)))
  return isFenced && removals.every(({ status }) => status === 'fulfilled')
}

/**
 * Returns the settings for the deletion that follows a failed operation. It keeps that operation's deadline, ignores
 * the abort signal, and doesn't wait for a store that's down.
 */
export function cleanUpCall(failed: StoreCall): StoreCall {
  return { ...failed, isOptional: true, signal: undefined }
}
