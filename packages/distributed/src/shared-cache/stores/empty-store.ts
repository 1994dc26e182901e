/** A no-op store for caches with `enabled: false`. It accepts every write and stores nothing. */
import { systemClock } from '@mtaio/core/engine'
import type { CacheStore, Lookup, StoreNamespace } from '../../store/cache-store.js'

const NOTHING: Lookup = { entry: undefined, staleSince: undefined, error: undefined }

const EMPTY_NAMESPACE: StoreNamespace = {
  read: async () => NOTHING,
  write: async () => undefined,
  fill: async () => 'changed',
  hasChanged: () => true,
  remove: async () => false,
  replace: async () => true,
  touch: async () => false,
  commit: async () => undefined,
  invalidate: async () => undefined,
  async *scan() {},
  lease: async () => async () => undefined,
}

export const EMPTY_STORE: CacheStore = {
  clock: systemClock,
  now: () => Date.now(),
  start: async () => undefined,
  namespace: () => EMPTY_NAMESPACE,
  close: () => undefined,
}
