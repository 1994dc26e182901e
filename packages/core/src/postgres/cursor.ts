/**
 * How far a cache has been invalidated.
 *
 * The cursor lives and dies with the entries that it speaks of: in the process for a local cache, and in the cache itself for a shared
 * one. A Redis that is restored from a snapshot thus gets back the cursor that belongs to its entries. A cursor that is missing or
 * cannot be read costs the followed entries, and nothing else.
 */
import { CacheQuorumError, CacheSerializationError, CacheTransactionError } from '@mtaio/exceptions'
import type { Cache } from '../cache.js'
import { isRecord, isText } from '../checks.js'
import { hashString } from '../key-index.js'

/** All changes that `snapshot` sees have been invalidated. */
export interface Cursor {
  readonly source: string
  readonly snapshot: string
  /** Of the catalog, by table. */
  readonly fingerprints: Readonly<Record<string, string>>
  /** How long before the cursor was stored its poll began, ms. */
  readonly took: number
}

/** A cursor that another process has stored. */
export interface ForeignCursor extends Cursor {
  /** Since when, ms. */
  readonly age: number
}

/** `scope` names what is followed. Followers of other tables or of another server keep a cursor of their own. */
export interface CursorStore {
  /** Stores the cursor that `step` returns, unless the one that `step` was given has been replaced meanwhile. */
  advance(scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void>
  /** Returns the cursor if another process has stored it. */
  foreign(scope: string): Promise<ForeignCursor | undefined>
  /** Resolves when this process reads nothing that other processes have invalidated. */
  catchUp(): Promise<void>
  close(): Promise<void>
}

export class LocalCursorStore implements CursorStore {
  #cursor: Cursor | undefined

  async advance(_scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void> {
    this.#cursor = await step(this.#cursor)
  }

  async foreign(): Promise<undefined> {}

  async catchUp(): Promise<void> {}

  async close(): Promise<void> {}
}

/** Seconds. Far longer than the log is kept, so a cursor that expires was of no use any more. */
const CURSOR_TTL = 86_400

export class SharedCursorStore implements CursorStore {
  readonly #cache: Cache
  /** A namespace has no part in the schema, keys, events and statistics of the cache. Values are text, which suits most codecs. */
  readonly #cursors: Cache<string>
  readonly #id = Math.random().toString(36).slice(2)

  constructor(cache: Cache) {
    this.#cache = cache
    this.#cursors = cache.namespace<string>('mtaio-postgres')
  }

  /**
   * A plain write would lose changes: 1. The follower reads the cursor, and invalidates what came after it. 2. Redis restarts from an
   * older snapshot. 3. The follower writes its new cursor, which now vouches for entries that have come back.
   */
  async advance(scope: string, step: (from: Cursor | undefined) => Promise<Cursor>): Promise<void> {
    const key = keyOf(scope)
    let next: string | undefined
    try {
      await this.#cursors.transaction(async (transaction) => {
        const from = parse(await transaction.get(key).catch(ignoreUnreadable))
        next = JSON.stringify({ ...(await step(from)), by: this.#id })
        await transaction.set(key, next, CURSOR_TTL)
      })
    } catch (error) {
      // Another process has moved the cursor, or the next step starts from the old one again.
      if (error instanceof CacheTransactionError) return
      const isReplicaDown = error instanceof CacheQuorumError && error.acknowledged > 0
      if (next === undefined || !isReplicaDown) throw error
      // Too few replicas are up for a transaction. With replicas, the cache itself discards what a restart brings back.
      await this.#cursors.set(key, next, CURSOR_TTL)
    }
  }

  async foreign(scope: string): Promise<ForeignCursor | undefined> {
    const entry = await this.#cursors.getEntry(keyOf(scope)).catch(ignoreUnreadable)
    const cursor = parse(entry?.value)
    if (entry === undefined || cursor === undefined || cursor.by === this.#id) return undefined
    // The TTL runs on the server's clock, so the clocks of the processes need not agree.
    return { ...cursor, age: Math.max(0, CURSOR_TTL - entry.ttl) * 1000 }
  }

  /** `start` resolves when the near cache has heard of all changes that were complete when it was called. */
  async catchUp(): Promise<void> {
    const { near } = this.#cache.getStats() as { near?: object }
    if (near === undefined) return
    await this.#cache.start().catch((error: unknown) => {
      // A near cache that the server refuses serves nothing.
      if (Object(error).code !== 'NEAR_REFUSED') throw error
    })
  }

  close(): Promise<void> {
    return this.#cursors.close()
  }
}

/** Scopes that collide only cost loads: a cursor names its source, and has a fingerprint for each table that it covers. */
function keyOf(scope: string): string {
  return `cursor:${(hashString(scope, 1) >>> 0).toString(36)}`
}

/** The cursor was stored with another codec or encryption key. */
function ignoreUnreadable(error: unknown): undefined {
  if (!(error instanceof CacheSerializationError)) throw error
}

function parse(text: string | undefined): (Cursor & { readonly by: string }) | undefined {
  try {
    const cursor = JSON.parse(text ?? '')
    const { source, snapshot, fingerprints, took } = cursor
    return isText(source) && /^\d+:\d+:[\d,]*$/.test(snapshot) && isRecord(fingerprints) && took >= 0
      ? cursor
      : undefined
  } catch {
    return undefined
  }
}
