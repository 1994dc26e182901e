/** Times one benchmark operation, taking turns with the other worker processes. */
import { spreadOf } from '../measure/ratios.js'
import { nextTurn } from '../measure/turns.js'
import { CALLS, type Pass, requestsFor } from './cells.js'

/** The number of turns that each cell's measurement is split into. */
export const TURNS = 4

/** Returns the process's CPU time in ms. It covers all threads, including the garbage collector's. */
export function cpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

interface Timing {
  readonly entries: number
  readonly ms: number
  /** The minimum number of warm-up calls. The warm-up also lasts at least `ms`. @defaultValue 0 */
  readonly warmUpCalls?: number
  /** Returns the current time in ms. @defaultValue wall-clock time */
  readonly clock?: () => number
}

/**
 * Returns the nanoseconds per call, as the first quartile of many short samples, because background load only ever adds
 * time. Garbage collection is therefore included only if it's frequent.
 */
export async function nsOf(pass: Pass, timing: Timing): Promise<number> {
  const { entries, ms, warmUpCalls = 0, clock = () => performance.now() } = timing
  const sequenceLength = requestsFor(entries)
  let at = 0
  const times: number[] = []
  const run = async (duration: number) => {
    const end = performance.now() + duration
    while (performance.now() < end) {
      const start = clock()
      for (let each = 0; each < 2; each++) {
        const pending = pass(at)
        if (pending) await pending
        at = (at + CALLS) % sequenceLength
      }
      times.push(((clock() - start) * 1e6) / (2 * CALLS))
    }
  }
  // Collect before the warm-up, because a forced collection discards compiled code that refers to dead objects.
  await globalThis.gc!()
  do await run(ms)
  while (times.length * 2 * CALLS < warmUpCalls)
  times.length = 0
  for (let turn = 0; turn < TURNS; turn++) {
    await nextTurn()
    await run(ms / TURNS)
  }
  return spreadOf(times)!.q1
}
