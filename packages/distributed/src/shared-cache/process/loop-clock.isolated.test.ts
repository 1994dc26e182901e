import { systemClock } from '@mtaio/core/engine'
import { expect, it, onTestFinished, vi } from 'vitest'
import { LoopClock } from './loop-clock.js'

it('LoopClock never passes setTimeout a negative delay, which Node.js warns about', () => {
  vi.spyOn(globalThis, 'setTimeout')
  onTestFinished(() => void vi.restoreAllMocks())
  new LoopClock().setTimer(() => undefined, -5)
  expect(vi.mocked(setTimeout).mock.calls.every(([, ms]) => ms! >= 0)).toBe(true)
})

it("LoopClock excludes time when the event loop was blocked, and doesn't jump back afterward", async () => {
  const now = vi.spyOn(systemClock, 'now').mockReturnValue(1000)
  onTestFinished(() => void vi.restoreAllMocks())
  const clock = new LoopClock()
  expect(clock.now()).toBe(1000)
  now.mockReturnValue(4000)
  // The 50 ms until the clock's next event loop check still count.
  expect(clock.now()).toBe(1050)
  await new Promise((resolve) => setTimeout(resolve, 1))
  expect(clock.now()).toBe(1050)
})

/** Fakes the timers and the time. `block` advances only the time, as a blocked event loop does. */
function useFakeLoop(): { block(ms: number): void } {
  vi.useFakeTimers({ now: 0 })
  let blocked = 0
  vi.spyOn(systemClock, 'now').mockImplementation(() => Date.now() + blocked)
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks())
  return {
    block(ms) {
      blocked += ms
    },
  }
}

it.each([
  ['counts a normal lag of', 50, 250],
  ['excludes a block of', 3000, 200],
])('a LoopClock that stays in use %s %i ms that only its heartbeat notices', (_, ms, expected) => {
  const loop = useFakeLoop()
  const clock = new LoopClock()
  clock.now()
  vi.advanceTimersByTime(60)
  loop.block(ms)
  vi.advanceTimersByTime(140)
  expect(vi.getTimerCount(), 'timers once it is idle').toBe(0)
  expect(clock.now()).toBe(expected)
})

it("a LoopClock timer waits for the rest of its delay if the system's timer fires too soon, unless it's canceled", () => {
  const loop = useFakeLoop()
  const clock = new LoopClock()
  const [kept, canceled] = [vi.fn(), vi.fn()]
  clock.setTimer(kept, 1000)
  const cancel = clock.setTimer(canceled, 1000)
  loop.block(-400)
  vi.advanceTimersByTime(1399)
  expect(kept).not.toHaveBeenCalled()
  cancel()
  vi.advanceTimersByTime(1)
  expect([kept.mock.calls.length, canceled.mock.calls.length]).toEqual([1, 0])
})
