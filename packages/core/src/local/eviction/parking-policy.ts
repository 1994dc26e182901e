/**
 * Wraps an eviction policy so that weight-based eviction skips zero-weight entries, since evicting them frees no
 * weight.
 *
 * The first time such an entry is chosen, it's *parked*: moved out of the policy so that later evictions don't have to
 * skip it again. Parked entries are evicted first when the cache exceeds `maxSize`, and return to the policy when
 * they're used. A store adds this wrapper only when it first parks an entry, so other caches have no overhead.
 */
import { lru, type Policy } from '@mtaio/policies'
import { FOREVER } from '../../input/duration.js'

export class ParkingPolicy implements Policy {
  readonly admits: boolean
  readonly needsHash: boolean
  readonly #parked = new Set<number>()
  /**
   * The zero-weight entries that were moved out of the inner policy, oldest first. `#parked` can't serve as the queue,
   * because finding a `Set`'s first item gets slower with each deletion.
   */
  readonly #queue = lru(FOREVER)

  constructor(
    readonly inner: Policy,
    private readonly hashOf: (slot: number) => number,
  ) {
    this.admits = inner.admits ?? false
    this.needsHash = inner.needsHash ?? false
  }

  park(slot: number): void {
    this.inner.onRemove(slot, false)
    this.#parked.add(slot)
    this.#queue.onInsert(slot, 0, 0)
  }

  onInsert(slot: number, hash: number, weight: number): void {
    this.inner.onInsert(slot, hash, weight)
  }

  onHit(slot: number): void {
    if (this.#unpark(slot)) this.onInsert(slot, this.hashOf(slot), 0)
    this.inner.onHit(slot)
  }

  onMiss(hash: number): void {
    if (typeof this.inner.onMiss === 'function') this.inner.onMiss(hash)
  }

  onUpdate(slot: number, weight: number): void {
    if (this.#unpark(slot)) this.onInsert(slot, this.hashOf(slot), 0)
    this.inner.onUpdate(slot, weight)
  }

  onRemove(slot: number, evicted: boolean): void {
    if (!this.#unpark(slot)) this.inner.onRemove(slot, evicted)
  }

  victim(): number {
    return (this.#parked.size > 0 ? this.#queue : this.inner).victim()
  }

  *order(): IterableIterator<number> {
    yield* this.#queue.order()
    yield* this.inner.order()
  }

  #unpark(slot: number): boolean {
    const wasParked = this.#parked.delete(slot)
    if (wasParked) this.#queue.onRemove(slot, false)
    return wasParked
  }
}
