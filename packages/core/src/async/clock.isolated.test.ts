import { AsyncLocalStorage } from 'node:async_hooks'
import { expect, it, onTestFinished, vi } from 'vitest'
import { checkClock } from '../options/options.js'
import { ManualClock } from '../testing/manual-clock.js'
import { type CancelTimer, type Clock, hasSystemTimers, setWaitingTimer, systemClock } from './clock.js'

const nothing = (): void => undefined

/** Returns how many additional timers keep the process alive after a timer is set, and after it's canceled. */
function holdsOf(set: () => CancelTimer): number[] {
  const count = (): number => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length
  const before = count()
  const cancel = set()
  const whileSet = count()
  cancel()
  return [whileSet - before, count() - before]
}

it.each<[string, Clock]>([
  ['systemClock', systemClock],
  ['a clock without timers', { now: () => 0 }],
  ['a copy of systemClock', { ...systemClock, now: () => 0 }],
  ['a wrapper of systemClock', { now: () => 0, setTimer: (fire, delay) => systemClock.setTimer(fire, delay) }],
])('with %s, a timer keeps the process alive only if a caller waits for it', (_, given) => {
  const clock = checkClock(given, 'clock')
  expect(holdsOf(() => setWaitingTimer(clock, nothing, 1000))).toEqual([1, 0])
  expect(holdsOf(() => clock.setTimer(nothing, 1000))).toEqual([0, 0])
  expect(hasSystemTimers(clock)).toBe(true)
})

it("setWaitingTimer on a ManualClock fires on advance and doesn't keep the process alive", async () => {
  const clock = new ManualClock()
  let fired = 0
  expect(hasSystemTimers(clock)).toBe(false)
  expect(holdsOf(() => setWaitingTimer(clock, () => fired++, 1000))).toEqual([0, 0])
  setWaitingTimer(clock, () => fired++, 1000)
  await clock.advance(1000)
  expect(fired).toBe(1)
})

it('hasSystemTimers returns false for a stub clock whose setTimer returns nothing', () => {
  expect(hasSystemTimers({ now: () => 0, setTimer: nothing as never })).toBe(false)
})

it("setWaitingTimer runs its callback in the caller's AsyncLocalStorage context", async () => {
  const storage = new AsyncLocalStorage<string>()
  const seen = await new Promise((resolve) => {
    storage.run('request', () => setWaitingTimer(systemClock, () => resolve(storage.getStore()), 1))
  })
  storage.disable()
  expect(seen).toBe('request')
})

it('expires entries under fake timers that replace performance.timeOrigin with a function', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('performance', { now: () => 0, timeOrigin: nothing })
  onTestFinished(() => void vi.unstubAllGlobals().useRealTimers())
  vi.resetModules()
  const { sync } = new (await import('../index.js')).TTLCache()
  sync.set('key', 'value', 60)
  expect(sync.get('key')).toBe('value')
  vi.advanceTimersByTime(61_000)
  expect(sync.get('key')).toBeUndefined()
})

it('never passes setTimeout a negative delay, which Node.js warns about', () => {
  using spy = vi.spyOn(globalThis, 'setTimeout')
  const cancels = [systemClock.setTimer(nothing, -5), setWaitingTimer(systemClock, nothing, -5)]
  for (const cancel of cancels) cancel()
  expect(spy.mock.calls.map(([, delay]) => delay)).toEqual([0, 0])
})
