/** A client's versions only ever increase, and follow the time that most servers agree on. */
import { expect, it } from 'vitest'
import {
  compareVersions,
  FUTURE_DATED,
  hasActualTimestamp,
  MAX_COUNTER,
  makeVersion,
  timeOf,
} from '../../../packages/distributed/src/redis/format/version.js'
import { SharedClock } from '../../../packages/distributed/src/redis/per-server/clock/shared-clock.js'
import { versionOfFailure } from '../../../packages/distributed/src/redis/per-server/clock/version-of-failure.js'

const NOW = 1_000_000
const WRITER = 7

function stoppedClock(): SharedClock {
  return new SharedClock({ now: () => 0 }, () => NOW, WRITER)
}

it('a version follows the newest one seen, even if older ones are seen afterward', () => {
  const clock = stoppedClock()
  for (const [time, counter] of [
    [NOW + 5, 2],
    [NOW + 5, 9],
    [NOW + 5, 3],
    [NOW + 4, 20],
  ])
    clock.observe(makeVersion(time, counter, 0))
  expect(clock.nextVersion()).toEqual(makeVersion(NOW + 5, 10, WRITER))
})

it('a version moves to the next millisecond when its counter is exhausted', () => {
  const clock = stoppedClock()
  clock.observe(makeVersion(NOW, MAX_COUNTER, 0))
  expect(clock.nextVersion()).toEqual(makeVersion(NOW + 1, FUTURE_DATED, WRITER))
})

it("only versions that take over a future timestamp lack an actual one, even in another client's clock", () => {
  const [clock, other] = [stoppedClock(), stoppedClock()]
  const before = [clock.nextVersion(), clock.nextVersion()]
  other.observe(clock.versionAhead(1000))
  const versions = [...before, clock.nextVersion(), other.nextVersion()]
  expect(versions.map(hasActualTimestamp)).toEqual([true, true, false, false])
})

it('a corrupt version with the largest possible timestamp is ignored', () => {
  const clock = stoppedClock()
  clock.observe(makeVersion(2 ** 47 - 1, 0, 0))
  expect(clock.nextVersion()).toEqual(makeVersion(NOW, 0, WRITER))
})

it("a failure before the first connection is dated by the server's time, and later writes are newer", () => {
  const clock = stoppedClock()
  const failure = versionOfFailure(clock, 100)
  clock.measured('server', 5000, 0)
  expect(timeOf(failure())).toBe(5100)
  expect(compareVersions(clock.nextVersion(), failure())).toBeGreaterThan(0)
})

it("the time is the median of the servers' times, without those of removed servers", () => {
  const clock = stoppedClock()
  for (const [server, time] of Object.entries({ a: 1000, b: 2000, c: 9000 })) clock.measured(server, time, 0)
  expect(clock.now()).toBe(2000)
  clock.forget('a')
  clock.measured('d', 8000, 0)
  expect(clock.now()).toBe(8000)
})

it('corrections of up to 25 ms are ignored as noise, except for the first', () => {
  const clock = stoppedClock()
  const times = [10, 35, 36].map((ahead) => {
    clock.measured('server', NOW + ahead, 0)
    return clock.now() - NOW
  })
  expect(times).toEqual([10, 10, 36])
})
