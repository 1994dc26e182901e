import { describe, expect, it } from 'vitest'
import { SharedClock } from './shared-clock.js'

it('the server time estimate follows later measurements, unless they never expire (manual clocks)', () => {
  for (const [life, correct] of [
    [undefined, 5010],
    [Number.POSITIVE_INFINITY, 65_000],
  ]) {
    let now = 0
    const time = new SharedClock({ now: () => now }, () => 0, 1, life)
    time.measured('n1:1', 5000, 0)
    now = 60_000
    time.measured('n1:1', 5010, now)
    expect(time.now()).toBe(correct)
  }
})

it.each([
  ['sent', 6000],
  ['read', 0],
])("a blocked event loop doesn't move the time estimate when TIME is %s late", (_, servedAfter) => {
  let now = 0
  const clock = { now: () => now }
  const time = new SharedClock(clock, clock.now, 1)
  time.measured('n1:1', 5000, 0)
  now = 66_000
  time.measured('n1:1', 65_000 + servedAfter, 60_000)
  expect(time.now()).toBe(71_000)
  // A server whose clock really differs still wins.
  now = 126_000
  time.measured('n1:1', 223_000, 120_000)
  expect(time.now()).toBe(226_000)
})

it("a slow measurement moves the time estimate if its round trip can't explain the difference", () => {
  let now = 0
  const clock = { now: () => now }
  const time = new SharedClock(clock, clock.now, 1)
  time.measured('n1:1', 5000, 0)
  now = 60_300
  time.measured('n1:1', 65_450, 60_000)
  expect(time.now()).toBe(65_600)
})

describe('when the wall clock jumps ahead of the monotonic clock, the client', () => {
  /** The server's clock is 5000 ms ahead of both of the machine's clocks. */
  function setUp() {
    const machine = { monotonic: 0, date: 0 }
    const time = new SharedClock({ now: () => machine.monotonic }, () => machine.date, 1)
    time.measured('n1:1', 5000, 0)
    const pass = (ms: number) => Object.assign(machine, { monotonic: machine.monotonic + ms, date: machine.date + ms })
    return { machine, time, pass }
  }

  it("detects a system suspend if the server's time advanced by the same amount", () => {
    const { machine, time, pass } = setUp()
    pass(1000)
    expect([time.isKnown, time.isInDoubt]).toEqual([true, false])
    pass(10)
    machine.date += 25_000
    expect([time.isKnown, time.isInDoubt, time.now(), time.date(), time.elapsed()]).toEqual([
      false,
      true,
      6010,
      26_010,
      26_010,
    ])
    pass(10)
    time.measured('n1:1', 31_020, 1020)
    expect([time.isInDoubt, time.now(), time.timeAt(1000), time.timeAt(1010)]).toEqual([false, 31_020, 6000, 31_010])
    expect([6000, 31_020].map((at) => time.wasSuspendedSince(at))).toEqual([true, false])
  })

  it("ignores the jump if the server's time didn't advance", () => {
    const { machine, time } = setUp()
    machine.date += 3_600_000
    expect(time.isInDoubt).toBe(true)
    time.measured('n1:1', 5010, 0)
    expect([time.isInDoubt, time.now(), time.date(), time.wasSuspendedSince(5000)]).toEqual([false, 5000, 5000, false])
  })

  it("assumes a system suspend if the server's time is unavailable", () => {
    const { machine, time } = setUp()
    machine.date += 25_000
    expect(time.isInDoubt).toBe(true)
    time.trustDate()
    expect([time.isInDoubt, time.now(), time.wasSuspendedSince(5000)]).toEqual([false, 25_000, true])
  })

  it("doesn't advance its time estimate if the jump only corrects a slow wall clock", () => {
    const { machine, time } = setUp()
    machine.date += 5000
    expect([time.isInDoubt, time.date()]).toEqual([true, 5000])
    time.trustDate()
    expect([time.now(), time.wasSuspendedSince(5000)]).toEqual([5000, false])
  })

  it('adds up small jumps until it suspects a suspend, even after the clock was set back', () => {
    const { machine, time } = setUp()
    const doubts = [-3_600_000, 100, 100, 100].map((step) => {
      machine.date += step
      return time.isInDoubt
    })
    expect(doubts).toEqual([false, false, false, true])
  })
})
