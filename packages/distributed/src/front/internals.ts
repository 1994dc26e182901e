/** The inside of a shared cache, for functions such as `explain` that take a cache as an argument. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { NamespaceState } from './namespace-state.js'

/**
 * Returns what all handles of the cache's namespace share. A registered symbol names the state, so this works even if the cache is
 * from the CommonJS build and the caller from the ES module.
 *
 * @param caller - the name of the function, for the error
 * @throws CacheConfigError if `cache` is not a shared cache
 */
export function stateOf(cache: unknown, caller: string): NamespaceState<unknown> {
  const state: Partial<NamespaceState<unknown>> | undefined = Object(cache)[Symbol.for('@mtaio/namespace')]
  if (state?.entries?.client !== undefined) return state as NamespaceState<unknown>
  throw new CacheConfigError(`${caller} needs a shared cache, such as a DistributedCache, or a namespace of one`)
}
