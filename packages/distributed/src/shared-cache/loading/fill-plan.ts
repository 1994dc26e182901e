/** Decides what happens to a loaded value. `Fills` then carries out the decision. */
import type { EncodedValue, Lookup } from '../../store/cache-store.js'
import type { KeepInOutage } from './load-lookup.js'
import type { LoadState } from './load-state.js'

export type FillPlan<T> =
  /** Write the value to the store, unless the key has changed since `basis` was read. */
  | { readonly action: 'store'; readonly encoded: EncodedValue; readonly basis: Lookup }
  /** Keep the value in the near cache, because the store didn't respond. */
  | { readonly action: 'keep-for-outage'; readonly encoded: EncodedValue; readonly keep: KeepInOutage<T> }
  /** The value can't be cached, but it shows that the previous one is outdated. */
  | { readonly action: 'remove-old' }
  | { readonly action: 'nothing' }

/**
 * @param encoded - `undefined` if the value is too large or can't be serialized, or if it has nowhere to go anyway.
 * @param mayCache - `false` if the load has opted out of caching, as with `noStore()`, this client has changed the key
 *   or invalidated a tag during the load, or the cache is closed.
 */
export function planFill<T>(state: LoadState<T>, encoded: EncodedValue | undefined, mayCache: boolean): FillPlan<T> {
  if (!mayCache) return { action: 'nothing' }
  const { basis } = state
  if (basis !== undefined) return encoded === undefined ? { action: 'remove-old' } : { action: 'store', encoded, basis }

  // Without a basis, the store can't check for a concurrent change, so it doesn't get the value. Either the read has
  // failed, or another client has already stored the value. Only a failed read comes with `keepInOutage` or `force`.
  const keep = state.found.keepInOutage
  if (keep !== undefined && encoded !== undefined) return { action: 'keep-for-outage', encoded, keep }
  return state.call.options.force ? { action: 'remove-old' } : { action: 'nothing' }
}
