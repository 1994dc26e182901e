/** The small tables of the README and of docs/performance.md, which pick from the results what a user can act on. */
import { relativeToFastestPeer } from '../local/memoized-results.js'
import type { HitCell } from '../local/memoizers.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import { type Cell, OPERATION_TITLES, ratioOf } from '../redis/results.js'
import { TYPICAL_SIZE } from '../redis/suites.js'
import type { Operation } from '../redis/workload.js'
import { markdownTable } from '../report/markdown-table.js'
import { count } from '../report/numbers.js'
import type { Stored } from './stored.js'

/** The calls that the README's examples make, whether mtaio wins or loses them. */
export function examplesTable(stored: Stored): string {
  const onRedis = (title: string, operation: Operation): string[] => {
    const ratios = typicalCells(stored.redis.suites.server, operation).map(({ contenders }) => contenders.mtaio.ratio)
    return [`on Redis: ${title}`, 'ioredis with JSON', ...ratios.map((ratio) => ratio.toFixed(2))]
  }
  const rows = [
    ['in memory: `getOrSet` with tags, hit', "lru-cache's `fetch`", memoizedRatio(stored, 'getOrSetTags'), '–'],
    ['in memory: `getOrSet` without tags, miss', "lru-cache's `fetch`", localRatio(stored, 'getOrSet cold'), '–'],
    ['in memory: `withCache`, hit', 'the fastest memoizer', memoizedRatio(stored, 'string'), '–'],
    onRedis('`getOrSet`, hit', 'warm'),
    onRedis('`getOrSet`, miss', 'cold'),
    onRedis('a read with two tags', 'tagged'),
    onRedis('a write with two tags', 'tagged-set'),
  ]
  return markdownTable(['call', 'relative to', 'speed', '64 at a time'], rows, ['left', 'left', 'right', 'right'])
}

export function inProcessTable(stored: Stored): string {
  const rows = [
    ['`getOrSet`, hit', 'lru-cache', memoizedRatio(stored, 'getOrSet')],
    ['the same with a TTL and tags', 'lru-cache', memoizedRatio(stored, 'getOrSetTags')],
    ['`getOrSet`, miss', 'lru-cache', localRatio(stored, 'getOrSet cold')],
    ['`withCache`, hit with a string', 'the fastest memoizer', memoizedRatio(stored, 'string')],
    ['the same with a query object', 'the fastest memoizer', memoizedRatio(stored, 'query')],
  ]
  return markdownTable(['call', 'relative to', 'speed'], rows, ['left', 'left', 'right'])
}

/** The server's CPU time is that with many calls in flight, as under load. */
export function oneServerTable({ redis }: Stored): string {
  const operations = new Set(redis.suites.server.map(({ operation }) => operation))
  const rows = [...operations].map((operation) => {
    const [single, concurrent] = typicalCells(redis.suites.server, operation).map(({ contenders }) => contenders)
    const serverCpu = [concurrent.mtaio, concurrent.ioredis].map((each) => `${each.serverMicroseconds.toFixed(0)} µs`)
    return [OPERATION_TITLES[operation], ratioOf(single.mtaio), ratioOf(concurrent.mtaio), ...serverCpu]
  })
  return markdownTable(['', 'one call at a time', '64 at a time', "Redis's CPU per call", 'by hand'], rows)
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

/** Returns the cell with one call in flight, and then that with many. */
function typicalCells(cells: readonly Cell[], operation: Operation): Cell[] {
  return cells.filter((cell) => cell.operation === operation && cell.size === TYPICAL_SIZE)
}

function localRatio({ local }: Stored, cell: string): string {
  return local.speed[DEFAULT_WORKLOAD_NAME].mtaio[cell].ratio.toFixed(2)
}

function memoizedRatio({ memoized }: Stored, cell: HitCell): string {
  const [ratio] = relativeToFastestPeer(memoized, cell)
  return ratio!.toFixed(2)
}
