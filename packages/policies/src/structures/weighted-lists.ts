/**
 * Linked lists of slots that also track weights. Each slot belongs to exactly one list and takes 9 bytes, plus 8 more
 * once any weight differs from 1.
 */
import { grown } from './columns.js'
import { SlotLists } from './slot-lists.js'

const FIRST_CAPACITY = 64

export class WeightedLists extends SlotLists {
  /** How many slots are in the lists. */
  count = 0
  /** The weight of each list. */
  readonly weightIn = new Float64Array(3)
  private lists = new Uint8Array(FIRST_CAPACITY)
  /** The weight of each slot. It isn't allocated until a weight differs from 1. */
  private weights: Float64Array | undefined

  get total(): number {
    return this.weightIn[0]! + this.weightIn[1]! + this.weightIn[2]!
  }

  listOf(slot: number): number {
    return this.lists[slot]!
  }

  weightOf(slot: number): number {
    return this.weights === undefined ? 1 : this.weights[slot]!
  }

  /** Adds a slot as the newest of a list. */
  enter(list: number, slot: number, weight: number): void {
    if (slot >= this.lists.length) this.lists = grown(this.lists, slot)
    this.count++
    this.setWeight(slot, weight)
    this.link(list, slot)
  }

  /** Removes a slot from its list. */
  leave(slot: number): void {
    this.count--
    this.unlink(slot)
  }

  /** Moves a slot to the newest position in `list`, which can be its current list or a different one. */
  moveTo(list: number, slot: number): void {
    if (this.lists[slot] === list) return this.renew(list, slot)
    this.unlink(slot)
    this.link(list, slot)
  }

  reweigh(slot: number, weight: number): void {
    this.weightIn[this.lists[slot]!]! += weight - this.weightOf(slot)
    this.setWeight(slot, weight)
  }

  private link(list: number, slot: number): void {
    this.lists[slot] = list
    this.add(list, slot)
    this.weightIn[list]! += this.weightOf(slot)
  }

  private unlink(slot: number): void {
    const list = this.lists[slot]!
    this.remove(slot)
    // Reset an empty list's weight to exactly 0, because fractional weights accumulate rounding errors.
    this.weightIn[list] = this.oldest(list) < 0 ? 0 : this.weightIn[list]! - this.weightOf(slot)
  }

  private setWeight(slot: number, weight: number): void {
    if (this.weights === undefined) {
      if (weight === 1) return
      this.weights = new Float64Array(this.lists.length).fill(1)
    } else if (slot >= this.weights.length) this.weights = grown(this.weights, slot)
    this.weights[slot] = weight
  }
}
