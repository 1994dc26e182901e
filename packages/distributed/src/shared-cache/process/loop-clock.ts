/**
 * A clock for deadlines that excludes time during which the event loop is blocked. No I/O can happen during that time,
 * so an operation should time out only if the network or the server is slow.
 *
 * It isn't monotonic: when a delay turns out to be a block, the clock steps back by up to `NORMAL_LAG`. Don't use it to
 * tell which of two events came first.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { setBackgroundTimer, systemClock } from '@mtaio/core/engine'

/** The interval of the heartbeat timer that detects a blocked event loop while the clock is in use, in milliseconds. */
const BEAT_INTERVAL = 50
/**
 * A heartbeat delay of up to this many milliseconds is normal, for example after garbage collection or on a busy
 * machine.
 */
const NORMAL_LAG = 50

export class LoopClock implements Required<Clock> {
  private blocked = 0
  private beatDueAt = 0
  private isUsed = false
  private cancelBeat: CancelTimer | undefined

  readonly now = (): number => {
    const now = systemClock.now()
    if (this.cancelBeat === undefined) this.beatIn(BEAT_INTERVAL, now)
    // If the event loop was just blocked, subtract that time now instead of when the overdue heartbeat timer fires.
    // Otherwise, a deadline computed now would include the blocked time, and so expire too late.
    else if (this.discountBlock(now)) this.beatIn(0, now)
    this.isUsed = true
    return now - this.blocked
  }

  /** Calls `callback` after `delay` milliseconds on this clock. The timer doesn't keep the process alive. */
  readonly setTimer = (callback: () => void, delay: number): CancelTimer => {
    const due = this.now() + delay
    let cancel: CancelTimer
    const wait = (ms: number) => {
      cancel = setBackgroundTimer(() => {
        const left = due - this.now()
        if (left > 1) wait(left)
        else callback()
      }, ms)
    }
    wait(Math.max(0, delay))
    return () => cancel()
  }

  /**
   * If the heartbeat is late enough to indicate a blocked event loop, adds the delay to `blocked` and returns `true`.
   */
  private discountBlock(now: number): boolean {
    const late = now - this.beatDueAt
    if (late > NORMAL_LAG) this.blocked += late
    return late > NORMAL_LAG
  }

  private beatIn(delay: number, now: number): void {
    this.cancelBeat?.()
    this.isUsed = false
    this.beatDueAt = now + delay
    this.cancelBeat = setBackgroundTimer(() => {
      const firedAt = systemClock.now()
      this.discountBlock(firedAt)
      this.cancelBeat = undefined
      if (this.isUsed) this.beatIn(BEAT_INTERVAL, firedAt)
    }, delay)
  }
}
