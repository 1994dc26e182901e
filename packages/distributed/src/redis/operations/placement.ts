/**
 * Ranks standalone servers for each key using rendezvous (highest random weight) hashing.
 *
 * Each server's score is a hash of its ID and the key. The highest-scoring server holds the first replica, the next
 * holds the second, and so on. Clients with the same server list therefore agree on placement without sharing a ring or
 * a table.
 *
 * A score depends only on the server and the key, so adding or removing a server doesn't reorder the others. A new
 * server takes keys from all of them, and a removed server's keys move to their next-ranked server. This moves as few
 * keys as possible.
 *
 * The key is hashed once. Each server's score is `finalise((hash ^ a) · b)`, where `a` and the odd factor `b` are
 * hashes of the server's ID. Two servers get independent scores even if one of these hashes collides. Ties go to the
 * lower ID.
 *
 * D. Thaler, C. Ravishankar: Using name-based mappings to increase hit rates. IEEE/ACM Transactions on Networking 6(1),
 * 1998.
 */
import { finalise, murmur3 } from '../../store/hash.js'

// Never change these seeds, because all clients must map keys to the same servers.
const KEY_SEED = 0
const XOR_SEED = 0x6d746131
const FACTOR_SEED = 0x6e6f6465
/** The exclusive upper bound for the indexes that `choiceFor` returns, which limits the size of the route cache. */
const MAX_CHOICES = 4096

/**
 * Returns the part of `key` that determines its servers. As in Redis Cluster, that's the text between the first `{` and
 * the next `}` if it's non-empty, and otherwise the whole key.
 */
export function placementKey(key: string): string {
  const open = key.indexOf('{')
  const close = open < 0 ? -1 : key.indexOf('}', open + 1)
  return close > open + 1 ? key.slice(open + 1, close) : key
}

/** Maps keys to a fixed set of servers. Create a new instance when the set changes. */
export class Placement {
  /** The server IDs, sorted because clients may list them in any order. */
  readonly ids: readonly string[]
  readonly #xors: Int32Array
  readonly #factors: Int32Array
  readonly #scores: Float64Array
  readonly #winners: Int32Array

  /** @param ids - The server IDs, without duplicates. */
  constructor(ids: readonly string[]) {
    this.ids = [...ids].sort()
    this.#xors = Int32Array.from(this.ids, (id) => murmur3(id, XOR_SEED))
    this.#factors = Int32Array.from(this.ids, (id) => murmur3(id, FACTOR_SEED) | 1)
    this.#scores = new Float64Array(ids.length)
    this.#winners = new Int32Array(ids.length)
  }

  /**
   * Returns the top `count` servers for `key` (all by default) in preference order: replicas first, then fallbacks.
   * O(servers * count).
   */
  order(key: string, count: number = this.ids.length): string[] {
    return Array.from(this.#winners.subarray(0, this.#rank(key, count)), (server) => this.ids[server]!)
  }

  /**
   * Encodes the result of `order` as a small array index, for caching routes. Returns -1 if the index would be too
   * large.
   */
  choiceFor(key: string, count: number): number {
    const winners = this.#rank(key, count)
    let choice = 0
    for (let rank = 0; rank < winners; rank++) choice = choice * this.ids.length + this.#winners[rank]!
    return choice < MAX_CHOICES ? choice : -1
  }

  /** Writes the indexes of the top-ranked servers into `#winners` and returns their count. */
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
