/** Derives the cache file's internal size limits from `maxBytes`. */
import { PAGE_BYTES } from './schema.js'

/** The size limits for a cache file, in bytes unless noted otherwise. */
export interface Limits {
  readonly maxBytes: number
  /** The write-ahead log size that triggers a checkpoint. */
  readonly wal: number
  /** Entries are evicted when the database pages in use exceed this size. */
  readonly used: number
  /** The portion of `used` allowed for the log of recent deletions and invalidations. */
  readonly changes: number
  /** The number of overwrites kept for near caches to poll. This is a row count, and each row takes about 16 bytes. */
  readonly rewrites: number
  /** The maximum size of one entry, or of all the entries in a cache transaction. */
  readonly write: number
  /** How much a process can write before it checks the file size again. */
  readonly unchecked: number
}

/** The lower bound for `maxBytes`. The empty tables take 64 KiB, and each commit adds several pages to the WAL. */
const MIN_BYTES = 256 * 1024
/**
 * SQLite's default checkpoint threshold. Checkpoints block the event loop, so a larger WAL would cause longer pauses.
 */
const MAX_WAL_BYTES = 1000 * PAGE_BYTES
const MAX_UNCHECKED_BYTES = 256 * 1024
const MAX_REWRITES = 10_000

export function limitsOf(given: number): Limits {
  const maxBytes = Math.max(given, MIN_BYTES)
  const wal = Math.min(MAX_WAL_BYTES, Math.floor(maxBytes / 8))
  return {
    maxBytes,
    wal,
    used: maxBytes - wal,
    changes: maxBytes / 16,
    rewrites: Math.min(MAX_REWRITES, Math.floor(maxBytes / 512)),
    write: Math.floor(maxBytes * 0.75),
    unchecked: Math.min(MAX_UNCHECKED_BYTES, maxBytes / 64),
  }
}
