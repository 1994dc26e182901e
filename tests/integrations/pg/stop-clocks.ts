import { onTestFinished, vi } from 'vitest'
import { takeClock } from '#kit/faults/take-clock.js'

/**
 * Freezes the wall clock and the monotonic clock together, because `cachedDriver` polls when they drift apart. No poll
 * then becomes due automatically, so a stale value proves a cache hit, however busy the machine is.
 */
export function stopClocks() {
  const moveMonotonic = takeClock({ isFrozen: true })
  let date = Date.now()
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => date)
  onTestFinished(() => spy.mockRestore())
  const moveDate = (ms: number): void => {
    date += ms
  }
  return {
    moveDate,
    moveMonotonic,
    pass(ms: number): void {
      moveDate(ms)
      moveMonotonic(ms)
    },
  }
}
