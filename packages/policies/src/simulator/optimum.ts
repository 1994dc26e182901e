/**
 * Belady's optimal algorithm models a cache that knows all future requests and can reject new entries. It keeps the
 * entries that will be requested soonest. If all weights are 1, no policy can do better. With other weights, the true
 * optimum is a knapsack problem at every step, so the result is achievable but isn't an upper bound.
 *
 * Each entry is identified by the trace position of its next request, which is unique, and a max-heap finds the most
 * distant one. Entries that are never requested again aren't stored. This takes O(n log n) time and 16 bytes per
 * request.
 *
 * Reference: L. A. Belady, "A study of replacement algorithms for a virtual-storage computer", 1966.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Requests } from './requests.js'
import { count, type Simulation } from './simulate.js'

/**
 * Computes the best possible hit ratio for a trace, using Belady's algorithm. The result is approximate if the trace
 * has weights.
 */
export class Optimum {
  /** For each request, the position of the next request for the same key, or the trace length if there's none. */
  private readonly next: Int32Array

  /** Indexes a trace so that you can call `at` for any number of capacities. */
  constructor(private readonly requests: Requests) {
    const { ids, keys } = requests
    const last = new Int32Array(keys).fill(ids.length)
    this.next = new Int32Array(ids.length)
    for (let at = ids.length - 1; at >= 0; at--) {
      this.next[at] = last[ids[at]!]!
      last[ids[at]!] = at
    }
  }

  /** Whether the results are the true optimum, which is the case if every entry has a weight of 1. */
  get isExact(): boolean {
    return this.requests.weights === undefined
  }

  /**
   * Simulates the optimal cache at the given capacity.
   *
   * @param capacity - The cache size in entries, or in units of weight if the trace has weights.
   * @throws `CacheConfigError` if `capacity` isn't positive.
   */
  at(capacity: number): Simulation {
    if (!(capacity > 0)) throw new CacheConfigError(`a capacity must be above 0, not ${capacity}`)
    const { requests, next } = this
    const { length } = next
    /** The weight of each cached entry, indexed by the position of its next request. -1 means that it isn't cached. */
    const stored = new Float64Array(length).fill(-1)
    // Past positions don't need to be removed from the max-heap, because they sort below every future one.
    const heap = new Heap(length)
    let total = 0
    const store = (position: number, weight: number) => {
      stored[position] = weight
      // Entries of weight 0 always fit.
      if (weight > 0) heap.push(position)
      total += weight
    }
    return count(requests, (at) => {
      const isHit = stored[at]! >= 0
      const weight = isHit ? stored[at]! : (requests.weights?.[at] ?? 1)
      if (isHit) total -= weight
      if (next[at] === length || weight > capacity) return isHit
      store(next[at]!, weight)
      const evicted: [position: number, weight: number][] = []
      while (total > capacity) {
        const farthest = heap.pop()
        total -= stored[farthest]!
        if (farthest !== next[at]) evicted.push([farthest, stored[farthest]!])
        stored[farthest] = -1
        // If the new entry itself is evicted, restore the entries that were evicted to make room for it.
        if (farthest === next[at]) for (const entry of evicted) store(...entry)
      }
      return isHit
    })
  }
}

/** A binary max-heap of integers. */
class Heap {
  private readonly values: Int32Array
  private size = 0

  constructor(capacity: number) {
    this.values = new Int32Array(capacity)
  }

  push(value: number): void {
    const { values } = this
    let at = this.size++
    for (let parent = (at - 1) >> 1; at > 0 && values[parent]! < value; parent = (at - 1) >> 1) {
      values[at] = values[parent]!
      at = parent
    }
    values[at] = value
  }

  pop(): number {
    const { values } = this
    const top = values[0]!
    const last = values[--this.size]!
    let at = 0
    for (let child = 1; child < this.size; child = 2 * at + 1) {
      if (child + 1 < this.size && values[child + 1]! > values[child]!) child++
      if (values[child]! <= last) break
      values[at] = values[child]!
      at = child
    }
    values[at] = last
    return top
  }
}
