/** Measures CPU time on Linux. The deep run is bound by the CPU, and the duration of a file says little beside others. */
import { readdirSync, readFileSync } from 'node:fs'

/** The unit of the times in `/proc`, which is the same on all usual builds of Linux. */
const TICKS_PER_SECOND = 100

/**
 * Returns the CPU time of a process and of all its descendants, running or ended, in seconds. Returns 0 if the process
 * has ended, and on a system without `/proc`.
 *
 * @param {number} pid
 * @returns {number}
 */
export function cpuTimeOf(pid) {
  const processes = listProcesses()
  /** @type {(root: { pid: number, ticks: number }) => number} */
  const ticksOf = (root) =>
    processes.filter(({ parent }) => parent === root.pid).reduce((sum, child) => sum + ticksOf(child), root.ticks)
  const root = processes.find((each) => each.pid === pid)
  return root === undefined ? 0 : ticksOf(root) / TICKS_PER_SECOND
}

/**
 * @returns {{ pid: number, parent: number, ticks: number }[]} `ticks` includes the children that a process has waited for
 * @see `proc_pid_stat(5)`
 */
function listProcesses() {
  if (process.platform !== 'linux') return []
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        const stat = readFileSync(`/proc/${name}/stat`, 'utf8')
        // The program's name comes before these fields, and may have spaces and parentheses.
        const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
        const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0)
        return [{ pid: Number(name), parent: Number(fields[1]), ticks }]
      } catch {
        // The process has just ended.
        return []
      }
    })
}

/**
 * Returns the lines of a report: the sum, and then each file or step, the dearest first.
 *
 * @param {ReadonlyMap<string, number>} secondsByName
 * @returns {string[]}
 */
export function cpuReport(secondsByName) {
  const entries = [...secondsByName].sort(([, a], [, b]) => b - a)
  const sum = entries.reduce((total, [, seconds]) => total + seconds, 0)
  return [['altogether', sum], ...entries].map(([name, seconds]) => `${seconds.toFixed(1).padStart(7)} s  ${name}`)
}
