/**
 * Keeps calls in their order on their way to the store, also if they are not awaited.
 *
 * Most calls reach the store in their own turn, and it keeps their order. Some cannot: a value is compressed first, or a key is read and
 * then changed. Such a call holds its key, and later calls for that key wait. An invalidation waits for the values that were set before
 * it, and all later calls wait for that.
 */
import { withTimeout } from '@mtaio/core/engine'
import { CacheTimeoutError } from '@mtaio/exceptions'
import type { CacheStore, StoreCall } from '../store/cache-store.js'

export interface Hold {
  /** Never rejects. */
  readonly ended: Promise<unknown>
  /** Whether it is going to store a value, which an invalidation has to find. */
  hasValue: boolean
  /** Whether another call waits for it. */
  isFollowed: boolean
}

export class KeyOrder {
  /** The latest hold of each key. */
  readonly #holds = new Map<string, Hold>()
  #barrier: Promise<unknown> | undefined

  constructor(private readonly store: CacheStore) {}

  holdOf(key: string): Hold | undefined {
    return this.#holds.size === 0 ? undefined : this.#holds.get(key)
  }

  /** What a call for the key has to wait for; `undefined` if it can go on at once. Rejects at the call's deadline. */
  before(key: string | undefined, call: StoreCall): Promise<unknown> | undefined {
    const ready = this.store.ready?.(call)
    const hold = key === undefined ? undefined : this.holdOf(key)
    if (hold === undefined && this.#barrier === undefined) return ready
    if (hold !== undefined) hold.isFollowed = true
    const { clock } = this.store
    const late = (): Error => new CacheTimeoutError('the call has waited too long for earlier calls of this client')
    return withTimeout(
      clock,
      Promise.all([ready, this.#barrier, hold?.ended]),
      Math.max(1, call.deadline - clock.now()),
      late,
    )
  }

  /** The same for an invalidation. */
  beforeInvalidation(call: StoreCall): Promise<unknown> | undefined {
    const values = [...this.#holds.values()].filter(({ hasValue }) => hasValue)
    for (const hold of this.#holds.values()) hold.isFollowed = true
    if (values.length > 0) {
      const barrier = Promise.all([this.#barrier, ...values.map(({ ended }) => ended)]).then(() => {
        if (this.#barrier === barrier) this.#barrier = undefined
      })
      this.#barrier = barrier
    }
    return this.before(undefined, call)
  }

  /** Lets later calls for the key wait until `until` has settled. */
  hold(key: string, until: Promise<unknown>, hasValue: boolean): Hold {
    const release = (): void => {
      if (this.#holds.get(key) === hold) this.#holds.delete(key)
    }
    const hold = {
      ended: until.then(release, release),
      hasValue: hasValue || this.holdOf(key)?.hasValue === true,
      isFollowed: false,
    }
    this.#holds.set(key, hold)
    return hold
  }
}
