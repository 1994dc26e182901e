/**
 * A bounded map that keeps recently written entries, and is about as fast as a plain `Map`. It has two generations:
 * when the young one fills up, the old one is dropped. Entries can disappear, so use it only for optimizations.
 */
export class RecentMap<Value> {
  #young = new Map<string, Value>()
  #old = new Map<string, Value>()
  #weight = 0

  /** @param maxWeight - The combined limit for both generations, in the same unit as the `weight` passed to `set`. */
  constructor(private readonly maxWeight: number) {}

  get isEmpty(): boolean {
    return this.#young.size === 0 && this.#old.size === 0
  }

  get(key: string): Value | undefined {
    return this.#young.get(key) ?? this.#old.get(key)
  }

  set(key: string, value: Value, weight: number): void {
    if (!this.#young.has(key)) this.#weight += weight
    if (this.#weight > this.maxWeight / 2) {
      this.#old = this.#young
      this.#young = new Map()
      this.#weight = weight
    }
    this.#young.set(key, value)
  }

  delete(key: string): void {
    this.#young.delete(key)
    this.#old.delete(key)
  }
}
