/** A trace in memory: the key of each request, in order, and the weight of its entry. */
import { CacheConfigError } from '@mtaio/exceptions'
import { grown } from '../structures/columns.js'
import { HashSlots } from '../structures/hash-slots.js'

/** A request trace for the simulator. Create one with {@link requestsOf} or {@link RequestsBuilder}. */
export interface Requests {
  /** The key ID of each request. Keys are numbered from 0 in order of first appearance. */
  readonly ids: Int32Array
  /** The number of distinct keys. */
  readonly keys: number
  /** The weight of each request's entry; `undefined` if all weigh 1. */
  readonly weights?: Float64Array
}

/**
 * Builds a trace one request at a time. It uses 4 bytes per request (12 with weights), plus 20 to 28 bytes per distinct
 * key, regardless of key length.
 */
export class RequestsBuilder {
  /** The number of requests added so far. */
  size = 0
  private ids = new Int32Array(4096)
  private weights: Float64Array | undefined
  /**
   * Keys are identified by two 32-bit hashes. `slots` maps the first hash to a key ID, and `seconds` stores the second
   * hash for each ID.
   */
  private readonly slots = new HashSlots()
  private seconds = new Int32Array(4096)

  /**
   * Appends a request to the trace. `weight` defaults to 1.
   *
   * @throws `CacheConfigError` if `weight` is negative or not finite.
   */
  add(key: string, weight = 1): void {
    if (!(weight >= 0 && weight < Number.POSITIVE_INFINITY)) {
      throw new CacheConfigError(`a weight must be a non-negative finite number, not ${weight}`)
    }
    const at = this.size++
    if (at === this.ids.length) this.ids = grown(this.ids, at)
    this.ids[at] = this.idOf(key)
    if (weight !== 1) this.weights ??= new Float64Array(this.ids.length).fill(1)
    if (this.weights === undefined) return
    if (at >= this.weights.length) this.weights = grown(this.weights, at)
    this.weights[at] = weight
  }

  /** Returns a trace of the requests added so far. */
  build(): Requests {
    const requests = { ids: this.ids.subarray(0, this.size), keys: this.slots.size }
    return this.weights === undefined ? requests : { ...requests, weights: this.weights.subarray(0, this.size) }
  }

  private idOf(key: string): number {
    let first = 0x9e3779b9
    let second = key.length
    for (let i = 0; i < key.length; i++) {
      first = Math.imul(first ^ key.charCodeAt(i), 0x85ebca6b)
      second = Math.imul(second ^ key.charCodeAt(i), 0xc2b2ae35)
      first ^= first >>> 13
      second ^= second >>> 16
    }
    // If a different key has the same first hash, probe the next hash value.
    for (;;) {
      const slot = this.slots.find(first)
      if (slot < 0) break
      if (this.seconds[slot] === second) return slot
      first = (first + 1) | 0
    }
    const slot = this.slots.add(first)
    if (slot === this.seconds.length) this.seconds = grown(this.seconds, slot)
    this.seconds[slot] = second
    return slot
  }
}

/** Creates a trace from a sequence of keys, giving every entry a weight of 1. */
export function requestsOf(keys: Iterable<string>): Requests {
  const builder = new RequestsBuilder()
  for (const key of keys) builder.add(key)
  return builder.build()
}

/** Returns the capacity needed to cache every key in a trace, using the weight from each key's first request. */
export function totalWeight({ ids, keys, weights }: Requests): number {
  if (weights === undefined) return keys
  let total = 0
  let known = 0
  for (let at = 0; at < ids.length; at++) {
    if (ids[at] !== known) continue
    total += weights[at]!
    known++
  }
  return total
}
