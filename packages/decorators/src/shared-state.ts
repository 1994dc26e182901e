/**
 * The state that all copies of this package share. An application can load several, as ESM and CommonJS or in separate
 * bundles.
 */
import type { CacheNamespace } from '@mtaio/core/engine'
import type { KnownReader } from './names/readers.js'
import type { RunningWrite } from './writes/running-writes.js'

interface SharedState {
  /** The memoized functions of each cache, by their `namespace`. */
  readonly readers: WeakMap<CacheNamespace<unknown>, Map<string, readonly KnownReader[]>>
  /** The writers that are running, by the token that their async context holds. */
  readonly writes: Map<object, RunningWrite>
}

// Raise the number when `SharedState` changes, so that two releases in one process don't share the object.
const NAME = Symbol.for('@mtaio/decorators/2')
const registry = globalThis as { [NAME]?: SharedState }
registry[NAME] ??= { readers: new WeakMap(), writes: new Map() }

export const sharedState: SharedState = registry[NAME]
