/**
 * Transactions of a local cache: optimistic and serializable. What is read is fenced. A commit applies all writes in one step,
 * or none if a key that was read has changed.
 */
import { CacheTransactionError } from '@mtaio/exceptions'
import { andThen } from '../async/maybe-promise.js'
import { FOREVER } from '../input/duration.js'
import type { Fence } from '../isolation/fences.js'
import { conflictError, type TransactionBackend, type TransactionChanges } from '../isolation/transaction.js'
import type { SyncTTLCache } from './sync-cache.js'

/** The token of a read is its fence, and the payload of a write is its weight. */
type Changes<T> = TransactionChanges<T, Fence, number>

export function localBackend<T>(cache: SyncTTLCache<T>): TransactionBackend<T, Fence, number> {
  return {
    defaultTtl: cache.defaultTtl,
    checkOpen: () => cache.checkOpen(),
    read: (key) => ({ value: cache.stored(key), token: cache.fences.open(key) }),
    prepare: (key, given, options) =>
      andThen(cache.prepare(key, given, options), ({ value, weight }) => ({ value, payload: weight })),
    present: (key, value) => cache.present(key, value),
    commit: (changes) => cache.shared.callbacks.throttle(commit(cache, changes)),
    release: (fence) => cache.fences.close(fence),
  }
}

function commit<T>(cache: SyncTTLCache<T>, { reads, writes, uses }: Changes<T>): void {
  const changed = [...reads].filter(([key, { value, token }]) => {
    // Evictions and expiries break no fence.
    const isGone = value !== undefined && cache.stored(key) === undefined
    return token.isBroken || isGone
  })
  if (changed.length > 0) throw conflictError(changed.map(([key]) => key))
  const kept = checkRoom(cache, writes)
  cache.shared.callbacks.after(() => {
    for (const key of uses) cache.read(key, true)
    apply(cache, writes, kept)
  })
}

/** Returns the keys that have an entry after the commit. @throws CacheTransactionError if these do not fit together */
function checkRoom<T>(cache: SyncTTLCache<T>, writes: Changes<T>['writes']): string[] {
  const { store } = cache
  const kept: string[] = []
  let weight = 0
  for (const [key, write] of writes) {
    if (write.kind === 'delete') continue
    kept.push(key)
    weight += write.kind === 'set' ? write.payload : store.weightOf(cache.slotOf(key))
  }
  if (kept.length <= store.maxSize && weight <= store.maxWeight) return kept
  throw new CacheTransactionError('the writes do not fit: split the transaction', { code: 'TOO_LARGE' })
}

function apply<T>(cache: SyncTTLCache<T>, writes: Changes<T>['writes'], kept: readonly string[]): void {
  const { store } = cache
  const { maxSize, maxWeight } = store
  // Also renews the coarse time, from which long TTLs start.
  const now = cache.clock.now()
  // Room is made afterwards, among other entries, so that no write evicts another one.
  store.maxSize = store.maxWeight = FOREVER
  try {
    for (const [key, write] of writes) {
      if (write.kind === 'set')
        cache.setPrepared({ options: write.options, key, value: write.value, weight: write.payload })
      else if (write.kind === 'touch') cache.extend(key, write.ttlMs)
      else cache.delete(key)
    }
  } finally {
    Object.assign(store, { maxSize, maxWeight })
    store.makeRoom(0, 0, now, new Set(kept.map((key) => cache.slotOf(key))))
    cache.shared.settle()
  }
}
