/**
 * Stores the cursor: the position in the database's change log up to which a cache has been invalidated.
 *
 * The cursor lives with the entries: in process memory for a local cache, and in the cache itself for a shared one.
 * That way, restoring Redis from a backup also restores the matching cursor. If the cursor is missing or unreadable,
 * the worst case is that all entries from the followed tables are invalidated.
 *
 * A shared cache also holds a *step counter*. Each step (one poll and its invalidations) increments it before reading
 * the cursor and after storing the next one. If the counter decreases, the cache server has reverted to older data.
 */

import { CacheSerializationError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { systemClock } from '../../async/clock.js'
import { hashString } from '../../collections/key-index.js'
import { isRecord, isText } from '../../input/predicates.js'
import { internalsOf, type RenewableRead, type SharedInternals } from '../../interop/internals.js'
import { withFailover } from '../failover.js'
import type { Dialect } from './source.js'

/** A position in the database's change log. Entries affected by changes up to `snapshot` have been invalidated. */
export interface Cursor {
  readonly source: string
  readonly snapshot: string
  /** A hash of each table's definition, used to detect schema changes. */
  readonly fingerprints: Readonly<Record<string, string>>
  /** How long the poll and its invalidations took before this cursor was written, in milliseconds. */
  readonly took: number
}

export interface AgedCursor extends Cursor {
  /** The time since the cursor was stored, in milliseconds. */
  readonly age: number
}

/** How far a cursor may be behind the database, in milliseconds. A poll only covers the commits from before it began. */
export function lagOf(cursor: AgedCursor | undefined): number {
  return cursor === undefined ? Number.POSITIVE_INFINITY : cursor.age + cursor.took
}

interface StoredCursor extends Cursor {
  /** The ID of the follower that stored the cursor. */
  readonly by: string
  /**
   * The value of the shared counter that detects cache rollbacks, as of the start of this cursor's poll. Missing in
   * cursors written by mtaio 1.1.
   */
  readonly step?: number | undefined
}

/**
 * An in-process copy of a cursor. `count` is the value of a counter that's kept in the shared cache and only ever
 * incremented. If that counter drops below `count`, the cache server has reverted to older data, and this copy is
 * invalid.
 */
interface RememberedCursor {
  readonly scope: string
  readonly cursor: Cursor
  readonly count: number
}

/** A cursor in the shared cache that was last written by this process. */
export interface OwnCursor {
  readonly cursor: Cursor
  /**
   * Resets the age of the stored cursor with one write, instead of storing `next`. Call this only after a poll that has
   * found nothing to invalidate. If it returns `false`, the caller must call `advance`.
   */
  renew(next: Cursor): Promise<boolean>
}

/** Stores one cursor per `scope`, which identifies a database server and a set of followed tables. */
export interface CursorStore {
  readonly isShared: boolean
  /** Passes the cursor to `step`, and stores the one that it returns. */
  advance(scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void>
  /**
   * Reads the stored cursor, and returns it only if another process wrote it. If this process wrote it, it's available
   * from `takeOwn` instead.
   */
  readForeign(scope: string): Promise<AgedCursor | undefined>
  /**
   * Returns this process's own cursor if the latest call of `readForeign` has found it in the cache. A second call
   * returns `undefined`.
   */
  takeOwn(scope: string): OwnCursor | undefined
  /** Claims an overdue poll for `period` ms. Returns `false` if another process holds a claim of the same length. */
  claimPoll(scope: string, period: number): Promise<boolean>
  /**
   * Publishes which tables the cursor for `scope` covers, so that followers with overlapping tables can resume from it.
   * Each item in `tables` identifies both a table and its server.
   */
  announce(scope: string, tables: readonly string[]): Promise<void>
  /** Returns the cursor most recently published by `announce` for each table, unless it belongs to `scope` itself. */
  readAnnounced(scope: string, tables: readonly string[]): Promise<(AgedCursor | undefined)[]>
  /** Resolves once invalidations from other processes have reached this process's near cache, if it has one. */
  catchUp(): Promise<void>
  close(): Promise<void>
}

export class LocalCursorStore implements CursorStore {
  readonly isShared = false
  #cursor: Cursor | undefined

  async advance(_scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void> {
    this.#cursor = await step(this.#cursor)
  }

  async readForeign(): Promise<undefined> {}

  takeOwn(): undefined {}

  async claimPoll(): Promise<boolean> {
    return true
  }

  async announce(): Promise<void> {}

  async readAnnounced(): Promise<[]> {
    return []
  }

  async catchUp(): Promise<void> {}

  async close(): Promise<void> {}
}

/** A cursor's TTL, in seconds. It's long enough that an expired cursor is unlikely to have been useful. */
const CURSOR_TTL = 86_400
/**
 * For how many milliseconds after storing a cursor the follower can just reset its TTL instead of writing a new one.
 * `idle` applies if the database's log position is unchanged, and `moving` applies if it has advanced with nothing to
 * invalidate. `moving` is shorter because each poll from the old position has to read more of the log.
 */
const MAX_RENEWAL = { idle: 60_000, moving: 1000 }
/**
 * A stored cursor records how long its poll took. If a later poll is slower by more than this many milliseconds, the
 * cursor is rewritten instead of just having its TTL reset.
 */
const MAX_EXTRA_TIME = 50
/**
 * If a later poll is faster by more than this many milliseconds, or by a third of `maxLag`, the cursor is rewritten,
 * because other processes count its `took` as lag. A rewrite adds two round trips to `took`, so a lower limit would
 * repeat it on slow links.
 */
const MAX_SAVED_TIME = 500

export class SharedCursorStore implements CursorStore {
  readonly isShared = true
  readonly #cache: Cache
  /**
   * Cursors have their own namespace, to keep them separate from the application's schema, keys, events, and
   * statistics. They're stored as strings, which most codecs support.
   */
  readonly #cursors: Cache<string>
  readonly #id = Math.random().toString(36).slice(2)
  /**
   * The latest cursor that this process created or read, as a fallback if the stored one is missing. A server that's
   * out of memory rejects a new cursor and drops the old one, but still handles counters, reads, and invalidations.
   * Without this copy, the follower would invalidate all its entries, and the server would have no room to cache them
   * again.
   */
  #remembered: RememberedCursor | undefined
  #own: (OwnCursor & { readonly scope: string }) | undefined
  #storedAt = 0

  constructor(
    cache: Cache,
    private readonly dialect: Dialect,
    private readonly maxLag = Number.POSITIVE_INFINITY,
  ) {
    this.#cache = cache
    this.#cursors = cache.namespace<string>(dialect.cursorNamespace)
  }

  /**
   * Passes the stored cursor to `step`, and stores the cursor that it returns. No lock is needed, because overwriting a
   * newer cursor with an older one only repeats work. However, this sequence would lose invalidations:
   *
   * 1. The follower reads the cursor.
   * 2. Redis restarts from an older backup, which brings back entries that were already invalidated.
   * 3. The follower stores its new cursor, so those entries are treated as up to date.
   *
   * To detect this, a counter in the cache is incremented before the read and after the write. If the second value
   * isn't higher, `step` runs again without a cursor. A transaction wouldn't help, because it only conflicts with newer
   * data.
   */
  async advance(scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void> {
    const before = await this.#countStep(scope)
    const remembered = this.#remembered?.cursor
    const from = (await this.#read(keyOf('cursor', scope))) ?? remembered
    const after = await this.#store(scope, await step(from), before)
    if (before === undefined || after === undefined || after > before) return
    this.#remembered = undefined
    await this.#store(scope, await step(undefined), after)
  }

  async readForeign(scope: string): Promise<AgedCursor | undefined> {
    this.#own = undefined
    const updates = (internalsOf(this.#cursors) as SharedInternals).updates<string>()
    const renewable = await updates.readRenewable(keyOf('cursor', scope), false).catch(ignoreUnreadable)
    const cursor = agedCursorIn(this.dialect, renewable)
    if (cursor === undefined) return undefined
    if (cursor.by === this.#id) {
      this.#own = { scope, cursor, renew: (next) => this.#renew(renewable!, cursor, next) }
      return undefined
    }
    // Add 1 because the other process increments the step counter again after storing its cursor.
    if (cursor.step !== undefined) this.#remembered = { scope, cursor, count: cursor.step + 1 }
    return cursor
  }

  takeOwn(scope: string): OwnCursor | undefined {
    const own = this.#own
    this.#own = undefined
    return own?.scope === scope ? own : undefined
  }

  claimPoll(scope: string, period: number): Promise<boolean> {
    // Each period has its own key, so that a long claim from an earlier stall doesn't delay the next takeover.
    return withFailover(this.#cursors).add(keyOf('claim', `${scope} ${period}`), this.#id, period / 1000)
  }

  async announce(scope: string, tables: readonly string[]): Promise<void> {
    const key = keyOf('cursor', scope)
    const pointers = tables.map((table) => [keyOf('table', table), key] as const)
    await this.#cursors.setMany(pointers, CURSOR_TTL).catch(ignoreFull)
  }

  readAnnounced(scope: string, tables: readonly string[]): Promise<(AgedCursor | undefined)[]> {
    const cursorOf = async (table: string): Promise<AgedCursor | undefined> => {
      const key = (await this.#cursors.getEntry(keyOf('table', table)).catch(ignoreUnreadable))?.value
      return isText(key) && key !== keyOf('cursor', scope) ? this.#read(key) : undefined
    }
    return Promise.all(tables.map(cursorOf))
  }

  /**
   * Waits for the near cache to catch up. `Cache.start` resolves once all changes that completed before the call have
   * reached the near cache.
   */
  async catchUp(): Promise<void> {
    if (!(internalsOf(this.#cache) as SharedInternals).hasNearCache) return
    await this.#cache.start().catch((error: unknown) => {
      // If the server rejected the near cache, it isn't serving any entries, so there's nothing to wait for.
      if (Object(error).code !== 'NEAR_REFUSED') throw error
    })
  }

  close(): Promise<void> {
    return this.#cursors.close()
  }

  /**
   * Increments the shared counter that detects cache rollbacks. Returns the new value, or `undefined` if the server is
   * too full to create the counter. Unless the counter has grown since `#remembered` was saved, that cursor is
   * discarded, because the server may have reverted to data that includes invalidated entries.
   */
  async #countStep(scope: string): Promise<number | undefined> {
    const key = keyOf('steps', scope)
    const counter = await withFailover(this.#cursors)
      .increment(key, 1, { ttl: CURSOR_TTL, entry: true })
      .catch(ignoreFull)
    // Increments don't renew the TTL, and a counter that expires during a step looks like a rollback. If this renewal
    // fails, the next increment tries again.
    if (counter && counter.ttl < CURSOR_TTL / 2) await this.#cursors.touch(key, CURSOR_TTL).catch(() => undefined)
    const count = counter?.value
    const remembered = this.#remembered
    if (remembered?.scope !== scope || count === undefined || count <= remembered.count) this.#remembered = undefined
    return count
  }

  /**
   * Resets the stored cursor's TTL to show that this process is still polling, and returns whether it did. This needs
   * no rollback check, because it doesn't write a position: a server that has reverted to older data keeps its older
   * cursor, and the next poll starts there.
   */
  async #renew(renewable: RenewableRead<string>, stored: Cursor, next: Cursor): Promise<boolean> {
    if (stored.took - next.took > Math.min(MAX_SAVED_TIME, this.maxLag / 3)) return false
    const limit = next.snapshot === stored.snapshot ? MAX_RENEWAL.idle : MAX_RENEWAL.moving
    const extraTime = Math.max(0, next.took - stored.took)
    if (systemClock.now() - this.#storedAt > limit || extraTime > MAX_EXTRA_TIME) return false
    // Other processes compute their lag as the cursor's age (derived from its remaining TTL) plus `took`. This poll
    // took `extraTime` longer than the stored `took`, so shorten the TTL to make up the difference.
    return (await renewable.touch(CURSOR_TTL - extraTime / 1000).catch(ignoreFull)) === true
  }

  /**
   * Writes a cursor to the cache and keeps a copy in memory. Then increments the rollback detection counter, and
   * returns its new value.
   *
   * @param step - That counter's value before the poll that produced `cursor`.
   */
  async #store(scope: string, cursor: Cursor, step: number | undefined): Promise<number | undefined> {
    const stored: StoredCursor = { ...cursor, by: this.#id, step }
    await this.#cursors.set(keyOf('cursor', scope), JSON.stringify(stored), CURSOR_TTL).catch(ignoreFull)
    this.#storedAt = systemClock.now()
    const count = await this.#countStep(scope)
    if (count !== undefined) this.#remembered = { scope, cursor, count }
    return count
  }

  /** Reads a cursor from the server. It uses `getEntry`, which bypasses the near cache. */
  async #read(key: string): Promise<(StoredCursor & AgedCursor) | undefined> {
    return agedCursorIn(this.dialect, await this.#cursors.getEntry(key).catch(ignoreUnreadable))
  }
}

function agedCursorIn(
  dialect: Dialect,
  entry: { value: string; ttl: number } | undefined,
): (StoredCursor & AgedCursor) | undefined {
  const cursor = entry && parse(dialect, entry.value)
  // Derive the age from the remaining TTL, which uses the server's clock and so isn't affected by clock skew between
  // processes.
  return cursor && { ...cursor, age: Math.max(0, CURSOR_TTL - entry.ttl) * 1000 }
}

/**
 * Hashes a scope into a cache key. A collision only causes extra loads, because each cursor identifies its database
 * server and has a fingerprint for every table that it covers.
 */
function keyOf(kind: 'claim' | 'cursor' | 'steps' | 'table', scope: string): string {
  return `${kind}:${(hashString(scope, 1) >>> 0).toString(36)}`
}

function ignoreFull(error: unknown): undefined {
  if (Object(error).code !== 'OOM') throw error
}

/** Treats a value as missing if it was stored with another codec or encryption key. Rethrows any other error. */
function ignoreUnreadable(error: unknown): undefined {
  if (!(error instanceof CacheSerializationError)) throw error
}

function parse({ snapshotPattern }: Dialect, text: string): StoredCursor | undefined {
  try {
    const cursor = JSON.parse(text)
    const { source, snapshot, fingerprints, took } = cursor
    return isText(source) && snapshotPattern.test(snapshot) && isRecord(fingerprints) && took >= 0 ? cursor : undefined
  } catch {
    return undefined
  }
}
