/** Parses and formats human-readable sizes, counts, and durations. */
import { parseAmount } from '@mtaio/core/engine'

/** Reads `1000`, `64m`, `64mb` or `1.5 GiB`; 1 kb is 1,024 bytes, as in `maxMemory`. `undefined` for other text. */
export function parseByteSize(text: string): number | undefined {
  return ifExact(parseAmount(text, 1024))
}

/** Reads `5000`, `5_000`, `5e3` or `5k`. `undefined` for other text. */
export function parseCount(text: string): number | undefined {
  return hasByteUnit(text) ? undefined : ifExact(parseAmount(text, 1000))
}

export function hasByteUnit(text: string): boolean {
  return /(i|b|bytes?)$/i.test(text)
}

function ifExact(amount: number | undefined): number | undefined {
  return amount !== undefined && amount <= Number.MAX_SAFE_INTEGER ? amount : undefined
}

/** Formats a count with its noun, such as `1 key` or `1,200 keys`. */
export function formatCount(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en-US')} ${count === 1 ? singular : plural}`
}

/** Formats a size, such as `2,000 bytes`, `19.5 kB`, or `64 MB`. */
export function formatByteSize(bytes: number): string {
  if (bytes < 10_000) return formatCount(bytes, 'byte')
  const power = Math.min(4, Math.floor(Math.log2(bytes) / 10))
  return `${Number((bytes / 1024 ** power).toFixed(2))} ${['kB', 'MB', 'GB', 'TB'][power - 1]}`
}

/** Formats a duration using at most two units, such as `250ms`, `42s`, or `3d 4h`. Returns `forever` for `Infinity`. */
export function formatDuration(seconds: number): string {
  if (seconds === Number.POSITIVE_INFINITY) return 'forever'
  if (seconds < 1) return `${Math.max(0, Math.floor(seconds * 1000))}ms`
  const whole = Math.round(seconds)
  const amounts = [whole / 86_400, (whole / 3600) % 24, (whole / 60) % 60, whole % 60].map(Math.floor)
  const first = amounts.findIndex((amount) => amount > 0)
  return amounts.flatMap((amount, i) => (amount > 0 && i <= first + 1 ? `${amount}${'dhms'[i]}` : [])).join(' ')
}
