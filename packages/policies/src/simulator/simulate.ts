/** Measures an eviction policy's hit ratio by replaying a request trace. */
import { CacheConfigError } from '@mtaio/exceptions'
import { createPolicy } from '../eviction-policy.js'
import type { PolicyName } from '../policies.js'
import type { Policy, PolicyFactory } from '../policy.js'
import { grown } from '../structures/columns.js'
import { HashSlots } from '../structures/hash-slots.js'
import type { Requests } from './requests.js'

/** Options for {@link simulate}. */
export interface SimulationOptions {
  /** The eviction policy to simulate, as a factory or a name. */
  readonly policy: PolicyFactory | PolicyName
  /** The cache size in entries, or in units of weight if the trace has weights. */
  readonly capacity: number
}

/** The result of a simulation. It covers the whole trace, including the initial misses while the cache warms up. */
export interface Simulation {
  readonly requests: number
  readonly hits: number
  /** Hits per request, from 0 to 1. */
  readonly hitRatio: number
  /**
   * The total weight of the hits divided by that of all requests, from 0 to 1. Without weights, it equals `hitRatio`.
   */
  readonly weightHitRatio: number
}

/**
 * Replays a trace against a simulated cache and returns the hit statistics. Each miss stores the key. Entries never
 * expire, and keep the weight that they were stored with.
 *
 * @throws `CacheConfigError` if `policy` is invalid or `capacity` isn't positive.
 */
export function simulate(requests: Requests, { policy, capacity }: SimulationOptions): Simulation {
  const { ids, weights } = requests
  const cache = new SimulatedCache(policy, capacity)
  return count(requests, (at) => cache.request(mixed(ids[at]!), weights === undefined ? 1 : weights[at]!))
}

/** Runs a trace and counts the requests for which `isHit` is true. */
export function count({ ids, weights }: Requests, isHit: (at: number) => boolean): Simulation {
  let hits = 0
  let weightOfHits = 0
  let total = 0
  for (let at = 0; at < ids.length; at++) {
    const weight = weights === undefined ? 1 : weights[at]!
    total += weight
    if (!isHit(at)) continue
    hits++
    weightOfHits += weight
  }
  const ratio = (part: number, whole: number) => (whole === 0 ? 0 : part / whole)
  return {
    requests: ids.length,
    hits,
    hitRatio: ratio(hits, ids.length),
    weightHitRatio: ratio(weightOfHits, total),
  }
}

/** Hashes a 32-bit integer without collisions, using the MurmurHash3 finalizer. */
export function mixed(value: number): number {
  let hash = Math.imul(value ^ (value >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return hash ^ (hash >>> 16)
}

/** A cache that only stores 32-bit key hashes and weights, but calls its policy the same way as a real store. */
export class SimulatedCache {
  private readonly policy: Policy
  private readonly slots = new HashSlots()
  private weights = new Float64Array(64)
  private weight = 0

  constructor(
    policy: PolicyFactory | PolicyName,
    private readonly capacity: number,
  ) {
    if (!(capacity > 0)) throw new CacheConfigError(`a capacity must be above 0, not ${capacity}`)
    this.policy = createPolicy(policy, capacity)
  }

  /** Reads a key, and stores it after a miss if it fits. Returns whether it was a hit. */
  request(hash: number, weight = 1): boolean {
    const slot = this.slots.find(hash)
    if (slot < 0) this.add(hash, weight)
    else if (this.weights[slot]! > 0) this.policy.onHit(slot)
    return slot >= 0
  }

  /** Stores a key unless it's already cached. */
  write(hash: number): void {
    if (this.slots.find(hash) < 0) this.add(hash, 1)
  }

  private add(hash: number, weight: number): void {
    const { policy, capacity } = this
    if (weight > capacity) return
    if (!policy.admits) this.makeRoom(capacity - weight)
    const slot = this.slots.add(hash)
    if (slot >= this.weights.length) this.weights = grown(this.weights, slot)
    this.weights[slot] = weight
    this.weight += weight
    if (weight > 0) policy.onInsert(slot, hash, weight)
    if (policy.admits) this.makeRoom(capacity)
  }

  private makeRoom(limit: number): void {
    while (this.weight > limit) {
      const victim = this.policy.victim()
      if (victim < 0) return
      this.policy.onRemove(victim, true)
      this.slots.remove(victim)
      this.weight -= this.weights[victim]!
    }
  }
}
