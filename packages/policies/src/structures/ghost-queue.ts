/** A FIFO queue of evicted keys' hashes, with O(1) lookup and removal. It uses 20 to 28 bytes per hash. */
import { HashSlots } from './hash-slots.js'
import { SlotLists } from './slot-lists.js'

export class GhostQueue {
  private readonly slots = new HashSlots()
  private readonly lists = new SlotLists()

  /** Adds a hash to the back of the queue, or moves it there if it's already queued. */
  push(hash: number): void {
    this.take(hash)
    this.lists.add(0, this.slots.add(hash))
  }

  /** Removes a hash. Returns whether it was there. */
  take(hash: number): boolean {
    const slot = this.slots.find(hash)
    if (slot >= 0) this.remove(slot)
    return slot >= 0
  }

  /** Removes the oldest hashes until no more than `limit` are left. */
  trimTo(limit: number): void {
    while (this.slots.size > limit) this.remove(this.lists.oldest(0))
  }

  private remove(slot: number): void {
    this.lists.remove(slot)
    this.slots.remove(slot)
  }
}
