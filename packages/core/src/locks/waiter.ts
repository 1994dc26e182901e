/**
 * Schedules attempts to acquire a lock. If the holder is in another process, the waiter polls with backoff. A holder
 * that uses the same cache instance wakes the next waiter directly, which avoids idle time and works with a frozen test
 * clock.
 */
import { type Clock, onAbort, setWaitingTimer } from '../async/clock.js'

/**
 * The polling delay doubles from `FIRST_PAUSE` to `MAX_PAUSE`, in ms. The maximum limits how long a free lock goes
 * unnoticed.
 */
const FIRST_PAUSE = 10
export const MAX_PAUSE = 250
/**
 * The polling delay drops to this many milliseconds when the lock changes holders, because the new holder may also
 * finish quickly.
 */
const BUSY_PAUSE = 50
/**
 * With this many callers already waiting, a new caller skips its initial attempt. Hundreds of attempts would slow down
 * the holder's own operations.
 */
const MAX_FIRST_ATTEMPTS = 10
/**
 * A caller that doesn't poll needs a timer only for its timeout. This limits that timer's delay, in ms, because a
 * custom clock may not accept `Infinity`.
 */
const MAX_SLEEP = 3_600_000

interface Queue {
  /** The callers waiting for the lock, in arrival order. */
  readonly waiters: Set<Waiter>
  /**
   * The callers that arrived after the last attempt to acquire the lock, and so don't know yet whether the cache is
   * reachable.
   */
  readonly newcomers: Set<Waiter>
}

/** The wait queue for each lock, by namespace and key. */
const waiting = /* @__PURE__ */ new WeakMap<object, Map<string, Queue>>()

export function hasWaiters(namespace: object, key: string): boolean {
  return waiting.get(namespace)?.has(key) === true
}

/** Wakes the caller that has waited longest for a lock. */
export function wakeNext(namespace: object, key: string): void {
  const [next] = waiting.get(namespace)?.get(key)?.waiters ?? []
  next?.wake()
}

export class Waiter {
  /**
   * Whether the cache has responded since this caller arrived. If so, the caller keeps waiting through an outage
   * instead of failing fast.
   */
  hasReachedCache = false
  readonly #queues: Map<string, Queue>
  readonly #queue: Queue
  #backoff = FIRST_PAUSE
  /**
   * Set by `wake`. If the lock is released while this caller is busy with a failing attempt, the flag makes it retry
   * immediately instead of sleeping.
   */
  #isWoken = false
  #endPause: (() => void) | undefined

  /** Joins the queue of a lock. The caller must call `leave`. */
  constructor(
    namespace: object,
    private readonly key: string,
    private readonly clock: Required<Clock>,
    private readonly random: () => number,
    /** Aborting any of these signals ends the wait. */
    private readonly signals: readonly AbortSignal[],
  ) {
    this.#queues = waiting.get(namespace) ?? new Map()
    this.#queue = this.#queues.get(key) ?? { waiters: new Set(), newcomers: new Set() }
    this.#queue.waiters.add(this)
    this.#queue.newcomers.add(this)
    waiting.set(namespace, this.#queues.set(key, this.#queue))
  }

  get isCrowded(): boolean {
    return this.#queue.waiters.size > MAX_FIRST_ATTEMPTS
  }

  get isAborted(): boolean {
    return this.signals.some((signal) => signal.aborted)
  }

  throwIfAborted(): void {
    for (const signal of this.signals) if (signal.aborted) throw signal.reason
  }

  onAnswer(): void {
    this.hasReachedCache = true
    for (const newcomer of this.#queue.newcomers) newcomer.hasReachedCache = true
    this.#queue.newcomers.clear()
  }

  /** Wakes callers that arrived during an outage, so that they make their first attempt and fail fast. */
  onFailure(): void {
    for (const newcomer of this.#queue.newcomers) newcomer.wake()
    this.#queue.newcomers.clear()
  }

  onOvertaken(): void {
    this.#backoff = Math.min(this.#backoff, BUSY_PAUSE)
  }

  /** Resolves when the next attempt is due, after `limit` ms at the latest, or when a signal aborts. */
  async pause(limit: number): Promise<void> {
    const start = this.clock.now()
    const end = start + limit
    while (!this.#isWoken && !this.isAborted) {
      const mayPoll = this.#earliest === this
      // Jitter keeps waiters in different processes from polling at the same time.
      const delay = Math.min(end - this.clock.now(), mayPoll ? (this.#backoff * (1 + this.random())) / 2 : MAX_SLEEP)
      const undos: (() => void)[] = []
      await new Promise<void>((resolve) => {
        this.#endPause = resolve
        undos.push(setWaitingTimer(this.clock, resolve, Math.ceil(delay)))
        for (const signal of this.signals) undos.push(onAbort(signal, resolve))
      })
      for (const undo of undos) undo()
      const now = this.clock.now()
      // Count the time spent behind other callers, or each one would start polling quickly when it reaches the front.
      this.#backoff = Math.min(Math.max(this.#backoff * 2, mayPoll ? 0 : now - start), MAX_PAUSE)
      if (mayPoll || now >= end) break
    }
    this.#isWoken = false
  }

  wake(): void {
    this.#isWoken = true
    this.#endPause?.()
  }

  leave(): void {
    const wasEarliest = this.#earliest === this
    this.#queue.waiters.delete(this)
    this.#queue.newcomers.delete(this)
    if (this.#queue.waiters.size === 0) this.#queues.delete(this.key)
    // Let the next caller start polling. Unlike `wake`, this doesn't cause an immediate attempt.
    else if (wasEarliest) this.#earliest.#endPause?.()
  }

  /** Only the earliest waiter polls, so a client with one caller has the same chance as a client with hundreds. */
  get #earliest(): Waiter {
    const [earliest] = this.#queue.waiters
    return earliest!
  }
}
