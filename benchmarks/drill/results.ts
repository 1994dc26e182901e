/** Types and table formatting for the results stored in `results/drill.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { count } from '../report/numbers.js'
import type { Outcome } from './trial.js'

export interface DrillResults {
  /** The outcomes by event title, and then by contender title. */
  readonly events: Readonly<Record<string, Readonly<Record<string, Outcome>>>>
}

export function drillTable({ events }: DrillResults): string {
  const rows = Object.entries(events).flatMap(([event, outcomes]) =>
    Object.entries(outcomes).map(([contender, outcome], index) => [
      index === 0 ? event : '',
      contender,
      ...[outcome.failed, outcome.slow, outcome.logouts, outcome.stale, outcome.queries].map(count),
      outcome.secondsToRecover === undefined ? 'no' : `${outcome.secondsToRecover.toFixed(1)} s`,
    ]),
  )
  const figures = ['Failed', 'Slow', 'Logouts', 'Stale', 'Queries', 'Recovered']
  return markdownTable(['Event', 'Cache', ...figures], rows, ['left', 'left', ...figures.map(() => 'right' as const)])
}

export function cpuTable({ events }: DrillResults): string {
  const shown = (time: number | undefined): string => (time === undefined ? '' : count(Math.round(time)))
  const rows = Object.entries(events).flatMap(([event, outcomes]) =>
    Object.entries(outcomes).map(([contender, { cpu }], index) => [
      index === 0 ? event : '',
      contender,
      shown(cpu?.shop),
      shown(cpu?.redis),
    ]),
  )
  const head = ['Event', 'Cache', 'App CPU per request (µs)', 'Redis CPU (µs)']
  return markdownTable(head, rows, ['left', 'left', 'right', 'right'])
}
