import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { seededRandom } from '../../../../../policies/src/testing/seeded-random.js'
import { systemClock } from '../../../async/clock.js'
import { type Attempt, Schedule } from './schedule.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
const [INTERVAL, BOUND, TIMEOUT] = [100, 150, 80]

/** The monotonic and wall-clock times, in milliseconds. */
let clocks: { now: number; date: number }
let schedule: Schedule

beforeEach(() => {
  clocks = { now: 5000, date: 1_700_000_000_000 }
  vi.spyOn(systemClock, 'now').mockImplementation(() => clocks.now)
  vi.spyOn(Date, 'now').mockImplementation(() => clocks.date)
  schedule = new Schedule(INTERVAL, TIMEOUT)
})
afterEach(() => void vi.restoreAllMocks())

function pass(ms: number): void {
  clocks.now += ms
  clocks.date += ms
}

function poll(duration = 0, ageOfOther?: number): Attempt {
  const attempt = schedule.begin(true)
  pass(duration)
  schedule.succeed(attempt, ageOfOther)
  return attempt
}

/** Returns the state that a read would see now. */
function read(): { isPollDue: boolean; mayHit: boolean } {
  return { isPollDue: schedule.isPollDue(), mayHit: schedule.covers(clocks.now) }
}

const CURRENT = { isPollDue: false, mayHit: true }
const DUE = { isPollDue: true, mayHit: true }
const OUTDATED = { isPollDue: true, mayHit: false }

/** Asserts the state that a read sees at each offset from now. */
function expectReads(...steps: [at: number, found: ReturnType<typeof read>][]): void {
  const start = clocks.now
  for (const [at, found] of steps) {
    pass(start + at - clocks.now)
    expect(read(), `after ${at} ms`).toEqual(found)
  }
}

describe('an on-demand poll for database changes', () => {
  it('must succeed before the first cache hit is allowed', () => {
    expect(read()).toEqual(OUTDATED)
  })

  it('allows hits for 1.5 intervals after it starts, and is due again after one interval', () => {
    poll(30)
    expectReads([69, CURRENT], [70, DUE], [120, DUE], [121, OUTDATED])
  })

  it('allows hits for reads made within 1.5 intervals of its start, however long it takes', () => {
    const { began } = poll(1000)
    expect([schedule.covers(began + BOUND), schedule.covers(began + BOUND + 1)]).toEqual([true, false])
  })

  it("by another process allows hits from its start time, and delays this process's next poll", () => {
    poll(0, 40)
    expectReads([84, CURRENT], [85, DUE], [110, DUE], [111, OUTDATED])
  })

  it("by another process doesn't override a more recent poll by this process", () => {
    poll()
    poll(0, 90)
    expectReads([BOUND, DUE])
  })

  it('checks the catalog once a second', () => {
    expect(poll(10).checksCatalog).toBe(true)
    pass(989)
    expect([schedule.isCheckDue(), poll(1).checksCatalog]).toEqual([false, false])
    expect([schedule.isCheckDue(), poll().checksCatalog]).toEqual([true, true])
  })

  it('that fails disables hits, and is retried after one second', () => {
    poll()
    schedule.fail(schedule.begin(true))
    const paused = { isPollDue: false, mayHit: false }
    expectReads([0, paused], [999, paused], [1000, OUTDATED])
  })

  it('that keeps timing out is retried with increasing backoff, which resets on success', () => {
    const paused = { isPollDue: false, mayHit: false }
    for (const pauses of [[1000, 25_000, 50_000, 60_000], [1000]]) {
      for (const pause of pauses) {
        const attempt = schedule.begin(true)
        pass(25_000)
        schedule.fail(attempt)
        expectReads([pause - 1, paused], [pause, OUTDATED])
      }
      poll()
    }
  })
})

describe('Schedule.outdate', () => {
  it("disables hits until a new poll checks the catalog, even if the clock hasn't advanced", () => {
    poll()
    const earlier = schedule.begin(true)
    schedule.outdate()
    expect(schedule.isWorthWaiting(earlier, clocks.now)).toBe(false)
    schedule.succeed(earlier, undefined)
    expect(read()).toEqual(OUTDATED)
    expect(poll().checksCatalog).toBe(true)
    expect(read()).toEqual(CURRENT)
  })

  it('prevents a retry delay when a poll that started earlier fails', () => {
    const earlier = schedule.begin(true)
    schedule.outdate()
    schedule.fail(earlier)
    expect(read()).toEqual(OUTDATED)
  })
})

describe('a read during an in-flight poll', () => {
  it('waits only if the poll started at most 1.5 intervals earlier', () => {
    const attempt = schedule.begin(true)
    expect([BOUND, BOUND + 1].map((ms) => schedule.isWorthWaiting(attempt, clocks.now + ms))).toEqual([true, false])
  })

  it("waits only if the previous poll's duration suggests that it'll finish within the timeout", () => {
    poll(TIMEOUT + 10)
    const attempt = schedule.begin(true)
    expect([9, 10].map((ms) => schedule.isWorthWaiting(attempt, clocks.now + ms))).toEqual([false, true])
  })

  it("doesn't wait if the poll has to connect, but waits for the next one even after a slow connect", () => {
    const connecting = schedule.begin(false)
    expect(schedule.isWorthWaiting(connecting, clocks.now)).toBe(false)
    pass(10 * TIMEOUT)
    schedule.succeed(connecting, undefined)
    expect(schedule.isWorthWaiting(schedule.begin(true), clocks.now)).toBe(true)
  })
})

describe('clock jump detection', () => {
  it.each([
    ['the machine was suspended', 0, 21],
    ['the date was set back', 0, -21],
    ['both have gone back', -1, -1],
  ])('disables hits until the next poll if %s', (_, now, date) => {
    poll()
    clocks = { now: clocks.now + now, date: clocks.date + date }
    expect(read()).toEqual(OUTDATED)
  })

  it('ignores a poll during which the machine was suspended', () => {
    const attempt = schedule.begin(true)
    clocks.date += 60_000
    schedule.succeed(attempt, undefined)
    expect(read()).toEqual(OUTDATED)
  })

  it('tolerates gradual drift between the wall clock and the monotonic clock', () => {
    poll()
    for (let step = 0; step < 5; step++) {
      clocks.date += 20
      expect(read()).toEqual(CURRENT)
    }
  })
})

it('allows hits for 1.5 intervals from the start of a successful poll, unless a later event invalidates it', () => {
  const draw = seededRandom(SEED)
  const answers = { hits: 0, refusals: 0 }
  /** Start times of the polls that are still valid, on the wall clock, which keeps running while the machine is suspended. */
  let beginnings: number[] = []
  let running: { attempt: Attempt; date: number; counts: boolean } | undefined
  const forgetPolls = (): void => {
    beginnings = []
    if (running !== undefined) running.counts = false
  }
  const endPoll = ({ attempt, date, counts }: NonNullable<typeof running>): void => {
    running = undefined
    if (draw(30) === 0) {
      beginnings = []
      schedule.fail(attempt)
      return
    }
    const ageOfOther = draw(3) === 0 ? draw(INTERVAL) : undefined
    schedule.succeed(attempt, ageOfOther)
    if (counts) beginnings = [...beginnings.slice(-20), date - (ageOfOther ?? 0)]
  }

  const steps = cases(20_000)
  for (let step = 0; step < steps; step++) {
    pass([0, draw(10), draw(INTERVAL), draw(20) === 0 ? draw(2000) : 0][draw(4)]!)
    const event = draw(50)
    if (event === 0) schedule.outdate()
    if (event === 1) clocks.date += 21 + draw(500)
    if (event <= 1) forgetPolls()
    if (running !== undefined && draw(2) === 0) endPoll(running)

    const { isPollDue, mayHit } = read()
    const isCovered = beginnings.some((began) => clocks.date - began <= BOUND)
    expect(mayHit, `seed ${SEED}, step ${step}`).toBe(isCovered)
    answers[mayHit ? 'hits' : 'refusals']++
    if (isPollDue) running ??= { attempt: schedule.begin(draw(10) > 0), date: clocks.date, counts: true }
  }
  expect(Math.min(answers.hits, answers.refusals)).toBeGreaterThan(steps / 10)
})
