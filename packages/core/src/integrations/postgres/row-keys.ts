/**
 * Normalizes values passed to `follower.rows` the same way that triggers normalize column values, so both produce the
 * same row key, such as `id=7`. The SQL counterpart is `mtaio.key_expression` in `sql/keys.ts`.
 *
 * Values that PostgreSQL considers equal must have the same key. Different values can share a key, which only costs an
 * extra load.
 */
import { CacheKeyError } from '@mtaio/exceptions'
import { invalid } from '../../input/invalid.js'
import { dateOf, decimalOf, EXPECTED_DATE, hexOf, textOf, uuidOf } from '../cdc/values.js'

/** The families of column types, as `mtaio.spellings` names them. */
export type ColumnTypeFamily = 'integer' | 'numeric' | 'text' | 'bpchar' | 'citext' | 'uuid' | 'bool' | 'date' | 'bytea'

interface Normalizer {
  /** Describes the values that `spell` accepts, for error messages. */
  readonly expected: string
  /** Returns the string that a trigger would record for this value, or `undefined` if that can't be determined. */
  spell(value: unknown): string | undefined
}

/** All of a column's values that are longer than this share one tag. */
const MAX_VALUE_BYTES = 200

const NORMALIZERS: Readonly<Record<ColumnTypeFamily, Normalizer>> = {
  integer: { expected: 'an integer, a bigint or their digits', spell: decimalOf },
  numeric: { expected: 'a number or its digits, without an exponent', spell: decimalOf },
  text: { expected: 'a string', spell: textOf },
  bpchar: { expected: 'a string', spell: (value) => textOf(value)?.replace(/(?<! ) +$/, '') },
  citext: { expected: 'a string', spell: caselessOf },
  uuid: { expected: 'a UUID', spell: uuidOf },
  bool: { expected: 'true or false', spell: booleanOf },
  date: { expected: EXPECTED_DATE, spell: dateOf },
  bytea: { expected: 'a Uint8Array', spell: hexOf },
}

/**
 * Returns the row key, such as `id=7`, that the trigger records for rows with this value.
 *
 * @throws `CacheKeyError` if the value is invalid for the column's type.
 */
export function keyOf(table: string, column: string, family: ColumnTypeFamily, value: unknown): string {
  if (value === null) return `${column} is null`
  const { expected, spell } = NORMALIZERS[family]
  const text = spell(value)
  if (text === undefined) throw invalid(`${table}.${column}`, expected, value, CacheKeyError)
  // A UTF-16 code unit takes at most 3 bytes in UTF-8, so short strings don't need to be measured.
  const isLong = text.length * 3 > MAX_VALUE_BYTES && new Blob([text]).size > MAX_VALUE_BYTES
  return isLong ? `${column} is long` : `${column}=${text}`
}

/**
 * Normalizes `citext` by keeping only characters that lowercase the same way in every locale. That excludes `i`
 * (Turkish lowercases `I` differently) and `k` (the Kelvin sign may lowercase to it).
 */
function caselessOf(value: unknown): string | undefined {
  return textOf(value)
    ?.toLowerCase()
    .replace(/[^0-9a-hjl-z]/g, '')
}

function booleanOf(value: unknown): string | undefined {
  if (value === true || value === 'true') return 't'
  return value === false || value === 'false' ? 'f' : undefined
}
