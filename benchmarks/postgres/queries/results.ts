/** What a run measured, as it is kept in `results/postgres/queries.json`, and as tables. */
import type { QueryStats } from '@mtaio/core/pg'
import type { Spread } from '../../measure/ratios.js'
import { markdownTable } from '../../report/markdown-table.js'
import { bytes, count, digits, duration } from '../../report/numbers.js'

export interface Usage {
  /** All that reached the database, including the writes and the follower's queries. */
  readonly queries: number
  /** Polls, reads of the catalog, and analyses. */
  readonly followerQueries: number
  /** Of the database. */
  readonly cpuMs: number
}

/** The figures of the busy phase, and the usage in the four phases after it. */
export interface ShopFigures extends Usage {
  readonly moderate: Usage
  readonly quiet: Usage
  readonly idle: Usage
  /** The requests of `quiet` again, while another database on the server keeps committing. */
  readonly unrelatedCommits: Usage
  /** Of a page, ms. */
  readonly latency: { readonly median: number; readonly p99: number }
  /** Pages with a price that had been replaced when their request began. */
  readonly oldReads: number
  readonly oldestMs: number
  readonly stats: QueryStats | undefined
}

export interface ShopResults {
  /** Of each phase. */
  readonly seconds: number
  /** To each contender. */
  readonly requests: number
  readonly moderateRequests: number
  readonly quietRequests: number
  readonly contenders: Readonly<Record<string, ShopFigures>>
}

export interface CallFigures {
  readonly ms: number
  /** The time relative to plain pg with the same kind of text. */
  readonly ratio: Spread
  readonly calls: number
  /** To PostgreSQL, on the caller's connection. */
  readonly roundTrips: number
}

export interface MemoryFigures {
  readonly texts: number
  /** The highest growth since the start. */
  readonly bytes: number
  readonly stats: QueryStats
}

export interface QueryResults {
  shop: ShopResults
  calls: Readonly<Record<CallName, CallFigures>>
  memory: readonly [few: MemoryFigures, many: MemoryFigures]
}

const CALL_TITLES = {
  plain: 'plain pg',
  memory: 'a hit in memory',
  near: 'a hit in a near cache',
  redis: 'a hit on Redis alone',
  bypass: 'bypassed',
  plainInText: 'plain pg, inline values',
  bypassInText: 'bypassed, inline values',
  scoped: 'a hit in a scope',
  outside: 'outside of a scope',
  outsideInText: 'outside, inline values',
  outsideThenHit: 'outside, and then a hit',
} as const

export type CallName = keyof typeof CALL_TITLES

/** The most time that a call should take, relative to plain pg. */
const TARGETS: Partial<Record<CallName, number>> = {
  memory: 0.25,
  bypass: 1.15,
  bypassInText: 1.15,
  outside: 1.15,
  outsideInText: 1.15,
}

export function shopTable({ seconds, requests, contenders }: ShopResults): string {
  const rows = Object.entries(contenders).map(([name, figures]) => [
    name,
    count(figures.queries),
    figures.followerQueries > 0 ? count(figures.followerQueries) : '–',
    `${count(figures.cpuMs)} ms`,
    `${digits(figures.latency.median)} / ${digits(figures.latency.p99)} ms`,
    count(figures.oldReads),
    figures.oldReads > 0 ? duration(figures.oldestMs) : '–',
  ])
  const heads = [
    `${count(requests)} requests in ${seconds} s`,
    'Queries',
    'CDC queries (included)',
    'Database CPU',
    'Latency (median / p99)',
    'Stale pages',
    'Max staleness',
  ]
  return markdownTable(heads, rows)
}

/** Only the contenders that may poll differ from plain pg while they are idle, so TypeORM's caches are left out. */
export function quietTable({ seconds, moderateRequests, quietRequests, contenders }: ShopResults): string {
  const rows = Object.entries(contenders)
    .filter(([name, { followerQueries }]) => name === 'plain pg' || followerQueries > 0)
    .map(([name, { moderate, quiet, unrelatedCommits, idle }]) => [
      name,
      ...[moderate, quiet, unrelatedCommits, idle].map(
        ({ queries, cpuMs }) => `${count(queries)} / ${count(cpuMs)} ms`,
      ),
    ])
  const rates = [moderateRequests, quietRequests].map((requests) => `${count(requests / seconds)} requests per second`)
  return markdownTable(
    [
      `Queries / database CPU in ${seconds} s`,
      ...rates,
      `${count(quietRequests / seconds)}, with unrelated commits`,
      'Idle',
    ],
    rows,
  )
}

export function callTable(calls: QueryResults['calls']): string {
  const rows = (Object.keys(CALL_TITLES) as CallName[]).map((name) => {
    const { ms, ratio, roundTrips, calls: total } = calls[name]
    const target = TARGETS[name]
    return [
      CALL_TITLES[name],
      `${count(ms * 1000)} µs`,
      ratio.median.toFixed(2),
      target === undefined ? '' : `${target}, ${ratio.median <= target ? 'met' : 'missed'}`,
      `${count(roundTrips)} in ${count(total)} calls`,
    ]
  })
  return markdownTable(['Primary key lookup', 'Time', 'Relative to plain pg', 'Target', 'Queries'], rows)
}

export function memorySummary([few, many]: QueryResults['memory']): string {
  return (
    `Excluding the cache itself, the process grew by ${bytes(few.bytes)} after ${count(few.texts)} distinct SQL strings ` +
    `and by ${bytes(many.bytes)} after ${count(many.texts)}.`
  )
}
