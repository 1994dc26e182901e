/**
 * Time for deadlines. While the event loop is blocked nothing can be sent or received, so that time does not count: a call is
 * late only if the network or the server was.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { setBackgroundTimer, systemClock } from '@mtaio/core/engine'

/** While the clock is in use, a timer (the beat) checks at this interval whether the event loop was blocked, ms. */
const BEAT_INTERVAL = 50
/** A beat that is late by no more than this is normal, as after garbage collection or on a busy machine, ms. */
const NORMAL_LAG = 50

export class LoopClock implements Required<Clock> {
  private blocked = 0
  private beatDueAt = 0
  private isUsed = false
  private cancelBeat: CancelTimer | undefined

  readonly now = (): number => {
    const now = systemClock.now()
    if (this.cancelBeat === undefined) this.beatIn(BEAT_INTERVAL, now)
    // A block is discounted here, before the overdue beat fires. A call that begins now would otherwise see the clock go back later, and wait longer.
    else if (this.discountBlock(now)) this.beatIn(0, now)
    this.isUsed = true
    return now - this.blocked
  }

  /** Waits for `delay` ms on this clock. Keeps no process alive. */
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

  /** Returns whether the beat is so late that the loop was blocked. */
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
