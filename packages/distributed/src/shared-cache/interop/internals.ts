/** Gives standalone functions such as `explain` access to a shared cache's internal state. */
import { findInternals } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import type { NamespaceState } from '../namespace-state.js'

/**
 * Returns the internal state of a cache's namespace.
 *
 * @param caller - The name of the calling function, for the error message.
 * @throws `CacheConfigError` if `cache` isn't a shared cache.
 */
export function stateOf(cache: unknown, caller: string): NamespaceState<unknown> {
  const internals = findInternals(cache)
  if (internals?.kind === 'shared') return internals.state as NamespaceState<unknown>
  throw new CacheConfigError(`${caller} needs a shared cache, such as a DistributedCache, or a namespace of one`)
}
