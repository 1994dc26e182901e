/** The last keys of a sequence, to ask whether a key was added after some point. */

const CAPACITY = 256

export class RecentKeys {
  /** How many keys were added. */
  count = 0
  readonly #keys: string[] = []

  add(key: string): void {
    this.#keys[this.count++ % CAPACITY] = key
  }

  /** Whether the key was added since `count` had this value. Only the last 256 are known. */
  hasSince(count: number, key: string): boolean {
    for (let at = Math.max(count, this.count - CAPACITY); at < this.count; at++) {
      if (this.#keys[at % CAPACITY] === key) return true
    }
    return false
  }
}
