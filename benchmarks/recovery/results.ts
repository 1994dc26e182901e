/** Types and table formatting for the results stored in `results/recovery.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, digits, duration } from '../report/numbers.js'
import type { Contents } from './entries.js'
import type { Tally } from './worker.js'

export interface Recovery extends Contents, Readonly<Tally> {
  readonly title: string
  readonly ms: number
  /** Both leave out the cost of the traffic. */
  readonly commandsPerEntry: number
  readonly cpuMicrosPerEntry: number
  /** How far the memory of the healthy server, or of the only one, has risen at its peak. */
  readonly serverBytes: number
  /** How many of the entries the harmed server holds at the end. */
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
