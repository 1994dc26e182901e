/**
 * Handles cache writes inside `aroundTransaction`. Each write becomes an invalidation that's deferred until the
 * database transaction ends.
 */
import type { DeferredCall, Invalidator, ScopedTransaction } from '@mtaio/core/engine'
import type { StoreCall } from '../../store/cache-store.js'
import { splitIntoChunks } from '../batch.js'
import { WITHOUT_VALUE } from '../entries.js'
import type { NamespaceState } from '../namespace-state.js'
import type { NewValue, Writes } from '../writes.js'

/** The `Writes` methods that are deferred inside a database transaction. */
export type DeferrableWrites<T> = Pick<
  Writes<T>,
  'set' | 'setMany' | 'delete' | 'deleteUnread' | 'deleteMany' | 'refuse'
>

export class TransactionInvalidations<T> implements DeferrableWrites<T> {
  /** @param open - Returns the cache handle to use when the deferred invalidations are applied. */
  constructor(
    private readonly state: NamespaceState<T>,
    private readonly transaction: ScopedTransaction,
    private readonly open: () => Invalidator,
  ) {}

  async defer(call: DeferredCall, names: Iterable<string>): Promise<void> {
    await this.transaction.defer(this.state.loads, call, names, this.open)
  }

  /** Defers a deletion instead of caching the new value, because the transaction may roll back. */
  set(key: string, next: NewValue<T>, call: StoreCall, validation?: Promise<unknown>): Promise<void> {
    return this.setMany(new Map([[key, next]]), call, validation)
  }

  async setMany(
    values: ReadonlyMap<string, NewValue<T>>,
    _call: StoreCall,
    validation?: Promise<unknown>,
  ): Promise<void> {
    await Promise.all([this.defer('deleteMany', values.keys()), validation])
  }

  async refuse(keys: readonly string[], _call: StoreCall, error: unknown): Promise<never> {
    await this.defer('deleteMany', keys)
    throw error
  }

  delete(key: string): Promise<boolean> {
    return this.#deferKey('deleteMany', key)
  }

  async deleteUnread(key: string): Promise<void> {
    this.state.entries.checkKey(key)
    await this.defer('deleteUnread', [key])
  }

  async deleteMany(keys: readonly string[]): Promise<Map<string, boolean>> {
    // Check which keys exist before calling `defer`. If the database transaction has already rolled back, `defer`
    // deletes immediately, and every key would be reported as missing.
    const [found] = await Promise.all([this.#areLive(keys), this.defer('deleteMany', keys)])
    return found
  }

  expire(key: string): Promise<boolean> {
    return this.#deferKey('expire', key)
  }

  async #deferKey(call: DeferredCall, key: string): Promise<boolean> {
    this.state.entries.checkKey(key)
    const [isLive] = await Promise.all([this.#isLive(key), this.defer(call, [key])])
    return isLive
  }

  async #areLive(keys: readonly string[]): Promise<Map<string, boolean>> {
    const found = new Map<string, boolean>()
    for (const chunk of splitIntoChunks(keys)) {
      const areLive = await Promise.all(chunk.map((key) => this.#isLive(key)))
      for (const [index, key] of chunk.entries()) found.set(key, areLive[index] === true)
    }
    return found
  }

  /**
   * Whether the key has a live entry. A failed read counts as `false`, so that a cache outage can't fail the database
   * transaction.
   */
  async #isLive(key: string): Promise<boolean> {
    const { entries } = this.state
    const found = await entries.read(key, WITHOUT_VALUE, entries.client.optionalCall({})).catch(() => undefined)
    return found?.entry !== undefined && found.staleSince === undefined
  }
}
