/** Counts how each SELECT was answered. */

/**
 * Counts since the start. Each SELECT that might be cached is in one of the first three, and other statements are in
 * none.
 */
export interface QueryStats {
  /** Queries that the cache has answered. */
  readonly hits: number
  /** Queries that the database has answered for the cache. */
  readonly misses: number
  /** Queries that went to the database, and were not cached. */
  readonly bypasses: number
  /** The bypasses by their reason, such as `'orders is not followed'`. A reason holds no value of a query. */
  readonly reasons: Readonly<Record<string, number>>
}

/** Reasons name tables and functions, so there can be many. Those beyond this number are counted together. */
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
