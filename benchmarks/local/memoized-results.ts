/** Result types and table formatting for the `local/memoized` benchmark. */
import { speedRatios } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { twoDigits } from '../report/numbers.js'
import { HIT_CELLS, type HitCell } from './memoizers.js'

/** The CPU time per call in each round, in ns, for every cell that the contender supports. */
export type TimesByCell = Partial<Record<HitCell, readonly number[]>>

export interface MemoizedResults {
  readonly node: string
  readonly machine: string
  readonly rounds: number
  readonly contenders: Readonly<Record<string, { version: string } & TimesByCell>>
}

/** Calls per second of CPU time relative to the fastest peer, with a row for each cell that was measured. */
export function memoizedTable(results: MemoizedResults): string {
  const { mtaio, ...peers } = results.contenders
  const cells = (Object.keys(HIT_CELLS) as HitCell[]).filter((cell) => mtaio[cell] !== undefined)
  const rows = cells.map((cell) => [
    HIT_CELLS[cell],
    ...relativeToFastestPeer(results, cell).map((ratio) => (ratio === undefined ? '–' : twoDigits(ratio))),
  ])
  const names = Object.entries(peers).map(([name, { version }]) => `${name} ${version}`)
  return markdownTable(['', 'mtaio', ...names], rows)
}

/** Returns the speed of mtaio, and then that of each peer. A peer that lacks the call has `undefined`. */
function relativeToFastestPeer({ contenders }: MemoizedResults, cell: HitCell): (number | undefined)[] {
  const { mtaio, ...peers } = contenders
  const ofPeers = Object.values(peers).map((times) => speedOf(times[cell], mtaio[cell]))
  const best = Math.max(...ofPeers.filter((speed) => speed !== undefined))
  return [1, ...ofPeers].map((speed) => (speed === undefined ? undefined : speed / best))
}

/** Returns the speed of mtaio relative to each peer that has the call, by the peer's name. */
export function relativeToEachPeer({ contenders }: MemoizedResults, cell: HitCell): Record<string, number> {
  const { mtaio, ...peers } = contenders
  const ratios = Object.entries(peers).map(([name, times]) => [name, speedOf(mtaio[cell], times[cell])])
  return Object.fromEntries(ratios.filter(([, ratio]) => ratio !== undefined))
}

/** Compares round by round, because a shared machine can be twice as fast in one round as in the next. */
function speedOf(times: readonly number[] = [], reference: readonly number[] = []): number | undefined {
  return speedRatios(new Map(reference.entries()), new Map(times.entries()))?.median
}
