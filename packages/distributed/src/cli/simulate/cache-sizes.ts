/** Parses `--sizes`. Each cache size is a percentage of the trace's keys, an entry count, or a byte count. */
import { CacheConfigError } from '@mtaio/exceptions'
import { quote } from '../terminal.js'
import { formatByteSize, formatCount, hasByteUnit, parseByteSize, parseCount } from '../units.js'

/** The unit of cache capacity: bytes if the trace includes entry sizes, and entries otherwise. */
export type Unit = 'entries' | 'bytes'

export interface CacheSize {
  /** The size as the user typed it. */
  readonly text: string
  /** Whether the size has a byte unit such as `mb`, which requires a trace with entry sizes. */
  readonly isBytes: boolean
  /** Returns the cache capacity (at least 1), where `total` is the capacity needed to hold every key in the trace. */
  capacity(total: number, unit: Unit): number
}

/** @throws CacheConfigError naming the item that is not a size */
export function parseCacheSizes(list: string): CacheSize[] {
  return list.split(',').map((text) => parseCacheSize(text.trim()))
}

function parseCacheSize(text: string): CacheSize {
  const isShare = text.endsWith('%')
  const amount = isShare ? Number(text.slice(0, -1)) : parseByteSize(text)
  if (amount === undefined || !(amount > 0 && Number.isFinite(amount))) {
    throw new CacheConfigError(
      `--sizes must be a list such as 1%,5000,64mb, each above 0 and without thousands separators, not ${quote(text)}`,
    )
  }
  return {
    text,
    isBytes: hasByteUnit(text),
    capacity(total: number, unit: Unit): number {
      const absolute = unit === 'bytes' ? amount : parseCount(text)!
      return Math.max(1, Math.round(isShare ? (total * amount) / 100 : absolute))
    },
  }
}

export function formatCapacity(capacity: number, unit: Unit): string {
  return unit === 'bytes' ? formatByteSize(capacity) : formatCount(capacity, 'entry', 'entries')
}
