/**
 * The `changes` table logs recent deletions and invalidations so that in-flight loads and near caches can detect them.
 *
 * The log is limited by age and size. Pruning a change raises the *horizon*, the sequence number up to which history is
 * incomplete. A reader whose position is below the horizon must assume that anything may have changed. Pruning can
 * therefore cause a miss, but never brings back a stale value.
 */
import type { Database } from '../file/database.js'

/**
 * What a row in the change log refers to. `'load'` records that a load with `force: true` has started. It doesn't
 * change any entry, but stops earlier loads of that key from caching their results.
 */
export type ChangeKind = 'key' | 'load' | 'tag' | 'prefix'

/** How long a change stays in the log, in ms (the same as on Redis). A load that takes longer might not be cached. */
const CHANGE_TTL = 300_000
/** The estimated size of a row and its index entry, excluding the name stored in each. */
const ROW_BYTES = 40
const TRIM_STEP = 256

/** Logs a change and returns its sequence number. */
export function logChange(database: Database, kind: ChangeKind, name: string, now: number): number {
  const id = ++database.changeState().sequence
  insertChange(database, id, kind, name, now, null)
  return id
}

/**
 * Copies an entry's last write to the change log when its row is removed by expiration, eviction, or a tag. Otherwise,
 * a load that started before that write would find no trace of it, and would cache a stale value. If the write is too
 * old for the log, the log is marked as incomplete up to that write instead.
 */
export function rememberWrite(
  database: Database,
  version: number,
  key: string,
  writtenAt: number,
  now: number,
  cause: string,
): void {
  if (writtenAt > now - CHANGE_TTL) insertChange(database, version, 'key', key, writtenAt, cause)
  else raiseHorizon(database, version)
}

/** Whether a change to the key or tag was logged after the sequence number `position`. */
export function isChangedSince(
  database: Database,
  kind: Exclude<ChangeKind, 'prefix'>,
  name: string,
  position: number,
): boolean {
  return database.number('SELECT 1 FROM changes WHERE kind = ? AND name = ? AND id > ?', kind, name, position) === 1
}

/** Whether a prefix of the key was deleted, or its namespace cleared, after `position`. */
export function isPrefixDeletedSince(database: Database, key: string, position: number): boolean {
  const before = database.sql(
    "SELECT name, id FROM changes WHERE kind = 'prefix' AND name <= ? ORDER BY name DESC LIMIT 1",
  )
  // Search the index instead of testing every logged prefix. Find the last one that sorts at or before `longest`. Any
  // other match must be a prefix of both strings, so shorten `longest` accordingly and repeat.
  for (let longest = key; longest !== '';) {
    const [name, id] = before.get<[string, number]>(longest) ?? ['', 0]
    let common = 0
    while (common < name.length && name[common] === longest[common]) common++
    if (common === name.length && id > position) return true
    longest = longest.slice(0, Math.max(0, Math.min(common, name.length - 1)))
  }
  return false
}

export function hasOldChanges(database: Database, now: number): boolean {
  return (database.number('SELECT made_at FROM changes ORDER BY id LIMIT 1') ?? now) <= now - CHANGE_TTL
}

/** Prunes one batch of changes that are older than `CHANGE_TTL`. */
export function forgetOldChanges(database: Database, now: number): void {
  forgetWhile(database, (madeAt) => madeAt <= now - CHANGE_TTL)
}

/** Prunes the oldest changes until the log fits in `maxBytes`. */
export function fitChanges(database: Database, maxBytes: number): void {
  const isTooLarge = (): boolean => database.state.changeBytes > maxBytes
  while (isTooLarge()) {
    // If the table is already empty, it was edited externally and the byte count is wrong, so reset it.
    if (!forgetWhile(database, isTooLarge)) database.changeState().changeBytes = 0
  }
}

/** Prunes up to one batch of the oldest changes while `mustGo` returns `true`. Returns whether any were pruned. */
function forgetWhile(database: Database, mustGo: (madeAt: number) => boolean): boolean {
  const oldest = database.sql(`SELECT id, length(name), made_at FROM changes ORDER BY id LIMIT ${TRIM_STEP}`)
  let last = 0
  for (const [id, length, madeAt] of oldest.all<[number, number, number]>()) {
    if (!mustGo(madeAt)) break
    database.changeState().changeBytes -= bytesOf(length)
    last = id
  }
  if (last === 0) return false
  database.sql('DELETE FROM changes WHERE id <= ?').run(last)
  raiseHorizon(database, last)
  return true
}

function insertChange(
  database: Database,
  id: number,
  kind: ChangeKind,
  name: string,
  madeAt: number,
  cause: string | null,
): void {
  const state = database.changeState()
  const insert = database.sql('INSERT OR IGNORE INTO changes VALUES (?, ?, ?, ?, ?)')
  if (insert.run(id, kind, name, madeAt, cause).changes > 0) state.changeBytes += bytesOf(name.length)
  else
    database
      .sql('UPDATE changes SET id = ?, made_at = ?, cause = ? WHERE kind = ? AND name = ?')
      .run(id, madeAt, cause, kind, name)
}

function raiseHorizon(database: Database, id: number): void {
  const state = database.changeState()
  state.horizon = Math.max(state.horizon, id)
}

function bytesOf(nameLength: number): number {
  return ROW_BYTES + 2 * nameLength
}
