/** A real clock moves during a call. If a deadline passes meanwhile, the call must act as if before or after it. */
import { expect } from 'vitest'
import type { CancelTimer, Clock } from '../src/async/clock.js'

/** A timer with a shorter delay than this, in ms, is a pause between two attempts, which a call may be waiting for. */
const MAX_PAUSE = 100

/** A clock that stands just before a deadline for a given number of readings, and then just after it. */
export class MovingClock implements Required<Clock> {
  time = 0
  #deadline = 0
  #readingsLeft = Number.POSITIVE_INFINITY
  readonly #timers = new Set<{ readonly due: number; fire(): void }>()

  now(): number {
    if (this.#readingsLeft-- === 0) this.time = this.#deadline
    return this.time
  }

  setTimer(fire: () => void, delay: number): CancelTimer {
    if (delay < MAX_PAUSE) {
      const immediate = setImmediate(fire)
      return () => clearImmediate(immediate)
    }
    const timer = { due: this.time + delay, fire }
    this.#timers.add(timer)
    return () => this.#timers.delete(timer)
  }

  fireDueTimers(): void {
    for (const timer of [...this.#timers].filter(({ due }) => due <= this.time)) {
      if (this.#timers.delete(timer)) timer.fire()
    }
  }

  approach(deadline: number, readings: number): void {
    this.time = deadline - 0.001
    // Exactly at the deadline, the time that's left would never be negative.
    this.#deadline = deadline + 0.001
    this.#readingsLeft = readings
  }

  /** Moves to the deadline, and returns whether a reading had already reached it. */
  arrive(): boolean {
    const wasReached = this.time === this.#deadline
    this.time = this.#deadline
    this.#readingsLeft = Number.POSITIVE_INFINITY
    return wasReached
  }
}

export interface Trial {
  /** The call during which the deadline passes. */
  call(): unknown
  /** Returns what a user sees afterward. */
  look(): unknown
}

/** Creates a new cache with this clock, at time 0, and stores whatever is going to expire. */
type Prepare = (clock: MovingClock) => Promise<Trial>

/**
 * Lets `deadline` pass between each two clock readings of a call in turn, and asserts that the outcome is always one of
 * those with a clock that stands still.
 *
 * @param isAlsoAllowed - Accepts any other outcome, given as JSON.
 */
export async function expectBeforeOrAfter(
  deadline: number,
  prepare: Prepare,
  isAlsoAllowed: (seen: string) => boolean = () => false,
): Promise<void> {
  const before = await outcomeOf(deadline, prepare, Number.POSITIVE_INFINITY)
  const after = await outcomeOf(deadline, prepare, 0)
  for (let readings = 1, hasMoreReadings = after.wasReached; hasMoreReadings; readings++) {
    const { seen, wasReached } = await outcomeOf(deadline, prepare, readings)
    if (!isAlsoAllowed(seen)) expect(seen, `after ${readings} readings`).toBeOneOf([before.seen, after.seen])
    hasMoreReadings = wasReached
  }
}

async function outcomeOf(deadline: number, prepare: Prepare, readings: number) {
  const clock = new MovingClock()
  const { call, look } = await prepare(clock)
  clock.approach(deadline, readings)
  const answer = await call()
  const wasReached = clock.arrive()
  // Rounding hides the microsecond that has passed, but keeps the sign of a negative TTL.
  const rounded = (_: string, part: unknown): unknown => (typeof part === 'number' ? part.toFixed(2) : part)
  return { wasReached, seen: JSON.stringify({ answer, afterward: await look() }, rounded) }
}
