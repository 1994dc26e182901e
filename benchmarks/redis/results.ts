/** Types and table formatting for the results stored in `results/redis.json`. */
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, digits } from '../report/numbers.js'
import type { MixedResults } from './mixed/results.js'
import { IN_FLIGHT, type SuiteName, TYPICAL_SIZE, WEIGHED } from './suites.js'
import type { Operation } from './workload.js'

/** Medians over the rounds. Times and commands are per call. */
export interface Measurement {
  /** The median of `processRatios`. */
  readonly ratio: number
  /** For each process, its calls per second relative to the baseline in the same round. */
  readonly processRatios: readonly number[]
  readonly callsPerSecond: number
  /** CPU time. */
  readonly clientMicroseconds: number
  /** CPU time, summed over the servers. */
  readonly serverMicroseconds: number
  readonly commands: number
}

export interface Cell {
  readonly operation: Operation
  readonly size: number
  readonly inFlight: number
  /** By label, the baseline first. */
  readonly contenders: Readonly<Record<string, Measurement>>
}

export interface EntrySize {
  /** The value's size as JSON, in bytes. */
  readonly size: number
  /** By label, the baseline first. */
  readonly bytes: Readonly<Record<string, number>>
}

export interface RedisResults {
  readonly processes: number
  readonly rounds: number
  readonly ms: number
  /** Absent if the run's options left the mixed workload out. */
  readonly mixed?: MixedResults
  readonly suites: Partial<Record<SuiteName, readonly Cell[]>>
  readonly entrySizes: readonly EntrySize[]
}

export const OPERATION_TITLES: Readonly<Record<Operation, string>> = {
  warm: 'getOrSet, hit',
  cold: 'getOrSet, miss',
  set: 'set',
  tagged: 'get, two tags',
  'tagged-set': 'set, two tags',
  'tagged-cold': 'getOrSet, miss, two tags',
  get: 'get',
}

/** The baseline's calls per second, and the others relative to it. */
export function speedTable(cells: readonly Cell[]): string {
  const [baseline, ...others] = labelsIn(cells)
  const rows = cells.map(({ operation, size, inFlight, contenders }) => [
    OPERATION_TITLES[operation],
    bytes(size),
    String(inFlight),
    count(contenders[baseline].callsPerSecond),
    ...others.map((label) => (label in contenders ? ratioOf(contenders[label]) : '–')),
  ])
  return markdownTable(['', 'Value', 'In flight', `${baseline}, calls/s`, ...others], rows)
}

/** Groups the cells that differ in size only. */
export function acrossSizes(cells: readonly Cell[]): Cell[][] {
  const loadOf = ({ operation, inFlight }: Cell): string => `${operation} ${inFlight}`
  return [...new Set(cells.map(loadOf))].map((load) => cells.filter((cell) => loadOf(cell) === load))
}

/**
 * Returns an operation's cells for values of the typical size, in the order of `IN_FLIGHT`.
 *
 * @throws Error if one wasn't measured, because a summary would otherwise leave it out unnoticed
 */
export function typicalCells(cells: readonly Cell[], operation: Operation): Cell[] {
  const candidates = cells.filter((cell) => cell.operation === operation && cell.size === TYPICAL_SIZE)
  return IN_FLIGHT.map((inFlight) => {
    const cell = candidates.find((each) => each.inFlight === inFlight)
    if (cell !== undefined) return cell
    throw new Error(
      `results/redis.json lacks "${operation}" with ${inFlight} in flight: run \`npm run bench -- redis\``,
    )
  })
}

/** µs per call, as "client + server". */
export function cpuTable(cells: readonly Cell[]): string {
  return tableOf(cells, (each) => `${digits(each.clientMicroseconds)} + ${digits(each.serverMicroseconds)}`)
}

export function commandTable(cells: readonly Cell[]): string {
  return tableOf(cells, ({ commands }) => commands.toFixed(1))
}

/** One cell, with a row per contender. */
export function hitTable({ contenders }: Cell): string {
  const rows = Object.entries(contenders).map(([label, each]) => [
    label,
    count(1e9 / each.callsPerSecond),
    ratioOf(each),
  ])
  return markdownTable(['', 'ns per call', 'Relative speed'], rows)
}

export function entrySizeTable(sizes: readonly EntrySize[]): string {
  const labels = Object.values(WEIGHED)
  const rows = sizes.map((row) => [bytes(row.size), ...labels.map((label) => count(row.bytes[label]))])
  return markdownTable(['Value size as JSON', ...labels], rows)
}

/** The median, followed by the range of the processes if they differ. */
export function ratioOf({ ratio, processRatios }: Measurement): string {
  const [lowest, highest] = [Math.min(...processRatios), Math.max(...processRatios)].map((each) => digits(each))
  return lowest === highest ? digits(ratio) : `${digits(ratio)} (${lowest}–${highest})`
}

function labelsIn(cells: readonly Cell[]): string[] {
  return [...new Set(cells.flatMap(({ contenders }) => Object.keys(contenders)))]
}

function tableOf(cells: readonly Cell[], show: (measurement: Measurement) => string): string {
  const labels = labelsIn(cells)
  const rows = cells.map(({ operation, size, inFlight, contenders }) => [
    OPERATION_TITLES[operation],
    bytes(size),
    String(inFlight),
    ...labels.map((label) => (label in contenders ? show(contenders[label]) : '–')),
  ])
  return markdownTable(['', 'Value', 'In flight', ...labels], rows)
}
