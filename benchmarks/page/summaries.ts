/** The small tables and lines of the README and of docs/performance.md, which pick from the results what a user can act on. */
import { FIRST_MISSES } from '../local/cells.js'
import { EXACT_REFERENCE } from '../local/contenders.js'
import { relativeToEachPeer } from '../local/memoized-results.js'
import { BOUNDED_MEMOIZEE, type HitCell } from '../local/memoizers.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import type { ShopResults, Usage } from '../postgres/queries/results.js'
import { type Cell, OPERATION_TITLES } from '../redis/results.js'
import { TYPICAL_SIZE } from '../redis/suites.js'
import type { Operation } from '../redis/workload.js'
import { type Align, markdownTable } from '../report/markdown-table.js'
import { count, nodeTitle } from '../report/numbers.js'
import { besideFastest, type Ratios, ratiosOf } from './peers.js'
import type { Stored } from './stored.js'

/** The peers whose `getOrSet` shares loads and has tags. */
const WITH_TAGS = ['BentoCache']
/** The memoizers that have a TTL and a limit on their size. */
const BOUNDED = [BOUNDED_MEMOIZEE, 'async-cache-dedupe']

/** The README's table: common calls, one at a time, whether mtaio wins or loses them. */
export function speedSummary({ local, memoized, redis }: Stored): string {
  const misses = localRatios(local, 'getOrSet cold')
  const onServer = (operation: Operation): Ratios =>
    ratiosOf(typicalCells(redis.suites.server, operation)[0].contenders)
  const calls: Record<string, Ratios> = {
    'in memory, a hit with tags': relativeToEachPeer(memoized, 'getOrSetTags'),
    'in memory, a miss': { ...misses, BentoCache: misses.bentocache },
    'on Redis, a hit': onServer('warm'),
    'on Redis, a miss': onServer('cold'),
    'on Redis, a write with two tags': onServer('tagged-set'),
  }
  const rows = Object.entries(calls).map(([title, ratios]) => [
    title,
    besideFastest(ratios),
    besideFastest(ratios, WITH_TAGS),
  ])
  const title = nodeTitle(local.node, memoized.node, redis.environment.versions.Node)
  return textTable([title, 'fastest peer', 'peer with tags'], rows)
}

/** At which traffic cached queries pay. The figures of mtaio include the follower's queries and the triggers. */
export function querySavings({ requests, moderateRequests, quietRequests, seconds, contenders }: ShopResults): string {
  const [cached, plain] = [contenders['`cachedDriver` in memory'], contenders['plain pg']]
  return (
    `Query caching pays off with steady traffic. In [a shop](docs/performance.md#cached-queries) with 1% writes, the database ` +
    `needs ${relativeCpu(cached, plain)} of its usual CPU time at ${count(requests / seconds)} requests per second, ` +
    `${relativeCpu(cached.moderate, plain.moderate)} at ${count(moderateRequests / seconds)}, ` +
    `and ${relativeCpu(cached.quiet, plain.quiet)} at ${count(quietRequests / seconds)} ` +
    `(${relativeCpu(cached.unrelatedCommits, plain.unrelatedCommits)} if other tables are written constantly).`
  )
}

/** The cost of `cachedDriver` at low traffic, where a large ratio can be a small absolute overhead. */
export function queryOverheadTable({ quietRequests, seconds, contenders }: ShopResults): string {
  const [cached, plain] = [contenders['`cachedDriver` in memory'], contenders['plain pg']]
  const row = (title: string, ours: Usage, theirs: Usage): string[] => {
    const extraMs = ours.cpuMs - theirs.cpuMs
    const percentOfCore = (100 * extraMs) / (seconds * 1000)
    return [
      title,
      relativeCpu(ours, theirs),
      `${(extraMs / quietRequests).toFixed(2)} ms`,
      `${percentOfCore.toFixed(2)}%`,
    ]
  }
  const title = `Database CPU at ${count(quietRequests / seconds)} requests per second`
  return markdownTable(
    [title, 'Relative to no cache', 'Overhead per request', 'Overhead on one core'],
    [
      row('No other commits', cached.quiet, plain.quiet),
      row('Constant unrelated commits', cached.unrelatedCommits, plain.unrelatedCommits),
    ],
  )
}

function relativeCpu(ours: Usage, theirs: Usage): string {
  return `${count((100 * ours.cpuMs) / theirs.cpuMs)}%`
}

export function inProcessTable(stored: Stored): string {
  const rows = [
    ['`getOrSet`, hit', ...localHit(stored, 'getOrSet', [EXACT_REFERENCE])],
    ['the same with a TTL and tags', ...localHit(stored, 'getOrSetTags', WITH_TAGS)],
    ['`getOrSet`, miss', ...localLoads(stored, 'getOrSet cold')],
    ['the first 10,000 misses of a process', ...localLoads(stored, FIRST_MISSES)],
    ['`getOrSet`, hits and misses', ...localLoads(stored, 'getOrSet mixed')],
    ['`withCache`, hit with a string', ...localHit(stored, 'string', BOUNDED)],
    ['the same as a method', ...localHit(stored, 'method', BOUNDED)],
    ['`withCache`, hit with a query object', ...localHit(stored, 'query', BOUNDED)],
  ]
  return textTable(memoryHeads(stored), rows)
}

/** The server's CPU time is that with many calls in flight, as under load. */
export function oneServerTable(stored: Stored): string {
  const { server } = stored.redis.suites
  const rows = [...new Set(server.map(({ operation }) => operation))].map((operation) => {
    const [, { contenders }] = typicalCells(server, operation)
    const serverCpu = [contenders.mtaio, contenders.ioredis].map((each) => `${each.serverMicroseconds.toFixed(0)} µs`)
    return [OPERATION_TITLES[operation], ...onRedis(stored, operation), ...serverCpu]
  })
  return textTable([...redisHeads(stored), "Redis's CPU per call", 'with ioredis'], rows)
}

export function copiesTable({ redis: { suites } }: Stored): string {
  const bothSuites = [suites['2-copies'], suites['3-copies']]
  const rows = (['get', 'set'] as const).flatMap((operation) => {
    const [twoCopies, threeCopies] = bothSuites.map((cells) => typicalCells(cells, operation))
    return twoCopies.map((cell, index) => [
      operation,
      String(cell.inFlight),
      ...[cell, threeCopies[index]].map(({ contenders }) => `${count(contenders.mtaio.callsPerSecond)}/s`),
    ])
  })
  return markdownTable(['', 'in flight', 'two copies, one is read', 'three copies, two are read'], rows)
}

function textTable(heads: readonly string[], rows: readonly string[][]): string {
  const aligns = heads.map((): Align => 'left')
  return markdownTable(heads, rows, aligns)
}

function memoryHeads({ local, memoized }: Stored): string[] {
  return [`in memory, ${nodeTitle(local.node, memoized.node)}`, 'fastest peer', 'fastest that does the same job']
}

function redisHeads({ redis }: Stored): string[] {
  const title = `on Redis, ${nodeTitle(redis.environment.versions.Node)}`
  return [title, 'fastest peer', 'fastest, 64 at once', 'same job', 'same job, 64 at once']
}

/** Returns the cell with one call in flight, and then that with many. */
function typicalCells(cells: readonly Cell[], operation: Operation): Cell[] {
  return cells.filter((cell) => cell.operation === operation && cell.size === TYPICAL_SIZE)
}

function onRedis({ redis }: Stored, operation: Operation): string[] {
  const loads = typicalCells(redis.suites.server, operation).map(({ contenders }) => ratiosOf(contenders))
  const everyPeer = ['ioredis', 'node-redis', ...WITH_TAGS]
  return [everyPeer, WITH_TAGS].flatMap((peers) => loads.map((ratios) => besideFastest(ratios, peers)))
}

function localHit({ memoized }: Stored, cell: HitCell, withSameJob: readonly string[]): string[] {
  const ratios = relativeToEachPeer(memoized, cell)
  return [besideFastest(ratios), besideFastest(ratios, withSameJob)]
}

/** Every peer that has this call does the same job: it shares the load, and stores the value with a TTL. */
function localLoads({ local }: Stored, operation: string): string[] {
  const cell = besideFastest(localRatios(local, operation))
  return [cell, cell]
}

function localRatios(local: Stored['local'], operation: string): Ratios {
  const speeds = Object.entries(local.speed[DEFAULT_WORKLOAD_NAME]).map(([name, cells]) => [name, cells[operation]])
  return ratiosOf(Object.fromEntries(speeds))
}
