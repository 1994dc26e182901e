/** How a cache recognizes the `memoryLimit` weigher, which also counts tags, and can't weigh every value. */
import { CacheValueError } from '@mtaio/exceptions'
import { quoted } from '../display.js'

/** The ESM and the CommonJS build share this symbol, because a process may load both. */
export const WEIGH_TAGS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/weigh-tags')

export interface Weigher<T> {
  (value: T, key: string): number
  /**
   * Returns the weight that tags add to an entry. A function that wraps a weigher must copy this property.
   *
   * @param countOthers - Returns how many other entries in the namespace have the given tag.
   */
  readonly [WEIGH_TAGS]?: (tags: readonly string[], countOthers: (tag: string) => number) => number
}

/**
 * Checks a value for a cache that only its weigher bounds. A function's closure can hold any amount of memory.
 *
 * @throws `CacheValueError` if the weigher comes from `memoryLimit`, and the value is a function.
 */
export function checkWeighable<T>(weigher: Weigher<T>, key: string, value: T): void {
  if (typeof value !== 'function' || !weigher[WEIGH_TAGS]) return
  const fix = "add maxSize to the cache's options, or call set with the entry's bytes as its weight option"
  throw new CacheValueError(`memoryLimit can't measure the function for ${quoted(key)}: ${fix}`, { key })
}
