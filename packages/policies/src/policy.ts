/** The contract between a store and its eviction policy. A policy knows slots and weights, but no keys, values or times. */

/**
 * Orders the entries of a store by how soon they should leave.
 *
 * The store gives each entry a slot, a small integer from 0 on, and uses the slots of removed entries again. It calls
 * `onInsert` once for an entry, then `onHit` and `onUpdate` any number of times, then `onRemove` once. All calls are O(1)
 * amortized. Policies grow with the largest slot.
 *
 * An entry of weight 0 is never evicted to save weight. So a store that bounds only the weight does not pass such entries
 * to its policy: it calls `onInsert` when the weight rises above 0, and `onRemove` when it falls to 0. A store that bounds
 * the number of entries as well passes over them, as over any victim that has to stay: it evicts the first entry of
 * `order()` that may leave.
 */
export interface Policy {
  /**
   * `true` for a policy that may refuse a new entry. The store then inserts first and evicts after that, and the victim may be
   * the new entry. For all others it makes room before it inserts.
   */
  readonly admits?: boolean
  /** `true` if the policy uses `hash`. The store may pass 0 to all others. */
  readonly needsHash?: boolean
  /** An entry was added. `hash`: 32 bits that depend on the whole key. `weight`: 1 unless the store weighs its entries. */
  onInsert(slot: number, hash: number, weight: number): void
  /** An entry was read. */
  onHit(slot: number): void
  /** A key without an entry was read. It may be inserted next, or never. A store need not report a miss that `onInsert` follows. */
  onMiss?(hash: number): void
  /** An entry got another value. */
  onUpdate(slot: number, weight: number): void
  /** An entry was removed. `evicted`: because it was the victim, and not because it expired or was deleted. */
  onRemove(slot: number, evicted: boolean): void
  /**
   * The entry to evict next, or a negative number if there is none. Call it once for each eviction: a policy that gives used
   * entries another turn does so here.
   */
  victim(): number
  /** The entries from the first to leave to the last, beginning with the victim. Changes nothing. Exact for the first only. */
  order(): Iterable<number>
}

/** Makes the policy of one store, for `capacity` entries or units of weight; `Infinity` if the store has no bound. */
export type PolicyFactory = (capacity: number) => Policy
