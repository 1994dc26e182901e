import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { seededRandom } from '../../../../policies/src/testing/seeded-random.js'
import { systemClock } from '../../async/clock.js'
import { type Attempt, Schedule } from './schedule.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
const [INTERVAL, BOUND, TIMEOUT] = [100, 150, 80]

/** The monotonic time and the date, ms. */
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

/** What a read finds that is called now. */
function read(): { isPollDue: boolean; mayHit: boolean } {
  return { isPollDue: schedule.isPollDue(), mayHit: schedule.covers(clocks.now) }
}

const CURRENT = { isPollDue: false, mayHit: true }
const DUE = { isPollDue: true, mayHit: true }
const OUTDATED = { isPollDue: true, mayHit: false }

/** Expects what reads find at these times from now. */
function expectReads(...steps: [at: number, found: ReturnType<typeof read>][]): void {
  const start = clocks.now
  for (const [at, found] of steps) {
    pass(start + at - clocks.now)
    expect(read(), `after ${at} ms`).toEqual(found)
  }
}

describe('a poll', () => {
  it('is needed for the first hit', () => {
    expect(read()).toEqual(OUTDATED)
  })

  it('serves for 1.5 intervals from its beginning, and the next is due after one', () => {
    poll(30)
    expectReads([69, CURRENT], [70, DUE], [120, DUE], [121, OUTDATED])
  })

  it('serves a read that has waited for it, however long it took', () => {
    const { began } = poll(1000)
    expect([schedule.covers(began + BOUND), schedule.covers(began + BOUND + 1)]).toEqual([true, false])
  })

  it('of another process counts from its own beginning, and that process gets the next turn', () => {
    poll(0, 40)
    expectReads([84, CURRENT], [85, DUE], [110, DUE], [111, OUTDATED])
  })

  it('of another process does not replace a later one of this process', () => {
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

  it('that fails ends the hits, and is repeated after a second', () => {
    poll()
    schedule.fail(schedule.begin(true))
    const paused = { isPollDue: false, mayHit: false }
    expectReads([0, paused], [999, paused], [1000, OUTDATED])
  })

  it('that keeps running into its timeout is repeated after longer pauses, until one succeeds', () => {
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

describe('outdate', () => {
  it('demands a poll that begins later and checks the catalog, also while the clock stands still', () => {
    poll()
    const earlier = schedule.begin(true)
    schedule.outdate()
    expect(schedule.isWorthWaiting(earlier, clocks.now)).toBe(false)
    schedule.succeed(earlier, undefined)
    expect(read()).toEqual(OUTDATED)
    expect(poll().checksCatalog).toBe(true)
    expect(read()).toEqual(CURRENT)
  })

  it('lets no earlier poll start the pause after a failure', () => {
    const earlier = schedule.begin(true)
    schedule.outdate()
    schedule.fail(earlier)
    expect(read()).toEqual(OUTDATED)
  })
})

describe('a read waits', () => {
  it('only for a poll that began at most 1.5 intervals before it', () => {
    const attempt = schedule.begin(true)
    expect([BOUND, BOUND + 1].map((ms) => schedule.isWorthWaiting(attempt, clocks.now + ms))).toEqual([true, false])
  })

  it('only for a poll that will end within its timeout, if that takes as long as the previous one', () => {
    poll(TIMEOUT + 10)
    const attempt = schedule.begin(true)
    expect([9, 10].map((ms) => schedule.isWorthWaiting(attempt, clocks.now + ms))).toEqual([false, true])
  })

  it('not for a poll that has to connect, but for the next, however long connecting took', () => {
    const connecting = schedule.begin(false)
    expect(schedule.isWorthWaiting(connecting, clocks.now)).toBe(false)
    pass(10 * TIMEOUT)
    schedule.succeed(connecting, undefined)
    expect(schedule.isWorthWaiting(schedule.begin(true), clocks.now)).toBe(true)
  })
})

describe('the clocks', () => {
  it.each([
    ['the machine was suspended', 0, 21],
    ['the date was set back', 0, -21],
    ['both have gone back', -1, -1],
  ])('outdate all polls if %s', (_, now, date) => {
    poll()
    clocks = { now: clocks.now + now, date: clocks.date + date }
    expect(read()).toEqual(OUTDATED)
  })

  it('outdate a poll during which the machine was suspended', () => {
    const attempt = schedule.begin(true)
    clocks.date += 60_000
    schedule.succeed(attempt, undefined)
    expect(read()).toEqual(OUTDATED)
  })

  it('may drift apart', () => {
    poll()
    for (let step = 0; step < 5; step++) {
      clocks.date += 20
      expect(read()).toEqual(CURRENT)
    }
  })
})

it('lets a read hit exactly if a poll of the last 1.5 intervals has succeeded, and nothing has outdated that', () => {
  const draw = seededRandom(SEED)
  const answers = { hits: 0, refusals: 0 }
  /** When the polls began that still count, by the date, which goes on while the machine is suspended. */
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
