import { onTestFinished, vi } from 'vitest'
import { takeClock } from '#kit/faults/take-clock.js'

/**
 * Stops the date and the monotonic time together, because `cachedDriver` polls when they move apart. No poll then becomes
 * due by itself, so an old value shows that the cache has answered, however busy the machine is.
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
