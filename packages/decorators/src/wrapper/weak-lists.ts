/** Lists of objects by name, which don't keep those objects in memory. */

/** Sweeps wait for at least this many additions. */
const MIN_SWEEP_INTERVAL = 100

export class WeakLists<T extends object> {
  readonly #lists = new Map<string, WeakRef<T>[]>()
  #additionsUntilSweep = MIN_SWEEP_INTERVAL

  add(name: string, item: T): void {
    // Some Cloudflare Workers don't have `WeakRef`. There, the lists stay empty.
    if (typeof WeakRef !== 'function') return
    if (--this.#additionsUntilSweep === 0) this.#sweep()
    this.#lists.getOrInsert(name, []).push(new WeakRef(item))
  }

  /** Yields the objects that still exist, newest first. */
  *of(name: string): Generator<T, undefined> {
    const list = this.#lists.get(name) ?? []
    for (let index = list.length - 1; index >= 0; index--) {
      const item = list[index]!.deref()
      if (item !== undefined) yield item
    }
  }

  /** Drops the references to collected objects. It runs when the lists have doubled, so additions stay O(1). */
  #sweep(): void {
    this.#additionsUntilSweep = MIN_SWEEP_INTERVAL
    for (const [name, list] of this.#lists) {
      const live = list.filter((reference) => reference.deref() !== undefined)
      if (live.length === 0) this.#lists.delete(name)
      else this.#lists.set(name, live)
      this.#additionsUntilSweep += live.length
    }
  }
}
