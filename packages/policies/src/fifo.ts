/** Exact first-in, first-out eviction. Operations are O(1), and it uses 8 bytes per entry. */
import { LRU } from './lru.js'
import type { PolicyFactory } from './policy.js'

/** An eviction policy that evicts the oldest entry, regardless of reads and updates. Pass it as `evictionPolicy`. */
export const fifo: PolicyFactory = () => new FIFO()

/** The implementation of the {@link fifo} policy: an LRU list that ignores reads and updates. */
export class FIFO extends LRU {
  override onHit(): void {}
  override onUpdate(): void {}
}
