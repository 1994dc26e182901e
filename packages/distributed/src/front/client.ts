/** What all namespaces of one shared cache have in common: the store, the options, the near cache, and the calls under way. */
import type { Clock } from '@mtaio/core'
import {
  type CheckedSetOptions,
  FOREVER,
  HandleCollector,
  type HitListener,
  hasSystemTimers,
  systemClock,
  withTimeout,
} from '@mtaio/core/engine'
import { CacheConfigError, type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import type { CacheStore, StoreCall } from '../store/cache-store.js'
import { EMPTY_STORE } from './empty-store.js'
import { type KeepAlive, NO_KEEP_ALIVE, PROCESS } from './keep-alive.js'
import { checkWellFormed } from './names.js'
import { NearCache } from './near/near-cache.js'
import type { CheckedSharedOptions } from './options.js'
import { Admission } from './order/admission.js'
import { IS_WORKERD, RequestGuard } from './workerd.js'

/** Options of single calls, from `cache.with`. */
export interface CallSettings {
  readonly signal?: AbortSignal | undefined
  /** ms */
  readonly timeout?: number | undefined
  readonly consistency?: StoreCall['consistency']
  /** Set by the option `originals` of `cache.namespace`, and not by `cache.with`. */
  readonly isOriginal?: boolean | undefined
}

/** A call that can go on without the store waits for the store only this fraction of its timeout. */
export const OPTIONAL_TIMEOUT_FRACTION = 1 / 4

export interface ClientDependencies {
  /** The name of the cache's class, for `console.log`. */
  readonly kind: string
  readonly store: CacheStore
  readonly options: CheckedSharedOptions<unknown>
  /** Returns the servers or the file that calls wait for, for the messages of timeouts. */
  readonly storeName?: (() => string) | undefined
  /** What the store adds to `getStats()`. */
  readonly storeStats?: (() => object) | undefined
  /** Returns the time with which a user's `expiresAt` is compared, ms since the epoch. @defaultValue `store.now` */
  readonly date?: (() => number) | undefined
  /** Returns a number in [0, 1). @defaultValue `Math.random` */
  readonly random?: (() => number) | undefined
}

export class ClientState {
  readonly store: CacheStore
  readonly options: CheckedSharedOptions<unknown>
  /** For waits of callers. Unlike the store's clock, this clock also runs while the event loop is blocked. */
  readonly clock: Required<Clock>
  readonly near: NearCache | undefined
  readonly admission: Admission
  readonly handles = new HandleCollector()
  /** See `withLock`. */
  readonly releases = new Set<Promise<void>>()
  /** See `verifyHits`. */
  hitListeners: readonly HitListener[] | undefined
  isClosed = false
  /** The number of changes under way (see `track`), and the calls of `close` that wait for them. */
  #changes = 0
  readonly #waiting: (() => void)[] = []
  readonly #keepAlive: KeepAlive
  readonly #requestGuard = IS_WORKERD ? new RequestGuard() : undefined
  #closing: Promise<void> | undefined

  /** @throws CacheConfigError for a near cache over a store that reports no changes */
  constructor(
    readonly dependencies: ClientDependencies,
    onError: (error: unknown) => void,
  ) {
    const { options } = dependencies
    const store = options.isEnabled ? dependencies.store : EMPTY_STORE
    this.store = store
    this.options = options
    this.checkName(options.namespace, 'namespace')
    this.clock = options.clock ?? systemClock
    this.admission = new Admission(store.clock, dependencies.storeName)
    this.#keepAlive = hasSystemTimers(this.clock) ? PROCESS : NO_KEEP_ALIVE
    if (options.nearCache === undefined || !options.isEnabled) return
    if (store.watch === undefined) throw new CacheConfigError('this store reports no changes: leave nearCache out')
    this.near = new NearCache(store as Required<CacheStore>, this.clock, options.nearCache, onError)
  }

  get random(): (() => number) | undefined {
    return this.dependencies.random
  }

  get operationTimeout(): number {
    return this.options.operationTimeout
  }

  get inheritsTags(): boolean {
    return this.options.inheritsTags
  }

  /**
   * Checks a name other than a key, if the store needs that. A store that keeps any string apart from all others takes every name.
   *
   * @param what - such as `'a tag'`
   */
  checkName(name: string, what: string, Type?: typeof CacheError): void {
    if (this.dependencies.store.needsWellFormedNames) checkWellFormed(name, what, Type)
  }

  checkEntryNames({ tags, fingerprint }: Pick<CheckedSetOptions, 'tags' | 'fingerprint'>): void {
    if (tags !== undefined) for (const tag of tags) this.checkName(tag, 'a tag')
    if (fingerprint !== undefined) this.checkName(fingerprint, 'a fingerprint')
  }

  /** Returns the limits of a call that begins now. @throws the signal's reason if the signal has aborted */
  call({ signal, timeout = this.options.operationTimeout, consistency, isOriginal }: CallSettings): StoreCall {
    if (signal?.aborted) throw signal.reason
    this.#requestGuard?.check()
    return { deadline: this.store.clock.now() + timeout, timeout, isOptional: false, consistency, signal, isOriginal }
  }

  /** The same for a caller that can go on without the store. @param fraction - of the call's timeout */
  optionalCall(settings: CallSettings, fraction = OPTIONAL_TIMEOUT_FRACTION): StoreCall {
    const timeout = (settings.timeout ?? this.options.operationTimeout) * fraction
    const { signal, consistency, isOriginal } = settings
    if (signal?.aborted) throw signal.reason
    this.#requestGuard?.check()
    return { deadline: this.store.clock.now() + timeout, timeout, isOptional: true, consistency, signal, isOriginal }
  }

  /** Returns a promise if the store has to prepare before a call. Never throws, because a queue must not be left half done. */
  whenReady(call: StoreCall): Promise<void> | undefined {
    try {
      return this.store.ready?.(call)
    } catch (error) {
      return Promise.reject(error)
    }
  }

  /** Ends the wait for `result` when the signal aborts. @param timeout - for the whole call, even one of many steps, ms */
  limit<R>(result: Promise<R>, signal: AbortSignal | undefined, timeout = FOREVER): Promise<R> {
    if (signal === undefined && timeout === FOREVER) return result
    const late = (): Error =>
      new CacheTimeoutError(
        `the call has waited ${timeout} ms for ${this.admission.storeName()}, which is its \`timeout\` from \`cache.with\`; it may take effect all the same`,
      )
    return withTimeout(this.store.clock, result, timeout, late, signal)
  }

  /** Keeps the process alive until `result` settles. Every wait for the store goes through this method or through `track`. */
  keepAlive<R>(result: Promise<R>): Promise<R> {
    this.#keepAlive.hold()
    result.then(this.#keepAlive.release, this.#keepAlive.release)
    return result
  }

  /** Counts a change as under way until `result` settles: `close` waits for such changes, and the process stays alive. */
  track<R>(result: Promise<R>): Promise<R> {
    this.beginChange()
    return result.then(this.#succeeded, this.#failed)
  }

  /** The same without a promise. `endChange` has to follow. */
  beginChange(): void {
    if (this.#changes++ === 0) this.#keepAlive.hold()
  }

  endChange(): void {
    if (--this.#changes > 0) return
    this.#keepAlive.release()
    if (this.isClosed) for (const resolve of this.#waiting.splice(0)) resolve()
  }

  /** Closes the store once the changes under way have ended. */
  close(): Promise<void> {
    this.isClosed = true
    this.#closing ??= this.keepAlive(this.#close())
    return this.#closing
  }

  async #close(): Promise<void> {
    // Loads are aborted later in this turn, and then give back their leases.
    await Promise.resolve()
    if (this.#changes > 0) await new Promise<void>((resolve) => void this.#waiting.push(resolve))
    this.near?.close()
    await this.dependencies.store.close()
  }

  readonly #succeeded = <R>(value: R): R => {
    this.endChange()
    return value
  }

  readonly #failed = (error: unknown): never => {
    throw this.#succeeded(error)
  }
}
