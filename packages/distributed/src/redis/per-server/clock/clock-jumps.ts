/**
 * Detects forward jumps of the wall clock relative to the monotonic clock. A jump means that either the wall clock was
 * set or the machine was suspended, which stops the monotonic clock. Only a server's time can tell the two apart.
 */
import type { Clock } from '@mtaio/core'

/**
 * The smallest wall clock jump that's reported, in ms. A smaller one may just be a pause between reading the two
 * clocks. Small jumps accumulate until they reach this threshold.
 */
export const MIN_JUMP = 250

export interface ClockJump {
  /** How far the wall clock jumped, in ms. */
  readonly length: number
  /** The jump happened between `after` and `before`, both in ms on the monotonic clock. */
  readonly after: number
  readonly before: number
}

export class ClockJumpDetector {
  /** The sum of all forward wall clock jumps so far, in ms. */
  total = 0
  /** How far the wall clock is ahead of the monotonic clock, in ms. */
  #lead: number
  #lookedAt: number

  constructor(
    private readonly clock: Pick<Clock, 'now'>,
    private readonly wallNow: () => number,
    private readonly onGap: (jump: ClockJump) => void,
  ) {
    this.#lookedAt = clock.now()
    this.#lead = wallNow() - this.#lookedAt
  }

  /** Checks for a wall clock jump, and returns the monotonic time. */
  look(): number {
    const after = this.#lookedAt
    const now = this.clock.now()
    const length = this.wallNow() - now - this.#lead
    this.#lookedAt = now
    // Track backward jumps too, or setting the wall clock back would hide the next suspend.
    if (Math.abs(length) >= MIN_JUMP) this.#lead += length
    if (length >= MIN_JUMP) {
      this.total += length
      this.onGap({ length, after, before: now })
    }
    return now
  }
}
