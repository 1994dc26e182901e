/** A fake clock for testing expiration without waiting. */
import type { CancelTimer, Clock } from '../async/clock.js'

interface Timer {
  readonly due: number
  readonly fire: () => void
}

/**
 * A fake clock for tests. Time only moves when you call `advance`, which also fires any timers that become due, in
 * order.
 *
 * @example
 * const clock = new ManualClock()
 * const cache = new TTLCache<string>({ clock, defaultTtl: '5m' })
 * await cache.set('key', 'value')
 * clock.advance(300_000)
 * await cache.get('key') // undefined
 */
export class ManualClock implements Required<Clock> {
  private readonly timers = new Set<Timer>()
  private time: number

  /**
   * Creates a clock that only moves when you call `advance`.
   *
   * @param start - The initial value of `now()`, in milliseconds. @defaultValue 0
   */
  constructor(start = 0) {
    this.time = start
  }

  /** Returns the clock's current time in milliseconds. */
  now(): number {
    return this.time
  }

  /**
   * Schedules `fire` to run once the clock has advanced by `delay` milliseconds. Returns a function that cancels the
   * timer.
   */
  setTimer(fire: () => void, delay: number): CancelTimer {
    const timer: Timer = { due: this.time + Math.max(0, delay), fire }
    this.timers.add(timer)
    return () => this.timers.delete(timer)
  }

  /**
   * Advances the clock by `ms` milliseconds and fires the timers that become due, including any that those timers
   * create.
   *
   * Timers fire earliest first, with ties in creation order. Inside a timer's callback, `now()` returns the time when
   * it was due.
   *
   * @throws `RangeError` if `ms` is negative or not finite.
   */
  advance(ms: number): void {
    if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY))
      throw new RangeError(`cannot advance the clock by ${ms} ms: pass a finite, non-negative number`)
    const end = this.time + ms
    for (let timer = this.earliest(end); timer !== undefined; timer = this.earliest(end)) {
      this.timers.delete(timer)
      this.time = Math.max(this.time, timer.due)
      timer.fire()
    }
    this.time = end
  }

  /** The number of timers that haven't fired or been canceled. */
  get pendingTimers(): number {
    return this.timers.size
  }

  private earliest(end: number): Timer | undefined {
    let earliest: Timer | undefined
    for (const timer of this.timers) {
      if (timer.due <= end && (earliest === undefined || timer.due < earliest.due)) earliest = timer
    }
    return earliest
  }
}
