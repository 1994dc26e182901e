/** Types and table formatting for the mixed workload's part of `results/redis.json`. */
import { markdownTable } from '../../report/markdown-table.js'
import { count, digits, twoDigits } from '../../report/numbers.js'
import { type Measurement, ratioOf } from '../results.js'
import type { Counts } from './instance.js'

export const INSTANCES = 2
/** The number of edits that deliberately overlap a slow read. */
export const EDITS = 100

/** The counts are totals over all rounds. */
export interface MixedMeasurement extends Measurement, Readonly<Counts> {
  /** Out of `EDITS`. */
  readonly rowsLeftStale: number
}

/** By label, the baseline first. */
export type MixedResults = Readonly<Record<string, MixedMeasurement>>

export function sumOf(counts: readonly Counts[]): Counts {
  const total = (field: keyof Counts): number => counts.reduce((sum, each) => sum + each[field], 0)
  return {
    reads: total('reads'),
    queries: total('queries'),
    staleReads: total('staleReads'),
    staleOwnReads: total('staleOwnReads'),
  }
}

/** The figures that an application sees. */
export function mixedTable(results: MixedResults): string {
  const rows = Object.entries(results).map(([label, each]) => [
    label,
    each.callsPerSecond.toLocaleString('en', { maximumSignificantDigits: 3 }),
    twoDigits((100 * each.queries) / each.reads),
    percent(each.staleReads, each.reads),
    `${each.rowsLeftStale} of ${EDITS}`,
  ])
  return markdownTable(['', 'Calls per second', 'Queries per 100 reads', 'Stale reads', 'Rows left stale'], rows)
}

/** The figures that explain those of `mixedTable`. */
export function mixedDetailTable(results: MixedResults): string {
  const rows = Object.entries(results).map(([label, each]) => [
    label,
    ratioOf(each),
    `${count(each.clientMicroseconds)} + ${count(each.serverMicroseconds)}`,
    digits(each.commands),
    percent(each.staleOwnReads, each.reads),
  ])
  const heads = ['', 'Relative rate', 'CPU in µs (application + Redis)', 'Commands', 'Stale after own write']
  return markdownTable(heads, rows)
}

/** Uses significant digits, so that a single stale read isn't rounded to zero. */
function percent(part: number, whole: number): string {
  return part === 0 ? '0' : `${twoDigits((100 * part) / whole)}%`
}
