/** Types and table formatting for the results stored in `results/wide.json`. */
import type { Spread } from '../measure/ratios.js'
import { markdownTable } from '../report/markdown-table.js'
import { bytes, count, twoDigits } from '../report/numbers.js'
import type { BackendName } from './backends.js'
import { isHeavy, type Row } from './rows.js'

/** The cost of one call. */
export interface Cost {
  readonly wallUs: number
  /** CPU time, which includes the garbage collector's threads. */
  readonly clientUs: number
  readonly serverUs: number
  /** The server's reads from sockets. With one small call in flight, each is a round trip. */
  readonly serverReads: number
}

export interface Cell {
  readonly row: Row
  readonly inFlight: number
  /** mtaio's rate relative to the plain client's. */
  readonly ratio: Spread
  readonly mtaio: Cost
  readonly plain: Cost
}

export interface WideResults {
  readonly rounds: number
  readonly ms: number
  readonly cells: readonly Cell[]
}

const BACKEND_TITLES: Readonly<Record<BackendName, string>> = {
  redis: 'Redis',
  near: 'Near cache',
  memory: 'Memory',
  sqlite: 'SQLite',
}

/** Such as `Redis: getMany, 100 keys, 200 B`. */
export function titleOf({ backend, operation, value, batch }: Row): string {
  const parts = [`${BACKEND_TITLES[backend]}: ${operation}`]
  if (batch !== undefined) parts.push(`${count(batch)} keys`)
  if (value !== undefined) parts.push(value.shape === 'text' ? `${bytes(value.size)} of text` : bytes(value.size))
  return parts.join(', ')
}

/** Shows a ratio for each number of calls in flight, and the costs from each row's first cell. */
export function wideTable(cells: readonly Cell[]): string {
  const widths = [...new Set(cells.map(({ inFlight }) => inFlight))]
  const byTitle = Map.groupBy(cells, ({ row }) => titleOf(row))
  const rows = Array.from(byTitle, ([title, rowCells]) => [
    title,
    ...widths.map((width) => ratioOf(rowCells.find(({ inFlight }) => inFlight === width))),
    ...costsOf(rowCells[0]),
  ])
  const heads = ['', ...widths.map((width) => `${width} in flight`), 'Client µs', 'Server µs', 'Round trips']
  return markdownTable(heads, rows)
}

function ratioOf(cell: Cell | undefined): string {
  return cell === undefined ? '–' : twoDigits(cell.ratio.median)
}

function costsOf({ row, inFlight, mtaio, plain }: Cell): string[] {
  const pair = (field: keyof Cost): string => `${figure(mtaio[field])} / ${figure(plain[field])}`
  const hasServer = row.backend === 'redis' || row.backend === 'near'
  const countsTrips = hasServer && inFlight === 1 && !isHeavy(row)
  return [pair('clientUs'), hasServer ? pair('serverUs') : '–', countsTrips ? pair('serverReads') : '–']
}

function figure(value: number): string {
  return value < 10 ? value.toFixed(1) : count(value)
}
