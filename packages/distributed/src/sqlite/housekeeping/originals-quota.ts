/**
 * Limits how much of the file `originals` namespaces can fill. They're never evicted, so they would otherwise displace
 * all cached data, and then grow without limit.
 *
 * Counting their bytes would slow every write, and miss the space that pages waste. So this works from the other side:
 * originals take what the file uses, minus the change log and whatever eviction could free.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import { markAnswered } from '../../store/outcome.js'
import type { NewRow } from '../entries/entry-rows.js'
import { canEvict } from '../entries/originals.js'
import type { Database } from '../file/database.js'
import type { DiskShare } from '../file/disk-share.js'
import { usedBytes } from '../file/pages.js'

/** The fraction of the space for entries that long-lived originals can fill. The rest keeps caching useful. */
const LONG_LIVED_SHARE = 0.9
/** Locks and rate limits must keep working when sessions fill the file, so they may take it a little past its limit. */
const SHORT_LIVED_SHARE = 1.05
/** The longest lifetime of a short-lived original, in ms. It's a common window for rate limits. */
const SHORT_LIFE = 15 * 60_000
/** An update that adds at most this many bytes is never refused, so that saving a session always renews it. */
const FREE_GROWTH = 1024
/** How long a refusal is repeated without measuring again, in ms, unless the file's contents shrink. */
const REFUSAL_TTL = 1000
/** The maximum number of cleanup batches that run before a refusal. */
const MAX_TIDY_STEPS = 4

type Limit = 'longLived' | 'shortLived'

export class OriginalsQuota {
  /** The bytes that can be stored before the next measurement. */
  readonly #allowance: Record<Limit, number> = { longLived: 0, shortLived: 0 }
  #refusal = { excess: 0, at: Number.NEGATIVE_INFINITY }

  /** @param tidy - Removes a batch of expired and invalidated entries, and returns whether more are likely. */
  constructor(
    private readonly disk: DiskShare,
    private readonly tidy: (database: Database, now: number) => boolean,
  ) {}

  /** Returns the error to reject a write with, or `undefined` if its rows fit. Call it in a write transaction. */
  check(database: Database, rows: readonly NewRow[], now: number): CacheConnectionError | undefined {
    let bytes = 0
    let limit: Limit = 'shortLived'
    for (const row of rows) {
      const oldLength = database.number('SELECT length(record) FROM entries WHERE key = ?', row.key)
      if (oldLength === undefined) {
        bytes += row.bytes
        if (row.keptUntil > now + SHORT_LIFE) limit = 'longLived'
      } else if (row.record.length > oldLength + FREE_GROWTH) bytes += row.record.length - oldLength
    }
    if (bytes <= this.#allowance[limit]) {
      this.#allowance[limit] -= bytes
      return undefined
    }
    const hasRoom = this.#hasRoom(database, bytes, limit, now)
    this.#allowance[limit] = hasRoom ? this.disk.limits.unchecked : 0
    return hasRoom ? undefined : fullError(database.path)
  }

  #hasRoom(database: Database, bytes: number, limit: Limit, now: number): boolean {
    this.disk.measure(database)
    const { used, changes } = this.disk.limits
    const maxBytes = limit === 'longLived' ? LONG_LIVED_SHARE * (used - changes) : SHORT_LIVED_SHARE * used
    const excess = (): number => usedBytes(database) - database.state.changeBytes + bytes - maxBytes
    const refusal = this.#refusal
    if (Math.abs(now - refusal.at) < REFUSAL_TTL && excess() >= refusal.excess) return false
    if (canEvict(database, excess())) return true
    for (let step = 0; step < MAX_TIDY_STEPS && this.tidy(database, now); step++);
    if (canEvict(database, excess())) return true
    this.#refusal = { excess: excess(), at: now }
    return false
  }
}

function fullError(path: string): CacheConnectionError {
  const text = `the cache file ${path} is full of originals, such as sessions, which are never evicted: raise maxBytes or free disk space, delete some, or give them a shorter TTL`
  return markAnswered(new CacheConnectionError(text, { code: 'FULL', node: path }))
}
