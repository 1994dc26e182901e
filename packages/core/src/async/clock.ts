/**
 * Time for caches and their timers.
 *
 * Reading the machine's clock costs as much as four hits of a cache. So all caches share one coarse time, renewed about
 * once a millisecond. A deadline less than ten seconds ahead of it is compared with the exact time: code may have run for
 * long without letting the event loop turn.
 *
 * A timer of the system keeps the process alive only while a caller waits for it. The timer itself says that it is the system's, so
 * this also holds behind a clock that wraps `systemClock`. Any other timer, such as a test's, is left as its clock has made it.
 */
import { runDetached } from '#runtime'
import { FOREVER } from '../input/duration.js'

/** Undoes a timer. Harmless once it has fired. */
export type CancelTimer = () => void

/** A source of time, for tests: `ManualClock` of `@mtaio/core/testing`. */
export interface Clock {
  /** Milliseconds from any fixed point, never going back. */
  now(): number
  /** Calls `fire` once after `delay` ms. @defaultValue `setTimeout`, which keeps no process alive */
  setTimer?(fire: () => void, delay: number): CancelTimer
}

/** Registered, because the clock may be from the CommonJS build and the caller from the ES module. */
const KEEP_ALIVE: unique symbol = /* @__PURE__ */ Symbol.for('@mtaio/keep-alive')

interface Timer extends CancelTimer {
  /** Makes a timer that has just been set keep the process alive. Only the timers of the system have this method. */
  [KEEP_ALIVE]?(): void
}

/** How far ahead a deadline must lie for the coarse time to decide on it, ms. */
const MARGIN = 10_000
/** A longer delay overflows `setTimeout`, which then fires at once. */
const MAX_DELAY = 2 ** 31 - 1
const importedTimeout = globalThis.setTimeout
// Where fake timers were installed before this module was loaded, no `Date` counts as the real one.
const isNative = Date.prototype.constructor === Date && /native code/.test(Function.prototype.toString.call(Date))
const RealDate = isNative ? Date : undefined
// The fake timers of Jest 29 put a function there.
const timeOrigin = Number(performance.timeOrigin) || 0
// In Cloudflare Workers time stands still between I/O, and a timer ends with its request.
export const isWorker = 'WebSocketPair' in globalThis

/**
 * [0] the coarse time; [1] the same plus `MARGIN`, or `Infinity` while there is none. A typed array, as V8 allocates each
 * double that is assigned to a variable.
 */
export const coarse = new Float64Array([0, FOREVER])
/** The same for caches with a clock of their own: they always read it. */
export const NEVER_COARSE = new Float64Array([0, FOREVER])

function release(): void {
  coarse[1] = FOREVER
}

/** Whether fake timers are installed: the coarse time would then not move with them. Costs nothing, as V8 watches globals. */
export function isFake(): boolean {
  return setTimeout !== importedTimeout || Date !== RealDate
}

/** The exact time, which is then the coarse one, too. */
function readClock(): number {
  // `node:test`, and vitest with `setSystemTime`, replace `Date` but not `performance`. A `Date` lacks the fraction of its
  // millisecond: without the 1, entries that were stored before would expire late.
  if (Date !== RealDate) return Date.now() - timeOrigin + 1
  const now = performance.now()
  if (isWorker || isFake()) return now
  if (coarse[1] === FOREVER) setBackgroundTimer(release, 1)
  coarse[0] = now
  coarse[1] = now + MARGIN
  return now
}

/** Calls `fire` after `delay` ms, if the process is still running, and outside of the caller's `AsyncLocalStorage`. */
export function setBackgroundTimer(fire: () => void, delay: number): CancelTimer {
  const set = () => setTimeout(fire, Math.min(delay, MAX_DELAY))
  // Angular renders after each timer of its own zone, and counts as unstable while there is one.
  const { Zone } = globalThis as { Zone?: { root?: { run<R>(call: () => R): R } } }
  let timer: ReturnType<typeof set> | undefined
  try {
    timer = runDetached(() => (Zone?.root ? Zone.root.run(set) : set()))
    ;(timer as { unref?(): void }).unref?.()
  } catch {
    // Workers refuse timers outside of requests. A later write sets it.
  }
  const cancel: Timer = () => timer !== undefined && clearTimeout(timer)
  cancel[KEEP_ALIVE] = () => {
    // `ref()` would leave the timer outside of the zone and the `AsyncLocalStorage` of the caller that waits.
    cancel()
    timer = set()
  }
  return cancel
}

/** The machine's monotonic clock: changing the system's date changes nothing. */
export const systemClock: Required<Clock> = { now: readClock, setTimer: setBackgroundTimer }

/** Calls `fire` after `delay` ms for a caller that waits: the process stays alive meanwhile. */
export function setWaitingTimer(clock: Required<Clock>, fire: () => void, delay: number): CancelTimer {
  // The way below would set a background timer only to replace it with this one.
  if (clock.setTimer === setBackgroundTimer) {
    const timer = setTimeout(fire, Math.min(delay, MAX_DELAY))
    return () => clearTimeout(timer)
  }
  const cancel: Timer = clock.setTimer(fire, delay)
  cancel?.[KEEP_ALIVE]?.()
  return cancel
}

/** Whether a wait on this clock keeps the process alive. Sets one timer, and cancels it at once. */
export function hasSystemTimers(clock: Required<Clock>): boolean {
  const cancel: Timer = clock.setTimer(() => undefined, 1)
  // A stub in a JavaScript test may return nothing.
  if (typeof cancel !== 'function') return false
  cancel()
  return KEEP_ALIVE in cancel
}

/**
 * Waits for `outcome`, but at most `timeout` ms, and until the signal aborts. Then rejects with what `late` returns, or with
 * the signal's reason.
 */
export async function withTimeout<T>(
  clock: Required<Clock>,
  outcome: Promise<T>,
  timeout: number,
  late: () => unknown,
  signal?: AbortSignal | undefined,
): Promise<T> {
  let undo: (() => void) | undefined
  try {
    return await new Promise<T>((resolve, reject) => {
      outcome.then(resolve, reject)
      undo = onTimeoutOrAbort(clock, reject, timeout, late, signal)
    })
  } finally {
    undo?.()
  }
}

/** Calls `fail` with what `late` returns after `timeout` ms, and with the signal's reason when it aborts. Returns the undo. */
export function onTimeoutOrAbort(
  clock: Required<Clock>,
  fail: (error: unknown) => void,
  timeout: number,
  late: () => unknown,
  signal: AbortSignal | undefined,
): () => void {
  // A wait without a timeout needs a timer, too: that of `AbortSignal.timeout` keeps no process alive.
  const cancelTimer = setWaitingTimer(clock, () => timeout < FOREVER && fail(late()), Math.min(timeout, MAX_DELAY))
  const stopListening = signal && onAbort(signal, () => fail(signal.reason))
  return () => {
    cancelTimer()
    stopListening?.()
  }
}

/** The calls that wait for a signal, as its one listener: Node warns of leaks from the eleventh on. */
class AbortCalls extends Set<() => void> {
  handleEvent(): void {
    for (const leave of this) leave()
  }
}
const aborting = new WeakMap<AbortSignal, AbortCalls>()

/** Calls `leave` when the signal aborts; returns the undo. */
export function onAbort(signal: AbortSignal, leave: () => void): () => void {
  const calls = aborting.get(signal) ?? new AbortCalls()
  aborting.set(signal, calls)
  if (calls.size === 0) signal.addEventListener('abort', calls)
  calls.add(leave)
  return () => {
    calls.delete(leave)
    // Node keeps signals of `AbortSignal.any` and `AbortSignal.timeout` as long as they have a listener.
    if (calls.size === 0) signal.removeEventListener('abort', calls)
  }
}
