/** How a cache stores a lock. Each caller has an object of its own, which renews and frees only what it has acquired itself. */
import type { Cache, Transaction } from '../cache.js'
import type { LocalEntries } from '../local/local-entries.js'
import type { MaybePromise } from '../maybe-promise.js'
import { isConflict } from '../transaction.js'

export interface Lock {
  readonly key: string
  /** In ms. */
  readonly ttl: number
  /** Tries once. Returns `false` if another caller holds the lock. */
  acquire(): MaybePromise<boolean>
  /** Starts the TTL again. Returns `false` if this caller no longer holds the lock. */
  renew(): MaybePromise<boolean>
  release(): MaybePromise<unknown>
}

/** A conflict means another holder, or this holder's own renewal. The next read tells which, so few attempts are needed. */
const MAX_ATTEMPTS = 3

/**
 * An entry whose value is its holder's random token. Transactions read past a near cache, and need a majority of the copies on
 * independent servers. `add` is content with one copy, so it would give the lock to both sides of a network partition.
 */
export class SharedLock implements Lock {
  readonly #token = crypto.getRandomValues(new Uint32Array(4)).join('-')
  readonly #locks: Cache<string>
  readonly #unabortable: Cache<string>
  readonly #duration: string
  #mayBeStored = false

  constructor(
    locks: Cache<string> & { with?(options: { signal: AbortSignal }): Cache<string> },
    readonly key: string,
    readonly ttl: number,
  ) {
    this.#locks = locks
    // The signal of a `cache.with` view may abort while the function runs, and the lock must still be renewed and freed.
    this.#unabortable = locks.with?.({ signal: new AbortController().signal }) ?? locks
    this.#duration = `${Math.ceil(ttl)}ms`
  }

  acquire(): Promise<boolean> {
    return this.#changeIf(this.#locks, undefined, (txn) => {
      this.#mayBeStored = true
      return txn.set(this.key, this.#token, this.#duration)
    })
  }

  renew(): Promise<boolean> {
    return this.#changeIf(this.#unabortable, this.#token, (txn) => txn.touch(this.key, this.#duration))
  }

  async release(): Promise<void> {
    if (this.#mayBeStored) await this.#changeIf(this.#unabortable, this.#token, (txn) => txn.delete(this.key))
  }

  /** Does without the option `retries`, whose pauses would never end while the clock of a test stands still. */
  async #changeIf(
    locks: Cache<string>,
    expected: string | undefined,
    change: (txn: Transaction<string>) => Promise<unknown>,
  ): Promise<boolean> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        return await locks.transaction(async (txn) => {
          const isExpected = (await txn.get(this.key)) === expected
          // A commit without writes would cost another round trip.
          await (isExpected ? change(txn) : txn.rollback())
          return isExpected
        })
      } catch (error) {
        if (!isConflict(error)) throw error
      }
    }
    return false
  }
}

/** Registered, because the ESM and the CommonJS build may lock in one cache. */
const HOLDERS: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/locks')

/**
 * A lock beside the entries of a local cache. As an entry it would meet hooks, weighers and callbacks that expect the user's
 * values, and a full cache with LFU would evict it at the next write.
 */
export class LocalLock implements Lock {
  expiresAt = 0

  constructor(
    private readonly view: LocalEntries<unknown>,
    readonly key: string,
    readonly ttl: number,
  ) {}

  acquire(): boolean {
    this.view.checkOpen()
    const holder = this.#holders.get(this.key)
    if (holder && holder.expiresAt > this.view.clock.now()) return false
    this.#holders.set(this.key, this)
    return this.renew()
  }

  renew(): boolean {
    this.expiresAt = this.view.clock.now() + this.ttl
    return this.#holders.get(this.key) === this
  }

  release(): void {
    if (this.#holders.get(this.key) === this) this.#holders.delete(this.key)
  }

  /** The holders are kept on the mark of the namespace, so that `clear()`, which replaces the mark, removes them. */
  get #holders(): Map<string, LocalLock> {
    const mark = this.view.space.mark as { [HOLDERS]?: Map<string, LocalLock> }
    mark[HOLDERS] ??= new Map()
    return mark[HOLDERS]
  }
}
