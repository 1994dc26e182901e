/** The spellings of readers' values that all databases share. */

/** A value that a column is compared with. `null` selects the rows in which the column is null. */
export type ColumnValue = string | number | bigint | boolean | Uint8Array | null

export function textOf(value: unknown): string | undefined {
  // Drivers send half of a surrogate pair as the replacement character.
  if (typeof value === 'string') return value.replace(/\p{Surrogate}/gu, '\uFFFD')
  return typeof value === 'bigint' || Number.isSafeInteger(value) ? String(value) : undefined
}

/** Leaves out a plus sign and the zeros at both ends. */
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

/** PostgreSQL also reads capitals, braces, and hyphens in other places. */
export function uuidOf(value: unknown): string | undefined {
  const digits = matching(textOf(value)?.replace(/[{}-]/g, ''), /^[0-9a-f]{32}$/i)
  return digits?.toLowerCase().replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

export function hexOf(value: unknown): string | undefined {
  if (!ArrayBuffer.isView(value)) return undefined
  const bytes = new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

export function matching(value: unknown, pattern: RegExp): string | undefined {
  return typeof value === 'string' && pattern.test(value) ? value : undefined
}
