/** Types and table formatting for the results stored in `results/recovery.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, digits, duration } from '../report/numbers.js'
import type { Contents } from './entries.js'
import type { Tally } from './worker.js'

export interface Recovery extends Contents, Readonly<Tally> {
  readonly title: string
  readonly ms: number
  /** This and `cpuMicrosPerEntry` exclude the cost of the application's own traffic. */
  readonly commandsPerEntry: number
  readonly cpuMicrosPerEntry: number
  /** The peak memory growth on the healthy server, or on the only server if there's just one. */
  readonly serverBytes: number
  /** How many of the entries the failed server holds after recovery. */
  readonly bystanders: number
}

export interface RecoveryResults {
  readonly recoveries: readonly Recovery[]
}

export function recoveryTable({ recoveries }: RecoveryResults): string {
  const heads = [
    '',
    'Entries',
    'Time',
    'Commands per entry',
    'Client CPU per entry',
    'Extra server memory',
    'Failed calls',
    'Stale values',
    'Unrelated entries lost',
  ]
  const rows = recoveries.map((each) => [
    each.title,
    count(each.entries),
    duration(each.ms),
    digits(each.commandsPerEntry),
    `${count(each.cpuMicrosPerEntry)} µs`,
    bytes(each.serverBytes),
    `${count(each.failed)} of ${count(each.calls)}`,
    count(each.oldValues),
    count(each.entries - each.bystanders),
  ])
  return markdownTable(heads, rows)
}
