/**
 * Remembers the keys whose deletions didn't fit in the retry queue. A Bloom filter holds any number of them, and a scan
 * of their namespaces finds them again. Clearing those namespaces would be quicker, but they may hold sessions.
 */
import { BloomFilter } from '../../../store/bloom-filter.js'
import { MAX_LOST_NAMESPACES } from '../../../store/overflow.js'
import type { Database } from '../../file/database.js'
import { logChange } from '../change-log.js'
import { deleteKey } from '../entry-rows.js'
import { endOfPrefix } from '../names.js'

/** The number of keys examined per transaction. It's small so that the deletions fit in a nearly full disk. */
const STEP = 256

export class DroppedKeys {
  readonly #filter = new BloomFilter()
  /** Maps the prefix of each namespace that needs a scan to the key at which that scan resumes. */
  readonly #scans = new Map<string, string>()

  /** @param cachePrefix - The prefix of all stored keys in this cache. */
  constructor(private readonly cachePrefix: string) {}

  get isEmpty(): boolean {
    return this.#scans.size === 0
  }

  add(key: string, namespace: string): void {
    this.#filter.add(key)
    const scansAll = this.#scans.has(this.cachePrefix) || this.#scans.size >= MAX_LOST_NAMESPACES
    if (scansAll) this.#scans.clear()
    const prefix = scansAll ? this.cachePrefix : namespace
    this.#scans.set(prefix, prefix)
  }

  mayHave(key: string): boolean {
    return this.#filter.mayHave(key)
  }

  /** Scans one batch of keys in a transaction. If it fails or `beforeCommit` throws, the next call repeats that batch. */
  deleteSome(database: Database, now: number, beforeCommit: () => void): void {
    const [prefix, from] = this.#scans.entries().next().value!
    const resumeAt = database.write(() => {
      // The scan can't find a key that's still loading, so stop the namespace's loads from caching their results.
      if (from === prefix) logChange(database, 'prefix', prefix, now)
      const query = database.sql(`SELECT key FROM entries WHERE key >= ? AND key < ? ORDER BY key LIMIT ${STEP + 1}`)
      const keys = query.all<[string]>(from, endOfPrefix(prefix)).map(([key]) => key)
      for (const key of keys.slice(0, STEP)) if (this.mayHave(key)) deleteKey(database, key, now)
      beforeCommit()
      return keys[STEP]
    })
    if (resumeAt === undefined) this.#scans.delete(prefix)
    else this.#scans.set(prefix, resumeAt)
  }
}
