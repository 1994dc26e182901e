/**
 * Lets `cachePut` keep a result past its TTL for `staleWhileRevalidate` and `staleIfError`, as `getOrSet` does. `set`
 * has no public option for this, so these stale windows are passed under a symbol.
 */
import type { LoadingOptions, SetOptions } from '../../api/options.js'
import type { Duration } from '../../api/values.js'
import type { CheckedSetOptions } from '../../options/options.js'
import { type CheckedLoading, checkLoading } from './options.js'

export const STALE_WINDOWS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/stale-windows')

/**
 * A hidden property of `set` options that says how long to keep an entry after it expires. The
 * longest listed duration applies. With `refreshAhead`, the entry also remembers its TTL, as a loaded one does.
 */
export interface WithStaleWindows {
  readonly [STALE_WINDOWS]?: readonly Pick<LoadingOptions, 'staleWhileRevalidate' | 'staleIfError' | 'refreshAhead'>[]
}

/**
 * Sets `staleFor`, the time to keep an entry after it expires, to the longest `staleWhileRevalidate` or `staleIfError`
 * in `given`. Omitted settings default to the cache's `loading` option.
 */
export function withStaleWindows(
  checked: CheckedSetOptions,
  given: Duration | SetOptions | undefined,
  defaults: CheckedLoading,
): CheckedSetOptions {
  const listed = (given as WithStaleWindows | undefined)?.[STALE_WINDOWS]
  if (!listed) return checked
  const windows = listed.map((each) => checkLoading(each, defaults))
  return {
    ...checked,
    staleFor: Math.max(0, ...windows.flatMap((each) => [each.staleWhileRevalidate, each.staleIfError])),
    // The default `refreshAhead` doesn't count, because a writer that knows no reader doesn't know its loading options.
    loadedTtl: listed.some((each) => each.refreshAhead) ? checked.ttlMs : undefined,
  }
}
