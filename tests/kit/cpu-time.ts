/** Notes the CPU time of each test file for the report of `scripts/test.mjs`, with that of the servers which it starts. */
import { afterAll } from 'vitest'
import { cpuTimeOf } from '../../scripts/lib/cpu-time.mjs'

/** Files share a process, and this module runs anew for each of them. The first one also pays for the start. */
const COUNTED = Symbol.for('cpu time of earlier files')
const worker = process as { [COUNTED]?: number }

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
afterAll(({}, file) => {
  const total = cpuTimeOf(process.pid)
  Object.assign(file.meta, { cpuTime: total - (worker[COUNTED] ?? 0) })
  worker[COUNTED] = total
})
