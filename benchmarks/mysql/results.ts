/** Result types and table formatting for `npm run bench -- mysql`. */
import { spreadOf } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, duration } from '../report/numbers.js'

export const HEAP_MEGABYTES = 256
export const COMMITS_PER_SECOND = 2000

/** The server's CPU time per commit in one round, µs. */
export interface CpuRound {
  readonly plain: number
  readonly followed: number
}

export interface Reads {
  readonly hitRate: number
  readonly oldReads: number
}

/** The effect of other clients' writes on the follower's process. Times are in ms. */
export interface FollowerImpact {
  readonly longestBlock: number
  readonly longestLag: number
  /** Resident bytes, which include the buffers outside the heap. */
  readonly mostMemory: number
  readonly shareOfCore: number
  readonly lostBystanders: number
  readonly oldReads: number
}

export interface ServerResults {
  readonly cpu: readonly CpuRound[]
  readonly byRow: Reads
  readonly byTable: Reads
  readonly largeUpdate: FollowerImpact
  readonly otherTables: FollowerImpact & { readonly commitsPerSecond: number }
}

export interface MysqlResults {
  readonly updatedRows: number
  readonly servers: Readonly<Record<string, ServerResults>>
}

export function mysqlTable({ updatedRows, servers }: MysqlResults): string {
  const row = (title: string, target: string, cellOf: (server: ServerResults) => string): string[] => [
    title,
    target,
    ...Object.values(servers).map(cellOf),
  ]
  const update = `update of ${count(updatedRows)} rows`
  return markdownTable(
    ['', 'Target', ...Object.keys(servers)],
    [
      row('server CPU per commit without a follower', '', ({ cpu }) => plainCpu(cpu)),
      row('relative CPU with a follower', '≤ 1.3', ({ cpu }) => cpuRatio(cpu)),
      row('hits with `db.rows`', '≥ 90%', ({ byRow }) => percent(byRow.hitRate)),
      row('hits with `db.table`', '', ({ byTable }) => percent(byTable.hitRate)),
      row(`${update}: longest block`, '≤ 100 ms', ({ largeUpdate }) => duration(largeUpdate.longestBlock)),
      row(`${update}: longest lag`, '', ({ largeUpdate }) => duration(largeUpdate.longestLag)),
      row(`${update}: resident memory`, '', ({ largeUpdate }) => bytes(largeUpdate.mostMemory)),
      row('other tables: commits per second', count(COMMITS_PER_SECOND), ({ otherTables }) =>
        count(otherTables.commitsPerSecond),
      ),
      row('other tables: longest lag', '< 5 s', ({ otherTables }) => duration(otherTables.longestLag)),
      row('other tables: follower CPU (one core)', '', ({ otherTables }) => percent(otherTables.shareOfCore)),
      row('stale reads after `sync()`', '0', ({ byRow, byTable, largeUpdate, otherTables }) =>
        count(byRow.oldReads + byTable.oldReads + largeUpdate.oldReads + otherTables.oldReads),
      ),
      row('unrelated entries lost', '0', ({ largeUpdate, otherTables }) =>
        count(largeUpdate.lostBystanders + otherTables.lostBystanders),
      ),
    ],
  )
}

function plainCpu(rounds: readonly CpuRound[]): string {
  return `${count(spreadOf(rounds.map(({ plain }) => plain))!.median)} µs`
}

function cpuRatio(rounds: readonly CpuRound[]): string {
  const { median, min, max } = spreadOf(rounds.map(({ plain, followed }) => followed / plain))!
  return `${median.toFixed(2)} (${min.toFixed(2)}–${max.toFixed(2)})`
}

function percent(share: number): string {
  return `${Math.round(share * 100)}%`
}
