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

/**
 * How far each kind of write can fill the file with originals. A share below 1 is a fraction of the space for entries,
 * and the rest keeps caching useful. A share above 1 takes the file a little past its limit.
 */
const SHARES = {
  /** New entries, such as sessions. */
  longLived: 0.9,
  /** Updates that enlarge an entry. Users who are logged in can continue for a while after logins start to fail. */
  growth: 0.95,
  /** New entries that expire soon, such as rate-limit counters, which should outlast a flood of sessions. */
  shortLived: 1.05,
  /** Growth that's small enough to use the slack. */
  slack: 1.1,
  /** Locks. A TTL can't tell them from brief sessions, so they're recognized by their namespace. */
  lock: 1.2,
}
/** Matches the stored keys in the namespaces that `withLock` opens, at any depth. Only the cache's name can have a colon. */
const LOCK_KEY = /^[^/]*\/([^:]*\/)?lock(-request)?\/:/
/** The longest lifetime of a short-lived original, in ms. It's a common window for rate limits. */
const SHORT_LIFE = 15 * 60_000
/**
 * A save that renews a session or logs its user out can add a few bytes, as `false` does in place of `true`. Beyond the
 * share for growth, updates that add at most `SMALL_GROWTH` bytes each can therefore add `SLACK` bytes per process.
 */
const SMALL_GROWTH = 32
const SLACK = 8 * 1024
/** How long a refusal is repeated without measuring again, in ms, unless the file's contents shrink. */
const REFUSAL_TTL = 1000
/** The maximum number of cleanup batches that run before a refusal. */
const MAX_TIDY_STEPS = 4

type Limit = keyof typeof SHARES

export class OriginalsQuota {
  /** The bytes that can be stored before the next measurement. */
  readonly #allowance: Record<Limit, number> = { longLived: 0, growth: 0, shortLived: 0, slack: 0, lock: 0 }
  /** The unused part of `SLACK`. */
  #slack = SLACK
  #refusal = { excess: 0, at: Number.NEGATIVE_INFINITY }

  /** @param tidy - Removes a batch of expired and invalidated entries, and returns whether more are likely. */
  constructor(
    private readonly disk: DiskShare,
    private readonly tidy: (database: Database, now: number) => boolean,
  ) {}

  /** Returns the error to reject a write with, or `undefined` if its rows fit. Call it in a write transaction. */
  check(database: Database, rows: readonly NewRow[], now: number): CacheConnectionError | undefined {
    let bytes = 0
    let limit: Limit = 'lock'
    for (const row of rows) {
      const demand = demandOf(database, row, now)
      if (demand.bytes <= 0) this.#slack = Math.min(SLACK, this.#slack - demand.bytes)
      else {
        bytes += demand.bytes
        if (SHARES[demand.limit] < SHARES[limit]) limit = demand.limit
      }
    }
    if (this.#take(database, bytes, limit, now)) {
      if (limit === 'growth') this.#slack = SLACK
      return undefined
    }
    const isSmallGrowth = limit === 'growth' && bytes <= Math.min(SMALL_GROWTH, this.#slack)
    if (!isSmallGrowth || !this.#take(database, bytes, 'slack', now)) return fullError(database.path)
    this.#slack -= bytes
    return undefined
  }

  /** Takes bytes from a limit's allowance, or else measures the file. Returns whether they fit. */
  #take(database: Database, bytes: number, limit: Limit, now: number): boolean {
    if (bytes <= this.#allowance[limit]) {
      this.#allowance[limit] -= bytes
      return true
    }
    const hasRoom = this.#hasRoom(database, bytes, limit, now)
    this.#allowance[limit] = hasRoom ? this.disk.limits.unchecked : 0
    return hasRoom
  }

  #hasRoom(database: Database, bytes: number, limit: Limit, now: number): boolean {
    this.disk.measure(database)
    const { used, changes } = this.disk.limits
    const share = SHARES[limit]
    const maxBytes = share * (share < 1 ? used - changes : used)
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

/** Returns how many bytes a write adds, which is negative if the entry shrinks, and the limit that applies to them. */
function demandOf(database: Database, row: NewRow, now: number): { bytes: number; limit: Limit } {
  const limitIfNew = limitOfNew(row, now)
  const old = database.sql('SELECT length(record), kept_until FROM entries WHERE key = ?')
  const [length, keptUntil] = old.get<[number, number | null]>(row.key) ?? []
  if (length === undefined) return { bytes: row.bytes, limit: limitIfNew }
  // Replacing an expired entry reuses its row, but isn't growth.
  const hasExpired = (keptUntil ?? Number.POSITIVE_INFINITY) <= now
  return { bytes: row.record.length - length, limit: hasExpired || limitIfNew === 'lock' ? limitIfNew : 'growth' }
}

function limitOfNew({ key, keptUntil }: NewRow, now: number): Limit {
  if (LOCK_KEY.test(key)) return 'lock'
  return keptUntil > now + SHORT_LIFE ? 'longLived' : 'shortLived'
}

function fullError(path: string): CacheConnectionError {
  const text = `the cache file ${path} is full of originals, such as sessions, which are never evicted: raise maxBytes or free disk space, delete some, or give them a shorter TTL`
  return markAnswered(new CacheConnectionError(text, { code: 'FULL', node: path }))
}
