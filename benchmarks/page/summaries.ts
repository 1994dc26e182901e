/** The small tables and lines of the README and of docs/performance.md, which pick from the results what a user can act on. */
import { FIRST_MISSES } from '../local/cells.js'
import { EXACT_REFERENCE } from '../local/contenders.js'
import { relativeToEachPeer } from '../local/memoized-results.js'
import { BOUNDED_MEMOIZEE, type HitCell } from '../local/memoizers.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import type { ShopResults } from '../postgres/queries/results.js'
import { type Cell, OPERATION_TITLES } from '../redis/results.js'
import { TYPICAL_SIZE } from '../redis/suites.js'
import type { Operation } from '../redis/workload.js'
import { type Align, markdownTable } from '../report/markdown-table.js'
import { count, nodeTitle } from '../report/numbers.js'
import { besideFastest, ratiosOf } from './peers.js'
import type { Stored } from './stored.js'

/** The peers whose `getOrSet` shares loads and has tags. */
const WITH_TAGS = ['BentoCache']
/** The memoizers that have a TTL and a limit on their size. */
const BOUNDED = [BOUNDED_MEMOIZEE, 'async-cache-dedupe']

/** The calls that the README's examples make, whether mtaio wins or loses them. */
export function exampleTables(stored: Stored): string[] {
  const memoryRows = [
    ['`getOrSet` with tags, hit', ...localHit(stored, 'getOrSetTags', WITH_TAGS)],
    ['`getOrSet`, miss', ...localLoads(stored, 'getOrSet cold')],
    ['`getOrSet`, hits and misses', ...localLoads(stored, 'getOrSet mixed')],
    ['`withCache`, hit', ...localHit(stored, 'string', BOUNDED)],
  ]
  const redisRows = [
    ['`getOrSet`, hit', ...onRedis(stored, 'warm')],
    ['`getOrSet`, miss', ...onRedis(stored, 'cold')],
    ['a read with two tags', ...onRedis(stored, 'tagged')],
    ['a write with two tags', ...onRedis(stored, 'tagged-set')],
  ]
  return [textTable(memoryHeads(stored), memoryRows), textTable(redisHeads(stored), redisRows)]
}

/** What cached queries save the database. The figures of mtaio include the follower's queries and the triggers. */
export function querySavings({ requests, seconds, contenders }: ShopResults): string {
  const saved = (figure: 'queries' | 'cpuMs'): string =>
    `${count(100 * (1 - contenders['`cachedDriver` in memory'][figure] / contenders['plain pg'][figure]))} %`
  return (
    `In [a shop](docs/performance.md#cached-queries) with ${count(requests / seconds)} requests per second and 1 % writes, ` +
    `cached queries save the database ${saved('queries')} of its queries and ${saved('cpuMs')} of its CPU time, polls included.`
  )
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
  const speeds = Object.entries(local.speed[DEFAULT_WORKLOAD_NAME]).map(([name, cells]) => [name, cells[operation]])
  const cell = besideFastest(ratiosOf(Object.fromEntries(speeds)))
  return [cell, cell]
}
