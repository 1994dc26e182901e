/** What all namespaces of one shared cache have in common: the store, the options, the near cache, and the calls under way. */
import type { Clock } from '@mtaio/core'
import { FOREVER, HandleCollector, systemClock, withTimeout } from '@mtaio/core/engine'
import { CacheConfigError, CacheTimeoutError } from '@mtaio/exceptions'
import type { CacheStore, StoreCall } from '../store/cache-store.js'
import { EMPTY_STORE } from './empty-store.js'
import { KeyOrder } from './key-order.js'
import { NearCache } from './near/near-cache.js'
import type { CheckedSharedOptions } from './options.js'

/** Options of single calls, from `cache.with`. */
export interface CallSettings {
  readonly signal?: AbortSignal | undefined
  /** ms */
  readonly timeout?: number | undefined
  readonly consistency?: StoreCall['consistency']
}

/** The part of a call's time that it waits for a store which it can do without. */
export const OPTIONAL_TIMEOUT_FRACTION = 1 / 4

export interface ClientParts {
  /** The name of the cache's class, for `console.log`. */
  readonly kind: string
  readonly store: CacheStore
  readonly options: CheckedSharedOptions<unknown>
  /** What the store adds to `getStats()`. */
  readonly storeStats?: (() => object) | undefined
  /** Returns a number in [0, 1). @defaultValue `Math.random` */
  readonly random?: (() => number) | undefined
}

export class Client {
  readonly store: CacheStore
  readonly options: CheckedSharedOptions<unknown>
  /** Its timers keep a process alive whose caller waits, and it runs while the event loop is blocked. */
  readonly clock: Required<Clock>
  readonly near: NearCache | undefined
  readonly order: KeyOrder
  readonly handles = new HandleCollector()
  isClosed = false
  /** How many calls of `change` are under way, and what waits for their end. */
  #changes = 0
  readonly #waiting: (() => void)[] = []
  #closing: Promise<void> | undefined

  /** @throws CacheConfigError for a near cache over a store that reports no changes */
  constructor(
    readonly parts: ClientParts,
    onError: (error: unknown) => void,
  ) {
    const { options } = parts
    const store = options.isEnabled ? parts.store : EMPTY_STORE
    this.store = store
    this.options = options
    this.clock = options.clock ?? systemClock
    this.order = new KeyOrder(store)
    if (options.nearCache === undefined || !options.isEnabled) return
    if (store.watch === undefined) throw new CacheConfigError('this store reports no changes: leave nearCache out')
    this.near = new NearCache(store as Required<CacheStore>, this.clock, options.nearCache, onError)
  }

  /** @throws the signal's reason if that has aborted */
  call({ signal, timeout = this.options.operationTimeout, consistency }: CallSettings): StoreCall {
    signal?.throwIfAborted()
    return { deadline: this.store.clock.now() + timeout, timeout, isOptional: false, consistency, signal }
  }

  /** A call that the caller can do without. @param share - of the time of a call */
  optionalCall(settings: CallSettings, share = OPTIONAL_TIMEOUT_FRACTION): StoreCall {
    const timeout = (settings.timeout ?? this.options.operationTimeout) * share
    const { signal, consistency } = settings
    signal?.throwIfAborted()
    return { deadline: this.store.clock.now() + timeout, timeout, isOptional: true, consistency, signal }
  }

  /** Ends a wait with the signal's reason. @param timeout - ends it also where it takes many commands, ms */
  limit<R>(result: Promise<R>, signal: AbortSignal | undefined, timeout = FOREVER): Promise<R> {
    if (signal === undefined && timeout === FOREVER) return result
    const late = (): Error =>
      new CacheTimeoutError(`the call took longer than ${timeout} ms; it may take effect all the same`)
    return withTimeout(this.store.clock, result, timeout, late, signal)
  }

  /** Counts a change as under way until `result` settles: closing the cache waits for it. */
  track<R>(result: Promise<R>): Promise<R> {
    this.#changes++
    return result.then(this.#succeeded, this.#failed)
  }

  /** Closes the store once the changes under way have ended. */
  close(): Promise<void> {
    this.isClosed = true
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    // Loads are aborted later in this turn, and then give back their leases.
    await Promise.resolve()
    if (this.#changes > 0) await new Promise<void>((resolve) => void this.#waiting.push(resolve))
    this.near?.close()
    await this.parts.store.close()
  }

  readonly #succeeded = <R>(value: R): R => {
    if (--this.#changes === 0 && this.isClosed) for (const resolve of this.#waiting.splice(0)) resolve()
    return value
  }

  readonly #failed = (error: unknown): never => {
    throw this.#succeeded(error)
  }
}
