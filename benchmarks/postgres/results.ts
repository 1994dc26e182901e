/** Types and table formatting for the results stored in `results/postgres.json`. */
import { quantile, spreadOf } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, duration } from '../report/numbers.js'

export const WRITERS = 16
export const FOLLOWED_TABLES = 20
/** The write rate while a follower's CPU time is measured. */
export const COMMITS_PER_SECOND = 100

export interface Reads {
  readonly writes: number
  /** The number of writes that were followed by at least one stale read. */
  readonly missedWrites: number
  readonly reads: number
  readonly staleReads: number
}

export interface Staleness {
  /** Reads made two polling intervals after a write by the application (`own`) or by another program (`foreign`). */
  readonly own: Reads
  readonly foreign: Reads
  readonly afterSync: Reads | undefined
  /** ms */
  readonly delays: readonly number[]
}

/** Commits per second in each round. */
export interface WriterRounds {
  /** ms */
  readonly flushDelay: number
  readonly plain: readonly number[]
  readonly followed: readonly number[]
}

/** The server's CPU time per statement in each round, ms. It is kept in `results/postgres/writers.json`. */
export interface StatementCpu {
  readonly plain: readonly number[]
  readonly followed: readonly number[]
}

export interface Backlog {
  readonly statements: number
  readonly ms: number
  /** By how much the follower's heap grew, garbage included. */
  readonly heapBytes: number
  readonly tags: number
}

export interface PostgresResults {
  readonly staleness: Readonly<Record<string, Staleness>>
  readonly hitRate: { readonly row: number; readonly table: number }
  readonly writers: readonly WriterRounds[]
  /** The fraction of a core that a follower uses on the database server when there are no writes. */
  readonly idle: number
  /** The fraction of a core that it uses at `COMMITS_PER_SECOND`. */
  readonly busy: number
  readonly backlogs: readonly Backlog[]
}

/** Formats all of a run's tables and its summary. */
export function postgresParagraphs(results: PostgresResults): string[] {
  const { staleness, writers, backlogs } = results
  return [stalenessTable(staleness), writerTable(writers), backlogTable(backlogs), followerSummary(results)]
}

export function followerSummary({ hitRate, idle, busy }: PostgresResults): string {
  return (
    `With 1% writes, the hit rate is ${percent(hitRate.row)} with row tags and ${percent(hitRate.table)} with table tags. ` +
    `Polling ${FOLLOWED_TABLES} idle tables costs the database ${percent(idle, 2)} of a core, ` +
    `or ${percent(busy, 2)} when they receive ${COMMITS_PER_SECOND} changes per second.`
  )
}

export function stalenessTable(staleness: PostgresResults['staleness']): string {
  const missed = ({ missedWrites, writes }: Reads) => `${missedWrites} of ${writes}`
  const stale = (...all: Reads[]) => {
    const sum = (name: keyof Reads) => count(all.reduce((total, reads) => total + reads[name], 0))
    return `${sum('staleReads')} of ${sum('reads')}`
  }
  const rows = Object.entries(staleness).map(([name, { own, foreign, afterSync, delays }]) => {
    const sorted = delays.toSorted((a, b) => a - b)
    // If a cache missed any writes, its delays only cover the successful cases, so don't show them.
    const isComplete = delays.length === own.writes + foreign.writes
    const delay = isComplete ? [0.5, 1].map((share) => duration(quantile(sorted, share))).join(' / ') : ''
    return [name, missed(own), missed(foreign), stale(own, foreign), afterSync ? stale(afterSync) : '', delay]
  })
  const heads = ['Own writes missed', 'External writes missed', 'Stale reads', 'After `sync()`', 'Delay (median / max)']
  return markdownTable(['', ...heads], rows)
}

export function writerTable(writers: readonly WriterRounds[]): string {
  const rows = writers.map(({ flushDelay, plain, followed }) => {
    const { median, min, max } = spreadOf(followed.map((commits, round) => commits / plain[round]))!
    const disk = flushDelay === 0 ? 'the local disk' : `${flushDelay} ms more per flush`
    return [disk, `${count(spreadOf(plain)!.median)}/s`, median.toFixed(2), `${min.toFixed(2)}–${max.toFixed(2)}`]
  })
  return markdownTable([`${WRITERS} writers`, 'Commits without triggers', 'With triggers', 'Range across rounds'], rows)
}

export function statementCpuTable({ plain, followed }: StatementCpu): string {
  const rounds = {
    'without triggers': plain,
    'with triggers': followed,
    'added by the triggers': followed.map((ms, round) => ms - plain[round]),
  }
  const rows = Object.entries(rounds).map(([name, times]) => {
    const { median, min, max } = spreadOf(times)!
    return [name, `${median.toFixed(2)} ms`, `${min.toFixed(2)}–${max.toFixed(2)} ms`]
  })
  return markdownTable(['Single-row update', 'CPU time per statement', 'Range across rounds'], rows)
}

export function backlogTable(backlogs: readonly Backlog[]): string {
  const rows = backlogs.map((each) => [
    count(each.statements),
    duration(each.ms),
    bytes(each.heapBytes),
    count(each.tags),
  ])
  return markdownTable(['Backlog (statements)', 'Processing time', 'Heap', 'Tags invalidated'], rows)
}

function percent(share: number, decimals = 0): string {
  return `${(100 * share).toFixed(decimals)}%`
}
