/** Gives standalone functions such as `explain` access to a shared cache's internal state. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { NamespaceState } from './namespace-state.js'

/**
 * Returns the internal state of a cache's namespace. It's looked up by a global symbol, so this works even if the cache
 * comes from the CommonJS build and the caller from the ES module build.
 *
 * @param caller - The name of the calling function, for the error message.
 * @throws `CacheConfigError` if `cache` isn't a shared cache.
 */
export function stateOf(cache: unknown, caller: string): NamespaceState<unknown> {
  const state: Partial<NamespaceState<unknown>> | undefined = Object(cache)[Symbol.for('@mtaio/namespace')]
  if (state?.entries?.client !== undefined) return state as NamespaceState<unknown>
  throw new CacheConfigError(`${caller} needs a shared cache, such as a DistributedCache, or a namespace of one`)
}
