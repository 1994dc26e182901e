/**
 * Exact least recently used (LRU) eviction. Operations are O(1), and it uses 8 bytes per entry.
 *
 * The slots form a circular linked list with a sentinel at index 0, so neither end needs special handling. Links are
 * array indexes. Every cache bundle includes this policy, so it avoids depending on the shared list classes.
 */
import type { Policy, PolicyFactory } from './policy.js'
import { grown } from './structures/columns.js'

/**
 * An eviction policy that evicts the least recently used entry. Both reads and updates count as uses. Pass it as
 * `evictionPolicy`.
 */
export const lru: PolicyFactory = () => new LRU()

/** The implementation of the {@link lru} policy. Pass `lru`, not this class, as `evictionPolicy`. */
export class LRU implements Policy {
  /** The linked list. The indexes of slot `n`'s older and newer neighbors are at `2n + 2` and `2n + 3`. */
  private links = new Int32Array(128)

  onInsert(slot: number): void {
    const at = 2 * slot + 2
    if (at >= this.links.length) this.links = grown(this.links, at + 1)
    const { links } = this
    const newest = links[0]!
    links[at] = newest
    links[at + 1] = 0
    links[newest + 1] = at
    links[0] = at
  }

  onHit(slot: number): void {
    const { links } = this
    const at = 2 * slot + 2
    const newest = links[0]!
    if (at === newest) return
    const older = links[at]!
    const newer = links[at + 1]!
    links[older + 1] = newer
    links[newer] = older
    links[at] = newest
    links[at + 1] = 0
    links[newest + 1] = at
    links[0] = at
  }

  onUpdate(slot: number): void {
    this.onHit(slot)
  }

  onRemove(slot: number): void {
    const { links } = this
    const older = links[2 * slot + 2]!
    const newer = links[2 * slot + 3]!
    links[older + 1] = newer
    links[newer] = older
  }

  victim(): number {
    return this.links[1]! / 2 - 1
  }

  *order(): IterableIterator<number> {
    for (let at = this.links[1]!; at > 0; at = this.links[at + 1]!) yield at / 2 - 1
  }
}
