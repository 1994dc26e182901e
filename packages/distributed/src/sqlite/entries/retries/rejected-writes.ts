/**
 * Remembers the keys that had no row when a full disk rejected a write to them. Another process may be loading such a
 * key, and would cache the value from before that write once there's space.
 *
 * They don't go to the retry queue, where they would delay real deletions, and clear their namespace by overflowing it.
 */
import type { Database } from '../../file/database.js'
import { deleteKey } from '../entry-rows.js'

/** Beyond this many keys, the oldest are dropped, because their loads are the most likely to have ended. */
const MAX_KEYS = 10_000
const STEP = 256

export class RejectedWrites {
  readonly #keys = new Set<string>()
  /** The keys that the current transaction has dealt with. */
  #step: string[] = []

  get isEmpty(): boolean {
    return this.#keys.size === 0
  }

  add(key: string): void {
    const [oldest] = this.#keys.add(key)
    if (this.#keys.size > MAX_KEYS) this.#keys.delete(oldest!)
  }

  /** Deletes one batch of the keys, which also stops their loads from caching. A key that has been set since is kept. */
  deleteSome(database: Database, now: number): void {
    for (const key of this.#keys) {
      const isSet = database.number('SELECT 1 FROM entries WHERE key = ? AND last_write IS NULL', key) === 1
      if (!isSet) deleteKey(database, key, now)
      if (this.#step.push(key) >= STEP) break
    }
  }

  beforeBegin(): void {
    if (this.#step.length > 0) this.#step = []
  }

  afterCommit(): void {
    for (const key of this.#step) this.#keys.delete(key)
  }
}
