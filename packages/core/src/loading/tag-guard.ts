/**
 * The two rules of change data capture (CDC) that span caches, so no one cache can hold them. A table's tag is refused in
 * a cache that nobody follows, and a load gives up its turn while it waits for a load in any cache.
 */
import type { Load } from '../api/options.js'
import type { CacheNamespace, LoadRequest, LoadTarget } from './load-target.js'

/** Implemented in `cdc/guard.ts`, which only programs with a follower load. */
export interface TagGuard {
  /**
   * Whether a value with these tags can be cached now.
   *
   * @throws CacheConfigError if the value has a database tag that change data capture would never invalidate
   */
  admits(namespace: Pick<CacheNamespace<unknown>, 'shared' | 'path'>, tags: readonly string[] | undefined): boolean
  /** Returns the loader to run: either `load` itself, or a wrapper that first waits for capacity in the connection pool. */
  limit<T, Found>(target: LoadTarget<T, Found>, request: LoadRequest<T, Found>, load: Load<T>): Load<T>
}

interface ProcessWide {
  /** Set once any cache starts change data capture, for example with `followPostgres`. */
  tagGuard?: TagGuard
}

function processWide(): ProcessWide {
  // Raise the number when `TagGuard` changes, so that two releases in one process don't share it.
  const name = Symbol.for('@mtaio/cdc/1')
  const registry = globalThis as { [name]?: ProcessWide }
  registry[name] ??= {}
  return registry[name]
}

/** All copies of this package share this object. */
export const cdc: ProcessWide = /* @__PURE__ */ processWide()
