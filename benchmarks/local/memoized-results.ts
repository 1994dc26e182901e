/** What a run of `local/memoized` found, and its table. */
import { markdownTable } from '../report/markdown-table.js'
import { HIT_CELLS, type HitCell, PEERS_CELLS } from './memoizers.js'

export interface MemoizedResults {
  readonly node: string
  readonly machine: string
  readonly rounds: number
  /** By contender: its version, and the nanoseconds of CPU time for a call in each cell that it has. */
  readonly contenders: Readonly<Record<string, { version: string } & Partial<Record<HitCell, number>>>>
}

/** Calls per second of CPU time relative to the fastest peer, with a row for each cell that was measured. */
export function memoizedTable({ contenders }: MemoizedResults): string {
  const { mtaio, ...peers } = contenders
  const cells = (Object.keys(HIT_CELLS) as HitCell[]).filter((cell) => mtaio[cell] !== undefined)
  const rows = cells.map((cell) => {
    const ofPeers = Object.values(peers).map((times) => times[PEERS_CELLS[cell] ?? cell])
    const best = Math.min(...ofPeers.filter((time) => time !== undefined))
    const ratios = [mtaio[cell], ...ofPeers].map((time) => (time === undefined ? '–' : (best / time).toFixed(2)))
    return [HIT_CELLS[cell], ...ratios]
  })
  const names = Object.entries(peers).map(([name, { version }]) => `${name} ${version}`)
  return markdownTable(['', 'mtaio', ...names], rows)
}
