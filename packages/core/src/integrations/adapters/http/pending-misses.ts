/**
 * The misses that no `put` has followed yet. Each `WebCache` handle has a list, and so does its storage, for a `put`
 * whose request missed on another handle or in `caches.match`.
 *
 * The Cache API doesn't say which miss a `put` belongs to. That's no problem for a handle that serves one request, as
 * in Hono. In a shared list, several requests can miss the same URL, and some never call `put`. Each miss that
 * predates a deletion is therefore blamed for the URL's next `put`, which is discarded. If that was the wrong one, the
 * outdated response may be stored later. So each `put` is also paired with the newest miss, which leaves the blamed
 * miss for the last `put`, and that one removes whatever is stored.
 */
import { DELETION_TTL } from './deletion-log.js'

/** The IDs of the latest deletions that apply to a URL, or `undefined` if the cache failed to return them. */
export type Deletions = string | undefined

export type PutVerdict = 'store' | 'discard' | 'discard and remove'

export interface Miss {
  readonly key: string
  readonly deletions: Deletions
  /** When the request missed, in milliseconds since the epoch. */
  readonly at: number
  /** Whether a `put` has been discarded because of this miss. */
  isBlamed: boolean
}

/** Bounds the memory of a list whose misses aren't followed by a `put`. The oldest miss is forgotten first. */
const MAX_MISSES = 1000

export function missOf(key: string, deletions: Deletions): Miss {
  return { key, deletions, at: Date.now(), isBlamed: false }
}

export class PendingMisses {
  /** Oldest first. */
  #misses: Miss[] = []

  add(miss: Miss): void {
    if (this.#misses.push(miss) > MAX_MISSES) this.#misses.shift()
  }

  remove(miss: Miss): void {
    this.#misses = this.#misses.filter((other) => other !== miss)
  }

  /** Removes and returns the URL's newest miss. */
  take(key: string): Miss | undefined {
    const cutoff = Date.now() - DELETION_TTL
    this.#misses = this.#misses.filter(({ at }) => at > cutoff)
    const index = this.#misses.map((miss) => miss.key).lastIndexOf(key)
    return index < 0 ? undefined : this.#misses.splice(index, 1)[0]
  }

  /** Decides what to do with the response of a `put` that was paired with `miss`, given the URL's current deletions. */
  judge(miss: Miss, deletions: string): PutVerdict {
    if (miss.isBlamed) return 'discard and remove'
    if (miss.deletions !== deletions) return 'discard'
    const outdated = this.#misses.find(
      (other) => other.key === miss.key && !other.isBlamed && other.deletions !== deletions,
    )
    if (outdated === undefined) return 'store'
    outdated.isBlamed = true
    return 'discard'
  }
}
