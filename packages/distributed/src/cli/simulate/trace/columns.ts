/** Selects a trace's key and size columns, and parses entry sizes. */
import { quote } from '../../terminal.js'
import { hasByteUnit, parseByteSize } from '../../units.js'
import type { TraceOptions } from './layout.js'

/** Common column names, normalized and grouped by priority. Two matches within the same group are ambiguous. */
const KEY_NAMES = [
  ['key', 'keys', 'cachekey', 'keyname'],
  ['url', 'urls', 'uri', 'path', 'requesturl', 'requesturi', 'requestpath', 'csuristem', 'objectid', 'objid'],
]
const SIZE_NAMES = [
  ['size', 'bytes', 'sizebytes', 'valuesize', 'objectsize', 'objsize', 'weight'],
  ['bodybytessent', 'responsesize', 'contentlength', 'scbytes', 'bytessent'],
]
const OTHER_NAMES = ['id', 'time', 'timestamp', 'date', 'method', 'op', 'operation', 'query', 'request', 'status']
const USUAL_NAMES = new Set([...KEY_NAMES.flat(), ...SIZE_NAMES.flat(), ...OTHER_NAMES])

const MAX_LISTED_COLUMNS = 20
const NO_SIZE = /^(-?|-1|null|n\/?a|nan|\\N)$/i

export interface Columns {
  /** The column names from the header, or an empty array if there's no header. */
  readonly names: readonly string[]
  /** A sample row to show in error messages. */
  readonly example: readonly string[]
  /** The fallback columns, used if no option selects a column and no column name is recognized. */
  readonly defaultKey?: number | undefined
  readonly defaultSize?: number | undefined
}

/** The zero-based indexes of the selected columns. */
export interface Selection {
  readonly key: number
  readonly size: number | undefined
  readonly description: string
}

/** @throws Error that lists the columns, if one is unknown or ambiguous */
export function selectColumns(columns: Columns, { keyColumn, sizeColumn, needsSizes }: TraceOptions): Selection {
  const key =
    keyColumn === undefined
      ? (findKeyColumn(columns.names) ?? columns.defaultKey)
      : resolveColumn(columns, keyColumn, '--key-column')
  if (key === undefined) {
    const way = 'Choose it with --key-column, or use --format keys if each whole line is a key'
    throw new Error(`which column has the key? ${way}. ${listColumns(columns)}`)
  }
  const description = `key in ${describeColumn(columns, key)}`
  if (sizeColumn === undefined && !needsSizes) return { key, size: undefined, description }

  const size =
    sizeColumn === undefined
      ? (findUsualName(columns.names, SIZE_NAMES) ?? columns.defaultSize)
      : resolveColumn(columns, sizeColumn, '--size-column')
  if (size === undefined) {
    throw new Error(
      `--sizes in bytes needs the size of each entry: choose it with --size-column. ${listColumns(columns)}`,
    )
  }
  return { key, size, description: `${description}, size in ${describeColumn(columns, size)}` }
}

/**
 * Rejects column and size options for trace formats that have no columns.
 *
 * @throws Error if an option requires a column.
 */
export function rejectColumns(format: string, { keyColumn, sizeColumn, needsSizes }: TraceOptions): void {
  if (needsSizes || sizeColumn !== undefined) {
    throw new Error(
      `${format} has no sizes: specify --sizes as entry counts or percentages (5000,1%), without --size-column`,
    )
  }
  if (keyColumn !== undefined) throw new Error(`${format} has no column ${quote(keyColumn)}: leave out --key-column`)
}

export function findKeyColumn(names: readonly string[]): number | undefined {
  return findUsualName(names, KEY_NAMES)
}

export function isUsualName(cell: string): boolean {
  return USUAL_NAMES.has(normalizeName(cell))
}

export function isColumnNumber(option: string | undefined): boolean {
  return option !== undefined && /^\d+$/.test(option)
}

/** Returns the index of a column name, or -1. Prefers an exact match, then ignores case, spaces, and punctuation. */
export function indexOfName(names: readonly string[], name: string): number {
  if (names.includes(name)) return names.indexOf(name)
  return names.findIndex((each) => each !== '' && normalizeName(each) === normalizeName(name))
}

function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
}

function findUsualName(names: readonly string[], groups: readonly (readonly string[])[]): number | undefined {
  for (const group of groups) {
    // Match a nested JSON field such as `req.url` by its last segment.
    const found = names.flatMap((name, index) => (group.includes(normalizeName(name.split('.').at(-1)!)) ? index : []))
    if (found.length > 0) return found.length === 1 ? found[0] : undefined
  }
  return undefined
}

function resolveColumn(columns: Columns, wanted: string, option: string): number {
  const index = isColumnNumber(wanted) ? Number(wanted) - 1 : indexOfName(columns.names, wanted)
  if (index >= 0 && index < Math.max(columns.names.length, columns.example.length)) return index
  throw new Error(`${option} ${quote(wanted)} does not exist. ${listColumns(columns)}`)
}

function describeColumn({ names }: Columns, index: number): string {
  return names[index] ? `column ${index + 1} (${quote(names[index])})` : `column ${index + 1}`
}

function listColumns({ names, example }: Columns): string {
  const cells = names.length > 0 ? names : example
  const listed = cells.slice(0, MAX_LISTED_COLUMNS).map((cell, index) => `${index + 1} ${quote(cell)}`)
  const rest = cells.length > MAX_LISTED_COLUMNS ? ', …' : ''
  const hint = cells.length === 1 ? '; if there are more, pass --delimiter' : ''
  return `Columns: ${listed.join(', ')}${rest}${hint}`
}

/** Reads a size in bytes: `1024`, `1,024`, `1024.0`, `1 kB`. Returns 0 for `-` and other marks of a missing value. @throws Error */
export function parseEntrySize(cell: string): number {
  if (/^\d{1,15}$/.test(cell)) return Number(cell)
  if (NO_SIZE.test(cell)) return 0
  if (/^[1-9]\d{0,2}\.\d{3}$/.test(cell)) {
    throw new Error(
      `the size ${quote(cell)} may have decimals or a thousands separator: write whole bytes without a dot`,
    )
  }
  const isGrouped = /^\d{1,3}([,.'\u2019\s]\d{3})+$/.test(cell)
  const size = parseByteSize(isGrouped ? cell.replace(/\D/g, '') : cell.replace(/^\+|,0{1,2}$/g, ''))
  if (size !== undefined && (Number.isInteger(size) || hasByteUnit(cell))) return Math.round(size)
  throw new Error(`${quote(cell)} is not a size in whole bytes: check --size-column`)
}
