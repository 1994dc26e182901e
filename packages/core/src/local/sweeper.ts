/** Removes expired entries in the background: one timer a cache, which does not keep the process alive. */
import type { CancelTimer, Clock } from '../async/clock.js'
import { FOREVER } from '../input/duration.js'
import type { Store } from './store.js'

/** Slots between two looks at the clock. Few, as V8 compiles the code late. */
const SLICE = 256
/** A turn of the event loop sweeps for about 1 ms, and no more slices than this: in Workers time stands still meanwhile. */
const MAX_SLICES = 16
/** Entries with a shorter TTL than `cleanupInterval` are removed sooner, but not more often than this, ms. */
const SHORTEST_INTERVAL = 1000

export class Sweeper {
  /**
   * From this time on a write has to call `wake`: no timer is set, or it is overdue. Timers get lost: fake clocks take them
   * along, and in Cloudflare Workers they end with their request.
   */
  wakeAt = -FOREVER
  #isStopped = false
  #next = 1
  #cancel: CancelTimer | undefined
  /** Shortest TTL since the last sweep. */
  #shortest = FOREVER

  constructor(
    private readonly store: Store<unknown>,
    private readonly clock: Required<Clock>,
    readonly interval: number,
    private readonly settle: () => void,
  ) {}

  /** Sets the timer, or an earlier one when an entry with a shorter TTL was stored. */
  wake(now: number, ttl: number): void {
    if (this.#isStopped || (now < this.wakeAt && ttl >= this.#shortest)) return
    this.#shortest = Math.min(this.#shortest, ttl)
    this.#schedule(now, this.#delay())
  }

  start(): void {
    this.#isStopped = false
    this.#schedule(this.clock.now(), this.#delay())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel?.()
    this.wakeAt = -FOREVER
  }

  #delay(): number {
    return Math.min(this.interval, Math.max(this.#shortest, SHORTEST_INTERVAL))
  }

  #schedule(now: number, delay: number): void {
    this.#cancel?.()
    this.wakeAt = now + delay + SHORTEST_INTERVAL
    if (delay === FOREVER) return
    // Where callbacks wait for removals, the cache stays until its entries have left. Some Workers lack `WeakRef`; there the
    // timer ends with the request.
    const isHeld = this.store.hasListeners || typeof WeakRef !== 'function'
    const sweep = sweepOf(isHeld ? { deref: () => this } : new WeakRef(this))
    this.#cancel = this.clock.setTimer(sweep, delay)
  }

  /** Sweeps for one turn and sets the timer for the next, or for the next round while there are entries. */
  sweep(): void {
    const now = this.clock.now()
    let slices = 0
    do this.#next = this.store.sweep(now, this.#next || 1, SLICE)
    while (this.#next > 0 && ++slices < MAX_SLICES && this.clock.now() < now + 1)
    this.settle()
    if (this.#isStopped) return
    if (this.#next > 0) return this.#schedule(now, 0)
    const delay = this.#delay()
    this.#shortest = FOREVER
    if (this.store.size > 0) this.#schedule(now, delay)
    else this.wakeAt = -FOREVER
  }
}

/** A function of its own, as an arrow function keeps what others beside it use: here the sweeper, and with it the cache. */
function sweepOf(self: { deref(): Sweeper | undefined }): () => void {
  return () => self.deref()?.sweep()
}
