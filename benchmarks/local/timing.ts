/** Times the passes of a cell, in the turns of this process. */
import { nextTurn } from '../measure/turns.js'
import { CALLS, type Pass, requestsFor } from './cells.js'
import { fasterQuarter } from './results.js'

/** In each cell. */
export const TURNS = 4

/**
 * Nanoseconds for a call, in the faster quarter of many short stretches: what else runs on the machine only adds time. So garbage
 * collection counts where it is frequent.
 */
export async function nsOf(pass: Pass, { entries, ms }: { entries: number; ms: number }): Promise<number> {
  const round = requestsFor(entries)
  let at = 0
  const times: number[] = []
  const run = async (duration: number) => {
    const end = performance.now() + duration
    for (let start = performance.now(); start < end; start = performance.now()) {
      for (let each = 0; each < 2; each++) {
        const pending = pass(at)
        if (pending) await pending
        at = (at + CALLS) % round
      }
      times.push(((performance.now() - start) * 1e6) / (2 * CALLS))
    }
  }
  await run(ms)
  times.length = 0
  await globalThis.gc!()
  for (let turn = 0; turn < TURNS; turn++) {
    await nextTurn()
    await run(ms / TURNS)
  }
  return fasterQuarter(times)
}
