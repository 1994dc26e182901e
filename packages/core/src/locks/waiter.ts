/**
 * The pauses between the attempts to acquire a lock. A holder in another process is noticed by polling with backoff. A holder that
 * uses the same cache wakes the next caller, so that the lock does not lie idle, and passes on while a test's clock stands still.
 */
import { type Clock, onAbort, setWaitingTimer } from '../clock.js'

/** The pause doubles from the first to the longest, ms. The longest bounds how late a waiter notices a free lock. */
const FIRST_PAUSE = 10
const MAX_PAUSE = 250
/**
 * Only the earliest waiters poll, because the attempts of hundreds would delay the holder's own calls.
 * One alone would rarely win against another process.
 */
const MAX_POLLERS = 10

/** The callers that wait, the earliest first, by namespace and key. */
const waiting = /* @__PURE__ */ new WeakMap<object, Map<string, Set<Waiter>>>()

/** Ends the pause of the caller that has waited longest for a lock. */
export function wakeNext(namespace: object, key: string): void {
  const [next] = waiting.get(namespace)?.get(key) ?? []
  next?.wake()
}

export class Waiter {
  readonly #queues: Map<string, Set<Waiter>>
  readonly #queue: Set<Waiter>
  #backoff = FIRST_PAUSE
  /** The lock may be freed during an attempt that has already found it held. The next pause is then left out. */
  #isWoken = false
  #endPause: (() => void) | undefined

  /** Joins the queue of a lock. The caller must call `leave`. */
  constructor(
    namespace: object,
    private readonly key: string,
    private readonly clock: Required<Clock>,
  ) {
    this.#queues = waiting.get(namespace) ?? new Map()
    this.#queue = this.#queues.get(key) ?? new Set()
    waiting.set(namespace, this.#queues.set(key, this.#queue.add(this)))
  }

  /** Resolves when the next attempt is due, after `limit` ms at the latest, or when the signal aborts. */
  async pause(limit: number, signal: AbortSignal | undefined): Promise<void> {
    const end = this.clock.now() + limit
    while (!this.#isWoken && !signal?.aborted) {
      // The random half keeps the waiters of many processes from trying together.
      const delay = Math.min(end - this.clock.now(), (this.#backoff * (1 + Math.random())) / 2)
      this.#backoff = Math.min(this.#backoff * 2, MAX_PAUSE)
      const undos: (() => void)[] = []
      await new Promise<void>((resolve) => {
        this.#endPause = resolve
        undos.push(setWaitingTimer(this.clock, resolve, Math.ceil(delay)))
        if (signal) undos.push(onAbort(signal, resolve))
      })
      for (const undo of undos) undo()
      if (this.mayPoll() || this.clock.now() >= end) break
    }
    this.#isWoken = false
  }

  wake(): void {
    this.#isWoken = true
    this.#endPause?.()
  }

  leave(): void {
    this.#queue.delete(this)
    if (this.#queue.size === 0) this.#queues.delete(this.key)
  }

  mayPoll(): boolean {
    const waiters = this.#queue.values()
    for (let position = 0; position < MAX_POLLERS; position++) {
      if (waiters.next().value === this) return true
    }
    return false
  }
}
