/**
 * Approximate LRU eviction that doesn't need a write for each read.
 *
 * Eviction merges two ordered lists. The first is the `entries` table, whose ID order is the LRU order for entries that
 * haven't been used since insertion. The second is the narrow `uses` table: reads are collected in memory and saved
 * there in batches, with the current sequence number. An overwritten entry is added to `uses` when it comes up for
 * eviction. A cursor, `hand`, tracks progress through the first list, and every entry behind it is in the second.
 *
 * Originals are the exception: eviction drops them from both lists as it meets them, which takes no disk space.
 *
 * Unlike in exact LRU, a read is dated from when it's saved, and reads are ignored while the in-memory buffer is full.
 */

import { OLD_ROW, type OldRow, retireRow, rowBytes } from '../entries/entry-rows.js'
import { flagOriginals, isOriginal } from '../entries/originals.js'
import type { Database } from '../file/database.js'

/** The maximum number of recently read entries to buffer in memory (about 1 MB). */
const MAX_UNSAVED = 32_768
const SAVE_STEP = 1000
/** The number of eviction candidates fetched at a time from each of the `entries` and `uses` tables. */
const WINDOW = 128

/**
 * A row that may be evicted. `usedAt` is the sequence number of its last use according to the `uses` table, or `null`
 * if it isn't listed there.
 */
type Candidate = [...OldRow, usedAt: number | null, keptUntil: number | null]

export class Eviction {
  /** The IDs of entries whose reads haven't been saved to the `uses` table yet. */
  readonly #unsaved = new Set<number>()
  /** The prefixes of the `originals` namespaces that this process has opened, and the file may not have flagged yet. */
  readonly unsavedFlags = new Set<string>()

  /** The number of entries evicted, including in transactions that were rolled back. */
  evicted = 0

  get hasUnsavedUses(): boolean {
    return this.#unsaved.size > 0
  }

  noteUse(id: number): void {
    if (this.#unsaved.size < MAX_UNSAVED) this.#unsaved.add(id)
  }

  /**
   * Saves one batch of recently read entry IDs to the `uses` table, for LRU ordering. Recency is measured by the file's
   * sequence number, which only advances on writes, so saving the same entries again in a read-only workload doesn't
   * modify any pages.
   */
  saveUses(database: Database): void {
    const ids: number[] = []
    for (const id of this.#unsaved) {
      this.#unsaved.delete(id)
      if (ids.push(id) === SAVE_STEP) break
    }
    saveUses(database, ids)
  }

  /** Writes `unsavedFlags`. The caller clears them once the transaction has committed. */
  saveFlags(database: Database): void {
    for (const prefix of this.unsavedFlags) flagOriginals(database, prefix)
  }

  /**
   * Evicts the least recently used entries, except originals and those written by the current transaction.
   *
   * @param bytes - How many bytes to free.
   * @param maxRows - The maximum number of rows to examine.
   * @returns `true` if it freed enough or ran out of candidates, or `false` if it reached `maxRows`.
   */
  evict(database: Database, bytes: number, maxRows: number, now: number): boolean {
    this.saveFlags(database)
    let bytesLeft = bytes
    for (let seen = 0; seen < maxRows; seen += WINDOW) {
      const candidates = oldestOf(database)
      if (candidates.length === 0) return true
      const spared: number[] = []
      for (const { row, rank, movesHand } of candidates) {
        if (bytesLeft <= 0) break
        const [id, key, writtenAt, recordBytes, version, usedAt, keptUntil] = row
        if (movesHand) database.changeState().hand = rank
        if (movesHand && usedAt !== null) continue
        const hasExpired = keptUntil !== null && keptUntil <= now
        if (!hasExpired && isOriginal(database, key)) database.sql('DELETE FROM uses WHERE entry = ?').run(id)
        else if (this.#unsaved.delete(id)) spared.push(id)
        else if (version > rank) database.sql('INSERT OR REPLACE INTO uses VALUES (?, ?)').run(id, version)
        else {
          retireRow(database, [id, key, writtenAt, recordBytes, version], now, 'evicted')
          this.evicted++
          bytesLeft -= rowBytes(key, recordBytes)
        }
      }
      saveUses(database, spared)
      if (bytesLeft <= 0) return true
    }
    return false
  }
}

function saveUses(database: Database, ids: readonly number[]): void {
  if (ids.length === 0) return
  const upsert = database.sql(`
    INSERT INTO uses SELECT id, ? FROM entries WHERE id IN (SELECT value FROM json_each(?))
    ON CONFLICT DO UPDATE SET position = excluded.position WHERE position < excluded.position`)
  upsert.run(database.sequenceAtBegin, JSON.stringify(ids))
}

/**
 * Returns the next eviction candidates, least recently used first, by merging the earliest inserted entries with the
 * least recently read ones. Each query returns at most `WINDOW` rows. The result ends where either was cut off, because
 * unfetched rows could come next.
 */
function oldestOf(database: Database): { row: Candidate; rank: number; movesHand: boolean }[] {
  const byWrite = database
    .sql(`
      SELECT ${OLD_ROW}, position, kept_until FROM entries LEFT JOIN uses ON entry = id
      WHERE id > ? AND id <= ? ORDER BY id LIMIT ${WINDOW}`)
    .all<Candidate>(database.state.hand, database.sequenceAtBegin)
    .map((row) => ({ row, rank: row[0], movesHand: true }))
  const byRead = database
    .sql(`
      SELECT ${OLD_ROW}, position, kept_until FROM uses JOIN entries ON id = entry
      WHERE position < ? ORDER BY position, entry LIMIT ${WINDOW}`)
    .all<Candidate>(byWrite[WINDOW - 1]?.rank ?? database.sequenceAtBegin + 1)
    // Add 0.5 because a read recorded at a sequence number happened after the write with that number.
    .map((row) => ({ row, rank: row[5]! + 0.5, movesHand: false }))
  const lastKnown = byRead[WINDOW - 1]?.rank ?? Number.POSITIVE_INFINITY
  return [...byWrite.filter(({ rank }) => rank < lastKnown), ...byRead].sort((a, b) => a.rank - b.rank)
}
