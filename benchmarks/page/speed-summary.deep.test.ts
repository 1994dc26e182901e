import { describe, expect, it } from 'vitest'
import { FIRST_MISSES } from '../local/cells.js'
import type { Cell as LocalCell } from '../local/results.js'
import { DEFAULT_WORKLOAD_NAME } from '../local/workload.js'
import type { Cell, Measurement } from '../redis/results.js'
import { SUITES, TYPICAL_SIZE } from '../redis/suites.js'
import type { Operation } from '../redis/workload.js'
import { formatRatio, speedSummary } from './speed-summary.js'
import { readStored, type Stored } from './stored.js'

/** Returns a library's speed in each of three processes. */
type SpeedsOf = (label: string, load: Omit<Cell, 'contenders'>) => readonly number[]

const stored = readStored(new URL('../../', import.meta.url))
const EVEN: readonly number[] = [1, 1, 1]

/** Makes up the results of the single-server suite, with the higher concurrency first. */
function serverCells(speedsOf: SpeedsOf): Cell[] {
  const { comparisons, sizes, inFlight: levels } = SUITES.server
  return Object.entries(comparisons).flatMap(([operation, contenders]) =>
    sizes.flatMap((size) =>
      levels.toReversed().map((inFlight) => {
        const load = { operation: operation as Operation, size, inFlight }
        const speeds = contenders.map(({ label }) => [label, { processRatios: speedsOf(label, load) } as Measurement])
        return { ...load, contenders: Object.fromEntries(speeds) }
      }),
    ),
  )
}

/** Returns the table's rows, including its heading, by their first cell. */
function rowsOf(server: readonly Cell[], others: Partial<Stored> = {}): Record<string, string[]> {
  const redis = { ...stored.redis, suites: { ...stored.redis.suites, server } }
  const lines = speedSummary({ ...stored, redis, ...others }).split('\n')
  const rows = lines.map((line) =>
    line
      .slice(1, -1)
      .split('|')
      .map((cell) => cell.trim()),
  )
  return Object.fromEntries(rows.map(([title, ...cells]) => [title, cells]))
}

it.each([
  ['a lead in every process without a dagger', 1.3, 1.01, '1.3×'],
  ['a dagger if one process lost', 1.3, 0.9, '1.3×†'],
  ['a dagger if one process tied', 1.3, 1, '1.3×†'],
  ['a loss without a dagger', 0.62, 0.5, '0.62×'],
  ['a loss that would round to 1 as a loss', 0.997, 0.9, '0.99×'],
])('formatRatio shows %s', (_, median, min, text) => {
  expect(formatRatio({ median, min })).toBe(text)
})

describe("the README's speed table", () => {
  it.each<[string, Operation]>([
    ['Redis hit', 'warm'],
    ['Redis miss', 'cold'],
    ['Redis miss with two tags', 'tagged-cold'],
    ['Redis read with two tags', 'tagged'],
    ['Redis write', 'set'],
    ['Redis write with two tags', 'tagged-set'],
  ])('shows the result against each alternative in "%s", with 1 and then 64 calls in flight', (title, shown) => {
    const speeds: Record<string, number> = { BentoCache: 1, 'async-cache-dedupe': 2, cacheable: 4, ioredis: 5 }
    const rows = rowsOf(
      serverCells((label, { operation, size, inFlight }) => {
        if (operation !== shown || size !== TYPICAL_SIZE) return EVEN
        if (label === 'mtaio') return inFlight === 1 ? [0.8, 0.8, 0.8] : [3, 3, 3]
        if (label === 'node-redis') return inFlight === 1 ? [2, 2, 2] : [10, 10, 10]
        return EVEN.map(() => speeds[label] ?? 1)
      }),
    )
    expect(Object.values(rows)[0]).toEqual([
      'vs. BentoCache',
      'vs. async-cache-dedupe',
      'vs. cacheable',
      'vs. baseline',
    ])
    expect(rows[title]).toEqual(['0.80× / 3.0×', '0.40× / 1.5×', '0.20× / 0.75×', '0.16× / 0.30×'])
  })

  it('marks a lead over the baseline if only the slower client won in a process', () => {
    const speeds: Record<string, number[]> = { mtaio: [3, 3, 3], 'node-redis': [2, 2, 2], ioredis: [1, 1, 4] }
    const rows = rowsOf(serverCells((label) => speeds[label] ?? EVEN))
    expect(rows['Redis hit']).toEqual(['3.0× / 3.0×', '3.0× / 3.0×', '3.0× / 3.0×', '1.5×† / 1.5×†'])
  })

  it("marks an in-memory miss's lead if its range overlaps the alternative's", () => {
    const misses = (ratio: number, least: number, most: number): Record<string, LocalCell> => {
      const cell = { ratio, least, most, ns: 0 }
      return { 'getOrSet cold': cell, [FIRST_MISSES]: cell }
    }
    const speeds = {
      mtaio: misses(2, 1.5, 2.5),
      bentocache: misses(0.5, 0.4, 0.6),
      'async-cache-dedupe': misses(4, 3, 5),
      cacheable: misses(1.25, 1, 1.6),
      'lru-cache': misses(1, 1, 1),
    }
    const local = { ...stored.local, speed: { [DEFAULT_WORKLOAD_NAME]: speeds } }
    expect(
      rowsOf(
        serverCells(() => EVEN),
        { local },
      )['In-memory miss'],
    ).toEqual(['4.0×', '0.50×', '1.6×†', '2.0×'])
  })

  it("marks an in-memory hit's lead if mtaio lost a round", () => {
    const nanoseconds = {
      mtaio: [10, 10, 10],
      BentoCache: [40, 40, 40],
      'async-cache-dedupe': [20, 20, 9],
      cacheable: [30, 30, 30],
      'lru-cache': [5, 5, 5],
    }
    const times = Object.entries(nanoseconds).map(([name, getOrSetTags]) => [name, { version: '', getOrSetTags }])
    const memoized = { ...stored.memoized, contenders: Object.fromEntries(times) }
    const rows = rowsOf(
      serverCells(() => EVEN),
      { memoized },
    )
    expect(rows['In-memory hit with tags']).toEqual(['4.0×', '2.0×†', '3.0×', '0.50×'])
  })

  it("throws instead of omitting a figure that wasn't measured", () => {
    const cells = serverCells(() => EVEN).filter(({ operation, inFlight }) => operation !== 'cold' || inFlight === 1)
    expect(() => rowsOf(cells)).toThrow('lacks "cold" with 64 in flight')
  })
})
