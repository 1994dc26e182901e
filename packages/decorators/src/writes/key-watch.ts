/**
 * Stores a `cachePut` result only if nothing has outdated it since its function started.
 *
 * A cache transaction detects changes to the key. But an invalidation by tag or prefix doesn't change a missing key, so
 * the watch also makes a load's checks: a fence for this client's invalidations, and the store's for those of others.
 */
import type { Cache, SetOptions, Transaction } from '@mtaio/core'
import {
  type CacheInternals,
  type Fence,
  type InvalidationCheck,
  internalsOf,
  StagedTransaction,
  tagsOf,
} from '@mtaio/core/engine'
import { CacheConnectionError, CacheTransactionError } from '@mtaio/exceptions'

export class KeyWatch {
  /** Resolves to whether the watch has started. It never rejects, because a cache outage mustn't prevent the write. */
  readonly started: Promise<boolean>
  readonly #internals: CacheInternals
  readonly #transaction: Transaction<unknown>
  readonly #fence: Fence | undefined
  #wasInvalidatedInStore: InvalidationCheck | undefined
  #startError: unknown

  /**
   * @param key - `undefined` if the function has yet to assign the ID. Nobody else can change that row.
   * @param expectedTags - Returns the tags that the result will probably get. Only a shared cache needs them.
   */
  constructor(cache: Cache, key: string | undefined, expectedTags: () => readonly string[]) {
    this.#internals = internalsOf(cache)
    this.#transaction = cache.transaction()
    this.#fence = key === undefined ? undefined : this.#internals.namespace.fences.open(key)
    this.started = key === undefined ? Promise.resolve(true) : this.#start(key, expectedTags)
  }

  async #start(key: string, expectedTags: () => readonly string[]): Promise<boolean> {
    const internals = this.#internals
    try {
      const [, check] = await Promise.all([
        this.#transaction.has(key),
        internals.kind === 'shared' ? internals.watchInvalidations(key, expectedTags()) : undefined,
      ])
      this.#wasInvalidatedInStore = check
      return true
    } catch (error) {
      this.#startError = error
      return false
    }
  }

  /** Returns whether the key now holds a value that's up to date. If not, the caller must delete the key. */
  async store(key: string, value: unknown, options: SetOptions): Promise<boolean> {
    if (!(await this.started)) {
      // A full Redis Cluster can reject the watch itself. That counts as a rejected write, which leaves no tombstone.
      if (isOutOfMemory(this.#startError)) throw this.#startError
      return false
    }
    const tags = tagsOf(options.tags ?? [])
    try {
      await this.#transaction.set(key, value, options)
      if (this.#fence?.holds(tags) === false) return false
      await this.#transaction.commit()
    } catch (error) {
      if (error instanceof CacheTransactionError) return false
      throw error
    }
    // Updating a cached row is the usual case, and there the commit has already checked for every invalidation.
    if (StagedTransaction.watches(this.#transaction, key, tags ?? [])) return true
    // Ask after the commit, or an invalidation could arrive between the two. A later one removes the entry itself.
    return !(await this.#wasInvalidatedInStore?.(tags).catch(() => true))
  }

  end(): Promise<void> {
    if (this.#fence) this.#internals.namespace.fences.close(this.#fence)
    return this.#transaction.rollback()
  }
}

export function isOutOfMemory(error: unknown): boolean {
  return error instanceof CacheConnectionError && error.code === 'OOM'
}
