/** What the namespaces of one local cache share: options, the store, the sweeper and the queue of callbacks. */
import { instantiatePolicy, type Policy } from '@mtaio/policies'
import { CallbackQueue } from '../async/callback-queue.js'
import type { Emitter } from '../async/events.js'
import { HandleCollector } from '../async/handle.js'
import type { CacheEvents } from '../cache.js'
import { type CheckedLoading, checkLoading } from '../loading/options.js'
import type { HitListener, SharedByNamespaces } from '../loading/target.js'
import { type CheckedOptions, type Limits, withLimits } from '../options/options.js'
import { Store } from './store.js'
import { Sweeper } from './sweeper.js'

/** Methods by which a subclass changes values on their way in and out. */
export interface Hooks<T> {
  /** Returns a replacement, or nothing to store the value as it is. Throws to refuse it. */
  preSet?(key: string, value: T): T | undefined | void | Promise<T | undefined | void>
  /** Returns what the caller gets. `value` is `undefined` on a miss. */
  postGet?(key: string, value: T | undefined): T | undefined | Promise<T | undefined>
}

/** The view of a namespace, as far as events go. */
interface Listening<T> {
  readonly events: Emitter<CacheEvents<T>>
  queueEvent(event: 'evict' | 'expire', key: string, value: T): void
}

export class CacheState<T> implements SharedByNamespaces {
  readonly store: Store<T>
  readonly sweeper: Sweeper
  readonly callbacks: CallbackQueue
  readonly handles = new HandleCollector()
  /** How values are loaded where a call says nothing. */
  readonly loading: CheckedLoading
  /** The cache that a user made: its class may have hooks. */
  hooks: Hooks<T>
  hitListeners: readonly HitListener[] | undefined
  isClosed = false

  /** @param defaultHooks - those that change nothing, and so need not be called */
  constructor(
    public options: CheckedOptions,
    private readonly defaultHooks: Hooks<T>,
  ) {
    this.hooks = defaultHooks
    const { maxSize, maxWeight, clock, cleanupInterval, onEvicted, evictionReasons } = options
    this.loading = checkLoading(options.loading)
    this.store = new Store<T>(maxSize, maxWeight, () => this.#makePolicy(), evictionReasons.includes('cleared'))
    this.sweeper = new Sweeper(this.store, clock, cleanupInterval, () => this.settle())
    this.callbacks = new CallbackQueue((error) => (this.store.root.view as Listening<T>).events.emit('error', error))
    if (onEvicted) this.store.removals = []
  }

  get inheritsTags(): boolean {
    return this.options.inheritTags
  }

  get hasPreSet(): boolean {
    return this.hooks.preSet !== this.defaultHooks.preSet
  }

  get hasPostGet(): boolean {
    return this.hooks.postGet !== this.defaultHooks.postGet
  }

  /** Changes the limits, and evicts what no longer fits. */
  resize(limits: Limits): void {
    this.options = withLimits(this.options, limits)
    const { maxSize, maxWeight, evictionPolicy, clock } = this.options
    // A factory that takes no capacity makes the same policy again, which would only have forgotten its counts.
    this.store.resize(maxSize, maxWeight, clock.now(), evictionPolicy.length > 0)
    this.settle()
  }

  /** Reports the entries that have left, and then `event`; runs the callbacks. */
  settle(event?: () => void): void {
    const { onEvicted, evictionReasons } = this.options
    for (const { namespace, key, value, cause } of this.store.removals?.splice(0) ?? []) {
      if (onEvicted && evictionReasons.includes(cause)) {
        this.callbacks.push(() => onEvicted(key, value, cause))
      }
      const name = cause === 'capacity' ? 'evict' : cause === 'expired' ? 'expire' : undefined
      if (name !== undefined) (namespace.view as Listening<T>).queueEvent(name, key, value)
    }
    event?.()
    this.callbacks.drain()
  }

  #makePolicy(): Policy {
    const { evictionPolicy, maxSize, maxWeight } = this.options
    return instantiatePolicy(evictionPolicy, Math.min(maxSize, maxWeight))
  }
}
