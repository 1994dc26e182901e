/**
 * Gives `aroundTransaction` and `verifyHits` access to a local cache's internals. These are functions rather than
 * methods so that bundlers can tree-shake them.
 */

import { andThen } from '../async/maybe-promise.js'
import type { Invalidator } from '../async/scope.js'
import { FOREVER } from '../input/duration.js'
import type { Probe } from '../loading/load-target.js'
import type { LocalEntries } from './local-entries.js'
import { openHandle, SyncTTLCache } from './sync-cache.js'

/**
 * Returns the object that applies a transaction's deferred invalidations. It keeps the namespace in memory until it's
 * closed.
 */
export function invalidatorOf<T>(view: LocalEntries<T>): Invalidator {
  return new SyncTTLCache(view.shared, view.space, undefined, openHandle(view))
}

export function probeOf<T>(view: LocalEntries<T>): Probe<T> {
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
    asStored: (key, value) =>
      andThen(view.prepare(key, value, { ttlMs: FOREVER }), (entry) => view.deserialize(key, entry.value)),
  }
}
