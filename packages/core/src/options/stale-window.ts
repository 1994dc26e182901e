/** Lets `cachePut` keep a result past its TTL for `staleWhileRevalidate` and `staleIfError`, as `getOrSet` does. */
import type { SetOptions } from '../api/options.js'

export interface StaleWindow {
  /** How long to keep the entry after it expires, in milliseconds. */
  readonly staleFor: number
  /** Whether the entry remembers its TTL, as one that was loaded with `refreshAhead` does. */
  readonly remembersTtl: boolean
}

/** The window travels in the options, rather than through `CacheInternals`, so that a subclass's `set` sees the write. */
const STALE_WINDOW: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/stale-window')

/** Returns options for a cache's or transaction's `set` that include the window. They can be copied by spreading. */
export function withStaleWindow(options: SetOptions, window: StaleWindow): SetOptions {
  return { ...options, [STALE_WINDOW]: window } as SetOptions
}

/** @param given - The third argument of `set`. */
export function staleWindowIn(given: unknown): StaleWindow | undefined {
  return (given as { readonly [STALE_WINDOW]?: StaleWindow } | undefined)?.[STALE_WINDOW]
}
