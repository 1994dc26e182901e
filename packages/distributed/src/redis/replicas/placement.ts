/**
 * Rendezvous hashing, highest random weight: independent servers in their order of preference for each key.
 *
 * Every server draws a number for the key, a hash of both. The highest holds the first copy, the second highest the second, and
 * so on. Clients that name the same servers therefore place alike: there is no ring and no table to agree upon.
 *
 * Invariant: a server's number depends on that server and the key alone. When a server comes or goes, the order of the others stays:
 * a new server takes keys from all, the keys of a lost one go to the next in their order. That is the least movement possible.
 *
 * The key is hashed once. Per server, `finalise((hash ^ a) · b)` with `a` and an odd `b` hashed from the server's id: two servers
 * that agree in one of them still draw independently. Of equal numbers, the lower id wins.
 *
 * D. Thaler, C. Ravishankar: Using name-based mappings to increase hit rates. IEEE/ACM Transactions on Networking 6(1), 1998.
 */
import { finalise, murmur3 } from '../format/hash.js'

// Never to be changed: every client must place alike.
const KEY_SEED = 0
const XOR_SEED = 0x6d746131
const FACTOR_SEED = 0x6e6f6465
/** Choices from this number on are not named. */
const MAX_CHOICES = 4096

/**
 * The part of `key` that decides where it lies, as in Redis Cluster: what stands between the first `{` and the next `}`
 * if that is not empty, else the whole key. Keys with the same part lie on the same servers.
 */
export function placementKey(key: string): string {
  const open = key.indexOf('{')
  const close = open < 0 ? -1 : key.indexOf('}', open + 1)
  return close > open + 1 ? key.slice(open + 1, close) : key
}

/** Fixed for a set of servers: another set is another placement. */
export class Placement {
  /** Sorted: clients may name the servers in any order. */
  readonly ids: readonly string[]
  readonly #xors: Int32Array
  readonly #factors: Int32Array
  readonly #scores: Float64Array
  readonly #winners: Int32Array

  /** @param ids - of the servers, each once */
  constructor(ids: readonly string[]) {
    this.ids = [...ids].sort()
    this.#xors = Int32Array.from(this.ids, (id) => murmur3(id, XOR_SEED))
    this.#factors = Int32Array.from(this.ids, (id) => murmur3(id, FACTOR_SEED) | 1)
    this.#scores = new Float64Array(ids.length)
    this.#winners = new Int32Array(ids.length)
  }

  /** The `count` servers that hold `key`, best first; by default all, the replicas before their fallbacks. O(servers · count). */
  order(key: string, count: number = this.ids.length): string[] {
    return Array.from(this.#winners.subarray(0, this.#rank(key, count)), (server) => this.ids[server]!)
  }

  /** A number for what `order` returns: small enough to index an array, or −1 if it is too large for that. */
  choiceFor(key: string, count: number): number {
    const winners = this.#rank(key, count)
    let choice = 0
    for (let rank = 0; rank < winners; rank++) choice = choice * this.ids.length + this.#winners[rank]!
    return choice < MAX_CHOICES ? choice : -1
  }

  /** Writes the best servers into `#winners`. Returns how many they are. */
  #rank(key: string, count: number): number {
    const hash = murmur3(placementKey(key), KEY_SEED)
    const scores = this.#scores
    const winners = this.#winners
    const wanted = Math.min(count, scores.length)
    let found = 0
    for (let server = 0; server < scores.length; server++) {
      const score = finalise(Math.imul(hash ^ this.#xors[server]!, this.#factors[server]!))
      scores[server] = score
      let rank = found
      while (rank > 0 && scores[winners[rank - 1]!]! < score) rank--
      if (rank >= wanted) continue
      if (found < wanted) found++
      for (let i = found - 1; i > rank; i--) winners[i] = winners[i - 1]!
      winners[rank] = server
    }
    return found
  }
}
