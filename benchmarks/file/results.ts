/** Types and table formatting for the results stored in `results/file.json`. */
import { speedRatios, spreadOf } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { CELLS } from './cells.js'
import type { Result } from './worker.js'

/** The results of one interleaved run, by row label. The first row is the baseline. */
export type Comparison = Readonly<Record<string, Result>>

export interface FileResults {
  readonly scattered: Comparison
  readonly counted: Comparison
  /** mtaio's results at different cache sizes. */
  readonly sizes: Comparison
}

/** Speed relative to the first row, with the µs per call in parentheses. */
export function fileTable(comparison: Comparison): string {
  const [reference] = Object.values(comparison)
  const rows = Object.entries(comparison).map(([name, { wall, bytesPerEntry, bytesAfterChurn, heapBytes }]) => [
    name,
    ...CELLS.map((cell) => {
      const ratio = speedRatios(new Map(reference!.wall[cell].entries()), new Map(wall[cell].entries()))!
      return `${ratio.median.toFixed(2)} (${spreadOf(wall[cell])!.median.toFixed(0)} µs)`
    }),
    [bytesPerEntry, bytesAfterChurn].flatMap((bytes) => bytes?.toFixed(0) ?? []).join(' / '),
    `${(heapBytes / 2 ** 20).toFixed(1)} MiB`,
  ])
  return markdownTable(
    ['', ...CELLS.map((cell) => cell.replace('sets at once', 'concurrent sets')), 'Bytes on disk', 'Heap'],
    rows,
  )
}
