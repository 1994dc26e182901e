/** Types and table formatting for the results stored in `results/postgres/queries.json`. */
import type { QueryStats } from '@mtaio/core/pg'
import type { Spread } from '../../measure/ratios.js'
import { markdownTable } from '../../report/markdown-table.js'
import { bytes, count, digits, duration } from '../../report/numbers.js'

export const BASELINE = 'plain pg'
export const IN_MEMORY = '`cachedDriver` in memory'

export interface Usage {
  /** All queries that reached the database, including the writes and the follower's queries. */
  readonly queries: number
  /** Polls, reads of the catalog, and analyses. */
  readonly followerQueries: number
  /** The database's CPU time. */
  readonly cpuMs: number
  /** The CPU time of the shop's Node.js process. */
  readonly applicationCpuMs: number
}

/** A period of constant traffic. */
export interface Phase {
  readonly seconds: number
  /** How many requests each contender got, including the writes. */
  readonly requests: number
  readonly writes: number
  /** How many write transactions ended on the server, apart from the shops' writes. */
  readonly otherCommits: number
  readonly usage: Readonly<Record<string, Usage>>
}

export interface PageFigures {
  /** The latency per page, in ms. */
  readonly latency: { readonly median: number; readonly p99: number }
  /** Pages with a price that had been replaced when their request began. */
  readonly oldReads: number
  readonly oldestMs: number
  readonly stats: QueryStats | undefined
}

export interface ShopResults {
  /** The highest traffic, with other commits. */
  readonly busy: Phase
  /** Each contender's latency and staleness during `busy`. */
  readonly pages: Readonly<Record<string, PageFigures>>
  /** Decreasing levels of traffic, while another database on the server keeps committing. */
  readonly withOtherCommits: readonly Phase[]
  readonly withoutOtherCommits: readonly Phase[]
  readonly idle: Phase
}

export interface CallFigures {
  readonly ms: number
  /** The time relative to plain pg with the same kind of query (parameterized or with inline values). */
  readonly ratio: Spread
  readonly calls: number
  /** The round trips to PostgreSQL on the caller's connection. */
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
  memory: 'in-memory hit',
  near: 'near cache hit',
  redis: 'Redis hit',
  bypass: 'bypassed',
  plainInText: 'plain pg, inline values',
  bypassInText: 'bypassed, inline values',
  scoped: 'scoped hit',
  outside: 'unscoped query',
  outsideInText: 'unscoped query, inline values',
  outsideThenHit: 'unscoped query + scoped hit',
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

export function shopTable({ busy, pages }: ShopResults): string {
  const rows = Object.entries(busy.usage).map(([name, { queries, followerQueries, cpuMs, applicationCpuMs }]) => {
    const { latency, oldReads, oldestMs } = pages[name]
    return [
      name,
      count(queries),
      followerQueries > 0 ? count(followerQueries) : '–',
      milliseconds(cpuMs),
      milliseconds(applicationCpuMs),
      `${digits(latency.median)} / ${digits(latency.p99)} ms`,
      count(oldReads),
      oldReads > 0 ? duration(oldestMs) : '–',
    ]
  })
  const heads = [
    `${count(busy.requests)} requests in ${count(busy.seconds)} s`,
    'Queries',
    'CDC queries (included)',
    'Database CPU',
    'Application CPU',
    'Latency (median / p99)',
    'Stale pages',
    'Max staleness',
  ]
  return markdownTable(heads, rows)
}

/** The phases with other commits come first, because real databases have them. */
export function quietTable({ withOtherCommits, withoutOtherCommits, idle }: ShopResults): string {
  const names = Object.keys(idle.usage).filter((name) => name !== BASELINE)
  const row = (phase: Phase, condition: string): string[] => [
    `${rateOf(phase)} requests per second, ${condition}`,
    ...names.map((name) => `${relativeCpu(phase, name, 'cpuMs')} / ${relativeCpu(phase, name, 'applicationCpuMs')}`),
  ]
  return markdownTable(
    ['Database / application CPU, relative to no cache', ...names],
    [
      ...withOtherCommits.map((phase) => row(phase, 'with other commits')),
      ...withoutOtherCommits.map((phase) => row(phase, 'no other commits')),
      [`Idle for ${count(idle.seconds)} s`, ...names.map((name) => `${count(idle.usage[name].queries)} queries`)],
    ],
  )
}

/** Formats a phase's requests per second. */
export function rateOf({ requests, seconds }: Phase): string {
  return count(requests / seconds)
}

/** Formats a contender's CPU time as a percentage of the time without a cache. */
export function relativeCpu({ usage }: Phase, name: string, field: 'cpuMs' | 'applicationCpuMs'): string {
  const baseline = usage[BASELINE][field]
  return baseline > 0 ? `${count((100 * usage[name][field]) / baseline)}%` : '–'
}

function milliseconds(ms: number): string {
  return ms > 0 ? `${count(ms)} ms` : '–'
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
