/** Lets the `memoryLimit` weigher count tags, which aren't part of the public weigher signature. */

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
