/** Replaces the process's clocks and timers with manually advanced ones. Install them before importing a library. */
import type { Clock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'

const MAX_DELAY = 2 ** 31 - 1

export interface FakeTime {
  /** For libraries that accept a custom clock. */
  readonly clock: Required<Clock>
  /** Milliseconds since the epoch. */
  wallClock(): number
  /** Advances time, fires the timers that come due, and lets their promise callbacks run. */
  advance(ms: number): Promise<void>
}

const START = Date.UTC(2026, 0, 1)

/** Replaces `Date`, `performance.now` and the timers for the rest of the process. */
export function fakeTime(): FakeTime {
  const manual = new ManualClock(1000)
  let minDelay = 0
  const clock: Required<Clock> = {
    now: () => manual.now(),
    setTimer: (fire, delay) => manual.setTimer(fire, Math.max(delay, minDelay)),
  }
  const wallClock = () => START + clock.now()
  const realImmediate = setImmediate
  const RealDate = Date
  globalThis.Date = class extends RealDate {
    constructor(...args: unknown[]) {
      super(...((args.length === 0 ? [wallClock()] : args) as [number]))
    }
    static override now(): number {
      return wallClock()
    }
  } as DateConstructor
  performance.now = () => clock.now()
  globalThis.setTimeout = ((fire: (...args: unknown[]) => void, delay = 1, ...args: unknown[]) =>
    timer((rearm) => rearm(() => fire(...args), delay))) as unknown as typeof setTimeout
  globalThis.setInterval = ((fire: (...args: unknown[]) => void, delay = 1, ...args: unknown[]) =>
    timer((rearm) => {
      const again = () => {
        rearm(again, delay)
        fire(...args)
      }
      rearm(again, delay)
    })) as unknown as typeof setInterval
  const clear = ((handle?: { cancel?: () => void } | null) => handle?.cancel?.()) as typeof clearTimeout
  globalThis.clearTimeout = clear
  globalThis.clearInterval = clear

  function timer(start: (rearm: (fire: () => void, delay: number) => void) => void) {
    let cancel = () => {}
    const arm = (fire: () => void, delay: number) => {
      // As in Node.js, a delay that's out of range or not a number becomes 1 ms.
      cancel = clock.setTimer(fire, delay >= 1 && delay <= MAX_DELAY ? Math.trunc(delay) : 1)
    }
    start(arm)
    const handle = {
      cancel: () => cancel(),
      ref: () => handle,
      unref: () => handle,
      hasRef: () => false,
      refresh: () => handle,
      close: () => handle.cancel(),
      [Symbol.dispose]: () => handle.cancel(),
      [Symbol.toPrimitive]: () => 0,
    }
    return handle
  }

  /** Waits for two event loop iterations, so that promises started by timers can settle. */
  const settle = () => new Promise<void>((resolve) => realImmediate(() => realImmediate(resolve)))
  return {
    clock,
    wallClock,
    async advance(ms) {
      await settle()
      // Firing a one-second timer for days would take too long, so timers set during this jump get a minimum delay.
      minDelay = ms / 10_000
      manual.advance(ms)
      minDelay = 0
      await settle()
    },
  }
}
