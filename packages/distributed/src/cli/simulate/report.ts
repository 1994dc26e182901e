/** Formats simulation results as text: how the trace was parsed, a table of hit rates, and any warnings. */
import { formatTable } from '../terminal.js'
import { formatByteSize, formatCount } from '../units.js'
import { formatCapacity } from './cache-sizes.js'
import type { Experiment } from './experiment.js'

const CORNER = 'hit rate, %'

export function formatReport(experiment: Experiment): string {
  const { trace, requests, uniqueKeys, totalWeight, ceiling, layout, isOptimumExact, warnings } = experiment
  const keys =
    formatCount(uniqueKeys, 'key') + (totalWeight === undefined ? '' : ` of ${formatByteSize(totalWeight)} in total`)
  const skipped = Object.entries(experiment.skipped).map(
    ([reason, count]) => `${reason} (${count.toLocaleString('en-US')})`,
  )
  const notes = [
    ...(isOptimumExact ? [] : ['the optimum is an estimate because entry sizes vary: the true optimum may be higher']),
    ...warnings.map((warning) => `warning: ${warning}`),
  ]
  return [
    `${trace}: ${formatCount(requests, 'request')} for ${keys}; at most ${percent(ceiling)} % can hit`,
    `read as ${layout}`,
    ...(skipped.length === 0 ? [] : [`skipped: ${skipped.join(', ')}`]),
    '',
    ...formatHitRates(experiment),
    ...(notes.length === 0 ? [] : ['', ...notes]),
  ].join('\n')
}

function formatHitRates({ sizes, unit, rows }: Experiment): string[] {
  const heads = sizes.map(
    ({ size, capacity }) => (size.endsWith('%') ? `${size} = ` : '') + formatCapacity(capacity, unit),
  )
  const table = [
    [CORNER, ...heads],
    ...rows.map(({ policy, results }) => [policy, ...results.map(({ hitRatio }) => percent(hitRatio))]),
  ]
  return formatTable(table, 1)
}

export function percent(ratio: number): string {
  return (100 * ratio).toFixed(2)
}
