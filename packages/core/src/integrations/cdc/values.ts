/** Normalizes the values passed to `follower.rows` for use in tags. Shared by PostgreSQL and MySQL. */
import type { TemporalDate } from '../../api/temporal.js'
import { typeTagOf } from '../../input/realms.js'

/** A column value to match in `follower.rows`. `null` matches the rows where the column is `NULL`. */
export type ColumnValue = string | number | bigint | boolean | Uint8Array | TemporalDate | null

export function textOf(value: unknown): string | undefined {
  // Drivers send a lone surrogate as the replacement character, so that's what the database stores.
  if (typeof value === 'string') return value.replace(/\p{Surrogate}/gu, '\uFFFD')
  return typeof value === 'bigint' || Number.isSafeInteger(value) ? String(value) : undefined
}

/** Normalizes a decimal number by removing any plus sign, leading zeros, and trailing fractional zeros. */
export function decimalOf(value: unknown): string | undefined {
  const isExact = typeof value === 'number' && Math.abs(value) <= Number.MAX_SAFE_INTEGER
  const text = (isExact ? String(value) : textOf(value))?.trim() ?? ''
  const parts = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?$/.exec(text)
  if (parts === null) return undefined
  const [, sign, whole = '', fraction = ''] = parts
  const decimals = fraction.replace(/(?<!0)0+$/, '')
  const digits = (whole.replace(/^0+/, '') || '0') + (decimals && `.${decimals}`)
  return sign === '-' && digits !== '0' ? `-${digits}` : digits
}

/** Normalizes a UUID, because PostgreSQL also accepts uppercase digits, braces, and nonstandard hyphenation. */
export function uuidOf(value: unknown): string | undefined {
  const digits = matching(textOf(value)?.replace(/[{}-]/g, ''), /^[0-9a-f]{32}$/i)
  return digits?.toLowerCase().replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

export function hexOf(value: unknown): string | undefined {
  if (!ArrayBuffer.isView(value)) return undefined
  return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).toHex()
}

export const EXPECTED_DATE = "a Temporal.PlainDate or a string such as '2030-12-31'"

/** Returns a day's ISO date. A `Date` is rejected, because its day depends on the driver and the time zone. */
export function dateOf(value: unknown): string | undefined {
  const isTemporal = typeTagOf(value) === 'Temporal.PlainDate'
  return matching(isTemporal ? (value as TemporalDate).toString({ calendarName: 'never' }) : value, /^\d{4}-\d\d-\d\d$/)
}

function matching(value: unknown, pattern: RegExp): string | undefined {
  return typeof value === 'string' && pattern.test(value) ? value : undefined
}
