/** Builds the README's speed table, which compares common calls with each alternative, whether mtaio wins or loses. */
import { FIRST_MISSES } from '../local/cells.js'
import { REFERENCE } from '../local/contenders.js'
import type { MemoizedResults } from '../local/memoized-results.js'
import type { Results as LocalResults } from '../local/results.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import { type Spread, speedRatios } from '../measure/ratios.js'
import { type Cell, typicalCells } from '../redis/results.js'
import type { Operation } from '../redis/workload.js'
import { textTable } from '../report/markdown-table.js'
import { nodeTitle, twoDigits } from '../report/numbers.js'
import { PLAIN_CLIENTS, spreadBeside, WITH_TAGS } from './peers.js'
import type { Stored } from './stored.js'

/** mtaio's speed relative to an alternative: the median, and the result that's worst for mtaio. */
type Comparison = Pick<Spread, 'median' | 'min'>

/** The alternatives in each column. The last column is the baseline, which has no tags. */
const IN_MEMORY_COLUMNS: readonly string[] = [...WITH_TAGS, REFERENCE]
const REDIS_COLUMNS: readonly (readonly string[])[] = [...WITH_TAGS.map((peer) => [peer]), PLAIN_CLIENTS]
/** The highest ratio below 1 that two digits can show. */
const SMALLEST_LOSS = 0.99

export function speedSummary({ local, memoized, redis }: Pick<Stored, 'local' | 'memoized' | 'redis'>): string {
  const { server } = redis.suites
  const rows = [
    ['In-memory hit with tags', ...inMemoryHits(memoized)],
    ['In-memory miss', ...inMemoryMisses(local, 'getOrSet cold')],
    ['First 10,000 in-memory misses', ...inMemoryMisses(local, FIRST_MISSES)],
    ['Redis hit', ...redisCalls(server, 'warm')],
    ['Redis miss', ...redisCalls(server, 'cold')],
    ['Redis miss with two tags', ...redisCalls(server, 'tagged-cold')],
    ['Redis read with two tags', ...redisCalls(server, 'tagged')],
    ['Redis write', ...redisCalls(server, 'set')],
    ['Redis write with two tags', ...redisCalls(server, 'tagged-set')],
  ]
  const title = nodeTitle(local.node, memoized.node, redis.environment.versions.Node)
  return textTable([`Operation (${title})`, ...[...WITH_TAGS, 'baseline'].map((peer) => `vs. ${peer}`)], rows)
}

/** Formats a ratio. A lead that's within the noise gets a dagger, and a loss is never rounded up to 1. */
export function formatRatio({ median, min }: Comparison): string {
  if (median < 1) return `${twoDigits(Math.min(median, SMALLEST_LOSS))}×`
  return `${twoDigits(median)}×${min <= 1 ? '†' : ''}`
}

function inMemoryHits({ contenders }: MemoizedResults): string[] {
  const timesOf = (name: string): Map<number, number> => new Map(contenders[name].getOrSetTags!.entries())
  return IN_MEMORY_COLUMNS.map((peer) => formatRatio(speedRatios(timesOf(peer), timesOf('mtaio'))!))
}

function inMemoryMisses({ speed }: LocalResults, operation: string): string[] {
  const speeds = speed[DEFAULT_WORKLOAD_NAME]
  const ours = speeds.mtaio[operation]
  return IN_MEMORY_COLUMNS.map((peer) => {
    // The `local` benchmark lists each library by its package name.
    const theirs = speeds[peer.toLowerCase()][operation]
    // Only the ranges against lru-cache are stored, so compare mtaio's worst round with the peer's best.
    return formatRatio({ median: ours.ratio / theirs.ratio, min: ours.least / theirs.most })
  })
}

function redisCalls(cells: readonly Cell[], operation: Operation): string[] {
  const byConcurrency = typicalCells(cells, operation)
  return REDIS_COLUMNS.map((peers) => byConcurrency.map((cell) => formatRatio(besideAll(cell, peers))).join(' / '))
}

/** A lead over several peers is only clear if it's clear against each, so the two figures can come from different ones. */
function besideAll({ contenders }: Cell, peers: readonly string[]): Comparison {
  const spreads = peers.map((peer) => spreadBeside(contenders, peer))
  return { median: Math.min(...spreads.map(({ median }) => median)), min: Math.min(...spreads.map(({ min }) => min)) }
}
