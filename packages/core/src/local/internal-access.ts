/**
 * Gives `aroundTransaction`, `verifyHits`, and memoized functions access to a local cache's internals. These are
 * functions rather than methods so that bundlers can tree-shake them.
 */

import { andThen } from '../async/maybe-promise.js'
import type { Invalidator } from '../async/scope.js'
import { FOREVER } from '../input/duration.js'
import type { CacheNamespace, Probe } from '../loading/load-target.js'
import type { LocalEntries } from './local-entries.js'
import { openHandle, SyncTTLCache } from './sync-cache.js'

/**
 * Returns the object that applies a transaction's deferred invalidations. It keeps the namespace in memory until it's
 * closed.
 */
export function invalidatorOf<T>(view: LocalEntries<T>): Invalidator {
  return new SyncTTLCache(view.shared, view.space, undefined, openHandle(view))
}

/** Removes the entries whose fingerprints pass `test`, without affecting loads of their keys. It takes O(entries) time. */
export function expireByFingerprint(namespace: CacheNamespace<unknown>, test: (fingerprint: string) => boolean): void {
  const { store, space, shared } = namespace as LocalEntries<unknown>
  for (const slot of space.slots()) {
    const fingerprint = store.extraOf(slot)?.fingerprint
    if (fingerprint !== undefined && test(fingerprint)) store.remove(slot, 'expired')
  }
  shared.settle()
}

/** Returns the probe of any cache. A shared cache's namespace is its own. */
export function probeOf<T>(namespace: CacheNamespace<T>): Probe<T> {
  if ('liveEntry' in namespace) return namespace as CacheNamespace<T> & Probe<T>
  const view = namespace as LocalEntries<T>
  const { store, space } = view
  return {
    counts: space.counts as Probe<T>['counts'],
    liveEntry(key) {
      const slot = view.slotOf(key)
      if (slot === 0) return undefined
      const { tags = [], fingerprint, sliding } = store.extraOf(slot) ?? {}
      const value = view.deserialize(key, store.valueOf(slot))
      return { value, tags, fingerprint, endsAt: sliding?.limit ?? store.deadlines[slot]! }
    },
    fingerprintOf: (key) => store.extraOf(view.slotOf(key))?.fingerprint,
    asStored: (key, value) =>
      andThen(view.prepare(key, value, { ttlMs: FOREVER }), (entry) => view.deserialize(key, entry.value)),
  }
}
