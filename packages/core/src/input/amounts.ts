/** Parses sizes and other amounts that users write, such as `'64mb'`. */
import { numberOf } from './checks.js'
import { FOREVER } from './duration.js'
import { invalid } from './invalid.js'

/**
 * An amount of memory, as a number of bytes or a string such as `'512kb'`, `'64 MB'`, or `'1.5GiB'`. All units are
 * powers of 1,024.
 */
export type Bytes = number | string

const PREFIXES = ['', 'k', 'm', 'g', 't']
const AMOUNT = /^(\d+(?:\.\d+)?(?:e\+?\d+)?|\.\d+(?:e\+?\d+)?)\s*([kmgt]?)(?:i?b?|bytes?)$/i

/** Converts a size to bytes. @throws CacheConfigError if it isn't a finite size greater than 0 */
export function parseBytes(value: Bytes, name: string): number {
  const bytes = (typeof value === 'string' ? parseAmount(value, 1024) : undefined) ?? numberOf(value)
  if (bytes > 0 && bytes < FOREVER) return bytes
  throw invalid(name, "a number of bytes above 0 or a string such as '64mb'", value)
}

/**
 * Parses an amount such as `1000`, `5_000`, `5e3`, `64m`, or `1.5 GiB`. Returns `undefined` for invalid text.
 *
 * @param base - The multiplier for `k`.
 */
export function parseAmount(text: string, base: 1000 | 1024): number | undefined {
  const [, digits, prefix = ''] = AMOUNT.exec(text.trim().replaceAll('_', '')) ?? []
  return digits === undefined ? undefined : Number(digits) * base ** PREFIXES.indexOf(prefix.toLowerCase())
}
