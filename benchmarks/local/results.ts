/** Types and text formatting for the `local` benchmark's results, which are stored in `results/`. */
import { spreadOf } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { CELL_NAMES } from './cells.js'
import { REFERENCE } from './contenders.js'
import { DEFAULT_WORKLOAD_NAME } from './workload.js'

export interface Cell {
  /** The median speed relative to the reference library on the same keys. `least` and `most` give the range. */
  readonly ratio: number
  readonly least: number
  readonly most: number
  /** The median time per call across rounds. */
  readonly ns: number
}

export interface Results {
  readonly node: string
  /** The processor and its cores. */
  readonly machine: string
  readonly rounds: number
  readonly contenders: Readonly<Record<string, { version: string; eviction: string; note?: string }>>
  /** By workload, contender and cell. */
  readonly speed: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, Cell>>>>>>
  /** By contender: bytes per entry and pauses in milliseconds. */
  readonly million: Readonly<Record<string, Readonly<Record<string, number>>>>
}

/** The titles of the measurements that use a million entries. */
export const MILLION = {
  bytes: 'bytes per entry',
  growthMs: 'longest `set` while it grows, ms',
  expiryMs: 'longest pause while all expire, ms',
  keptBytes: 'bytes per entry retained after expiry',
}

/**
 * Compares round by round, because a shared machine can be twice as fast in one round as in the next.
 *
 * @param own - the contender's time in each round, or `undefined` for a round without a result
 */
export function cellOf(own: readonly (number | undefined)[], reference: readonly (number | undefined)[]): Cell {
  const ratios = own.map((ns, round) => reference[round]! / ns!).filter((ratio) => !Number.isNaN(ratio))
  const { median, min, max } = spreadOf(ratios)!
  const times = spreadOf(own.filter((ns) => ns !== undefined))!
  return { ratio: rounded(median), least: rounded(min), most: rounded(max), ns: rounded(times.median) }
}

/** Rounds to three significant digits, because further digits are noise. */
export function rounded(value: number): number {
  return Number(value.toPrecision(3))
}

export function reportOf({ node, machine, rounds, contenders, speed, million }: Results): string {
  const parts = [
    `Speed as a ratio to ${REFERENCE}, Node ${node}, ${machine}, the median of ${rounds} rounds. Above 1 is faster.`,
  ]
  const ours = Object.fromEntries(Object.entries(speed).map(([workload, rows]) => [workload, rows.mtaio ?? {}]))
  parts.push(ratioTable('mtaio', ours), ratioTable(DEFAULT_WORKLOAD_NAME, speed[DEFAULT_WORKLOAD_NAME]))
  const losses = lossesIn(speed)
  parts.push(
    `mtaio is slower than ${REFERENCE} in ${losses.length === 0 ? 'no cell.' : `${losses.length} cells:\n${losses.map((loss) => `- ${loss}`).join('\n')}`}`,
  )
  const names = Object.keys(MILLION)
  const rows = Object.entries(million).map(([name, found]) => [name, ...names.map((key) => `${found[key] ?? ''}`)])
  if (rows.length > 0) parts.push(markdownTable(['1,000,000 entries', ...Object.values(MILLION)], rows))
  const notes = Object.entries(contenders).map(
    ([name, { version, eviction, note }]) =>
      `- ${name} ${version}: ${eviction}${note === undefined ? '' : `; ${note}`}`,
  )
  return `${parts.join('\n\n')}\n\n${notes.join('\n')}\n`
}

function ratioTable(title: string, rows: Results['speed'][string]): string {
  const cells = CELL_NAMES.filter((cell) => Object.values(rows).some((found) => cell in found))
  const table = Object.entries(rows).map(([row, found]) => [
    row,
    ...cells.map((cell) => found[cell]?.ratio.toFixed(2) ?? ''),
  ])
  return markdownTable([title, ...cells], table)
}

export function lossesIn(speed: Results['speed']): string[] {
  return Object.entries(speed).flatMap(([workload, rows]) =>
    Object.entries(rows).flatMap(([row, cells]) =>
      Object.entries(cells)
        .filter(([, { ratio }]) => row.startsWith('mtaio') && ratio < 1)
        .map(([cell, { ratio }]) => `${row}, ${cell}, ${workload}: ${ratio}`),
    ),
  )
}
