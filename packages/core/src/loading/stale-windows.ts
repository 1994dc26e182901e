/**
 * Lets `cachePut` keep a result past its TTL for `staleWhileRevalidate` and `staleIfError`, as `getOrSet` does. `set`
 * has no public option for this, so these stale windows are passed under a symbol, which custom `Cache` implementations
 * ignore.
 */
import type { CacheEntry, Duration, LoadingOptions, SetOptions } from '../cache.js'
import type { CheckedSetOptions } from '../options/options.js'
import { type CheckedLoading, checkLoading } from './options.js'

export const STALE_WINDOWS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/stale-windows')

/** Carries stale windows on `set` options and `getEntry` results. The entry is kept for the longest window. */
export interface WithStaleWindows {
  readonly [STALE_WINDOWS]?: readonly Pick<LoadingOptions, 'staleWhileRevalidate' | 'staleIfError'>[]
}

/** Sets `staleFor` to the longest stale window in `given`. Omitted settings default to the cache's `loading` option. */
export function withStaleWindows(
  checked: CheckedSetOptions,
  given: Duration | SetOptions | undefined,
  defaults: CheckedLoading,
): CheckedSetOptions {
  const windows = (given as WithStaleWindows | undefined)?.[STALE_WINDOWS]?.map((each) => checkLoading(each, defaults))
  if (!windows) return checked
  return {
    ...checked,
    staleFor: Math.max(0, ...windows.flatMap((each) => [each.staleWhileRevalidate, each.staleIfError])),
  }
}

/** Attaches the entry's stale window to it as a non-enumerable property. */
export function showingStaleWindow<T>(entry: CacheEntry<T>, staleFor = 0): CacheEntry<T> {
  return staleFor > 0
    ? Object.defineProperty(entry, STALE_WINDOWS, { value: [{ staleIfError: staleFor / 1000 }] })
    : entry
}
