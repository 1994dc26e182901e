/** Counts how each SELECT was answered. */

/**
 * Cumulative query cache statistics. Each SELECT that's considered for caching counts as a hit, a miss, or a bypass.
 * Other statements aren't counted.
 */
export interface QueryStats {
  /** The number of queries served from the cache. */
  readonly hits: number
  /** The number of queries that went to the database and had their results passed to the cache. */
  readonly misses: number
  /** The number of queries that went to the database and weren't cached. */
  readonly bypasses: number
  /** Bypass counts by reason, such as `'orders is not followed'`. Reasons never include query values. */
  readonly reasons: Readonly<Record<string, number>>
}

/**
 * Caps the number of distinct bypass reasons, which include table and function names. The rest count as
 * `OTHER_REASONS`.
 */
const MAX_REASONS = 1000
const OTHER_REASONS = 'other reasons'

export class Stats {
  hits = 0
  misses = 0
  #bypasses = 0
  readonly #reasons = new Map<string, number>()

  countBypass(reason: string): void {
    this.#bypasses++
    const name = this.#reasons.size < MAX_REASONS || this.#reasons.has(reason) ? reason : OTHER_REASONS
    this.#reasons.set(name, (this.#reasons.get(name) ?? 0) + 1)
  }

  snapshot(): QueryStats {
    const reasons = Object.freeze(Object.fromEntries(this.#reasons))
    return Object.freeze({ hits: this.hits, misses: this.misses, bypasses: this.#bypasses, reasons })
  }
}
