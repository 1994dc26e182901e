/**
 * Runs callbacks in order, after the operation that caused them and never inside one another, so they can use the cache.
 *
 * An `onEvicted` that stores an entry can cause evictions forever and block the event loop. After an `await`, its writes
 * look like the application's, so the queue tells them apart in three steps:
 *
 * 1. Each turn of the event loop has a budget of callbacks. When it's spent, further callbacks form a *backlog*, and
 *    `throttle` pauses the application's async operations to keep the backlog small.
 * 2. The backlog runs in an *isolated turn*, in which only callbacks can cause more callbacks. If they spend another
 *    budget without shrinking the backlog, they're an endless loop and are dropped.
 * 3. The paused operations resume in the next turn. They never wait for a callback's promise, because that callback may
 *    be waiting for them.
 */
import { CacheError } from '@mtaio/exceptions'
import { isFake, isWorker, setBackgroundTimer, setWaitingTimer, systemClock, withTimeout } from './clock.js'
import { callSafely } from './events.js'

const CALLBACKS_PER_TURN = 100_000
/**
 * The callback budget while checking for an endless loop. It's below `CALLBACKS_PER_TURN`, so that a loop spanning two
 * caches exhausts it before the other cache defers its callbacks.
 */
const CALLBACKS_PER_ISOLATED_TURN = 90_000
/**
 * The backlog at which async operations pause. If they paused for any backlog, an endless loop could be paused during
 * every isolated turn and never be detected.
 */
const MAX_BACKLOG = 1000
/** How long `flush` waits, in milliseconds. Without a limit, a callback that awaits `flush` would deadlock. */
const FLUSH_TIMEOUT = 10_000

export class CallbackQueue {
  #waiting: (() => unknown)[] = []
  readonly #running = new Set<Promise<unknown>>()
  #isDraining = false
  #budget = CALLBACKS_PER_TURN
  /** A turn is `'synchronous'` from its first callback until microtasks run, and `'dropping'` once it detects a loop. */
  #phase: 'idle' | 'synchronous' | 'counting' | 'deferring' | 'isolated' | 'dropping' = 'idle'
  /** The size of the backlog when the isolated turn began. */
  #initialBacklog = 0
  /** Resolves once the backlog has run. */
  #pause: Promise<void> | undefined
  #resume: (() => void) | undefined

  constructor(private readonly failed: (error: unknown) => void) {}

  get isBacklogFull(): boolean {
    return this.#waiting.length >= MAX_BACKLOG && this.#phase === 'deferring'
  }

  push(call: () => unknown): void {
    if (this.#phase !== 'dropping') this.#waiting.push(call)
  }

  /** Returns the result of an async operation, delayed until the backlog has run if the backlog is full. */
  throttle<R>(result: R): R | Promise<Awaited<R>> {
    return this.isBacklogFull ? Promise.resolve(result).finally(() => this.#pause) : result
  }

  /** Runs the queued callbacks. Inside a callback, it leaves them to the outer call. Never throws. */
  drain(): void {
    if (this.#isDraining || this.#waiting.length === 0) return
    if (this.#phase === 'idle') this.#startTurn()
    // No callback of this turn has resumed from an `await` yet, so the application caused everything in the queue.
    if (this.#phase === 'synchronous') this.#budget += this.#waiting.length
    this.#runWithinBudget()
    if (this.#waiting.length === 0 || this.#phase === 'deferring') return
    if (this.#phase !== 'isolated') this.#defer()
    else if (this.#waiting.length >= this.#initialBacklog) this.#dropLoop()
  }

  /** Runs an operation with several steps, and holds callbacks back so that they see all of its changes. */
  after(call: () => void): void {
    if (this.#isDraining) return call()
    this.#isDraining = true
    try {
      call()
    } finally {
      this.#isDraining = false
      this.drain()
    }
  }

  /** Runs the backlog and waits for the callbacks in flight. After 10 seconds, it reports an error and resolves. */
  async flush(): Promise<void> {
    if (!this.#isDraining) {
      this.#phase = 'idle'
      this.drain()
    }
    if (this.#waiting.length > 0 && this.#pause) await this.#pause
    const timedOut = (): CacheError => {
      const text = `stopped waiting for ${this.#running.size} onEvicted calls after 10 seconds: await slow work separately`
      return new CacheError(text, { code: 'TIMEOUT' })
    }
    await withTimeout(systemClock, Promise.all(this.#running), FLUSH_TIMEOUT, timedOut).catch(this.failed)
  }

  #startTurn(): void {
    this.#phase = 'synchronous'
    this.#budget = CALLBACKS_PER_TURN
    void Promise.resolve().then(() => {
      if (this.#phase === 'synchronous') this.#phase = 'counting'
    })
    this.#setTimers()
  }

  /** Sets both timers together, so that no timer of the application runs during the isolated turn. */
  #setTimers(): void {
    setBackgroundTimer(() => this.#startIsolatedTurn(), 0)
    setBackgroundTimer(() => this.#endTurn(), 0)
  }

  #runWithinBudget(): void {
    this.#isDraining = true
    let done = 0
    // The iterator also visits callbacks that are pushed during the loop.
    for (const call of this.#waiting) {
      if (this.#budget === 0) break
      this.#budget--
      done++
      const running = callSafely(call, this.failed)
      if (running) {
        this.#running.add(running)
        void running.then(() => this.#running.delete(running))
      }
    }
    this.#waiting.splice(0, done)
    this.#isDraining = false
  }

  #defer(): void {
    this.#phase = 'deferring'
    // A fake timer may never fire, and Cloudflare Workers cancel a timer when its request ends.
    if (!isFake() && !isWorker) {
      this.#pause ??= new Promise((resolve) => {
        this.#resume = resolve
      })
    }
    // The earlier timers may have fired already, or have been fake.
    this.#setTimers()
    // This timer keeps the process alive for the backlog. In a Worker, it would throw outside of a request.
    if (!isWorker) setWaitingTimer(systemClock, () => undefined, 0)
  }

  #startIsolatedTurn(): void {
    if (this.#phase !== 'deferring') return
    this.#phase = 'isolated'
    this.#initialBacklog = this.#waiting.length
    this.#budget = CALLBACKS_PER_ISOLATED_TURN + this.#initialBacklog
    this.drain()
  }

  #endTurn(): void {
    if (this.#waiting.length > 0) return this.#defer()
    this.#phase = 'idle'
    this.#resume?.()
    this.#pause = undefined
  }

  #dropLoop(): void {
    this.#phase = 'dropping'
    this.#waiting = []
    // A loop that filled the backlog has paused its own writes, which would restart it if they resumed in a later turn.
    if (this.#initialBacklog >= MAX_BACKLOG) this.#resume?.()
    this.failed(new CacheError('endless callback loop: check for writes in onEvicted', { code: 'CALLBACK_LOOP' }))
  }
}
