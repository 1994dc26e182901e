/** Types and table formatting for the results stored in `results/memory-estimate.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { count } from '../report/numbers.js'

export interface Estimate {
  /** The measured memory use per entry, in bytes. */
  readonly real: number
  /** The cache's estimate of the bytes per entry. */
  readonly estimate: number
  /** The time per `set` call. */
  readonly microseconds: number
  /** The memory that a cache with a 64 MiB limit uses after twice that much data is written to it. */
  readonly limitedMiB: number
}

export interface EstimateResults {
  /** By the kind of value. */
  readonly estimates: Readonly<Record<string, Estimate>>
}

export function estimateTable({ estimates }: EstimateResults): string {
  const rows = Object.entries(estimates).map(([kind, each]) => [
    kind,
    count(each.real),
    count(each.estimate),
    signed(errorOf(each)),
    each.microseconds.toFixed(1),
    each.limitedMiB.toFixed(0),
  ])
  return markdownTable(
    ['Values', 'Bytes per entry', 'Estimate', 'Error', 'µs per set', 'MiB used at a 64 MiB limit'],
    rows,
  )
}

export function estimateSummary({ estimates }: EstimateResults): string {
  const errors = Object.values(estimates).map(errorOf)
  const close = errors.filter((error) => Math.abs(error) <= 10).length
  const range = `${signed(Math.min(...errors))} to ${signed(Math.max(...errors))}`
  return `The estimate is within 10% for ${close} of these ${errors.length} kinds of values. Its error ranges from ${range}.`
}

/** In percent. */
function errorOf({ estimate, real }: Estimate): number {
  return Math.round(100 * (estimate / real - 1))
}

function signed(percent: number): string {
  return `${percent > 0 ? '+' : ''}${percent}%`
}
