import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { ManualClock } from './manual-clock.js'

describe('ManualClock', () => {
  it('only moves when advance is called', () => {
    const clock = new ManualClock(100)
    expect(clock.now()).toBe(100)
    clock.advance(0)
    clock.advance(2.5)
    expect(clock.now()).toBe(102.5)
  })

  it("fires a timer once, exactly when it's due", () => {
    const clock = new ManualClock()
    const fire = vi.fn()
    clock.setTimer(fire, 10)
    clock.advance(9)
    expect(fire).not.toHaveBeenCalled()
    clock.advance(1)
    clock.advance(100)
    expect(fire).toHaveBeenCalledTimes(1)
    expect(clock.pendingTimers).toBe(0)
  })

  it("doesn't fire a canceled timer, and ignores a repeated cancellation", () => {
    const clock = new ManualClock()
    const fire = vi.fn()
    const cancel = clock.setTimer(fire, 10)
    cancel()
    clock.advance(20)
    cancel()
    expect(fire).not.toHaveBeenCalled()
  })

  it('fires a self-rescheduling timer at each due time within one advance', () => {
    const clock = new ManualClock()
    const fired: number[] = []
    const again = () => {
      fired.push(clock.now())
      clock.setTimer(again, 10)
    }
    clock.setTimer(again, 10)
    clock.advance(35)
    expect(fired).toEqual([10, 20, 30])
    expect(clock.now()).toBe(35)
  })

  it('a timer may cancel one that is due at the same instant', () => {
    const clock = new ManualClock()
    const second = vi.fn()
    clock.setTimer(() => cancelSecond(), 10)
    const cancelSecond = clock.setTimer(second, 10)
    clock.advance(10)
    expect(second).not.toHaveBeenCalled()
  })

  it.each([-1, Number.NaN, Number.POSITIVE_INFINITY])('throws when advanced by %d', (ms) => {
    expect(() => new ManualClock().advance(ms)).toThrow(RangeError)
  })

  it('fires timers by due time, then creation order, for any sequence of advances', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat({ max: 50 })), fc.array(fc.nat({ max: 30 })), (delays, steps) => {
        const clock = new ManualClock()
        const fired: number[] = []
        delays.forEach((delay, index) => {
          clock.setTimer(() => {
            expect(clock.now()).toBe(delay)
            fired.push(index)
          }, delay)
        })
        for (const step of steps) clock.advance(step)
        const end = steps.reduce((sum, step) => sum + step, 0)
        const due = delays
          .map((delay, index) => ({ delay, index }))
          .filter(({ delay }) => steps.length > 0 && delay <= end)
          .sort((a, b) => a.delay - b.delay)
        expect(fired).toEqual(due.map(({ index }) => index))
      }),
    )
  })
})
