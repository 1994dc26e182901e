/** Times one benchmark operation, taking turns with the other worker processes. */
import { spreadOf } from '../measure/ratios.js'
import { nextTurn } from '../measure/turns.js'
import { CALLS, type Pass, requestsFor } from './cells.js'

/** In each cell. */
export const TURNS = 4

/** Milliseconds of CPU time in all threads of this process, so that the helpers of the garbage collector count. */
export function cpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

interface Timing {
  readonly entries: number
  readonly ms: number
  /** The warm-up takes `ms`, and at least so many calls. @defaultValue 0 */
  readonly warmUpCalls?: number
  /** What is measured, in milliseconds. @defaultValue the wall time */
  readonly clock?: () => number
}

/**
 * Nanoseconds for a call, in the faster quarter of many short stretches: what else runs on the machine only adds time. So garbage
 * collection counts where it is frequent.
 */
export async function nsOf(pass: Pass, timing: Timing): Promise<number> {
  const { entries, ms, warmUpCalls = 0, clock = () => performance.now() } = timing
  const round = requestsFor(entries)
  let at = 0
  const times: number[] = []
  const run = async (duration: number) => {
    const end = performance.now() + duration
    while (performance.now() < end) {
      const start = clock()
      for (let each = 0; each < 2; each++) {
        const pending = pass(at)
        if (pending) await pending
        at = (at + CALLS) % round
      }
      times.push(((clock() - start) * 1e6) / (2 * CALLS))
    }
  }
  // This comes before the warm-up, because a forced collection discards the compiled code that refers to objects that are gone.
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
