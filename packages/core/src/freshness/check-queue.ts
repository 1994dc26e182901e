/** Rate-limits `verifyHits` checks, so that they don't overload the data source. */
import type { Clock } from '../async/clock.js'
import { FOREVER } from '../input/duration.js'

/** At most 100 checks begin in a second, and at most 100 run at a time. */
const MAX_CHECKS = 100

export class CheckQueue {
  /**
   * The number of active `drain` calls. While there are any, the per-second limit is lifted, but the concurrency limit
   * still applies.
   */
  #drains = 0
  #running = 0
  #second = { began: -FOREVER, checks: 0 }
  #hasTimer = false
  readonly #waiting: (() => void)[] = []

  constructor(private readonly clock: Required<Clock>) {}

  /** The number of queued checks that haven't started. */
  get length(): number {
    return this.#waiting.length
  }

  /** Whether a check may begin now. */
  get hasRoom(): boolean {
    const now = this.clock.now()
    if (now - this.#second.began >= 1000) this.#second = { began: now, checks: 0 }
    return this.#running < MAX_CHECKS && (this.#second.checks < MAX_CHECKS || this.#drains > 0)
  }

  /** Queues a check. Checks start in FIFO order, in their caller's `AsyncLocalStorage` context. */
  async run<R>(check: () => Promise<R>): Promise<R> {
    await new Promise<void>((begin) => {
      this.#waiting.push(begin)
      this.#admit()
    })
    try {
      return await check()
    } finally {
      this.#running--
      this.#admit()
    }
  }

  /** Lifts the limit per second until `checks` has settled. */
  async drain(checks: Promise<unknown>): Promise<void> {
    this.#drains++
    this.#admit()
    await checks.finally(() => this.#drains--)
  }

  #admit(): void {
    while (this.#waiting.length > 0 && this.hasRoom) {
      this.#running++
      this.#second.checks++
      this.#waiting.shift()!()
    }
    if (this.#waiting.length === 0 || this.#hasTimer) return
    this.#hasTimer = true
    this.clock.setTimer(() => {
      this.#hasTimer = false
      this.#admit()
    }, 1000)
  }
}
