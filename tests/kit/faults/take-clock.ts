import { onTestFinished, vi } from 'vitest'
import { systemClock } from '../../../packages/core/src/async/clock.js'
import { LoopClock } from '../../../packages/distributed/src/shared-cache/process/loop-clock.js'

/**
 * The `clock` for a Redis cache in a test that calls `takeClock`. The server's time can't be moved or frozen, and a jump
 * would fail the commands in flight.
 */
export const realClock = { now: (): number => performance.now() }

/** Returns a function that lets time pass for followers and cached queries. A frozen clock moves only by that function. */
export function takeClock({ isFrozen = false } = {}): (ms: number) => void {
  const { now } = systemClock
  const start = Math.ceil(now())
  let skipped = 0
  const spy = vi.spyOn(systemClock, 'now').mockImplementation(() => (isFrozen ? start : now()) + skipped)
  onTestFinished(() => spy.mockRestore())
  return (ms) => {
    skipped += ms
  }
}

/** Returns a function that lets time pass for a shared cache's deadlines, without looking like a blocked event loop. */
export function takeLoopClock(): (ms: number) => void {
  const { now } = systemClock
  let skipped = 0
  const spies = [
    vi.spyOn(systemClock, 'now').mockImplementation(() => now() + skipped),
    vi.spyOn(LoopClock.prototype as any, 'discountBlock').mockReturnValue(false),
  ]
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore()
  })
  return (ms) => {
    skipped += ms
  }
}
