/**
 * Normalizes values from `follower.rows` and bytes from the binary log to the same row keys, such as `id=7`. Values
 * that the server considers equal must have the same key. Different values can share a key, which only costs an extra
 * load. Keys are stored in tags, so their format must stay compatible.
 *
 * Only the server knows which strings a collation considers equal, so only printable ASCII gets a key (except in binary
 * `utf8mb4` collations). A row with any other text invalidates all entries tagged by that column, and an entry that
 * filters by such text depends on the whole table.
 */
import { CacheKeyError } from '@mtaio/exceptions'
import { invalid } from '../../../input/invalid.js'
import { dateOf, decimalOf, EXPECTED_DATE, hexOf, textOf, uuidOf } from '../../cdc/values.js'
import { Bytes } from '../binlog/bytes.js'
import type { Cell } from '../binlog/rows.js'

/**
 * Normalizes one column type's values for use in tags. Both methods return `null` if a value can't be normalized
 * reliably.
 */
interface Normalizer {
  /** Describes the values that `ofValue` accepts, for error messages. */
  readonly expected: string
  /** Normalizes a value from the application. Returns `undefined` if it's invalid for the column's type. */
  ofValue(value: unknown): string | null | undefined
  ofBytes(bytes: Uint8Array): string | null
}

export interface FollowedColumn {
  readonly name: string
  /** The column's index in a row. */
  readonly place: number
  /** Normalizes the column's values for row keys. */
  readonly normalizer: Normalizer
}

/** Values are truncated to this many characters in tags, so long values with the same prefix share a tag. */
const MAX_KEY_LENGTH = 100
/** Cells longer than this are treated as unknown values, because normalizing them would block the event loop. */
const MAX_CELL_BYTES = 4096
const BIGINT_BYTES = 8
/** Matches collations that ignore at most case and trailing spaces when comparing printable ASCII. */
const PLAIN_COLLATION =
  /^(utf8(mb[34])?|latin1|ascii)_((general|unicode(_520)?|0900|uca1400|swedish)_)?(nopad_)?(a[is]_)?(c[is]|bin)$/
const EXACT_COLLATION = /^utf8mb4.*_bin$/
const PRINTABLE_ASCII = /^[ -~]*$/

/**
 * Returns the normalizer for a column, or `undefined` if its type or collation is unsupported.
 *
 * @param type - The column type, as reported by `SHOW COLUMNS`.
 */
export function normalizerOf(type: string, collation: string): Normalizer | undefined {
  if (/^(tiny|small|medium|big)?int\b/.test(type)) return integerNormalizer(type.includes('unsigned'))
  if (/^((var)?char|(tiny|medium|long)?text)\b/.test(type)) return textNormalizer(collation)
  if (/^(var)?binary\b/.test(type)) return binaryNormalizer('a Uint8Array', hexOf)
  if (type === 'uuid') return binaryNormalizer('a UUID', (value) => uuidOf(value)?.replaceAll('-', ''))
  if (type.startsWith('enum(')) return enumNormalizer(type)
  return type === 'date' ? DATE_NORMALIZER : undefined
}

/**
 * Returns the row keys for tagging an entry that filters by `value`, or `null` if it needs the whole table's tag.
 *
 * @throws `CacheKeyError` if the value is invalid for the column's type.
 */
export function keysOfValue(table: string, { name, normalizer }: FollowedColumn, value: unknown): string[] | null {
  if (value === null) return [nullKey(name), unknownKey(name)]
  const normalized = normalizer.ofValue(value)
  if (normalized === undefined) throw invalid(`${table}.${name}`, normalizer.expected, value, CacheKeyError)
  return normalized === null ? null : [valueKey(name, normalized), unknownKey(name)]
}

/** Returns the row key, such as `id=7`, for a column value read from the binary log. */
export function keyOfCell({ name, normalizer }: FollowedColumn, cell: Cell): string {
  if (cell === null) return nullKey(name)
  const normalized = cell === undefined || cell.length > MAX_CELL_BYTES ? null : normalizer.ofBytes(cell)
  return normalized === null ? unknownKey(name) : valueKey(name, normalized)
}

function valueKey(column: string, normalized: string): string {
  // Copy a long value's characters, because a slice would keep the whole value in memory for as long as its key.
  const start = normalized.length > MAX_KEY_LENGTH ? [...normalized.slice(0, MAX_KEY_LENGTH)].join('') : normalized
  return `${column}=${textOf(start)}`
}

function nullKey(column: string): string {
  return `${column} is null`
}

/**
 * Returns the catch-all key carried by every entry that's tagged by this column. It's invalidated when a changed row's
 * value is missing from the log or can't be normalized.
 */
export function unknownKey(column: string): string {
  return `${column} is unknown`
}

function integerNormalizer(isUnsigned: boolean): Normalizer {
  return {
    expected: 'an integer, a bigint, their digits or a boolean',
    ofValue: (value) => decimalOf(typeof value === 'boolean' ? Number(value) : value),
    ofBytes(bytes) {
      if (bytes.length > BIGINT_BYTES) return null
      const unsigned = bytes.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
      return String(isUnsigned ? unsigned : BigInt.asIntN(bytes.length * 8, unsigned))
    },
  }
}

function textNormalizer(collation: string): Normalizer | undefined {
  if (!PLAIN_COLLATION.test(collation)) return undefined
  const isExact = EXACT_COLLATION.test(collation)
  const normalize = (text: string): string | null => {
    if (isExact) return text.trimEnd()
    return PRINTABLE_ASCII.test(text) ? text.trimEnd().toLowerCase() : null
  }
  return {
    // Reject numbers, because the server considers both '07' and '7th' equal to 7.
    expected: 'a string',
    ofValue: (value) => (typeof value === 'string' ? normalize(value) : undefined),
    ofBytes: (bytes) => normalize(new Bytes(bytes).text()),
  }
}

/** Normalizes binary values without their trailing zeros, because the log omits those from `BINARY` columns. */
function binaryNormalizer(expected: string, digitsOf: (value: unknown) => string | undefined): Normalizer {
  const trim = (digits: string | undefined): string | undefined => digits?.replace(/(?<!0)0+$/, '')
  return { expected, ofValue: (value) => trim(digitsOf(value)), ofBytes: (bytes) => trim(hexOf(bytes)) ?? null }
}

/**
 * Normalizes ENUM values. The log stores the label's 1-based index, or 0 for an invalid value, which reads as an empty
 * string.
 */
function enumNormalizer(type: string): Normalizer {
  const labels = ['', ...[...type.matchAll(/'((?:[^']|'')*)'/g)].map(([, label = '']) => label)]
  // Only trust labels without quotes, backslashes, or question marks, because `SHOW COLUMNS` escapes some characters
  // and replaces others with `?`.
  const certain = new Set(labels.filter((label) => !/['\\?]/.test(label)))
  const normalize = (label: string | undefined): string | null =>
    label !== undefined && certain.has(label) ? label.toLowerCase() : null
  return {
    expected: 'a string',
    ofValue: (value) => (typeof value === 'string' ? normalize(value) : undefined),
    ofBytes: (bytes) => normalize(labels[new Bytes(bytes).integer(bytes.length)]),
  }
}

const DATE_NORMALIZER: Normalizer = {
  expected: EXPECTED_DATE,
  ofValue: (value) => dateOf(value)?.split('-').map(Number).join('-'),
  ofBytes(bytes) {
    // The day has the lowest five bits, the month the next four, and the year the rest.
    const packed = new Bytes(bytes).integer(bytes.length)
    // Treat 0000-00-00 as an unknown value, because in a NOT NULL column, it also matches `IS NULL`.
    return packed === 0 ? null : `${packed >> 9}-${(packed >> 5) & 0b1111}-${packed & 0b11111}`
  },
}
