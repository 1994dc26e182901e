/** Lets the weigher of `memoryLimit` count tags, which the public signature of a weigher does not include. */

/** The ESM and the CommonJS build share this symbol, because a process may load both. */
export const WEIGH_TAGS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/weigh-tags')

export interface Weigher<T> {
  (value: T, key: string): number
  /**
   * Returns the weight that its tags add to an entry. A function that wraps a weigher has to copy this property.
   *
   * @param countOthers - returns how many other entries of the namespace have a tag
   */
  readonly [WEIGH_TAGS]?: (tags: readonly string[], countOthers: (tag: string) => number) => number
}
