/** What a run of `local/memoized` found, and its table. */
import { markdownTable } from '../report/markdown-table.js'
import { HIT_CELLS, type HitCell } from './memoizers.js'

export interface MemoizedResults {
  readonly node: string
  readonly machine: string
  readonly rounds: number
  /** By contender: its version, and the nanoseconds for a call in each cell that it has. */
  readonly contenders: Readonly<Record<string, { version: string } & Partial<Record<HitCell, number>>>>
}

/** Calls per second relative to the fastest peer of each cell. */
export function memoizedTable({ contenders }: MemoizedResults): string {
  const cells = Object.keys(HIT_CELLS) as HitCell[]
  const peers = Object.entries(contenders).filter(([name]) => name !== 'mtaio')
  const bestOf = (cell: HitCell): number => Math.min(...peers.flatMap(([, times]) => times[cell] ?? []))
  const rows = Object.entries(contenders).map(([name, times]) => [
    name === 'mtaio' ? name : `${name} ${times.version}`,
    ...cells.map((cell) => (times[cell] === undefined ? '–' : (bestOf(cell) / times[cell]).toFixed(2))),
  ])
  return markdownTable(['', ...Object.values(HIT_CELLS)], rows)
}
