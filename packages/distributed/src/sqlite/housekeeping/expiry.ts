/**
 * Removes expired entries incrementally. Reads never return them, so this only frees space.
 *
 * An index on expiration time would add a page to every commit, at a third of the cost of a write. Instead, as in
 * Redis, each step examines a batch of entries, and the next step follows promptly if many of them had expired.
 */

import { OLD_ROW, type OldRow, retireRow } from '../entries/entry-rows.js'
import { StepBudget } from '../entries/step-budget.js'
import type { Database } from '../file/database.js'

/** The number of entries checked for expiration in each step. */
const WINDOW = 1000
/** If a step finds at least this many expired entries, the next step runs without the usual delay. */
const MANY = WINDOW / 20

export class ExpirySweep {
  /** The entry ID at which the next scan starts. */
  #next: number | undefined

  /** Scans the next batch of entries and returns the expired rows, without writing to the database. */
  findExpired(database: Database, now: number): OldRow[] {
    const from = this.#next ?? randomId(database)
    const end = database.number(`SELECT id FROM entries WHERE id >= ? ORDER BY id LIMIT 1 OFFSET ${WINDOW}`, from)
    const budget = new StepBudget()
    const query = database.sql(`
      SELECT ${OLD_ROW} FROM entries
      WHERE id >= ? AND id < ? AND kept_until <= ? ORDER BY id LIMIT ${budget.rowsLeft + 1}`)
    const rows = query.all<OldRow>(from, end ?? Number.MAX_SAFE_INTEGER, now)
    const firstLeft = rows.findIndex(([, , , recordBytes]) => !budget.spend(recordBytes))
    this.#next = rows[firstLeft]?.[0] ?? end ?? 0
    return firstLeft < 0 ? rows : rows.slice(0, firstLeft)
  }
}

/**
 * Removes the given rows unless they've been overwritten since the scan. Returns whether more expired entries are
 * likely.
 */
export function removeExpired(database: Database, rows: readonly OldRow[], now: number): boolean {
  let bytes = 0
  for (const row of rows) {
    const [id, , , recordBytes, version] = row
    if (database.number('SELECT version FROM entries WHERE id = ?', id) === version)
      retireRow(database, row, now, 'expired')
    bytes += recordBytes
  }
  return rows.length >= MANY || bytes >= MANY * 1024
}

/**
 * Picks a random starting point for the scan. Otherwise, short-lived processes would only ever check the first batch of
 * entries.
 */
function randomId(database: Database): number {
  const first = database.number('SELECT min(id) FROM entries') ?? 0
  const span = (database.number('SELECT max(id) FROM entries') ?? 0) - first
  return span <= WINDOW ? 0 : first + Math.floor(Math.random() * span)
}
