/** Chooses the entries to evict during a commit, which must keep the entries that it has written. */
import type { Policy } from '@mtaio/policies'

export class Victims {
  /** The victims that the last search found, with the next one at the end. */
  readonly #batch: number[] = []
  readonly #kept: ReadonlySet<number>
  #batchSize: number

  constructor(
    readonly policy: Policy,
    kept: ReadonlySet<number>,
  ) {
    this.#kept = kept
    this.#batchSize = kept.size
  }

  /** Returns a slot that the caller must remove from the policy, or a negative number if only kept slots remain. */
  next(): number {
    const victim = this.#batch.pop() ?? this.policy.victim()
    if (!this.#kept.has(victim)) return victim
    // The policy chose an entry that the transaction wrote, so scan the eviction order for others. Collect a whole
    // batch, because skipping the same protected entries for every eviction would take quadratic time.
    for (const slot of this.policy.order()) {
      if (!this.#kept.has(slot)) this.#batch.push(slot)
      if (this.#batch.length === this.#batchSize) break
    }
    // Double the next batch, because one heavy entry can displace many light ones.
    this.#batchSize *= 2
    return this.#batch.reverse().pop() ?? -1
  }
}
